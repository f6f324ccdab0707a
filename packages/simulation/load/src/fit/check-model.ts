import { naturalExponential, naturalLogarithm } from "@fieldbook/kernel";
import type { Calibrated } from "./calibrate.ts";
import { predictOutcome } from "./outcome.ts";
import { interpolateTime } from "./points.ts";
import type { Level } from "./traffic.ts";

/** A comparison of the model's predictions (`said`) with the holdout data (`was`). */
export interface ModelCheck {
  readonly said: number;
  readonly was: number;
  /** The quantile that's compared, such as 0.95. */
  readonly share: number;
  /** The relative error at peak load: 0.12 means the model's latency is 12% too high. */
  readonly latencyError: number;
  /** The largest error at any load, for any recorded percentile up to p99. */
  readonly worstError: number;
  readonly isGood: boolean;
}

/** Picks the most familiar percentile that was recorded. */
export function pickQuantile(levels: readonly Level[]): number {
  const isRecorded = (quantile: number): boolean =>
    levels.every(({ points }) => !Number.isNaN(interpolateTime(points, quantile)));
  const last = levels.map(({ points }) => points.at(-1)?.share ?? 0.5);
  return [0.95, 0.99, 0.9].find(isRecorded) ?? Math.min(...last);
}

const latencyLimit = 0.25;
const worstLimit = 0.35;

const logarithm = (ratio: number): number => (ratio > 0 ? naturalLogarithm(ratio) : NaN);

/** The number of busiest levels that count as peak load. */
const peakLevels = 3;

/** Whether these levels have a latency at peak load that a model can be compared with. */
export function hasPeakLatency(levels: readonly Level[]): boolean {
  const quantile = pickQuantile(levels);
  return levels.slice(-peakLevels).some(({ points }) => interpolateTime(points, quantile) > 0);
}

/**
 * Validates a model against load levels that it wasn't fitted on.
 *
 * @returns Undefined if the model has no latency to compare, because none of its requests succeed at peak load.
 */
export function checkModel(calibrated: Calibrated, levels: readonly Level[], seeds: number): ModelCheck | undefined {
  const quantile = pickQuantile(levels);
  const { success, levels: simulated } = predictOutcome(calibrated, calibrated.graph, levels, {
    factor: 1,
    seeds,
    quantile,
    simulateAll: true,
  });
  const requests = levels.reduce((sum, level) => sum + level.requests, 0);
  const actual = 1 - levels.reduce((sum, { failures }) => sum + failures, 0) / requests;
  const errors = simulated.map((points, index) =>
    levels[index]!.points.filter((point) => point.share <= 0.99)
      .map((point) => logarithm(interpolateTime(points, point.share) / point.time))
      .filter((error) => !Number.isNaN(error)),
  );
  const quantileErrors = simulated.map((points, index) =>
    logarithm(interpolateTime(points, quantile) / interpolateTime(levels[index]!.points, quantile)),
  );
  const busiest = quantileErrors.slice(-peakLevels).filter((error) => !Number.isNaN(error));
  if (busiest.length === 0) return undefined;
  const latencyError = naturalExponential(busiest.reduce((sum, error) => sum + error, 0) / busiest.length) - 1;
  const worst = errors.flat().reduce((a, b) => (Math.abs(b) > Math.abs(a) ? b : a), 0);
  const errorRateGap = Math.abs(success.mean - actual);
  return {
    said: success.mean,
    was: actual,
    share: quantile,
    latencyError,
    worstError: naturalExponential(worst) - 1,
    isGood:
      Math.abs(latencyError) <= latencyLimit &&
      Math.abs(worst) <= worstLimit &&
      errorRateGap <= 0.0005 + (1 - actual) / 2,
  };
}
