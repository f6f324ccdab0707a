import { renameFields } from "@fieldbook/kernel/internal";
import * as v from "valibot";

/**
 * Like `v.strictObject`, but also reads the keys that stored files may still use. Errors name the key in the file.
 *
 * @param formerKeys Keys of `entries`, by former key.
 */
export function objectWithFormerKeys<const Entries extends v.ObjectEntries>(
  entries: Entries,
  formerKeys: Readonly<Record<string, keyof Entries & string>>,
): v.GenericSchema<unknown, v.InferOutput<v.StrictObjectSchema<Entries, undefined>>> {
  return v.lazy((input) => {
    const has = (key: string): boolean => Object.hasOwn(Object(input) as object, key);
    // If a file has both keys, the former one is rejected as unknown.
    const inUse = Object.entries(formerKeys).filter(([former, current]) => has(former) && !has(current));
    const keysInFile = Object.fromEntries(inUse.map(([former, current]) => [current, former]));
    return v.pipe(
      v.strictObject(renameFields(entries, keysInFile) as v.ObjectEntries),
      v.transform(
        (value) => renameFields(value, formerKeys) as v.InferOutput<v.StrictObjectSchema<Entries, undefined>>,
      ),
    );
  });
}
