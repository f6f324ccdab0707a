/**
 * A replicated key-value store whose replicas keep nothing on disk.
 *
 * Liskov and Cowling, "Viewstamped Replication Revisited" (MIT-CSAIL-TR-2012-021, 2012): the normal case of section 4.1
 * and state transfer (5.2) are in this file, with view changes (4.2) and recovery (4.3) next to it. Operations are sent whole
 * and logs are never truncated. The paper's client table is derived from the log: a request in the log is a duplicate.
 */
import { keyValueMap } from "@fieldbook/check";
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type { FaultKind, Observed, Property } from "@fieldbook/engine";
import { milliseconds, seconds } from "@fieldbook/kernel";
import { keyValueClients } from "../shared/key-value-clients.ts";
import { linearizable } from "../shared/linearizable.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss } from "../shared/tolerated-faults.ts";
import { isGroupLost, onRecovery, onRecoveryResponse, recover } from "./recovery.ts";
import {
  acknowledge,
  awaitPrimary,
  commitUpTo,
  enterView,
  countToleratedFailures,
  isPrimary,
  getPrimary,
} from "./replica.ts";
import { onDoViewChange, onStartView, onStartViewChange, startViewChange } from "./view-change.ts";
import type { Ctx, Entry, Replies, Requests, State, ViewstampedConfig } from "./viewstamped-replication-state.ts";

export const viewstampedReplication = defineNode<State, Requests, Replies, ViewstampedConfig>({
  name: "viewstamped-replication",
  durable: [],
  init: (config, _self, nodes) => ({
    config,
    status: "normal",
    view: 0,
    lastNormal: 0,
    log: [],
    commit: 0,
    store: new Map(),
    prepared: new Map(),
    viewChanges: new Set(),
    logs: new Map(),
    lives: new Map(nodes.map((name) => [name, 0])),
    responses: new Map(),
    alsoRecovering: new Set(),
    waiting: 0,
  }),
  start(state, ctx) {
    // The group is created at time 0, so a replica that starts later has restarted and lost its state.
    if (ctx.monotonic() === 0) return enterView(state, 0, [], ctx);
    state.status = "recovering";
    state.lives.set(ctx.self, ctx.monotonic());
    recover(state, ctx);
  },
  on: {
    read: request,
    write: request,
    cas: request,
    forward(state, { body }, ctx) {
      if (isPrimary(state, ctx)) submit(state, body.request, ctx);
    },
    prepare(state, { src, body }, ctx) {
      // Step 4: accept operations in order, fetching any missing ones first.
      if (!isFromPrimary(state, src, body.view, ctx)) return;
      const next = state.log.length + 1;
      if (body.op > next) {
        ctx.mark("a backup had missed an operation and fetched it");
        return getState(src, body.view, state.log.length, ctx);
      }
      if (body.op === next) state.log.push(body.request);
      commitUpTo(state, body.commit, ctx);
      acknowledge(state, ctx);
    },
    "prepare-ok"(state, { src, body }, ctx) {
      // Step 5: f acknowledgments commit an operation and all earlier ones.
      if (!isPrimary(state, ctx) || body.view !== state.view) return;
      state.prepared.set(src, Math.max(state.prepared.get(src) ?? 0, body.op));
      const ops = [...state.prepared.values()].toSorted((a, b) => b - a);
      commitUpTo(state, ops[countToleratedFailures(ctx) - 1] ?? 0, ctx);
    },
    commit(state, { src, body }, ctx) {
      // Step 6, when the primary has nothing to prepare. Lost messages are retransmitted.
      if (!isFromPrimary(state, src, body.view, ctx)) return;
      if (body.op > state.log.length) return getState(src, body.view, state.log.length, ctx);
      commitUpTo(state, body.commit, ctx);
      if (state.log.length > state.commit) acknowledge(state, ctx);
    },
    "start-view-change": onStartViewChange,
    "do-view-change": onDoViewChange,
    "start-view": onStartView,
    "get-state"(state, { src, body }, ctx) {
      if (state.status !== "normal" || state.view !== body.view) return;
      const { view, commit } = state;
      ctx.send(src, { type: "new-state", view, after: body.op, log: state.log.slice(body.op), commit });
    },
    "new-state"(state, { body }, ctx) {
      const { view, after, log, commit } = body;
      if (state.status === "recovering" || view < state.view) return;
      if (view === state.view && state.status === "normal") {
        if (after <= state.log.length) state.log.push(...log.slice(state.log.length - after));
      } else {
        // Every later log contains the operations this replica knows are committed.
        if (after > state.commit) return;
        enterView(state, view, [...state.log.slice(0, after), ...log], ctx);
      }
      commitUpTo(state, commit, ctx);
      if (state.log.length > state.commit) acknowledge(state, ctx);
    },
    recovery: onRecovery,
    "recovery-response": onRecoveryResponse,
  },
  timers: {
    view: (state, _data, ctx) => startViewChange(state, state.view + 1, ctx),
    heartbeat(state, view, ctx) {
      if (!isPrimary(state, ctx) || state.view !== view) return;
      ctx.broadcast({ type: "commit", view, op: state.log.length, commit: state.commit });
      ctx.timer("heartbeat", state.config.heartbeat, view);
    },
    recovery(state, _data, ctx) {
      if (state.status === "recovering") recover(state, ctx);
    },
  },
  view: ({ status, view, log, commit }) =>
    `${status === "normal" ? "" : `${status}, `}view ${view}, ${commit} of ${log.length}`,
  describe(body) {
    switch (body.type) {
      case "prepare":
        return `prepare ${body.op} (${body.view})`;
      case "prepare-ok":
        return `prepare-ok ${body.op}`;
      case "commit":
        return `commit ${body.commit} (${body.view})`;
      case "start-view-change":
      case "do-view-change":
      case "start-view":
        return `${body.type} ${body.view}`;
      case "write":
        return `write ${body.value}`;
      case "read_ok":
        return `read_ok ${body.value ?? "empty"}`;
      default:
        return body.type;
    }
  },
});

