/**
 * Primary-backup replication: the backup has each update before the client gets a reply, and a view service assigns roles.
 *
 * Budhiraja, Marzullo, Schneider, Toueg, "The Primary-Backup Approach" (in Mullender, Distributed Systems, 1993): at most
 * one primary at any time, and a reply means that the backup has the update. The paper detects failures with time bounds.
 * This model has none, so a view service decides, and a server can't act as primary unless its backup agrees.
 *
 * n1 is the view service. A view is a number, a primary, and a backup. The service only moves to the next view once the
 * primary has acknowledged the current one, which it does when its backup has the full state. A promoted backup therefore
 * has every acknowledged write. The service and the servers persist their state. A primary also persists what it has
 * forwarded, so that after a crash it doesn't reuse a sequence number for a different update.
 */
import { keyValueMap } from "@fieldbook/check";
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type { Body, Context, Message, Property } from "@fieldbook/engine";
import { backupFirstWording } from "@fieldbook/engine/former-wordings";
import { milliseconds } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import { keyValueClients } from "../shared/key-value-clients.ts";
import type { KeyValueReply, KeyValueRequest } from "../shared/key-value-clients.ts";
import { linearizable } from "../shared/linearizable.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLossReordered } from "../shared/tolerated-faults.ts";

export interface PrimaryBackupConfig {
  /** The interval between a server's pings, and between retransmissions. */
  readonly ping: Microseconds;
  /** A server is considered dead after this long without a ping. */
  readonly deadAfter: Microseconds;
}

export interface View {
  readonly number: number;
  readonly primary: string | null;
  readonly backup: string | null;
}

/** A server's durable state, in one record. */
export interface Data {
  /** The view that this state belongs to. The server is ready in that view. */
  readonly view: number;
  /** The number of operations applied. */
  readonly count: number;
  readonly value: number | null;
  /** The value last forwarded to the backup. After a crash, the primary resends it under the same sequence number. */
  readonly forwarded: { readonly value: number | null } | null;
}

export type PrimaryBackupRequest =
  | KeyValueRequest
  | (Body & { readonly type: "ping"; readonly ready: number })
  | (Body & { readonly type: "view"; readonly view: View })
  | (Body & { readonly type: "transfer"; readonly view: View; readonly data: Data })
  | (Body & { readonly type: "forward"; readonly view: number; readonly count: number; readonly value: number | null });

export type PrimaryBackupReply =
  | KeyValueReply
  | (Body & { readonly type: "transfer_ok" })
  | (Body & { readonly type: "forward_ok" })
  | (Body & { readonly type: "refused" });

export interface PrimaryBackupState {
  readonly config: PrimaryBackupConfig;
  /** View service only: the current view, and whether its primary has acknowledged it. Durable. */
  service: { readonly view: View; readonly confirmed: boolean };
  /** View service only: when it last heard from each server, on its monotonic clock. */
  readonly heard: Map<string, Microseconds>;
  /** Servers only: the latest known view. Durable. */
  view: View;
  data: Data;
  /** Servers only: each client's last request number, for deduplication. Durable. */
  readonly seen: Map<string, number>;
  /** Primary only: queued requests. The first is in flight. */
  readonly queue: Message[];
  /** Whether the forwarded value is for the head of the queue. If not, its client was lost in a crash. */
  isFirstUnderWay: boolean;
  /** Incremented on every step, to identify stale replies and timers. */
  step: number;
}

type Ctx = Context<PrimaryBackupRequest, PrimaryBackupReply>;

const service = "n1";
const noView: View = { number: 0, primary: null, backup: null };

export const primaryBackup = defineNode<
  PrimaryBackupState,
  PrimaryBackupRequest,
  PrimaryBackupReply,
  PrimaryBackupConfig
