/** Detects idioms from Python, Java, and Go that JavaScript silently accepts with a different meaning. */

/** Describes how to access a collection's entries, or returns `undefined` for other data. */
function describeEntryAccess(data: object): string | undefined {
  if (data instanceof Map) return "a Map: use get, set, has, delete, and size";
  if (data instanceof Set) return "a Set: use has, add, delete, and size";
  return Array.isArray(data) ? "an array: use length, at, includes, find, or filter" : undefined;
}

/** Explains a property access on a Map, Set, or array that was probably meant as an entry lookup. */
export function explainCollectionAccess(label: string, data: object, name: string): string | undefined {
  const entries = describeEntryAccess(data);
  if (entries === undefined) return undefined;
  if (!Array.isArray(data) || !/^-?\d+$/.test(name)) return `${label} has no field "${name}", because it's ${entries}`;
  // `list[list.length - 1]` reads index -1 of an empty list, which is fine.
  return data.at(Number(name)) === undefined ? undefined : `Arrays don't support negative indexes. Use at(${name})`;
}

/** Explains that `for … in` and `Object.entries` don't iterate over a collection's entries. */
export const explainFieldIteration = (label: string, data: object): string | undefined =>
  describeEntryAccess(data) === undefined
    ? undefined
    : `${label} is ${describeEntryAccess(data)!.split(":")[0]!}. Iterate over it with "for … of"`;

/** Explains a call that ignores an argument or is passed NaN. */
export function explainMisusedCall(data: object, name: string, args: readonly unknown[]): string | undefined {
  if (name === "reply" && !("body" in Object(args[0]))) {
    return "The first argument to reply must be the request: ctx.reply(message, { type: … })";
  }
  if (data instanceof Map && name === "get" && args.length > 1) {
    return `Map.get has no default argument. Use ??, as in get(name) ?? ${String(args[1])}`;
  }
  return args.map((item) => explainNaN(`The argument to ${name}`, item)).find((message) => message !== undefined);
}

/** Explains a value that's NaN or has a NaN field. */
export function explainNaN(label: string, value: unknown): string | undefined {
  const isPlain = typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype;
  const nanField = isPlain ? Object.entries(value).find(([, field]) => Number.isNaN(field))?.[0] : undefined;
  if (nanField === undefined && !Number.isNaN(value)) return undefined;
  return `${nanField ?? label} is not a number (NaN), because part of the calculation is undefined`;
}
