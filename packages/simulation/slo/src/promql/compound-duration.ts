/**
 * Parses a duration in the style of Go and Prometheus, such as "1h30m".
 *
 * @param units The length of each unit, in the unit of the result.
 * @returns `undefined` unless the whole text is valid.
 */
export function parseCompoundDuration(text: string, units: Readonly<Record<string, number>>): number | undefined {
  let [total, length] = [0, 0];
  for (const [part, amount, unit = ""] of text.matchAll(/(\d+(?:\.\d+)?)([a-zµ]+)/gy)) {
    if (!Object.hasOwn(units, unit)) return undefined;
    total += Number(amount) * units[unit]!;
    length += part.length;
  }
  return length > 0 && length === text.length ? total : undefined;
}