>({
  name: "primary-backup",
  durable: ["service", "view", "data", "seen"],
  init: (config) => ({
    config,
    service: { view: noView, confirmed: true },
    heard: new Map(),
    view: noView,
    data: { view: 0, count: 0, value: null, forwarded: null },
    seen: new Map(),
    queue: [],
    isFirstUnderWay: false,
    step: 0,
  }),
  start(state, ctx) {
    if (ctx.self === service) {
      // After a restart, give every server time to send a ping before declaring it dead.
      for (const name of ctx.peers) state.heard.set(name, ctx.monotonic());
      ctx.timer("watch", state.config.ping);
      return;
    }
    ctx.timer("ping", 0);
    advance(state, ctx);
  },
  on: {
    read: (state, message, ctx) => onClientRequest(state, message, ctx),
    write: (state, message, ctx) => onClientRequest(state, message, ctx),
    cas: (state, message, ctx) => onClientRequest(state, message, ctx),
    ping(state, message, ctx) {
      state.heard.set(message.src, ctx.monotonic());
      const { view } = state.service;
      if (message.src === view.primary && message.body.ready === view.number) {
        state.service = { view, confirmed: true };
      }
      advanceView(state, ctx);
      ctx.send(message.src, { type: "view", view: state.service.view });
    },
    view: (state, message, ctx) => onView(state, message.body.view, ctx),
    transfer(state, message, ctx) {
      const { view, data } = message.body;
      onView(state, view, ctx);
      if (view.number !== state.view.number || isViewStale(state)) return ctx.reply(message, { type: "refused" });
      // A duplicate state transfer must not undo later updates.
      if (state.data.view !== view.number) state.data = { ...data, view: view.number, forwarded: null };
      ctx.reply(message, { type: "transfer_ok" });
    },
    forward(state, message, ctx) {
      const { view, count, value } = message.body;
      const { data } = state;
      const isCurrentBackup = view === state.view.number && view === data.view && state.view.backup === ctx.self;
      if (!isCurrentBackup) {
        ctx.mark("a backup refused an update of another view");
        return ctx.reply(message, { type: "refused" });
      }
      if (count === data.count + 1) state.data = { ...data, count, value };
      if (count <= state.data.count) ctx.reply(message, { type: "forward_ok" });
    },
  },
  replies: {
    transferred(state, response, step, ctx) {
      if (step !== state.step || response.body.type !== "transfer_ok") return;
      state.data = { ...state.data, view: state.view.number, forwarded: null };
      advance(state, ctx);
    },
    forwarded(state, response, step, ctx) {
      if (step !== state.step || response.body.type !== "forward_ok") return;
      if (state.isFirstUnderWay) return execute(state, state.queue[0]!, ctx);
      const { data } = state;
      state.data = { ...data, count: data.count + 1, value: data.forwarded!.value, forwarded: null };
      advance(state, ctx);
    },
  },
  timers: {
    watch(state, _data, ctx) {
      advanceView(state, ctx);
      ctx.timer("watch", state.config.ping);
    },
    ping(state, _data, ctx) {
      ctx.send(service, { type: "ping", ready: state.data.view });
      ctx.timer("ping", state.config.ping);
    },
    again(state, step, ctx) {
      if (step === state.step) advance(state, ctx);
    },
  },
  view({ service: { view: current }, view, data }) {
    if (current.number > 0) return `view ${current.number}: ${current.primary ?? "–"}, ${current.backup ?? "–"}`;
    return view.number === 0 ? "" : `view ${view.number}, ${data.value ?? "empty"} (${data.count})`;
  },
  describe(body) {
    if (body.type === "view") return `view ${body.view.number}`;
    if (body.type === "ping") return `alive, ready in view ${body.ready}`;
    if (body.type === "transfer") return `state for view ${body.view.number}`;
    return body.type === "forward" ? `forward ${body.value ?? "empty"} (${body.count})` : body.type;
  },
});

/** The view service declares a silent server dead, and replaces it once the current view is acknowledged. */
function advanceView(state: PrimaryBackupState, ctx: Ctx): void {
  const { view, confirmed } = state.service;
  if (!confirmed) return;
  const now = ctx.monotonic();
  const isAlive = (name: string | null): boolean =>
    name !== null && now - (state.heard.get(name) ?? -Infinity) < state.config.deadAfter;
  const spare = ctx.peers.find((name) => name !== view.primary && name !== view.backup && isAlive(name)) ?? null;
  let { primary, backup } = view;
  if (view.number === 0) primary = spare;
  else if (!isAlive(primary) && isAlive(backup)) [primary, backup] = [backup, spare];
  else if (!isAlive(backup)) backup = spare;
  if (primary === view.primary && backup === view.backup) return;
  if (primary !== view.primary && view.number > 0) ctx.mark("a backup became primary");
  state.service = { view: { number: view.number + 1, primary, backup }, confirmed: false };
}

