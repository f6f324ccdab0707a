import { call, copied, crash, scene } from "@fieldbook/engine";
import type { Context } from "@fieldbook/engine";
import { milliseconds as ms, seconds } from "@fieldbook/kernel";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { correctSystem } from "./phi-accrual.ts";
import type { PhiConfig, PhiMessage, PhiReply, PhiState } from "./phi-accrual.ts";

/** Runs an action with times taken from the wall clock. */
function withWallClock(state: PhiState, ctx: Context<PhiMessage, PhiReply>, action: () => void): void {
  const offset = ctx.now() - ctx.monotonic();
  for (const peer of state.monitored.values()) peer.heardAt -= offset;
  action();
  for (const peer of state.monitored.values()) peer.heardAt += offset;
}

export const phiAccrualBugs: readonly KnownBug<PhiState, PhiMessage, PhiReply, PhiConfig>[] = [
  {
    id: "outage-in-the-window",
    description: "An outage is sampled like any other heartbeat interval, so the next crash is detected much later.",
    seen: "The paper's formula samples every interval. Akka's and Cassandra's detectors exclude such gaps.",
    config: { maxGap: seconds(1_000) },
    shows: scene(
      { nodes: 3, shown: [250, 1440] },
      call(1400, "c1 suspects n1"),
      crash([300, 700], "n3"),
      crash([1000, 1800], "n3"),
    ),
    card: {
      property: "silence-is-suspected",
      title: "Outages skew the estimate",
      impact: "A server is down for a long time, and nobody notices.",
      description:
        "Server 3 was down for a while, and the others count that as a normal heartbeat interval. When it goes down again, they still trust it.",
    },
  },
  {
    id: "no-floor-under-the-deviation",
    description: "A sender whose heartbeats have been very regular is suspected after a tiny delay.",
    seen: "The paper's formula. Akka's detector sets a minimum standard deviation to prevent this.",
    config: { minDeviation: 1 },
  },
  {
    id: "silence-by-time-of-day",
    description:
      "Intervals are measured with the wall clock, so when the clock is adjusted, every node seems to have been silent.",
    seen: "A common bug: timeouts use the wall clock instead of a monotonic clock.",
    report: { description: "Hazelcast, pull request 4226", url: "https://github.com/hazelcast/hazelcast/pull/4226" },
    overrides: ({ start, on, timers }) => ({
      start: (state, ctx) => withWallClock(state, ctx, () => start(state, ctx)),
      on: { heartbeat: (state, message, ctx) => withWallClock(state, ctx, () => on.heartbeat(state, message, ctx)) },
      timers: { beat: (state, data, ctx) => withWallClock(state, ctx, () => timers.beat!(state, data, ctx)) },
    }),
    shows: scene({ nodes: 3, shown: [250, 400] }, call(294, "c1 suspects n1"), {
      kind: "clock-step",
      at: ms(300),
      until: ms(900),
      node: "n1",
      by: ms(400),
    }),
    card: {
      property: "suspected-after-silence",
      title: "Timeouts use the wall clock",
      impact: "All healthy servers are suspected at once.",
      description: "Server 1's clock jumps forward. Every other server now seems to have been silent for that long.",
    },
  },
  {
    id: "late-heartbeats-count",
    description: "Duplicate and late heartbeats count as signs of life.",
    seen: "A common bug when heartbeats have no sequence number.",
    overrides: ({ on }) => ({
      on: {
        heartbeat(state, message, ctx) {
          state.monitored.get(message.src)!.life = 0;
          on.heartbeat(state, message, ctx);
        },
      },
    }),
    // The node is dead, but a duplicate of an old heartbeat makes the others trust it again.
    shows: scene(
      { nodes: 2, calm: true, shown: [0, 900] },
      copied([100, 200], "n2 > n1", 345),
      crash([201, 901], "n2"),
    ),
  },
  {
    id: "life-not-on-disk",
    description:
      "A restarted node numbers its heartbeats from one again in the same incarnation, so the others treat them as stale.",
    seen: "A common bug: a sequence number without an epoch.",
    overrides: () => ({ durable: [] }),
  },
  {
    id: "heartbeats-compared-without-life",
    description:
      "Heartbeats are compared by sequence number only, so a restarted node is ignored until it has sent as many as before its crash.",
    seen: "A common bug: the epoch is sent, but the receiver ignores it.",
    overrides: ({ on }) => ({
      on: {
        heartbeat(state, message, ctx) {
          if (message.body.beat > state.monitored.get(message.src)!.beat) on.heartbeat(state, message, ctx);
        },
      },
    }),
    // The node restarts immediately, but stays suspected for seconds.
    shows: scene({ nodes: 2, calm: true, settles: 6700, shown: [0, 3700] }, crash([3500, 3600], "n2")),
  },
  {
    id: "names-the-longest-silent",
    description: "A node reports only one suspect, even if there are more.",
    seen: "A common bug: failover code that handles one failure at a time.",
    overrides: () => ({
      on: {
        suspects(state, message, ctx) {
          const silent = [...state.monitored].filter(([, { suspected }]) => suspected);
          const [first] = silent.toSorted(([, a], [, b]) => a.heardAt - b.heardAt);
          state.named = first === undefined ? [] : [first[0]];
          ctx.reply(message, { type: "suspected", nodes: state.named });
        },
      },
    }),
    shows: scene(
      { nodes: 3, shown: [250, 540] },
      call(500, "c1 suspects n1"),
      crash([300, 900], "n2"),
      crash([300, 900], "n3"),
    ),
    card: {
      property: "suspects-are-named",
      title: "One failure at a time",
      impact: "Two servers are down, but only one is reported.",
      description: "Servers 2 and 3 are down. The response only lists the one that has been silent longer.",
    },
  },
  {
    id: "suspects-for-good",
    description: "A suspected node stays suspected after its heartbeats resume.",
    seen: "A common bug: the detector stores a flag instead of computing a suspicion level, as the paper does.",
    overrides: ({ on }) => ({
      on: {
        heartbeat(state, message, ctx) {
          const peer = state.monitored.get(message.src)!;
          const { suspected } = peer;
          on.heartbeat(state, message, ctx);
          peer.suspected = suspected;
        },
      },
    }),
    shows: scene({ nodes: 3, settles: 4000, shown: [250, 600] }, call(560, "c1 suspects n1"), crash([300, 420], "n3")),
    card: {
      property: "recovers",
      title: "Once suspected, always suspected",
      impact: "A server recovers but never gets work again.",
      description: "Server 3 was down and is back. The others receive its heartbeats again but still suspect it.",
    },
  },
];

export const phiAccrualSystem = withBugs(correctSystem, phiAccrualBugs);