function request(state: State, message: Entry, ctx: Ctx): void {
  const lost = "more replicas had forgotten than the group can bear";
  if (isGroupLost(state, ctx)) {
    ctx.mark(lost);
    return ctx.reply(message, { type: "error", code: 1000, text: "too many replicas have lost their memory" });
  }
  if (state.status === "recovering") ctx.mark(lost, state.alsoRecovering.size + 1, countToleratedFailures(ctx) + 1);
  if (state.status !== "normal") return;
  if (isPrimary(state, ctx)) submit(state, message, ctx);
  else ctx.send(getPrimary(state.view, ctx), { type: "forward", request: message });
}

/** Steps 2 and 3: appends a new request to the log, and drops a duplicate. */
function submit(state: State, message: Entry, ctx: Ctx): void {
  const requestId = message.body.msg_id ?? 0;
  const isDuplicate = state.log.some(({ src, body }) => src === message.src && (body.msg_id ?? 0) >= requestId);
  if (!isDuplicate) prepare(state, message, ctx);
}

export function prepare(state: State, message: Entry, ctx: Ctx): void {
  state.log.push(message);
  const { view, commit } = state;
  ctx.broadcast({ type: "prepare", view, request: message, op: state.log.length, commit });
}

/** Whether a message is from the current view's primary. If it's from a later view, fetches that log first. */
function isFromPrimary(state: State, src: string, view: number, ctx: Ctx): boolean {
  if (state.status === "recovering" || view < state.view) return false;
  awaitPrimary(state, ctx);
  if (view === state.view && state.status === "normal") return true;
  ctx.mark("a replica learned of a view that had begun without it");
  getState(src, view, state.commit, ctx);
  return false;
}

/**
 * Section 5.2. Uncommitted operations may have changed in a later view, so fetch the log from the commit-number on.
 * The paper truncates the local log immediately. We keep it until the new one arrives, because it may be the only copy.
 */
function getState(primary: string, view: number, op: number, ctx: Ctx): void {
  ctx.send(primary, { type: "get-state", view, op });
}

const describeEntry = ({ src, body }: Entry): string => `${src}'s request ${body.msg_id}`;

/** An operation that some replica knows to be committed. */
interface CommittedOperation {
  readonly name: string;
  readonly replica: string;
  /** The view of the first replica that knew it was committed. */
  readonly view: number;
}

/** Finds a committed operation that's missing from a replica in a later view. */
function findMissingCommit(
  { name, state }: Observed<State>,
  committed: readonly CommittedOperation[],
  from: number,
): string | undefined {
  if (state.status !== "normal") return undefined;
  for (let index = from; index < committed.length; index += 1) {
    const expected = committed[index]!;
    if (expected.view >= state.view) continue;
    const entry = state.log[index];
    if (entry !== undefined && describeEntry(entry) === expected.name) continue;
    const actual = entry === undefined ? "nothing" : describeEntry(entry);
    const commitText = `Operation ${index + 1}, ${expected.name}, was committed in view ${expected.view}`;
    return `${commitText}, and ${name} has ${actual} there in view ${state.view}.`;
  }
  return undefined;
}

