import { existsSync, readFileSync, writeFileSync } from "node:fs";
import type { SuiteDigest } from "./digests.ts";

/** Maps each suite to the digest of its inputs in its latest passing run. */
export type Passes = Readonly<Record<string, string>>;

/** Maps each suite to its digest. */
export type Digests = Readonly<Record<string, SuiteDigest>>;

/** @throws Error if the file isn't JSON, as after a merge conflict */
export function readPasses(file: string): Passes {
  try {
    return existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as Passes) : {};
  } catch (cause) {
    throw new Error(`Can't read ${file}. After a merge conflict, keep either side, or delete the file.`, { cause });
  }
}

export function writePasses(file: string, passes: Passes): void {
  const sorted = Object.entries(passes).toSorted(([a], [b]) => (a < b ? -1 : 1));
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(sorted), null, 2)}\n`);
}

const getDigest = (entry: SuiteDigest | undefined): string | undefined =>
  entry !== undefined && "digest" in entry ? entry.digest : undefined;

/** Lists the suites whose inputs are the same as in their recorded pass. */
export const listUnchanged = (digests: Digests, passes: Passes): string[] =>
  Object.keys(digests).filter((suite) => suite in passes && getDigest(digests[suite]) === passes[suite]);

export interface FinishedRun {
  /** Maps each suite that ran to whether all of its tests passed on their first attempt. */
  readonly results: ReadonlyMap<string, boolean>;
  readonly before: Digests;
  readonly after: Digests;
}

/**
 * Records the suites that passed, unless their inputs were edited during the run. A suite that didn't pass loses its
 * record, so that a failure in `.ci/run all` can't be skipped next time. Other suites keep theirs while they exist.
 */
export function updatePasses(passes: Passes, { results, before, after }: FinishedRun): Passes {
  const kept = Object.entries(passes).filter(([suite]) => suite in after && !results.has(suite));
  const added = [...results].flatMap(([suite, passed]) => {
    const digest = getDigest(before[suite]);
    return passed && digest !== undefined && digest === getDigest(after[suite]) ? [[suite, digest] as const] : [];
  });
  return Object.fromEntries([...kept, ...added]);
}
