/** An input in which the required field `Name` can also be written as `Alias`. */
export type Aliased<Shape, Name extends keyof Shape, Alias extends string> = Shape extends unknown
  ? Omit<Shape, Name> & (Readonly<Record<Alias, Shape[Name]>> | Pick<Shape, Name>)
  : never;

/**
 * Renames the fields that users type to the ones that the code and stored data use. If both are set, the alias wins, so
 * that `{ ...existing, description }` overrides the existing text.
 *
 * @param aliases Internal names, keyed by alias.
 * @returns The input itself if it has no aliases. That includes a non-object, which is left for validation to report.
 */
export function resolveAliases(input: unknown, aliases: Readonly<Record<string, string>>): unknown {
  if (typeof input !== "object" || input === null) return input;
  let resolved = input as Readonly<Record<string, unknown>>;
  for (const [alias, name] of Object.entries(aliases)) {
    if (!Object.hasOwn(resolved, alias)) continue;
    const { [alias]: value, ...rest } = resolved;
    resolved = value === undefined ? rest : { ...rest, [name]: value };
  }
  return resolved;
}
