import type { Microseconds } from "@fieldbook/kernel";
import type { ArmedFault, ArmedPause, ArmedWrite } from "../faults/fault-driver.ts";
import type { Body } from "../network/message.ts";
import { hashPlain } from "@fieldbook/kernel";
import { tear } from "./node-disk.ts";

/** The faults currently affecting a node: pauses, slowdowns, and armed write faults. */
export class NodeCondition {
  /** The number of active pauses. */
  paused = 0;
  /** Events queued until the pause ends. */
  readonly backlog: (() => void)[] = [];
  /** Whether handling an event takes time. */
  isSlow = false;
  #delayPerEvent: Microseconds = 0;
  /** The processing time per entry, keyed by the name of a list field in messages. */
  readonly #delayPerEntry = new Map<string, Microseconds>();
  /** The total processing time for the entries that the current event received and sent. */
  #work: Microseconds = 0;
  busyUntil: Microseconds = 0;
  /** Extra disk latency, which also delays the node's messages. */
  slowDisk: Microseconds = 0;
  readonly armed: ArmedFault[] = [];
  /** Holds outgoing messages until the handler's write is known to have succeeded. */
  outbox: (readonly [dest: string, body: Body])[] | undefined;

  /** Whether an event may have to wait. */
  get busy(): boolean {
    return this.paused > 0 || this.busyUntil > 0;
  }

  /** @param list If given, the delay applies per entry of this list instead of per event. */
  slow(by: Microseconds, list: string | undefined): void {
    if (list === undefined) this.#delayPerEvent += by;
    else this.#delayPerEntry.set(list, (this.#delayPerEntry.get(list) ?? 0) + by);
    this.isSlow = this.#delayPerEvent > 0 || [...this.#delayPerEntry.values()].some((item) => item > 0);
  }

  addWork(body: Body): void {
    const fields = body as unknown as Readonly<Record<string, unknown>>;
    for (const [list, perEntry] of this.#delayPerEntry) {
      const entries = fields[list];
      if (Array.isArray(entries)) this.#work += entries.length * perEntry;
    }
  }

  /** Marks the node as busy for the time it takes to process an event. */
  finishEvent(now: Microseconds): void {
    const duration = this.#delayPerEvent + this.#work;
    if (duration === 0) return;
    this.busyUntil = now + duration;
    this.#work = 0;
  }

  disarm(fault: number): void {
    const at = this.armed.findIndex((write) => write.fault === fault);
    if (at >= 0) this.armed.splice(at, 1);
  }

  findArmedWrite(): ArmedWrite | undefined {
    return this.armed.find((armed) => armed.kind !== "pause-before-send");
  }

  /** Returns the pause that one of these messages triggers, if any. */
  findArmedPause(messages: readonly (readonly [dest: string, body: Body])[]): ArmedPause | undefined {
    return this.armed.find(
      (armed): armed is ArmedPause =>
        armed.kind === "pause-before-send" &&
        messages.some(([, { type }]) => armed.message === undefined || armed.message === type),
    );
  }

  /** Returns the disk contents after an interrupted write, and a description of what was persisted. */
  stateAfterCrash(
    write: ArmedWrite,
    before: Record<string, unknown>,
    after: Record<string, unknown>,
  ): readonly [durable: Record<string, unknown>, description: string] {
    if (write.kind !== "torn-write") return [before, ""];
    const durable = tear(before, after, write.pick);
    return [durable, describeTornWrite(before, after, durable)];
  }
}

/** Describes which fields were persisted, such as "`seen` is written, `charged` is not". */
function describeTornWrite(
  before: Record<string, unknown>,
  after: Record<string, unknown>,
  durable: Record<string, unknown>,
): string {
  const isSame = (a: unknown, b: unknown): boolean => hashPlain(a) === hashPlain(b);
  return Object.keys(after)
    .filter((field) => !isSame(before[field], after[field]))
    .map((field) => {
      if (isSame(durable[field], after[field])) return `\`${field}\` is written`;
      return `\`${field}\` is ${isSame(durable[field], before[field]) ? "not" : "partly written"}`;
    })
    .toSorted((a, b) => Number(a.endsWith("not")) - Number(b.endsWith("not")))
    .join(", ");
}
