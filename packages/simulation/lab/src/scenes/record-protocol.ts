import { TraceKind } from "@fieldbook/engine";
import type { Run } from "@fieldbook/engine";
import type { MessageEvent, StateEvent } from "./recording.ts";

/** A protocol's delivered messages and node states. Times are in ms, and lanes are endpoint names such as `n1`. */
export interface ProtocolEvents {
  /** In the order they were sent. */
  readonly messages: readonly MessageEvent[];
  readonly states: readonly StateEvent[];
  /** The clients' operations. Unlike the rest, their times are in µs. */
  readonly history: Run["history"];
}

/** Converts a recorded run to scene events. */
export function readProtocolEvents({ trace, endpoints, states, history }: Run): ProtocolEvents {
  const deliveries = new Map(trace.filter(({ kind }) => kind === TraceKind.deliver).map(({ c, time }) => [c, time]));
  const messages = trace.flatMap(({ kind, time, a, b, c, label }): MessageEvent[] => {
    const end = deliveries.get(c);
    if ((kind !== TraceKind.send && kind !== TraceKind.duplicate) || a === b || end === undefined) return [];
    return [{ kind: "message", at: time / 1_000, end: end / 1_000, from: endpoints[a]!, to: endpoints[b]!, label }];
  });
  return {
    messages,
    history,
    states: states.map(({ node, at, text }) => ({ kind: "state", at: at / 1_000, of: endpoints[node]!, value: text })),
  };
}
