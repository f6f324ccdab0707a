import type { Microseconds } from "@fieldbook/kernel";
import type { InstanceRecord } from "../graph-run.ts";

/** One instance's metrics per time slice. */
export class InstanceStats {
  readonly #requests: Float64Array;
  readonly #failures: Float64Array;
  readonly #ended: Float64Array;
  readonly #sojourns: Float64Array;
  #slice = 0;

  constructor(slices: number) {
    this.#requests = new Float64Array(slices);
    this.#failures = new Float64Array(slices);
    this.#ended = new Float64Array(slices);
    this.#sojourns = new Float64Array(slices);
  }

  arrive(): void {
    this.#requests[this.#slice]! += 1;
  }

  end(sojourn: Microseconds, isFailure: boolean): void {
    this.#ended[this.#slice]! += 1;
    this.#sojourns[this.#slice]! += sojourn;
    if (isFailure) this.#failures[this.#slice]! += 1;
  }

  closeSlice(): void {
    this.#slice += 1;
  }

  record(): Pick<InstanceRecord, "requests" | "failures" | "sojourn"> {
    const sojourn = this.#sojourns.map((sum, slice) => sum / this.#ended[slice]!);
    return { requests: this.#requests, failures: this.#failures, sojourn };
  }
}
