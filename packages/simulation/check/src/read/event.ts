import type { Value } from "../history.ts";

/** An invocation or completion in a recorded history. Missing fields are undefined. */
export interface HistoryEvent {
  /** The character offset where it starts. */
  readonly offset: number;
  readonly process: Value | undefined;
  /** The event's sequence number, if it has one. */
  readonly index: Value | undefined;
  /** A number or a date. */
  readonly time?: Value | undefined;
  /** "invoke", "ok", "fail" or "info" in a well-formed event. */
  readonly type: Value | undefined;
  readonly f: Value | undefined;
  readonly key: Value | undefined;
  readonly value: Value | undefined;
  /** True if a compare-and-set failed because the value differed from the expected one. */
  readonly differed?: Value | undefined;
  /** Any other fields, by their lowercase names without a colon. */
  readonly extra?: ReadonlyMap<string, Value> | undefined;
}

/** A record that holds a whole operation, with its call and return times. */
export interface OperationRecord extends Omit<HistoryEvent, "type" | "index" | "time" | "differed"> {
  readonly input: Value | undefined;
  readonly output: Value | undefined;
  readonly called: Value | undefined;
  readonly returned: Value | undefined;
  readonly outcome: Value | undefined;
}
