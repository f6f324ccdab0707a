import type { Value } from "./history.ts";
import { showValue, valueKey } from "./value.ts";
import type { ValueKey } from "./value.ts";

/** An invocation or completion. Events must arrive in chronological order. */
export interface StreamedEvent {
  readonly type: "invoke" | "ok" | "fail" | "info";
  readonly process: number;
  /** For an invocation, whether it's a write. */
  readonly isWrite?: boolean;
  readonly key?: Value | undefined;
  /** The value to write for an invocation, or the value read for an `ok`. */
  readonly value?: Value | undefined;
}

/** A value that may still be read. */
interface Zone {
  readonly value: Value;
  /** The earliest return of an operation on this value. It was present by then. */
  firstReturn: number;
  /** The latest call of an operation on this value. It was still present then. */
  lastCall: number;
}

interface PendingOperation {
  readonly called: number;
  readonly key: ValueKey;
  readonly isWrite: boolean;
  readonly value: Value;
}

/**
 * Checks registers for linearizability as events arrive. Values must be unique for each key, but that isn't checked,
 * because it would mean storing them all. Memory depends only on concurrency and the number of open writes.
 *
 * It compares zones, as `Zones` does. A value is evicted once it was definitely overwritten before every pending
 * operation began, so any later read of it is a violation.
 */
export class RegisterStream {
  readonly #initial: Value;
  readonly #registers = new Map<ValueKey, Map<ValueKey, Zone>>();
  readonly #pending = new Map<number, PendingOperation>();
  #time = 0;

  constructor(initial: Value = null) {
    this.#initial = initial;
  }

  /** Processes the next event. Returns a description if it reveals a violation. */
  add(event: StreamedEvent): string | undefined {
    this.#time += 1;
    if (event.type === "invoke") {
      this.#call(event);
      return undefined;
    }
    const pending = this.#pending.get(event.process);
    this.#pending.delete(event.process);
    if (pending === undefined) return undefined;
    const zones = this.#registers.get(pending.key)!;
    if (event.type === "fail" && pending.isWrite) {
      const written = zones.get(valueKey(pending.value));
      zones.delete(valueKey(pending.value));
      const message = `${showValue(pending.value)} was read, although its write by process ${event.process} had no effect.`;
      return written === undefined || written.firstReturn === Infinity ? undefined : message;
    }
    if (event.type !== "ok" || (!pending.isWrite && event.value === undefined)) return undefined;
    const value = pending.isWrite ? pending.value : event.value!;
    const zone = zones.get(valueKey(value));
    const reader = `process ${event.process} read ${showValue(value)}`;
    if (zone === undefined)
      return `${reader}, which either hadn't been written or was overwritten before the read began.`;
    zone.lastCall = Math.max(zone.lastCall, pending.called);
    zone.firstReturn = Math.min(zone.firstReturn, this.#time);
    const conflicting = this.#findConflictAndEvict(zones, zone);
    if (conflicting === undefined) return undefined;
    const pair = `${showValue(zone.value)} and ${showValue(conflicting.value)}`;
    return `${pair} would each have to be written before the other to explain process ${event.process}'s operation.`;
  }

  /** Returns an independent copy, to continue with another order of events. */
  clone(): RegisterStream {
    const copy = new RegisterStream(this.#initial);
    for (const [key, zones] of this.#registers)
      copy.#registers.set(key, new Map([...zones].map(([id, zone]) => [id, { ...zone }])));
    for (const [process, operation] of this.#pending) copy.#pending.set(process, operation);
    copy.#time = this.#time;
    return copy;
  }

  isPending(process: number): boolean {
    return this.#pending.has(process);
  }

  #call({ process, isWrite = false, key = null, value = null }: StreamedEvent): void {
    const id = valueKey(key);
    let zones = this.#registers.get(id);
    if (zones === undefined) {
      zones = new Map([
        [valueKey(this.#initial), { value: this.#initial, firstReturn: -Infinity, lastCall: -Infinity }],
      ]);
      this.#registers.set(id, zones);
    }
    if (isWrite) zones.set(valueKey(value), { value, firstReturn: Infinity, lastCall: this.#time });
    this.#pending.set(process, { called: this.#time, key: id, isWrite, value });
  }

  /** Finds a value that conflicts with the one just seen, and evicts values that can no longer be read. */
  #findConflictAndEvict(zones: Map<ValueKey, Zone>, current: Zone): Zone | undefined {
    for (const zone of zones.values())
      if (zone !== current && precedes(zone, current) && precedes(current, zone)) return zone;
    let firstCall = this.#time;
    for (const { called } of this.#pending.values()) firstCall = Math.min(firstCall, called);
    for (const [id, zone] of zones) {
      if (zone.firstReturn === Infinity) continue;
      for (const other of zones.values()) {
        if (other === zone || other.firstReturn >= firstCall || !precedes(zone, other)) continue;
        zones.delete(id);
        break;
      }
    }
    return undefined;
  }
}

/** Checks whether `a` was present before `b` was last known to be present. */
const precedes = (a: Zone, b: Zone): boolean => a.firstReturn < b.lastCall;
