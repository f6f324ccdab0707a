import { naturalLogarithm } from "@fieldbook/kernel";
import type { Calibrated } from "./calibrate.ts";
import type { ModelCheck } from "./check-model.ts";
import { hasPeakLatency, pickQuantile } from "./check-model.ts";
import type { KnownFacts } from "./known-facts.ts";
import { interpolateTime } from "./points.ts";
import { fitServiceTime } from "./queue-latency.ts";
import type { RecordingSummary } from "./recording-summary.ts";
import type { Level } from "./traffic.ts";

/** A reason that the history can't support a prediction. */
export type Caveat =
  | { readonly kind: "few-records"; readonly minutes: number; readonly needed: number }
  /** The load barely changes. Rates are per second. */
  | { readonly kind: "steady-load"; readonly quietest: number; readonly busiest: number }
  /** There are fewer than two percentiles. */
  | { readonly kind: "no-spread" }
  /** The percentiles are too far apart for one distribution. Times are in µs. */
  | { readonly kind: "wide-spread"; readonly low: number; readonly high: number }
  /** The load and the latency imply too many concurrent requests to fit. The latency is in µs. */
  | { readonly kind: "too-large"; readonly latency: number }
  /** The held-out periods have no requests or no latencies. */
  | { readonly kind: "no-holdout" }
  /** No request succeeds in the model at the recorded peak load. */
  | { readonly kind: "no-successes" }
  /** Latency doesn't increase with load. Times are in µs. */
  | {
      readonly kind: "no-limit-seen";
      readonly share: number;
      readonly quiet: number;
      readonly busy: number;
      readonly quietest: number;
      readonly busiest: number;
    }
  /** The model doesn't match the holdout data. */
  | { readonly kind: "wrong-model" }
  /**
   * No requests time out, so the client timeout is unknown. `slow` is the predicted peak latency in µs, or undefined if
   * the load would exceed capacity. `slowBefore` is the model's peak latency before the change.
   */
  | { readonly kind: "no-timeout"; readonly slow: number | undefined; readonly slowBefore: number };

/** It takes about two hours to see both low and high load. */
const minMinutes = 120;

/** The minimum ratio between the highest and lowest load. */
const minGrowth = 1.3;

/** The widest log-normal distribution to fit. Its p95 is about 3,700 times its median. */
const maxSigma = 5;

/** The time that a fit takes grows with the concurrency. */
const maxConcurrency = 1_000_000;

/** Returns the reasons not to fit a model at all. */
export function listCaveatsBeforeFit(
  recorded: RecordingSummary,
  levels: readonly Level[],
  heldBack: readonly Level[],
  known: KnownFacts,
): readonly Caveat[] {
  const { minutes, quietest, busiest } = recorded;
  if (minutes < minMinutes || levels.length < 4) return [{ kind: "few-records", minutes, needed: minMinutes }];
  if (levels.some(({ points }) => points.length < 2)) return [{ kind: "no-spread" }];
  if (known.servers === undefined && busiest < minGrowth * quietest) {
    return [{ kind: "steady-load", quietest, busiest }];
  }
  // The fit starts from the lowest load. At higher loads, queueing can widen the spread.
  const { points: unloaded } = levels[0]!;
  if ((fitServiceTime(unloaded)?.sigma ?? 0) > maxSigma)
    return [{ kind: "wide-spread", low: unloaded[0]!.time, high: unloaded.at(-1)!.time }];
  const latency = unloaded[0]!.time;
  if ((busiest * latency) / 1_000_000 > maxConcurrency) return [{ kind: "too-large", latency }];
  if (!hasPeakLatency(heldBack)) return [{ kind: "no-holdout" }];
  return [];
}

/** Returns the reasons not to trust a fitted model. */
export function listCaveatsAfterFit(
  { servers }: Calibrated,
  check: ModelCheck,
  levels: readonly Level[],
  known: KnownFacts,
): readonly Caveat[] {
  const quantile = pickQuantile(levels);
  const first = levels[0]!;
  const last = levels.at(-1)!;
  const lowLoadLatency = interpolateTime(first.points, quantile);
  const peakLatency = interpolateTime(last.points, quantile);
  const grows = naturalLogarithm(peakLatency / lowLoadLatency) > 0.05;
  if (known.servers === undefined && (servers.most === Infinity || !grows)) {
    return [
      {
        kind: "no-limit-seen",
        share: quantile,
        quiet: lowLoadLatency,
        busy: peakLatency,
        quietest: first.rate,
        busiest: last.rate,
      },
    ];
  }
  return check.isGood ? [] : [{ kind: "wrong-model" }];
}
