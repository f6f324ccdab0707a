/**
 * A failure detector that outputs a suspicion level instead of a verdict, based on past heartbeats.
 *
 * Hayashibara, Défago, Yared, Katayama, "The φ Accrual Failure Detector" (SRDS 2004): each node sends heartbeats; a node
 * that receives them keeps the inter-arrival times in a sampling window, and uses their mean and variance to compute the
 * probability that the next one arrives even later (`suspicion-level.ts`). Each application chooses its threshold, but
 * this implementation has only one.
 *
 * Two additions come from practice. A minimum deviation stops a regular sender from being suspected for a tiny delay,
 * and a maximum sampled gap stops one partition from slowing the detector for a whole window.
 */
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type { Body, Context, Property, Workload, WorkloadSize } from "@fieldbook/engine";
import { reportedSuspectsWording, silenceWording } from "@fieldbook/engine/former-wordings";
import { exponential, inMs, milliseconds, seconds } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import { createDetectorMetrics } from "../shared/metrics.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss } from "../shared/tolerated-faults.ts";
import { computeSuspicionLevel } from "./suspicion-level.ts";

export interface PhiConfig {
  /** The interval between a node's heartbeats, and between its checks of the others, in µs. */
  readonly interval: Microseconds;
  /** The φ threshold for suspecting a node. */
  readonly threshold: number;
  /** The size of the sampling window. */
  readonly window: number;
  /** The minimum standard deviation, in µs. */
  readonly minDeviation: Microseconds;
  /** The longest interval that's sampled, in µs. Longer ones are outages. */
  readonly maxGap: Microseconds;
}

export type PhiRequest = Body & { readonly type: "suspects" };
export type PhiReply = Body & { readonly type: "suspected"; readonly nodes: readonly string[] };
export type PhiMessage =
  | PhiRequest
  /** `life` is the sender's incarnation, and `beat` counts its heartbeats since it started. */
  | (Body & { readonly type: "heartbeat"; readonly life: number; readonly beat: number });

/** A node's view of one peer. */
export interface MonitoredPeer {
  life: number;
  beat: number;
  /** The number of heartbeats accepted since this node started. */
  heartbeats: number;
  /** The arrival time of the last heartbeat, or this node's start time. */
  heardAt: Microseconds;
  /** Recent inter-arrival times, oldest first. */
  gaps: number[];
  suspected: boolean;
}

export interface PhiState {
  readonly config: PhiConfig;
  /** The number of times this node has started. It's durable, so new heartbeats can't be confused with old ones. */
  life: number;
  beat: number;
  readonly monitored: Map<string, MonitoredPeer>;
  /** The suspects in its last response. */
  named: readonly string[];
}

type State = PhiState;
type Ctx = Context<PhiMessage, PhiReply>;

export const phiAccrual = defineNode<State, PhiMessage, PhiReply, PhiConfig>({
  name: "phi-accrual",
  durable: ["life"],
  init: (config, self, nodes) => ({
    config,
    life: 0,
    beat: 0,
    monitored: new Map(
      nodes
        .filter((name) => name !== self)
        .map((name) => [name, { life: 0, beat: 0, heartbeats: 0, heardAt: 0, gaps: [], suspected: false }]),
    ),
    named: [],
  }),
  start(state, ctx) {
    state.life += 1;
    for (const peer of ctx.peers) state.monitored.get(peer)!.heardAt = ctx.monotonic();
    sendHeartbeat(state, 0, ctx);
  },
  on: {
    suspects(state, message, ctx) {
      state.named = ctx.peers.filter((peer) => state.monitored.get(peer)!.suspected);
      ctx.reply(message, { type: "suspected", nodes: state.named });
    },
    heartbeat(state, { src, body }, ctx) {
      const { config } = state;
      const peer = state.monitored.get(src)!;
      const isNew = body.life > peer.life || (body.life === peer.life && body.beat > peer.beat);
      if (!isNew) return ctx.mark("an old heartbeat came late");
      const gap = ctx.monotonic() - peer.heardAt;
      // The first arrival has no interval to sample.
      if (peer.heartbeats > 0 && gap <= config.maxGap) peer.gaps = [...peer.gaps, gap].slice(-config.window);
      peer.life = body.life;
      peer.beat = body.beat;
      peer.heartbeats += 1;
      peer.heardAt = ctx.monotonic();
      if (peer.suspected) ctx.mark("a suspect was heard from again");
      peer.suspected = false;
    },
  },
  timers: { beat: sendHeartbeat },
  view({ monitored }) {
    const suspects = [...monitored].filter(([, peer]) => peer.suspected).map(([name]) => name);
    return suspects.length === 0 ? "trusts all" : `suspects ${suspects.toSorted().join(" ")}`;
  },
  describe(body) {
    if (body.type === "heartbeat") return `heartbeat ${body.beat}`;
    return body.type === "suspected" ? `suspects ${body.nodes.join(" ")}` : body.type;
  },
});

