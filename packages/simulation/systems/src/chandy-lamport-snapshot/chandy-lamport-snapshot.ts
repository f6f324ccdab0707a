/**
 * A consistent snapshot of a running system: accounts send each other money, and each snapshot's total is correct even
 * though no two accounts are recorded at the same time.
 *
 * Chandy and Lamport, "Distributed Snapshots: Determining Global States of Distributed Systems" (ACM TOCS 3(1), 1985):
 * the marker-sending and marker-receiving rules in section 3. The paper assumes lossless FIFO channels, which
 * `reliable-links.ts` provides. Several snapshots can run at once, each with its own markers. The paper's processes
 * don't fail. Here, a process persists its state before sending anything, so a crash is just a long pause. The paper
 * doesn't say how the parts are collected; here they're sent to the initiator.
 */
import type { Value } from "@fieldbook/check";
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type { Context, Message, Property, Workload, WorkloadSize } from "@fieldbook/engine";
import { snapshotLabels, transfersWording, withFormerLabels } from "@fieldbook/engine/former-wordings";
import { exponential, milliseconds, seconds } from "@fieldbook/kernel";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss } from "../shared/tolerated-faults.ts";
import { chandyLamportSnapshotMetrics } from "./chandy-lamport-snapshot-metrics.ts";
import type {
  BankReply,
  BankRequest,
  Payload,
  Process,
  Recording,
  Requests,
  SnapshotConfig,
  SnapshotState,
} from "./snapshot-state.ts";
import {
  accept,
  areIdle,
  recordAck,
  openLinks,
  sendReliably,
  resend,
} from "../lamport-mutual-exclusion/reliable-links.ts";

type State = SnapshotState;
type Ctx = Context<Requests, BankReply>;

export const chandyLamportSnapshot = defineNode<State, Requests, BankReply, SnapshotConfig>({
  name: "chandy-lamport-snapshot",
  durable: ["process"],
  init: (config, self, nodes) => ({
    config,
    process: {
      balance: config.opening,
      transfers: 0,
      recordings: new Map(),
      gatherings: new Map(),
      begun: 0,
      links: openLinks(self, nodes),
      lastRequests: new Map(),
    },
    resending: false,
  }),
  start(state, ctx) {
    scheduleResend(state, ctx);
  },
  on: {
    transfer(state, message, ctx) {
      if (!isNewRequest(state, message)) return;
      const { to, amount } = message.body;
      const { process } = state;
      if (amount > process.balance) {
        return ctx.reply(message, { type: "error", code: 22, text: "the account does not hold that much" });
      }
      process.balance -= amount;
      process.transfers += 1;
      send(state, to, { kind: "money", amount }, ctx);
      ctx.reply(message, { type: "transfer_ok" });
    },
    snapshot(state, message, ctx) {
      sendMarkers(state, startSnapshot(state, message, ctx), ctx);
    },
    frame(state, message, ctx) {
      const { links } = state.process;
      for (const payload of accept(links, message, ctx)) receive(state, message.src, payload, ctx);
    },
    heard(state, { src, body }) {
      recordAck(state.process.links, src, body.heard);
    },
  },
  timers: {
    resend(state, _data, ctx) {
      state.resending = false;
      if (resend(state.process.links, ctx)) scheduleResend(state, ctx);
    },
  },
  view({ process }) {
    const recording = process.recordings.size === 0 ? "" : ", recording";
    return `${process.balance}${recording}`;
  },
  describe(body) {
    if (body.type === "frame") return describePayload(body.payload);
    if (body.type === "transfer") return `transfer ${body.amount} to ${body.to}`;
    return body.type === "snapshot_ok" ? `total ${body.balances + body.inTransit}` : body.type;
  },
});

function describePayload(payload: Payload): string {
  if (payload.kind === "money") return `money ${payload.amount}`;
  if (payload.kind === "marker") return `marker ${payload.snapshot}`;
  return `part ${payload.snapshot}: ${payload.balance} and ${payload.inTransit} in transit`;
}

export function receive(state: State, src: string, payload: Payload, ctx: Ctx): void {
  const { process } = state;
  switch (payload.kind) {
    case "money":
      process.balance += payload.amount;
      for (const recording of process.recordings.values()) {
        // Anything that arrives after the state is recorded and before the channel's marker was in transit.
        if (!recording.open.includes(src)) continue;
        recording.inTransit += payload.amount;
        ctx.mark("a snapshot caught money under way");
      }
      return;
    case "marker":
      return receiveMarker(state, src, payload.snapshot, ctx);
    case "part":
      return collectPart(state, payload.snapshot, payload.balance, payload.inTransit, ctx);
  }
}

/** Marker-receiving rule for a process q and a channel c. */
function receiveMarker(state: State, src: string, snapshot: string, ctx: Ctx): void {
  const { process } = state;
  let recording = process.recordings.get(snapshot);
  if (recording === undefined) {
    // q hasn't recorded its state, so it does now. Nothing has arrived on c since, so c is recorded as empty.
    if (process.recordings.size > 0) ctx.mark("two snapshots were under way at once");
    recording = recordState(state, snapshot, ctx);
    sendMarkers(state, snapshot, ctx);
  }
  // Otherwise, the state of c is the messages received on it since q recorded its own state.
  recording.open = recording.open.filter((peer) => peer !== src);
  if (recording.open.length === 0) finishRecording(state, snapshot, recording, ctx);
}

