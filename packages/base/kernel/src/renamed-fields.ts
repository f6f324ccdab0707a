/** Current field names, keyed by old name. */
export type RenamedFields = Readonly<Record<string, string>>;

/**
 * Finds an old field name in an object from a user's program, which may not be type-checked.
 *
 * @returns A phrase that names the fix, such as "uses the old name `lasts`. Rename it to `duration`".
 */
export function findRenamedField(input: unknown, renamed: RenamedFields): string | undefined {
  const old = Object.keys(renamed).find((name) => name in (Object(input) as object));
  return old && `uses the old name \`${old}\`. Rename it to \`${renamed[old]!}\``;
}

/** Returns a copy of stored data with its fields renamed, in the same order. */
export const renameFields = (data: object, renamed: RenamedFields): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(data).map(([name, value]) => [Object.hasOwn(renamed, name) ? renamed[name]! : name, value]),
  );
