import type { History, Operation } from "./history.ts";
import { arrangeByProcess, arrangeByTime } from "./search/arrangement.ts";
import type { Arrangement } from "./search/arrangement.ts";
import type { Transitions } from "./search/transitions.ts";

/** The precedence constraints that every legal order must respect. */
export interface Ordering {
  readonly kind: "real-time" | "process";
  precedes(a: Operation, b: Operation): boolean;
  arrange<State>(history: History, indexes: readonly number[], transitions: Transitions<State>): Arrangement;
}

/** An operation that returned before another was called comes first. */
export const realTime: Ordering = {
  kind: "real-time",
  precedes: (a, b) => a.outcome === "ok" && a.returned < b.called,
  arrange: arrangeByTime,
};

/** Each process's operations stay in order. An open operation may take effect at any time after its call. */
export const processOrder: Ordering = {
  kind: "process",
  precedes: (a, b) => a.outcome === "ok" && a.process === b.process && a.called < b.called,
  arrange: arrangeByProcess,
};
