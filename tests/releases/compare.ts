import type { Summary } from "./summary.ts";
import { joinPath } from "./summary.ts";

/** The names that a JSON key may have now, by its name in the recording. */
export type RenamedKeys = Readonly<Record<string, readonly string[]>>;

/** Lists the keys that were removed or have a new type. The children of a removed key aren't listed too. */
function compareKeys(old: Summary, current: Summary, renamed: RenamedKeys): string[] {
  const containers = new Set([""]);
  for (const [parent, types] of Object.entries(current.keys))
    for (const [key, type] of Object.entries(types))
      if (/object|array/.test(type)) containers.add(joinPath(parent, key));
  return Object.entries(old.keys).flatMap(([parent, types]) =>
    Object.entries(types).flatMap(([key, oldType]) => {
      // A name that the object already had belongs to another key.
      const newNames = Object.hasOwn(renamed, key) ? renamed[key]!.filter((name) => !(name in types)) : [];
      const type = [key, ...newNames].map((name) => current.keys[parent]?.[name]).find((found) => found !== undefined);
      const path = joinPath(parent, key);
      if (type === undefined) return containers.has(parent) ? [`${path} is gone`] : [];
      return type.split("|").every((name) => oldType.split("|").includes(name))
        ? []
        : [`${path} was ${oldType}, is ${type}`];
    }),
  );
}

const listPaths = ({ keys }: Summary): Set<string> =>
  new Set(Object.entries(keys).flatMap(([parent, types]) => Object.keys(types).map((key) => joinPath(parent, key))));

function compareIds(old: Summary, current: Summary): string[] {
  const [oldPaths, paths] = [listPaths(old), listPaths(current)];
  return Object.entries(old.ids)
    .filter(([path]) => paths.has(path) || !oldPaths.has(path))
    .flatMap(([path, ids]) => ids.filter((id) => !current.ids[path]?.includes(id)).map((id) => `${path} lost "${id}"`));
}

const maxListedNumbers = 5;

/** Lists the first few changed numbers. One fix to the simulator can change hundreds, and each needs to be accepted. */
function compareNumbers({ numbers: old = {} }: Summary, { numbers }: Summary): string[] {
  if (numbers === undefined) return [];
  const changes = Object.entries(old)
    .filter(([path, value]) => numbers[path] !== value)
    .map(([path, value]) => `${path} was ${value}, is ${numbers[path] ?? "gone"}`);
  if (changes.length <= maxListedNumbers) return changes;
  return [...changes.slice(0, maxListedNumbers), `${changes.length} numbers changed in all`];
}

/** Lists the changes that could break a script written for `old`. New keys and new identifiers can't. */
export const listDifferences = (old: Summary, current: Summary, renamed: RenamedKeys = {}): string[] => [
  ...(old.exit === current.exit ? [] : [`exit was ${old.exit}, is ${current.exit}`]),
  ...compareKeys(old, current, renamed),
  ...compareIds(old, current),
  ...compareNumbers(old, current),
];