/** Starts a snapshot by recording the local state. */
export function startSnapshot(state: State, request: Message, ctx: Ctx): string {
  const { process } = state;
  process.begun += 1;
  const snapshot = `${ctx.self}/${process.begun}`;
  process.gatherings.set(snapshot, { request, parts: 0, balances: 0, inTransit: 0 });
  recordState(state, snapshot, ctx);
  return snapshot;
}

function recordState({ process }: State, snapshot: string, ctx: Ctx): Recording {
  const recording: Recording = { balance: process.balance, inTransit: 0, open: [...ctx.peers] };
  process.recordings.set(snapshot, recording);
  return recording;
}

/** Marker-sending rule: after recording its state, a process sends a marker on each channel before any other message. */
export function sendMarkers(state: State, snapshot: string, ctx: Ctx): void {
  for (const peer of ctx.peers) send(state, peer, { kind: "marker", snapshot }, ctx);
}

/** Once all markers have arrived, the process's part is complete and goes to the initiator. */
function finishRecording(state: State, snapshot: string, { balance, inTransit }: Recording, ctx: Ctx): void {
  state.process.recordings.delete(snapshot);
  const initiator = snapshot.slice(0, snapshot.indexOf("/"));
  if (initiator === ctx.self) collectPart(state, snapshot, balance, inTransit, ctx);
  else send(state, initiator, { kind: "part", snapshot, balance, inTransit }, ctx);
}

function collectPart(state: State, snapshot: string, balance: number, inTransit: number, ctx: Ctx): void {
  const collection = state.process.gatherings.get(snapshot);
  if (collection === undefined) return;
  collection.parts += 1;
  collection.balances += balance;
  collection.inTransit += inTransit;
  if (collection.parts < ctx.nodes.length) return;
  state.process.gatherings.delete(snapshot);
  const { request, balances, inTransit: totalInTransit } = collection;
  ctx.reply(request, { type: "snapshot_ok", balances, inTransit: totalInTransit });
}

/** Whether the client's request is new, not a duplicate. */
function isNewRequest({ process }: State, { src, body }: Message): boolean {
  const requestId = body.msg_id ?? 0;
  if (requestId <= (process.lastRequests.get(src) ?? -1)) return false;
  process.lastRequests.set(src, requestId);
  return true;
}

function send(state: State, dest: string, payload: Payload, ctx: Ctx): void {
  sendReliably(state.process.links, dest, payload, ctx);
  scheduleResend(state, ctx);
}

function scheduleResend(state: State, ctx: Ctx): void {
  if (state.resending) return;
  state.resending = true;
  ctx.timer("resend", state.config.resend);
}

/** Each account's opening balance. */
const openingBalance = 100;

const snapshotsAddUp: Property<SnapshotState> = {
  id: "snapshots-show-the-total",
  description:
    "In every snapshot, the balances and the money in transit add up to the total, and no more is in transit than was sent.",
  judge({ history, nodes }) {
    const total = nodes.length * openingBalance;
    let snapshots = 0;
    for (const [index, { f, outcome, output, returned }] of history.entries()) {
      if (f !== "snapshot" || outcome !== "ok" || !Array.isArray(output)) continue;
      const [balances, inTransit] = output as readonly number[];
      const transfers = history.filter(
        (operation) => operation.f === "transfer" && operation.outcome !== "fail" && operation.called < returned,
      );
      const sent = transfers.reduce((amounts, { input }) => amounts + Number((input as readonly Value[])[1]), 0);
      if (inTransit! > sent) {
        const message = `A snapshot shows ${inTransit} in transit, but only ${sent} had been sent.`;
        return { verdict: "violated", kind: "never sent", message, operations: [index] };
      }
      const sum = balances! + inTransit!;
      snapshots += 1;
      if (sum === total) continue;
      const message = `A snapshot shows ${balances} in accounts and ${inTransit} in transit, which is ${sum} instead of ${total}.`;
      const kind = sum < total ? "money missing" : "money twice";
      return { verdict: "violated", kind, message, operations: [index] };
    }
    return { verdict: "holds", message: `${snapshots} snapshots show ${total}.` };
  },
};

export const moneyIsConserved: Property<SnapshotState> = {
  id: "money-is-conserved",
  description: "When no money is in transit, the accounts add up to the initial total.",
  judge({ nodes }) {
    if (!nodes.every(({ state }) => areIdle(state.process.links))) {
      return { verdict: "holds", message: "Money is still in transit at the end." };
    }
    const total = nodes.length * openingBalance;
    const totalBalance = nodes.reduce((sum, { state }) => sum + state.process.balance, 0);
    const message = `The accounts hold ${totalBalance} of ${total}.`;
    return { verdict: totalBalance === total ? "holds" : "violated", message };
  },
};

