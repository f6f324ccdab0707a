import type { Failure, RequestsRecord } from "../graph-run.ts";
import { failures } from "../graph-run.ts";
import { Latencies } from "./latencies.ts";

export const noFailure = -1;
/**
 * The numeric codes that the simulation uses for failures. Without `none`, this would have the same shape as the result
 * of `toFailureCounts`, and V8 would store the codes as doubles too.
 */
export const failureCodes = Object.fromEntries([
  ["none", noFailure],
  ...failures.map((failure, code) => [failure, code]),
]) as Readonly<Record<Failure | "none", number>>;

/** Converts counts by code to a record keyed by reason. */
export const toFailureCounts = (counts: Readonly<Float64Array>): Readonly<Record<Failure, number>> =>
  Object.fromEntries(failures.map((failure, code) => [failure, counts[code]!])) as Record<Failure, number>;

/** RED metrics for one source or service, per slice and in total since the warm-up. */
export class RequestStats {
  readonly latencies: Latencies;
  readonly #requests: Float64Array;
  readonly #successes: Float64Array;
  readonly #failures: Float64Array;
  /** Series by failure code, each created on its first failure. */
  readonly #reasons: Float64Array[] = [];
  readonly #byKind = new Float64Array(failures.length);
  #totalRequests = 0;
  #totalSuccesses = 0;
  #degraded = 0;
  #slice = 0;

  constructor(slices: number) {
    this.latencies = new Latencies(slices);
    this.#requests = new Float64Array(slices);
    this.#successes = new Float64Array(slices);
    this.#failures = new Float64Array(slices);
  }

  recordArrival(): void {
    this.#requests[this.#slice]! += 1;
    this.#totalRequests += 1;
  }

  /** @param latency In µs since the request's scheduled start. */
  recordSuccess(latency: number, isDegraded: boolean): void {
    this.#successes[this.#slice]! += 1;
    this.#totalSuccesses += 1;
    if (isDegraded) this.#degraded += 1;
    this.latencies.add(latency);
  }

  recordFailure(failure: number): void {
    this.#failures[this.#slice]! += 1;
    this.#byKind[failure]! += 1;
    const reasons = (this.#reasons[failure] ??= new Float64Array(this.#failures.length));
    reasons[this.#slice]! += 1;
  }

  closeSlice(): void {
    this.latencies.closeSlice(this.#slice);
    this.#slice += 1;
  }

  /** Resets the totals at the end of the warm-up. */
  resetTotals(): void {
    this.latencies.resetTotals();
    this.#byKind.fill(0);
    this.#totalRequests = 0;
    this.#totalSuccesses = 0;
    this.#degraded = 0;
  }

  record(): RequestsRecord {
    return {
      series: {
        requests: this.#requests,
        successes: this.#successes,
        failures: this.#failures,
        reasons: Object.fromEntries(
          failures.flatMap((failure, code) => {
            const reasons = this.#reasons[code];
            return reasons === undefined ? [] : [[failure, reasons]];
          }),
        ),
        latency: this.latencies.series(),
      },
      totals: {
        requests: this.#totalRequests,
        successes: this.#totalSuccesses,
        degraded: this.#degraded,
        failures: toFailureCounts(this.#byKind),
        latency: this.latencies.summary(),
      },
    };
  }
}
