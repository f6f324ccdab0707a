/**
 * Timestamps that respect causality, like a Lamport clock, and stay close to wall-clock time.
 *
 * Kulkarni, Demirbas, Madappa, Avva, Leone, "Logical Physical Clocks" (OPODIS 2014): the algorithm of figure 5, in
 * `hybrid-logical-clock.ts`. Every event is timestamped: client requests, sends, and receives. The paper doesn't
 * cover crashes. Here the last timestamp is on disk, so timestamps keep increasing even if a node restarts with a
 * slow clock.
 */
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type { Body, Context, NodeDefinition, Workload, WorkloadSize } from "@fieldbook/engine";
import { exponential, milliseconds, seconds } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss } from "../shared/tolerated-faults.ts";
import {
  responsesInOrder,
  causesComeFirst,
  counterMatchesCausalChain,
  tracksMaxClock,
  staysNearWallClock,
} from "./clock-properties.ts";
import { hybridLogicalClocksMetrics } from "./hybrid-logical-clocks-metrics.ts";
import { timestampLocalEvent, receiveEvent, formatTimestamp, formatTime } from "./hybrid-logical-clock.ts";
import type { HybridLogicalClocksState, Timestamp } from "./hybrid-logical-clock.ts";

export type ClockRequest =
  /** A local event. */
  | (Body & { readonly type: "stamp" })
  /** A local event that's broadcast to all other nodes. */
  | (Body & { readonly type: "announce" });
export type ClockReply = Body & { readonly type: "stamped"; readonly stamp: Timestamp };
export type Requests =
  | ClockRequest
  | (Body & { readonly type: "tell"; readonly event: string; readonly stamp: Timestamp });

type State = HybridLogicalClocksState;
type Ctx = Context<Requests, ClockReply>;

/** A node's rules for timestamping events. */
export interface ClockRules {
  readonly physicalTime: (state: Readonly<State>, ctx: Ctx) => Microseconds;
  readonly localEvent: typeof timestampLocalEvent;
  readonly receiveEvent: typeof receiveEvent;
}

export const figure5: ClockRules = {
  physicalTime: (_state, ctx) => ctx.now(),
  localEvent: timestampLocalEvent,
  receiveEvent,
};

/** The handlers for a node that uses these timestamp rules. */
export function createHandlers(rules: ClockRules): NodeDefinition<State, Requests, ClockReply, object>["on"] {
  /** Send or local event. */
  const recordLocalEvent = (state: State, ctx: Ctx): void => {
    const pt = rules.physicalTime(state, ctx);
    if (pt < state.last.stamp.l) ctx.mark("the clock was behind the timestamp");
    state.last = { id: getNextId(state, ctx), stamp: rules.localEvent(state.last.stamp, pt), pt, cause: null };
  };
  return {
    stamp(state, message, ctx) {
      recordLocalEvent(state, ctx);
      ctx.reply(message, { type: "stamped", stamp: state.last.stamp });
    },
    announce(state, message, ctx) {
      recordLocalEvent(state, ctx);
      ctx.broadcast({ type: "tell", event: state.last.id, stamp: state.last.stamp });
      ctx.reply(message, { type: "stamped", stamp: state.last.stamp });
    },
    /** Receive event. */
    tell(state, { body }, ctx) {
      const pt = rules.physicalTime(state, ctx);
      const { stamp } = state.last;
      if (body.stamp.l > pt && body.stamp.l > stamp.l) ctx.mark("a message came from the future");
      if (body.stamp.l === stamp.l) ctx.mark("a message had the node's own l");
      state.last = {
        id: getNextId(state, ctx),
        stamp: rules.receiveEvent(stamp, body.stamp, pt),
        pt,
        cause: body.event,
      };
    },
  };
}

export const hybridLogicalClocks = defineNode<State, Requests, ClockReply, object>({
  name: "hybrid-logical-clocks",
  durable: ["last"],
  init: (config, self) => ({
    config,
    last: { id: `${self}/0`, stamp: { l: 0, c: 0 }, pt: 0, cause: null },
    began: 0,
  }),
  start(state, ctx) {
    state.began = ctx.monotonic();
  },
  on: createHandlers(figure5),
  view: ({ last }) => `${formatTimestamp(last.stamp)}, clock ${formatTime(last.pt)}`,
  describe(body) {
    return body.type === "tell" || body.type === "stamped" ? `${body.type} ${formatTimestamp(body.stamp)}` : body.type;
  },
});

function getNextId({ last }: State, { self }: Ctx): string {
  return `${self}/${Number(last.id.slice(self.length + 1)) + 1}`;
}

function createWorkload(size: WorkloadSize): Workload<ClockRequest, ClockReply> {
  return {
    clients: size.clients,
    timeout: milliseconds(300),
    next(_client, k, draws) {
      if (k >= size.operations) return undefined;
      const node = draws.below(size.nodes, 0);
      const thinkTime = draws.below(milliseconds(160), 1);
      const type = draws.below(100, 2) < 70 ? "announce" : "stamp";
      return { f: type, key: node, input: null, body: { type }, node, think: thinkTime };
    },
    complete: (_invocation, { stamp }) => ({ outcome: "ok", output: [stamp.l, stamp.c] }),
  };
}

/** Hybrid logical clocks, with a workload and properties. */
export const correctSystem: CorrectSystem<State, Requests, ClockReply, object> = {
  id: "hybrid-logical-clocks",
  title: "Hybrid logical clocks",
  description:
    "Timestamps have a physical and a logical part. An effect always has a later timestamp than its cause, whatever the clocks do, and the physical part is the highest known clock reading.",
  leavesOut: "The compact 64-bit encoding, and rejecting messages whose timestamps are too far ahead.",
  source: "Kulkarni, Demirbas, Madappa, Avva, Leone, Logical Physical Clocks, OPODIS 2014",
  node: hybridLogicalClocks,
  config: {},
  nodes: { default: 4, min: 2, max: 7 },
  clients: 3,
  operations: 8,
  workload: createWorkload,
  latency: { calm: milliseconds(5), drawn: exponential(milliseconds(5), milliseconds(1)) },
  survives: allExceptDiskLoss,
  limits: { down: 7 },
  properties: [
    asTheProtocolSays("clock-is-read", "events-are-told", "told-at-once"),
    causesComeFirst,
    tracksMaxClock,
    counterMatchesCausalChain,
    staysNearWallClock,
    responsesInOrder,
  ],
  recovers: { within: seconds(3) },
  prompt: { answers: milliseconds(10) },
  measures: { metrics: hybridLogicalClocksMetrics },
  sometimes: ["the clock was behind the timestamp", "a message came from the future", "a message had the node's own l"],
};
