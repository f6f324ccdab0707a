import type { Microseconds } from "@fieldbook/kernel";
import { startTimeout } from "./member.ts";

/** A program that's still using CPU time gets this long. */
const maxStartTime: Microseconds = 60_000_000;

const checkInterval: Microseconds = 1_000_000;

/** Decides when startup has timed out. On a busy machine, a heavy runtime can need more than the usual timeout. */
export class StartLimit {
  #nextCheck: Microseconds = startTimeout - checkInterval;
  #lastTicks = 0;

  /**
   * Whether to give up on the program.
   *
   * @param elapsed How long it has been starting.
   * @param cpuTicks Returns the CPU time it has used so far.
   */
  isExceeded(elapsed: Microseconds, cpuTicks: () => number): boolean {
    if (elapsed < this.#nextCheck) return false;
    const ticks = cpuTicks();
    // The total drops when a child process exits.
    const isBusy = ticks !== this.#lastTicks;
    this.#lastTicks = ticks;
    this.#nextCheck = elapsed + checkInterval;
    return elapsed >= startTimeout && (!isBusy || elapsed >= maxStartTime);
  }
}
