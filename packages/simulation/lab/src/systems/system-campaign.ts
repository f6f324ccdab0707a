import { avalanche, hashText } from "@fieldbook/kernel";
import type { System, SystemRun, SystemSettings } from "@fieldbook/engine";
import { errorProperty, runSystem } from "@fieldbook/engine";
import type { ExactMoments } from "./exact-moments.ts";
import { computeExactMoments, mergeExactMoments } from "./exact-moments.ts";

/** A failing run in a campaign. */
export interface Violation {
  readonly seed: number;
  readonly property: string;
  readonly kind: string;
  readonly message: string;
}

/** How often a coverage point was reached, or how close the runs came. */
export interface MarkTally {
  /** Runs that reached it. */
  readonly runs: number;
  readonly reached: number;
  readonly of: number;
}

/**
 * The results for a range of seeds. Adjacent tallies merge in order, and the total doesn't depend on how the campaign
 * is split.
 */
export interface SystemTally {
  readonly firstSeed: number;
  readonly runs: number;
  readonly events: number;
  readonly violated: number;
  readonly unknown: number;
  /** The first run without a verdict, if there is one. */
  readonly firstUnknown?: Pick<Violation, "seed" | "message">;
  /** The first ten violations. */
  readonly violations: readonly Violation[];
  /** The first ten seeds whose runs hung. These count as violations. */
  readonly endlessSeeds: readonly number[];
  readonly marks: Readonly<Record<string, MarkTally>>;
  /** Time from the end of the faults to convergence, in µs, over the runs that converged. */
  readonly recovery: ExactMoments;
  readonly longestRecovery: number;
  /** A checksum of all runs. */
  readonly digest: number;
}

const maxStoredSeeds = 10;

/** The violation kind for a hung run, which can't be replayed. */
export const endless = "endless";

export interface SystemChunk {
  readonly settings: SystemSettings;
  readonly firstSeed: number;
  readonly count: number;
  /** The last seed whose run checks handlers for nondeterminism. */
  readonly checked: number;
}

/**
 * Runs `count` seeds, starting at `firstSeed`. Deterministic.
 *
 * @param onRun Called with each seed before it runs.
 */
export function runSystemChunk(
  system: System,
  { settings, firstSeed, count, checked }: SystemChunk,
  onRun: (seed: number) => void = () => {},
): SystemTally {
  let tally: SystemTally = createEmptyTally(firstSeed);
  for (let seed = firstSeed; seed < firstSeed + count; seed += 1) {
    onRun(seed);
    const result = runSystem(system, { ...settings, seed }, { checked: seed <= checked });
    tally = mergeSystemTallies(tally, tallyRun(result));
  }
  return tally;
}

export const createEmptyTally = (firstSeed: number): SystemTally => ({
  firstSeed,
  runs: 0,
  events: 0,
  violated: 0,
  unknown: 0,
  violations: [],
  endlessSeeds: [],
  marks: {},
  recovery: computeExactMoments([]),
  longestRecovery: 0,
  digest: 0,
});

function tallyRun({ seed, run, verdict, property, kind, message }: SystemRun): SystemTally {
  const recovered = run.recovered?.reached === true ? run.recovered.at : undefined;
  const marks = Object.fromEntries(
    [...run.marks].map(([label, { times, reached, of }]) => [label, { runs: times > 0 ? 1 : 0, reached, of }]),
  );
  return {
    firstSeed: seed,
    runs: 1,
    events: run.events,
    violated: verdict === "violated" ? 1 : 0,
    unknown: verdict === "unknown" ? 1 : 0,
    ...(verdict === "unknown" && { firstUnknown: { seed, message } }),
    violations: verdict === "violated" ? [{ seed, property, kind, message }] : [],
    endlessSeeds: [],
    marks,
    recovery: computeExactMoments(recovered === undefined ? [] : [recovered]),
    longestRecovery: recovered ?? 0,
    digest: avalanche(Math.imul(seed, 0x9e37_79b1) ^ hashText(run.traceHash)) >>> 0,
  };
}

/** Returns the tally for a single hung run. */
export const tallyHungRun = (seed: number, message: string): SystemTally => ({
  ...createEmptyTally(seed),
  runs: 1,
  violated: 1,
  violations: [{ seed, property: errorProperty, kind: endless, message }],
  endlessSeeds: [seed],
});

const keepFirst = <Item>(a: readonly Item[], b: readonly Item[]): readonly Item[] =>
  a.length >= maxStoredSeeds || b.length === 0 ? a : [...a, ...b].slice(0, maxStoredSeeds);

/** Merges the tallies of two adjacent seed ranges, earlier range first. */
export function mergeSystemTallies(a: SystemTally, b: SystemTally): SystemTally {
  if (a.firstSeed + a.runs !== b.firstSeed) {
    throw new RangeError(
      `Tallies must be merged in order: seeds up to ${a.firstSeed + a.runs - 1} can't be followed by ${b.firstSeed}.`,
    );
  }
  const marks: Record<string, MarkTally> = { ...a.marks };
  for (const [label, mark] of Object.entries(b.marks)) {
    const existing = marks[label];
    const closest = existing === undefined || mark.reached / mark.of > existing.reached / existing.of ? mark : existing;
    marks[label] = { runs: (existing?.runs ?? 0) + mark.runs, reached: closest.reached, of: closest.of };
  }
  const firstUnknown = a.firstUnknown ?? b.firstUnknown;
  return {
    firstSeed: a.firstSeed,
    runs: a.runs + b.runs,
    events: a.events + b.events,
    violated: a.violated + b.violated,
    unknown: a.unknown + b.unknown,
    ...(firstUnknown !== undefined && { firstUnknown }),
    violations: keepFirst(a.violations, b.violations),
    endlessSeeds: keepFirst(a.endlessSeeds, b.endlessSeeds),
    marks,
    recovery: mergeExactMoments(a.recovery, b.recovery),
    longestRecovery: Math.max(a.longestRecovery, b.longestRecovery),
    digest: (a.digest + b.digest) >>> 0,
  };
}
