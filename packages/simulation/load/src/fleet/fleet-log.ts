import type { Microseconds } from "@fieldbook/kernel";

/** An entry in the operations log. */
export interface FleetNote {
  readonly at: Microseconds;
  readonly kind: "fault-begins" | "fault-ends" | "noticed" | "wave-begins" | "rollout-halted" | "rollout-done";
  /** A description, such as "outage of region 2". */
  readonly description: string;
}

export class FleetLog {
  readonly notes: FleetNote[] = [];
  readonly #now: () => Microseconds;

  constructor(now: () => Microseconds) {
    this.#now = now;
  }

  add(kind: FleetNote["kind"], description: string): void {
    this.notes.push({ at: this.#now(), kind, description });
  }
}
