import { resolveAliases } from "@fieldbook/kernel/internal";
import * as v from "valibot";

/**
 * Like `v.strictObject`, but some keys have a second, preferred name. Errors name the key that the file uses.
 *
 * @param aliases Keys of `entries`, by preferred name.
 */
export function aliasedObject<const Entries extends v.ObjectEntries>(
  entries: Entries,
  aliases: Readonly<Record<string, keyof Entries & string>>,
): v.GenericSchema<unknown, v.InferOutput<v.StrictObjectSchema<Entries, undefined>>> {
  return v.lazy((input) => {
    const has = (key: string): boolean => Object.hasOwn(Object(input) as object, key);
    const chooseKey = (name: string): string =>
      Object.keys(aliases).find((alias) => aliases[alias] === name && (has(alias) || !has(name))) ?? name;
    return v.pipe(
      v.strictObject(Object.fromEntries(Object.entries(entries).map(([name, schema]) => [chooseKey(name), schema]))),
      v.transform((value) => resolveAliases(value, aliases) as v.InferOutput<v.StrictObjectSchema<Entries, undefined>>),
    );
  });
}