/** A crash mid-write may persist a new view's data but not the view. The service will send the view again. */
const isViewStale = ({ view, data }: PrimaryBackupState): boolean => data.view > view.number;

/** Handles a view announcement. */
function onView(state: PrimaryBackupState, view: View, ctx: Ctx): void {
  if (view.number <= state.view.number) return;
  if (state.view.primary === ctx.self && view.primary !== ctx.self && state.queue.length > 0) {
    ctx.mark("a primary was replaced with an operation under way");
  }
  state.view = view;
  state.step += 1;
  if (view.primary !== ctx.self) state.queue.length = 0;
  state.isFirstUnderWay = false;
  advance(state, ctx);
}

/** Handles a client request. Only a ready primary serves requests, one at a time. */
function onClientRequest(state: PrimaryBackupState, message: Message<KeyValueRequest>, ctx: Ctx): void {
  const requestId = message.body.msg_id ?? 0;
  if (requestId <= (state.seen.get(message.src) ?? -1)) return;
  state.seen.set(message.src, requestId);
  if (state.view.primary !== ctx.self) {
    return ctx.reply(message, { type: "error", code: 11, text: "this server is not the primary" });
  }
  state.queue.push(message);
  if (state.queue.length === 1) advance(state, ctx);
}

/** Runs the primary's next step: transfers state to a new backup, or forwards the next queued operation. */
function advance(state: PrimaryBackupState, ctx: Ctx): void {
  const { view, data, queue, config } = state;
  if (view.primary !== ctx.self || isViewStale(state)) return;
  state.step += 1;
  if (data.view !== view.number) {
    if (view.backup !== null) {
      ctx.call(view.backup, { type: "transfer", view, data }, "transferred", state.step);
      ctx.timer("again", config.ping, state.step);
      return;
    }
    state.data = { ...data, view: view.number, forwarded: null };
  }
  if (state.data.forwarded !== null) return forward(state, ctx);
  const [request] = queue;
  if (request === undefined) return;
  if (view.backup === null) return execute(state, request, ctx);
  const { value } = applyOperation(state.data.value, request as Message<KeyValueRequest>);
  state.data = { ...state.data, forwarded: { value } };
  state.isFirstUnderWay = true;
  forward(state, ctx);
}

/** Sends the next update to the backup and retries until it responds. */
function forward({ view, data, step, config }: PrimaryBackupState, ctx: Ctx): void {
  const { value } = data.forwarded!;
  ctx.call(view.backup!, { type: "forward", view: view.number, count: data.count + 1, value }, "forwarded", step);
  ctx.timer("again", config.ping, step);
}

/** Applies the operation and responds to the client, once the backup has it or there's no backup. */
function execute(state: PrimaryBackupState, request: Message, ctx: Ctx): void {
  const { value, reply } = applyOperation(state.data.value, request as Message<KeyValueRequest>);
  state.data = { ...state.data, count: state.data.count + 1, value, forwarded: null };
  ctx.reply(request, reply);
  state.queue.shift();
  state.isFirstUnderWay = false;
  advance(state, ctx);
}

/** Applies an operation to a value and returns the result and the reply. */
function applyOperation(
  value: number | null,
  { body }: Message<KeyValueRequest>,
): {
  readonly value: number | null;
  readonly reply: PrimaryBackupReply | { type: "error"; code: number; text: string };
} {
  switch (body.type) {
    case "read":
      return { value, reply: { type: "read_ok", value } };
    case "write":
      return { value: body.value, reply: { type: "write_ok" } };
    case "cas":
      if (value === body.from) return { value: body.to, reply: { type: "cas_ok" } };
      return { value, reply: { type: "error", code: 22, text: `the value is ${value}` } };
  }
}

