/**
 * The simulations behind the practice answers. They take minutes, so they're stored, and two tests share the work:
 * practice-answers compares the chapters with the stored results, and practice-runs reproduces those results. The
 * second doesn't read the chapters, so it needn't run again when one is edited.
 */
import { claims } from "@fieldbook/book";
import { evidenceDir } from "@fieldbook/book/dir";
import { runChunk } from "@fieldbook/lab";
import type { AnyValues } from "@fieldbook/lab";
import { readEvidence } from "@fieldbook/lab/node";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

export interface RunRequest {
  readonly claim: string;
  readonly values: AnyValues;
  readonly firstSeed: number;
  readonly runs: number;
  readonly property: string | undefined;
}

/** Mean metrics by name. `violations` is the number of runs that violate the property. */
export type RunResults = Record<string, number | undefined>;

export interface StoredRun {
  readonly request: RunRequest;
  /** The digests of the claim's traces, so that a run expires when the simulation changes. */
  readonly traces: string;
  /** Only the results that an answer quotes. */
  readonly results: RunResults;
}

export const updateHint = "Run: UPDATE_PRACTICE_RUNS=true npm run test:slow -- practice-answers";

const file = join(import.meta.dirname, "testdata", "practice-runs.jsonl");

export const getTraceDigests = (claim: string): string =>
  Object.values(readEvidence(evidenceDir, claim)?.sides ?? {})
    .map(({ digest }) => digest)
    .join(" ");

export const isCurrent = ({ request, traces }: StoredRun): boolean => traces === getTraceDigests(request.claim);

export const readRuns = (): readonly StoredRun[] =>
  readFileSync(file, "utf8")
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as StoredRun);

export function writeRuns(runs: readonly StoredRun[]): void {
  writeFileSync(file, runs.map((run) => `${JSON.stringify(run)}\n`).join(""));
}

export function simulate({ claim, values, firstSeed, runs, property }: RunRequest): RunResults {
  const { experiment } = claims.find(({ id }) => id === claim)!;
  const { metrics, properties } = runChunk(
    experiment,
    values,
    firstSeed,
    runs,
    property === undefined ? [] : [property],
  );
  const means = Object.fromEntries(Object.entries(metrics).map(([name, { mean }]) => [name, mean]));
  return { ...means, violations: property === undefined ? undefined : properties[property]?.violated };
}