/** The paper's view change invariant: every committed operation survives, at the same position. */
const committedSurvives: Property<State> = {
  id: "committed-stays",
  kind: "step",
  description: "All replicas commit the same operations in the same order, and every later view has them in its log.",
  watch() {
    const committed: CommittedOperation[] = [];
    const lastChecked = new Map<string, { readonly view: number; readonly commit: number; readonly normal: boolean }>();
    return (node, nodes) => {
      const { name, state } = node;
      const { view, commit } = state;
      const normal = state.status === "normal";
      const last = lastChecked.get(name);
      if (last?.view === view && last.commit === commit && last.normal === normal) return undefined;
      lastChecked.set(name, { view, commit, normal });
      const previousCount = committed.length;
      for (let index = last === undefined || last.commit > commit ? 0 : last.commit; index < commit; index += 1) {
        const entry = describeEntry(state.log[index]!);
        committed[index] ??= { name: entry, replica: name, view };
        const first = committed[index]!;
        if (first.name === entry) continue;
        return `Operation ${index + 1} is ${first.name} at ${first.replica} and ${entry} at ${name}.`;
      }
      if (normal && (last?.view !== view || !last.normal)) {
        const violation = findMissingCommit(node, committed, 0);
        if (violation !== undefined) return violation;
      }
      if (committed.length === previousCount) return undefined;
      return nodes
        .map((other) => (other.up ? findMissingCommit(other, committed, previousCount) : undefined))
        .find(Boolean);
    };
  },
};

/** There's no disk to corrupt, and losing a disk is the same as a crash. */
const survives: readonly FaultKind[] = [
  ...allExceptDiskLoss.filter((kind) => kind !== "torn-write" && kind !== "full-disk"),
  "wipe",
];

/** All replicas agree, or more than f have lost their state and the group guarantees nothing. */
function hasConverged(core: readonly Observed<State>[]): boolean {
  const recovering = core.filter(({ state }) => state.status === "recovering").length;
  if (recovering > (core.length - 1) / 2) return true;
  const summaries = core.map(({ state: { status, view, log, commit } }) => [status, view, log.length, commit].join());
  return new Set(summaries).size === 1 && core[0]!.state.status === "normal";
}

export const correctSystem: CorrectSystem<State, Requests, Replies, ViewstampedConfig> = {
  id: "viewstamped-replication",
  title: "Viewstamped Replication",
  description:
    "A diskless replicated key-value store. A primary orders operations, a view change replaces a failed primary, and a replica that has lost its state recovers from the others.",
  leavesOut:
    "Log truncation, checkpoints, and reconfiguration. If more than f replicas lose their state at once, the group tells its clients that the data is lost.",
  source: "Liskov and Cowling, Viewstamped Replication Revisited, MIT-CSAIL-TR-2012-021, 2012",
  node: viewstampedReplication,
  config: { heartbeat: milliseconds(40), viewTimeout: milliseconds(100) },
  nodes: { default: 3, min: 3, max: 7, step: 2 },
  clients: 3,
  operations: 6,
  workload: ({ nodes, clients, operations }) =>
    keyValueClients({
      clients,
      nodes,
      operations,
      keys: 2,
      writes: 50,
      cas: 10,
      maxThink: milliseconds(150),
      timeout: milliseconds(200),
      // Round robin, so a client that tried a dead node tries a different one next.
      nodeOf: (client, k) => (client + k) % nodes,
    }),
  survives,
  properties: [
    asTheProtocolSays(
      "timeouts-are-drawn",
      "recovers-all",
      "one-log-a-view",
      "commits-are-carried-over",
      "f-commit",
      "once-in-the-log",
      "quorums-answer",
      "recovers-from-the-primary",
      "told-at-once",
      "missed-is-told-of",
      "views-are-joined",
      "views-only-grow",
      "views-last",
      "commits-are-carried-out",
      "only-the-normal-speak",
      "only-the-lost-give-up",
    ),
    committedSurvives,
    linearizable(keyValueMap),
  ],
  recovers: { within: seconds(3), settled: hasConverged },
  prompt: { answers: milliseconds(25), settles: milliseconds(60) },
  settings: {
    heartbeat: {
      label: "heartbeat interval",
      unit: "ms",
      min: 1,
      max: 1000,
      help: "Time between a primary’s heartbeats.",
    },
    viewTimeout: {
      label: "view timeout",
      unit: "ms",
      min: 5,
      max: 10000,
      help: "A replica starts a view change if it hasn't heard from the primary for a random time between 1× and 2× this value.",
    },
  },
  measures: {
    // The first view is number 0.
    leads: ({ status, view, lives }, name) =>
      status === "normal" && [...lives.keys()][view % lives.size] === name ? view + 1 : 0,
    copy: ({ store }) => store,
    registers: "many",
  },
  sometimes: [
    "a replica recovered without a disk",
    "a message from before a crash was void",
    "a shorter log of a later view was selected",
    "a new view began with operations not known to be committed",
    "a replica learned of a view that had begun without it",
    "a backup had missed an operation and fetched it",
    "more replicas had forgotten than the group can bear",
  ],
};