/** Sends a heartbeat and updates the suspects. */
function sendHeartbeat(state: State, _data: number, ctx: Ctx): void {
  state.beat += 1;
  ctx.broadcast({ type: "heartbeat", life: state.life, beat: state.beat });
  for (const peer of ctx.peers) {
    const monitored = state.monitored.get(peer)!;
    if (monitored.suspected || phi(state, monitored, ctx.monotonic()) < state.config.threshold) continue;
    monitored.suspected = true;
    ctx.mark("a node was suspected");
  }
  ctx.timer("beat", state.config.interval);
}

/** Returns a node's suspicion level at a given time. Until there are samples, it assumes the heartbeat interval. */
function phi({ config }: State, { gaps, heardAt }: MonitoredPeer, now: Microseconds): number {
  const count = Math.max(1, gaps.length);
  const mean = gaps.length === 0 ? config.interval : gaps.reduce((sum, gap) => sum + gap, 0) / count;
  const variance = gaps.reduce((sum, gap) => sum + (gap - mean) * (gap - mean), 0) / count;
  return computeSuspicionLevel(now - heardAt, mean, Math.max(config.minDeviation, Math.sqrt(variance)));
}

/** The last heartbeat that a node received from a peer, with its true arrival time. */
type LastHeartbeat = Pick<MonitoredPeer, "life" | "beat" | "suspected"> & { readonly at: Microseconds };

/** Checks each node's view of a peer against how long the peer has really been silent. */
const checkAgainstSilence = (
  id: string,
  description: string,
  isViolation: (
    silence: Microseconds,
    current: MonitoredPeer,
    previous: LastHeartbeat,
    timer: string | undefined,
  ) => boolean,
): Property<State> => ({
  id,
  description,
  formerWording: silenceWording,
  watch() {
    // A restart resets the node's state, so it starts monitoring its peers from scratch.
    const incarnations = new WeakMap<Readonly<State>, Map<string, LastHeartbeat>>();
    return ({ name, state }, _nodes, time, _message, event) => {
      const lastHeartbeats = incarnations.get(state) ?? new Map<string, LastHeartbeat>();
      incarnations.set(state, lastHeartbeats);
      for (const [peer, current] of state.monitored) {
        const { life, beat, suspected } = current;
        const previous = lastHeartbeats.get(peer) ?? { life, beat, suspected, at: time };
        // Duplicate and late heartbeats aren't signs of life.
        const isNew = life > previous.life || (life === previous.life && beat > previous.beat);
        const at = isNew ? time : previous.at;
        lastHeartbeats.set(peer, isNew ? { life, beat, suspected, at } : { ...previous, suspected });
        if (!isViolation(time - at, current, previous, event?.timer)) continue;
        return `${name} marks ${peer} as ${suspected ? "suspected" : "trusted"} after ${inMs(time - at)} of silence.`;
      }
      return undefined;
    };
  },
});

/** φ reaches 8 at 5.6 standard deviations of at least 10 ms each: 56 ms, minus clock drift. */
const minSilence: Microseconds = milliseconds(50);
/** With intervals of at most 100 ms, the mean plus 5.6 standard deviations is at most 335 ms. The rest covers drift. */
const maxSilence: Microseconds = milliseconds(350);

