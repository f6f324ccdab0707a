import { avalanche, hashText } from "@fieldbook/kernel";
import type { AnyExperiment, RunResult } from "./experiment.ts";
import type { AnyValues } from "./parameters.ts";
import type { Moments } from "./statistics.ts";
import { addValue, mergeMoments, emptyMoments } from "./statistics.ts";

/** A property's verdict counts, and the first seeds that violated it. */
export interface PropertyTally {
  readonly holds: number;
  readonly violated: number;
  readonly unknown: number;
  /** At most `maxStoredSeeds`, in ascending order. */
  readonly violatedSeeds: readonly number[];
  readonly unknownSeeds: readonly number[];
}

/**
 * The results for a range of seeds. A chunk depends only on the experiment, parameters, and seeds, and tallies merge in
 * order, so the result doesn't depend on the thread count.
 */
export interface Tally {
  readonly firstSeed: number;
  readonly runs: number;
  readonly events: number;
  /** A checksum of every run's seed and trace hash. */
  readonly digest: number;
  readonly properties: Readonly<Record<string, PropertyTally>>;
  readonly metrics: Readonly<Record<string, Moments>>;
}

const maxStoredSeeds = 10;

const emptyTally: PropertyTally = { holds: 0, violated: 0, unknown: 0, violatedSeeds: [], unknownSeeds: [] };

/**
 * Runs the seeds `firstSeed` … `firstSeed + count − 1`.
 *
 * @param propertyIds The properties to check. Others are skipped. Default: all.
 */
export function runChunk(
  experiment: AnyExperiment,
  values: AnyValues,
  firstSeed: number,
  count: number,
  propertyIds: readonly string[] = Object.keys(experiment.properties),
): Tally {
  const properties: Record<string, PropertyTally> = {};
  const metrics: Record<string, Moments> = {};
  let events = 0;
  let digest = 0;
  for (let seed = firstSeed; seed < firstSeed + count; seed += 1) {
    const result = experiment.run(values, seed, propertyIds);
    events += result.events;
    digest = (digest + mixRun(seed, result)) >>> 0;
    for (const name of propertyIds)
      properties[name] = addVerdict(properties[name] ?? emptyTally, getVerdict(result, name), seed);
    for (const [name, value] of Object.entries(result.metrics)) {
      metrics[name] = addValue(metrics[name] ?? emptyMoments, value);
    }
  }
  return { firstSeed, runs: count, events, digest, properties, metrics };
}

function mixRun(seed: number, result: RunResult): number {
  return avalanche(Math.imul(seed, 0x9e37_79b1) ^ hashText(result.traceHash));
}

function getVerdict(result: RunResult, property: string): "holds" | "violated" | "unknown" {
  const verdict = result.verdicts[property];
  if (verdict === undefined) throw new Error(`A run returned no verdict for "${property}".`);
  return verdict.verdict;
}

function addVerdict(tally: PropertyTally, verdict: "holds" | "violated" | "unknown", seed: number): PropertyTally {
  if (verdict === "holds") return { ...tally, holds: tally.holds + 1 };
  if (verdict === "violated") {
    return { ...tally, violated: tally.violated + 1, violatedSeeds: keepLowestSeeds(tally.violatedSeeds, [seed]) };
  }
  return { ...tally, unknown: tally.unknown + 1, unknownSeeds: keepLowestSeeds(tally.unknownSeeds, [seed]) };
}

const keepLowestSeeds = (a: readonly number[], b: readonly number[]): readonly number[] =>
  a.length >= maxStoredSeeds ? a : [...a, ...b].slice(0, maxStoredSeeds);

/** Merges the tallies of two adjacent seed ranges, earlier range first. */
export function mergeTallies(earlier: Tally, later: Tally): Tally {
  if (earlier.firstSeed + earlier.runs !== later.firstSeed) {
    throw new RangeError(
      `Tallies must be merged in order: seeds up to ${earlier.firstSeed + earlier.runs - 1} can't be followed by ${later.firstSeed}.`,
    );
  }
  const properties: Record<string, PropertyTally> = {};
  for (const name of new Set([...Object.keys(earlier.properties), ...Object.keys(later.properties)])) {
    const a = earlier.properties[name] ?? emptyTally;
    const b = later.properties[name] ?? emptyTally;
    properties[name] = {
      holds: a.holds + b.holds,
      violated: a.violated + b.violated,
      unknown: a.unknown + b.unknown,
      violatedSeeds: keepLowestSeeds(a.violatedSeeds, b.violatedSeeds),
      unknownSeeds: keepLowestSeeds(a.unknownSeeds, b.unknownSeeds),
    };
  }
  const metrics: Record<string, Moments> = {};
  for (const name of new Set([...Object.keys(earlier.metrics), ...Object.keys(later.metrics)])) {
    metrics[name] = mergeMoments(earlier.metrics[name] ?? emptyMoments, later.metrics[name] ?? emptyMoments);
  }
  return {
    firstSeed: earlier.firstSeed,
    runs: earlier.runs + later.runs,
    events: earlier.events + later.events,
    digest: (earlier.digest + later.digest) >>> 0,
    properties,
    metrics,
  };
}

/** Seeds per chunk. Fixed boundaries keep floating-point rounding the same everywhere. */
export const chunkSeeds = 50;

/** The chunks of a campaign over seeds 1 … `seeds`. */
export function chunksOf(seeds: number): { readonly firstSeed: number; readonly count: number }[] {
  const chunks = [];
  for (let firstSeed = 1; firstSeed <= seeds; firstSeed += chunkSeeds) {
    chunks.push({ firstSeed, count: Math.min(chunkSeeds, seeds - firstSeed + 1) });
  }
  return chunks;
}
