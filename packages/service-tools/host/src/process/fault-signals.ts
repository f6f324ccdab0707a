import type { Fault } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";

interface ScheduledSignal {
  readonly at: Microseconds;
  readonly node: string;
  readonly signal: "SIGKILL" | "SIGSTOP" | "SIGCONT";
}

/**
 * Turns crashes and pauses into signals in real time. The engine withholds messages from a node that's down or paused,
 * but its process would keep running. Virtual time doesn't need this, because the node's clock stops too.
 */
export class FaultSignals {
  readonly #due: ScheduledSignal[];

  constructor(faults: readonly Fault[]) {
    this.#due = faults
      .flatMap((fault): ScheduledSignal[] => {
        if (fault.kind === "crash") return [{ at: fault.at, node: fault.node, signal: "SIGKILL" }];
        if (fault.kind !== "pause") return [];
        const { at, until, node } = fault;
        return [
          { at, node, signal: "SIGSTOP" },
          { at: until, node, signal: "SIGCONT" },
        ];
      })
      .toSorted((a, b) => a.at - b.at);
  }

  /** Removes and returns the signals that are due. */
  take(now: Microseconds): readonly ScheduledSignal[] {
    const later = this.#due.findIndex(({ at }) => at > now);
    return this.#due.splice(0, later < 0 ? this.#due.length : later);
  }
}
