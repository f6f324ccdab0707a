import type { Summary } from "./summary.ts";
import { joinPath } from "./summary.ts";

/** A reason why a case's result may differ from some releases' results. */
export interface Acceptance {
  readonly case: string;
  readonly releases: readonly string[];
  /** The differences, exactly as the test prints them. Each must occur in each of the releases. */
  readonly differences: readonly string[];
  /**
   * - `wrong`: the old result was incorrect.
   * - `guess`: the old result wasn't supported by the evidence.
   * - `disagree`: another release already had the same difference. The recordings have to show it.
   */
  readonly reason: "wrong" | "guess" | "disagree";
  readonly because: string;
}

/** Lists the keys that were removed or have a new type. The children of a removed key aren't listed too. */
function compareKeys(old: Summary, current: Summary): string[] {
  const containers = new Set([""]);
  for (const [parent, types] of Object.entries(current.keys))
    for (const [key, type] of Object.entries(types))
      if (/object|array/.test(type)) containers.add(joinPath(parent, key));
  return Object.entries(old.keys).flatMap(([parent, types]) =>
    Object.entries(types).flatMap(([key, oldType]) => {
      const type = current.keys[parent]?.[key];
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
export const listDifferences = (old: Summary, current: Summary): string[] => [
  ...(old.exit === current.exit ? [] : [`exit was ${old.exit}, is ${current.exit}`]),
  ...compareKeys(old, current),
  ...compareIds(old, current),
  ...compareNumbers(old, current),
];

export interface Comparison {
  readonly current: Summary;
  /** The results of the releases that supported the case, oldest first. */
  readonly released: ReadonlyMap<string, Summary>;
  readonly accepted: readonly Acceptance[];
  /** Runs the case with `--strict`. Returns `undefined` if the command has no such flag. */
  readonly getStrictExit: () => Promise<number | undefined>;
}

/** Reports whether another release already differed from this one in the same way. */
function otherReleaseAgrees(released: Comparison["released"], release: string, difference: string): boolean {
  return [...released.values()].some((other) => listDifferences(released.get(release)!, other).includes(difference));
}

function checkAcceptance({ releases, differences, reason }: Acceptance, { current, released }: Comparison): string[] {
  return releases.flatMap((release) =>
    differences.flatMap((difference) => {
      const old = released.get(release);
      if (old === undefined || !listDifferences(old, current).includes(difference))
        return [`${release}: unused reason for: ${difference}`];
      if (reason === "disagree" && !otherReleaseAgrees(released, release, difference))
        return [`${release}: no other release disagrees about: ${difference}`];
      return [];
    }),
  );
}

/** Returns everything that's wrong with one case's result and its reasons. */
export async function findProblems(comparison: Comparison): Promise<string[]> {
  const { current, released, accepted, getStrictExit } = comparison;
  const findReason = (release: string, difference: string) =>
    accepted.find(({ releases, differences }) => releases.includes(release) && differences.includes(difference))
      ?.reason;
  const problems = [...released].flatMap(([release, old]) =>
    listDifferences(old, current)
      .filter((difference) => findReason(release, difference) === undefined)
      .map((difference) => `${release}: ${difference}`),
  );
  problems.push(...accepted.flatMap((acceptance) => checkAcceptance(acceptance, comparison)));

  const failedIn = [...released]
    .filter(([release, { exit }]) => exit !== 0 && findReason(release, `exit was ${exit}, is 0`) !== "wrong")
    .map(([release]) => release);
  if (current.exit === 0 && failedIn.length > 0 && ((await getStrictExit()) ?? 0) === 0)
    problems.push(`${failedIn.join(", ")}: it failed, so it must still fail with --strict`);
  return problems;
}
