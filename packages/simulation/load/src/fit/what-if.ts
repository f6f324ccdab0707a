import type { Calibrated } from "./calibrate.ts";
import { calibrate } from "./calibrate.ts";
import type { ModelCheck } from "./check-model.ts";
import { checkModel, pickQuantile } from "./check-model.ts";
import type { Caveat } from "./caveats.ts";
import { listCaveatsBeforeFit, listCaveatsAfterFit } from "./caveats.ts";
import type { PredictedOutcome, OutcomeOptions } from "./outcome.ts";
import { canServe, predictOutcome } from "./outcome.ts";
import type { KnownFacts } from "./known-facts.ts";
import { interpolateTime } from "./points.ts";
import type { RecordingSummary } from "./recording-summary.ts";
import type { Change, Mitigation } from "./mitigations.ts";
import { findMitigations, meetsObjective, withChange } from "./mitigations.ts";
import type { Split } from "./split.ts";
import { splitRecords } from "./split.ts";
import type { Level, TrafficRecord } from "./traffic.ts";
import { groupIntoLevels, mergeRecords } from "./traffic.ts";

export interface WhatIfOptions {
  /** In time order. */
  readonly records: readonly TrafficRecord[];
  readonly known: KnownFacts;
  /** The load multiplier: 1.3 for 30% more. */
  readonly load: number;
  readonly change: Change;
  /** The target success rate. */
  readonly objective: number;
}

export interface Prediction {
  readonly after: PredictedOutcome;
  /** The model's peak latency before the change, in µs. */
  readonly slowBefore: number;
  /** The range of success rates across all plausible fits and seeds. */
  readonly least: number;
  readonly most: number;
  /** Whether the service is so close to capacity that the range is too wide for a single number. */
  readonly isWide: boolean;
  readonly remedies: readonly Mitigation[];
}

export interface WhatIf {
  readonly recorded: RecordingSummary;
  /** Undefined if there wasn't enough data to fit a model. */
  readonly calibrated: Calibrated | undefined;
  readonly check: ModelCheck | undefined;
  /** The reasons there's no prediction. Empty if there is one. */
  readonly doubts: readonly Caveat[];
  readonly answer: Prediction | undefined;
}

const seeds = 5;
/** Runs with retries are longer, so there are fewer of them. */
const seedsWithRetries = 3;
const fewSeeds = 2;

/** The uncertainty of the mean service time. It's applied to the load, which has the same effect. */
const serviceTimeUncertainty = 0.03;

const minRecords = 3;

const sumMinutes = (records: readonly TrafficRecord[]): number =>
  records.reduce((sum, record) => sum + record.seconds, 0) / 60;

function summarize(levels: readonly Level[], quietest: number, { fitted, heldBack, by }: Split): RecordingSummary {
  const requests = levels.reduce((sum, level) => sum + level.requests, 0);
  const quantile = levels.length === 0 ? 0.95 : pickQuantile(levels);
  return {
    minutes: sumMinutes(fitted) + sumMinutes(heldBack),
    heldBackMinutes: sumMinutes(heldBack),
    heldBackBy: by,
    quietest,
    busiest: levels.at(-1)?.rate ?? 0,
    success: 1 - levels.reduce((sum, { failures }) => sum + failures, 0) / requests,
    share: quantile,
    slow: interpolateTime(levels.at(-1)?.points ?? [], quantile),
  };
}

/** Simulates the extremes that also fit the data: low concurrency with slow requests, and the opposite. */
function computeRange(
  calibrated: Calibrated,
  { success, collapses }: PredictedOutcome,
  levels: readonly Level[],
  change: Change,
  options: OutcomeOptions,
): Pick<Prediction, "least" | "most" | "isWide"> {
  const { least: min, most: max } = calibrated.servers;
  const extremes = [
    { serversNow: min, factor: options.factor * (1 + serviceTimeUncertainty) },
    { serversNow: max, factor: options.factor * (1 - serviceTimeUncertainty) },
  ];
  const successes = extremes.map(({ serversNow, factor }) => {
    const graph = withChange(calibrated, { serversNow, ...change });
    return predictOutcome(calibrated, graph, levels, { ...options, factor, seeds: fewSeeds }).success.mean;
  });
  const { mean, halfWidth } = success;
  const width = Math.max(mean, ...successes) - Math.min(mean, ...successes);
  return {
    least: Math.max(0, Math.min(mean - halfWidth, ...successes)),
    most: Math.min(1, Math.max(mean + halfWidth, ...successes)),
    isWide: collapses === 0 && width > 0.01 + 0.5 * (1 - mean),
  };
}

/**
 * Predicts how a service would behave under a different load. Fits a service graph to part of its history, and
 * validates it on the rest. If the history can't support a prediction, `doubts` explains why.
 *
 * @example
 * const { answer, doubts } = whatIf({ records, known, load: 1.3, change: {}, objective: 0.999 });
 */
export function whatIf({ records, known, load, change, objective }: WhatIfOptions): WhatIf {
  const split = splitRecords(records);
  const buildLevels = (part: readonly TrafficRecord[], isFine = false): readonly Level[] =>
    groupIntoLevels(mergeRecords(part), minRecords, isFine);
  const allLevels = buildLevels(records);
  const recorded = summarize(allLevels, buildLevels(records, true)[0]?.rate ?? 0, split);
  const fitted = buildLevels(split.fitted, true);
  const heldBack = buildLevels(split.heldBack);
  const earlyCaveats = listCaveatsBeforeFit(recorded, fitted, heldBack, known);
  if (earlyCaveats.length > 0)
    return { recorded, calibrated: undefined, check: undefined, doubts: earlyCaveats, answer: undefined };
  const calibrated = calibrate(fitted, known);
  if (calibrated === undefined) {
    return { recorded, calibrated, check: undefined, doubts: [{ kind: "no-spread" }], answer: undefined };
  }
  const check = checkModel(calibrated, heldBack, fewSeeds);
  if (check === undefined)
    return { recorded, calibrated, check, doubts: [{ kind: "no-successes" }], answer: undefined };
  const caveats = listCaveatsAfterFit(calibrated, check, fitted, known);
  if (caveats.length > 0) return { recorded, calibrated, check, doubts: caveats, answer: undefined };
  const options = { factor: load, seeds: calibrated.attempts > 1 ? seedsWithRetries : seeds, quantile: recorded.share };
  const graph = withChange(calibrated, change);
  // Compare the model with itself. Its error against the recorded latency can be larger than the effect of the change.
  const unchanged = predictOutcome(calibrated, withChange(calibrated, {}), allLevels.slice(-1), {
    ...options,
    factor: 1,
  });
  const slowBefore = unchanged.slow.mean;
  if (calibrated.timeout === undefined) {
    const slow = canServe(calibrated, graph, allLevels.at(-1)!.rate * load)
      ? predictOutcome(calibrated, graph, allLevels.slice(-1), options).slow.mean
      : undefined;
    return { recorded, calibrated, check, doubts: [{ kind: "no-timeout", slow, slowBefore }], answer: undefined };
  }
  const after = predictOutcome(calibrated, graph, allLevels, options);
  const range = computeRange(calibrated, after, allLevels, change, options);
  // A service that already misses its SLO should at least not get worse.
  const goal = Math.min(objective, recorded.success);
  const mitigations =
    meetsObjective(after, goal) && !range.isWide ? [] : findMitigations(calibrated, allLevels, change, goal, options);
  return {
    recorded,
    calibrated,
    check,
    doubts: caveats,
    answer: { after, slowBefore, ...range, remedies: mitigations },
  };
}