const suspectedAfterSilence = checkAgainstSilence(
  "suspected-after-silence",
  "No node is suspected before it has been silent for 50 ms, whatever the clocks do: two heartbeats are due every 50 ms.",
  (silence, current, previous) => current.suspected && !previous.suspected && silence < minSilence,
);

const silenceIsSuspected = checkAgainstSilence(
  "silence-is-suspected",
  "When a node checks the others, it suspects each one that has been silent for 350 ms, whether crashed or partitioned.",
  (silence, current, _previous, timer) => timer === "beat" && !current.suspected && silence > maxSilence,
);

const suspectsAreReported: Property<PhiState> = {
  id: "suspects-are-named",
  description: "A node that's queried for its suspects reports exactly the nodes it suspects.",
  formerWording: reportedSuspectsWording,
  watch:
    () =>
    ({ name, state: { monitored, named } }, _nodes, _time, message) => {
      if (message?.body.type !== "suspects") return undefined;
      const mismatch = [...monitored].find(([peer, { suspected }]) => named.includes(peer) !== suspected);
      if (mismatch === undefined) return undefined;
      const [peer, { suspected }] = mismatch;
      return suspected
        ? `${name} suspects ${peer} but didn't report it.`
        : `${name} reported ${peer} as a suspect but trusts it.`;
    },
};

function createWorkload(size: WorkloadSize): Workload<PhiRequest, PhiReply> {
  return {
    clients: size.clients,
    timeout: milliseconds(300),
    next: (client, k, draws) =>
      k >= size.operations
        ? undefined
        : {
            f: "suspects",
            input: null,
            body: { type: "suspects" },
            // Round robin, so a dead node isn't tried twice.
            node: (client + k) % size.nodes,
            think: draws.below(milliseconds(300), 0),
          },
    complete: (_invocation, reply) => ({ outcome: "ok", output: reply.nodes }),
  };
}

export const correctSystem: CorrectSystem<State, PhiMessage, PhiReply, PhiConfig> = {
  id: "phi-accrual",
  title: "φ accrual failure detector",
  description:
    "Each node computes a suspicion level for every peer from that peer's past heartbeat intervals. The application chooses the threshold.",
  leavesOut: "Per-application thresholds: there's only one threshold.",
  source: "Hayashibara, Défago, Yared, Katayama, The φ Accrual Failure Detector, SRDS 2004",
  node: phiAccrual,
  config: {
    interval: milliseconds(25),
    threshold: 8,
    window: 16,
    minDeviation: milliseconds(10),
    maxGap: milliseconds(100),
  },
  nodes: { default: 3, min: 2, max: 6 },
  clients: 1,
  operations: 4,
  workload: createWorkload,
  latency: { calm: milliseconds(5), drawn: exponential(milliseconds(5), milliseconds(1)) },
  survives: allExceptDiskLoss,
  limits: { down: 6 },
  properties: [
    asTheProtocolSays(
      "suspected-at-the-level",
      "only-new-heartbeats-count",
      "the-latest-heartbeat-counts",
      "lives-differ",
    ),
    suspectedAfterSilence,
    silenceIsSuspected,
    suspectsAreReported,
  ],
  recovers: {
    within: seconds(3),
    // One node may stay down. Eventually all the others suspect it, and only it.
    core: (nodes) => nodes - 1,
    settled: (core) =>
      core.every(({ state }) =>
        [...state.monitored].every(([peer, { suspected, heartbeats }]) =>
          core.some(({ name }) => name === peer) ? !suspected && heartbeats > 0 : suspected,
        ),
      ),
  },
  prompt: { answers: milliseconds(10), settles: milliseconds(5) },
  settings: {
    interval: {
      label: "heartbeat interval",
      unit: "ms",
      min: 1,
      max: 5000,
      help: "How often a node sends a heartbeat.",
    },
    threshold: {
      label: "φ threshold",
      unit: "",
      min: 1,
      max: 20,
      help: "A node is suspected once φ reaches this value. Each increase of 1 cuts false positives tenfold.",
    },
  },
  measures: {
    metrics: createDetectorMetrics(
      ({ monitored }: Readonly<PhiState>, name) => monitored.get(name)?.suspected === true,
    ),
  },
  sometimes: ["a node was suspected", "a suspect was heard from again", "an old heartbeat came late"],
};