const formatView = ({ number, primary, backup }: View): string =>
  `view ${number} (${primary ?? "nobody"}, ${backup ?? "nobody"})`;

/** Whenever a client gets a response, the server that would take over has the operation (Budhiraja et al.). */
const backupHasWriteBeforeAck: Property<PrimaryBackupState> = {
  id: "the-backup-has-it-first",
  kind: "step",
  description: "An operation takes effect at the primary only when its backup has it.",
  formerWording: backupFirstWording,
  watch() {
    let last: Data | undefined;
    return ({ name, state: { view, data } }, nodes) => {
      if (view.primary !== name || view.backup === null || data === last || data.view !== view.number) return undefined;
      last = data;
      const backup = nodes.find((node) => node.name === view.backup)!.state.data;
      if (backup.view > data.view || (backup.view === data.view && backup.count >= data.count)) return undefined;
      const backupState = `${backup.count} of view ${backup.view}`;
      return `${name} has applied ${data.count} operations in ${formatView(view)}, but its backup has ${backupState}.`;
    };
  },
};

export const correctSystem: CorrectSystem<
  PrimaryBackupState,
  PrimaryBackupRequest,
  PrimaryBackupReply,
  PrimaryBackupConfig
> = {
  id: "primary-backup",
  title: "Primary-backup with a view service",
  description:
    "The primary replies once the backup has the update. A view service replaces any server that stops sending pings.",
  leavesOut:
    "The view service is a single node, so there's no failover while it's down. The data is a single register.",
  source: "Budhiraja, Marzullo, Schneider, Toueg, The Primary-Backup Approach (1993)",
  node: primaryBackup,
  config: { ping: milliseconds(30), deadAfter: milliseconds(100) },
  nodes: { default: 4, min: 3, max: 6, description: "n1 is the view service, and the rest are servers." },
  clients: 3,
  operations: 10,
  workload: ({ nodes, clients, operations }) =>
    keyValueClients({
      clients,
      nodes,
      operations,
      keys: 1,
      writes: 30,
      cas: 20,
      maxThink: milliseconds(100),
      timeout: milliseconds(300),
      nodeOf: (_client, _k, draws) => 1 + draws.below(nodes - 1, 1),
    }),
  survives: allExceptDiskLossReordered,
  limits: { down: 4 },
  properties: [
    asTheProtocolSays(
      "views-follow-each-other",
      "backup-has-the-same",
      "told-at-once",
      "no-answer-without-the-backup",
      "requests-are-remembered",
    ),
    backupHasWriteBeforeAck,
    linearizable(keyValueMap),
  ],
  recovers: {
    within: milliseconds(4_000),
    settled([first, ...servers]) {
      const { view, confirmed } = first!.state.service;
      const [primary, backup] = [view.primary, view.backup].map((role) => servers.find(({ name }) => name === role));
      if (!confirmed || primary === undefined || backup === undefined) return false;
      const primaryData = primary.state.data;
      const backupData = backup.state.data;
      const isTransferred =
        primaryData.view === view.number && backupData.view === view.number && primaryData.forwarded === null;
      return isTransferred && primaryData.count === backupData.count && primaryData.value === backupData.value;
    },
  },
  prompt: { answers: milliseconds(40), settles: milliseconds(5) },
  settings: {
    ping: {
      label: "ping interval",
      unit: "ms",
      min: 1,
      max: 1000,
      help: "How often each server pings the view service.",
    },
    deadAfter: {
      label: "failure timeout",
      unit: "ms",
      min: 5,
      max: 10000,
      help: "The view service replaces a server that has been silent for this long.",
    },
  },
  measures: {
    leads: ({ view, data }, name) => (view.primary === name && data.view === view.number ? view.number : 0),
    copy: ({ data }) => (data.view === 0 ? undefined : data.value),
    registers: true,
  },
  sometimes: [
    "a backup became primary",
    "a backup refused an update of another view",
    "a primary was replaced with an operation under way",
  ],
};
