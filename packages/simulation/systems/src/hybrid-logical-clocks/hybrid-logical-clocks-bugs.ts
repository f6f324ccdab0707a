import { call, crash, scene } from "@fieldbook/engine";
import type { Fault } from "@fieldbook/engine";
import { milliseconds as ms } from "@fieldbook/kernel";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { timestampLocalEvent, receiveEvent } from "./hybrid-logical-clock.ts";
import { correctSystem, createHandlers, figure5 } from "./hybrid-logical-clocks.ts";
import type { ClockReply, ClockRules, Requests } from "./hybrid-logical-clocks.ts";
import type { HybridLogicalClocksState } from "./hybrid-logical-clock.ts";

type ClockBug = KnownBug<HybridLogicalClocksState, Requests, ClockReply, object>;

/** Builds a node with different timestamp rules. */
const withClockRules =
  (rules: Partial<ClockRules>): NonNullable<ClockBug["overrides"]> =>
  () => ({ on: createHandlers({ ...figure5, ...rules }) });

export const slowClock: Fault = { kind: "clock-step", at: ms(10), until: ms(900), node: "n2", by: ms(-80) };

const causalExchange = scene(
  { nodes: 3, shown: [110, 230] },
  call(120, "c1 announce n1"),
  call(160, "c2 announce n2"),
  slowClock,
);

export const hybridLogicalClocksBugs: readonly ClockBug[] = [
  {
    id: "physical-time-alone",
    description: "The timestamp is the node's clock reading, and the counter only breaks ties.",
    seen: "A common bug: ordering by NTP timestamps, which can put an effect before its cause.",
    overrides: withClockRules({
      localEvent: (now, pt) => ({ l: pt, c: pt === now.l ? now.c + 1 : 0 }),
      receiveEvent: (now, _m, pt) => ({ l: pt, c: pt === now.l ? now.c + 1 : 0 }),
    }),
    shows: causalExchange,
    card: {
      property: "causes-come-first",
      title: "Trust the clock",
      impact: "The reply appears before the question.",
      description: "Server 2 timestamps its reply with its own clock. Sorted by timestamp, the reply comes first.",
    },
  },
  {
    id: "naive-rule",
    description:
      "Whenever the logical clock is ahead, it advances by one like a Lamport clock, so it drifts from physical time without bound.",
    seen: "The paper's first attempt, its “naive” algorithm, which it presents with a counterexample.",
    overrides: withClockRules({
      localEvent: (now, pt) => ({ l: Math.max(now.l + 1, pt), c: 0 }),
      receiveEvent: (now, m, pt) => ({ l: Math.max(now.l + 1, m.l + 1, pt), c: 0 }),
    }),
    // Three simultaneous events each get a timestamp ahead of the clock, as do later ones that arrive as quickly.
    shows: scene(
      { nodes: 2, calm: true, shown: [0, 100] },
      call(5, "c1 announce n1"),
      call(5, "c2 announce n1"),
      call(5, "c3 announce n1"),
      call(5, "c4 stamp n2"),
    ),
  },
  {
    id: "timestamps-of-messages-ignored",
    description: "A node ignores the timestamps of received messages.",
    seen: "A common bug: implementing the send rule without the receive rule.",
    report: { description: "NodeDB, issue 264", url: "https://github.com/NodeDB-Lab/nodedb/issues/264" },
    overrides: withClockRules({ receiveEvent: (now, _m, pt) => timestampLocalEvent(now, pt) }),
    shows: causalExchange,
    card: {
      property: "causes-come-first",
      title: "Ignore received timestamps",
      impact: "You sort by time, and the reply comes first.",
      description:
        "The question arrives with its timestamp, but server 2 ignores it. Its own clock is slow, so the reply gets an earlier timestamp.",
    },
  },
  {
    id: "counter-of-message-ignored",
    description: "If the node's l equals the received l, only the node's own counter is incremented.",
    seen: "A common bug in the first of the receive rule's four cases, which takes the larger of the two counters.",
    overrides: withClockRules({
      receiveEvent: (now, m, pt) => receiveEvent(now, m.l === now.l ? now : m, pt),
    }),
  },
  {
    id: "counter-never-reset",
    description:
      "The counter only ever increments. It isn't reset when physical time advances, and it ignores a later timestamp's counter.",
    seen: "A common bug: omitting the “else c := 0” in figure 5.",
    overrides: withClockRules({
      localEvent: (now, pt) => ({ l: Math.max(now.l, pt), c: now.c + 1 }),
      receiveEvent: (now, m, pt) => ({
        l: Math.max(now.l, m.l, pt),
        c: (m.l === now.l && pt <= now.l ? Math.max(now.c, m.c) : now.c) + 1,
      }),
    }),
  },
  {
    id: "clock-read-once",
    description: "A node reads its clock only once, at its first event, so timestamps fall behind wall-clock time.",
    seen: "A common bug: caching the time in a variable to save a call.",
    overrides: withClockRules({ physicalTime: ({ last }, ctx) => last.pt || ctx.now() }),
    // An event 200 ms later gets the same time.
    shows: scene({ nodes: 2, calm: true, shown: [0, 300] }, call(5, "c1 stamp n1"), call(205, "c2 stamp n1")),
  },
  {
    id: "timestamp-not-on-disk",
    description:
      "After a crash, a node restarts from its physical clock, which may be behind timestamps it has already issued.",
    seen: "A common bug: the rules don't cover crashes, but real nodes restart and real clocks step backward.",
    report: {
      description: "CockroachDB, pull request 23744",
      url: "https://github.com/cockroachdb/cockroach/pull/23744",
    },
    overrides: () => ({ durable: [] }),
    shows: scene(
      { nodes: 3, shown: [110, 260] },
      call(120, "c1 announce n1"),
      call(160, "c2 announce n2"),
      call(200, "c2 announce n2"),
      slowClock,
      crash([180, 190], "n2"),
    ),
    card: {
      property: "answers-in-order",
      title: "The last timestamp isn't durable",
      impact: "A later event gets an earlier timestamp.",
      description:
        "Server 2 restarts after issuing timestamp 124. It goes back to its own slow clock and issues an earlier timestamp.",
    },
  },
];

/** Hybrid logical clocks, with mutants. */
export const hybridLogicalClocksSystem = withBugs(correctSystem, hybridLogicalClocksBugs);