const transfersApplyOnce: Property<SnapshotState> = {
  id: "transfers-once",
  description:
    "A transfer is executed exactly once if it was acknowledged, at most once if it got no response, and never if it was rejected.",
  judge({ history, nodes }) {
    const transfers = history.filter(({ f }) => f === "transfer");
    const acknowledged = transfers.filter(({ outcome }) => outcome === "ok").length;
    const unanswered = transfers.filter(({ outcome }) => outcome === "open").length;
    const applied = nodes.reduce((sum, { state }) => sum + state.process.transfers, 0);
    const message = `${applied} transfers were applied, ${acknowledged} were acknowledged, and ${unanswered} got no response.`;
    return { verdict: applied >= acknowledged && applied <= acknowledged + unanswered ? "holds" : "violated", message };
  },
};

const transfersMatchRequests: Property<SnapshotState> = {
  id: "transfers-as-asked",
  description: "A new transfer is executed if and only if the account has enough money.",
  formerWording: transfersWording,
  watch() {
    const accounts = new Map<string, Pick<Process, "balance" | "transfers" | "lastRequests">>();
    return ({ name, state: { process } }, _nodes, _time, message) => {
      const previous = accounts.get(name) ?? { balance: openingBalance, transfers: 0, lastRequests: new Map() };
      const { balance, transfers, lastRequests } = process;
      accounts.set(name, { balance, transfers, lastRequests: new Map(lastRequests) });
      if (message?.body.type !== "transfer") return undefined;
      const { amount, msg_id = 0 } = message.body as Extract<BankRequest, { type: "transfer" }>;
      // If it's already on disk, it arrived just before a crash.
      const isValid = msg_id > (previous.lastRequests.get(message.src) ?? -1) && amount <= previous.balance;
      if (transfers === previous.transfers + (isValid ? 1 : 0)) return undefined;
      const times = transfers - previous.transfers;
      return `${name} had a balance of ${previous.balance} and applied a transfer of ${amount} (count: ${times}).`;
    };
  },
};

function createWorkload(size: WorkloadSize): Workload<BankRequest, BankReply> {
  return {
    clients: size.clients,
    timeout: milliseconds(300),
    next(_client, k, draws) {
      if (k >= size.operations) return undefined;
      const node = draws.below(size.nodes, 0);
      const thinkTime = draws.below(milliseconds(140), 1);
      if (draws.below(100, 2) < 30)
        return { f: "snapshot", input: null, body: { type: "snapshot" }, node, think: thinkTime };
      const to = `n${1 + ((node + 1 + draws.below(size.nodes - 1, 3)) % size.nodes)}`;
      const amount = 1 + draws.below(40, 4);
      return { f: "transfer", input: [to, amount], body: { type: "transfer", to, amount }, node, think: thinkTime };
    },
    complete: (_invocation, reply) => ({
      outcome: "ok",
      output: reply.type === "snapshot_ok" ? [reply.balances, reply.inTransit] : null,
    }),
  };
}

/** The Chandy-Lamport snapshot algorithm on a set of bank accounts, with a workload and properties. */
export const correctSystem: CorrectSystem<State, Requests, BankReply, SnapshotConfig> = {
  id: "chandy-lamport-snapshot",
  title: "Distributed snapshots",
  description:
    "Accounts transfer money while global snapshots are taken. Markers on the channels separate messages sent before the snapshot from those sent after.",
  leavesOut:
    "A process that fails permanently blocks every snapshot; the paper assumes no failures. Here, data on disk survives a crash.",
  source:
    "Chandy and Lamport, Distributed Snapshots: Determining Global States of Distributed Systems, ACM TOCS 3(1), 1985",
  node: chandyLamportSnapshot,
  config: { opening: openingBalance, resend: milliseconds(40) },
  nodes: { default: 3, min: 2, max: 7 },
  clients: 3,
  operations: 8,
  workload: createWorkload,
  latency: { calm: milliseconds(5), drawn: exponential(milliseconds(5), milliseconds(1)) },
  survives: allExceptDiskLoss,
  limits: { down: 7 },
  properties: [
    withFormerLabels(
      asTheProtocolSays(
        "arrived-is-not-kept",
        "arrived-is-told",
        "requests-are-remembered",
        "records-are-final",
        "answers-show-their-snapshot",
        "markers-end-records",
      ),
      snapshotLabels,
    ),
    snapshotsAddUp,
    moneyIsConserved,
    transfersApplyOnce,
    transfersMatchRequests,
  ],
  recovers: {
    within: seconds(3),
    settled: (core) =>
      core.every(
        ({ state: { process } }) =>
          process.recordings.size === 0 && process.gatherings.size === 0 && areIdle(process.links),
      ),
  },
  prompt: { answers: milliseconds(25), settles: milliseconds(45) },
  settings: {
    resend: {
      label: "resend timeout",
      unit: "ms",
      min: 1,
      max: 5000,
      help: "Unacknowledged messages are resent after this long.",
    },
  },
  measures: { metrics: chandyLamportSnapshotMetrics },
  sometimes: ["a snapshot caught money under way", "two snapshots were under way at once"],
};
