/**
 * A quorum register: every operation contacts all nodes and waits for a quorum of replies.
 *
 * Attiya, Bar-Noy, Dolev, "Sharing Memory Robustly in Message-Passing Systems" (J. ACM 42(1), 1995): section 3 gives
 * the read that writes back its value before returning. Without that step, a later read may return an older value. Multiple
 * writers, which first query the highest version, come from Lynch and Shvartsman, "Robust Emulation of Shared Memory Using
 * Dynamic Quorum-Acknowledged Broadcasts" (FTCS 1997).
 */
import { register } from "@fieldbook/check";
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type { Body, Context, Message, Property } from "@fieldbook/engine";
import { storedValueWording } from "@fieldbook/engine/former-wordings";
import { milliseconds } from "@fieldbook/kernel";
import { registerClients } from "../registers/register-clients.ts";
import type { RegisterReply, RegisterRequest } from "../registers/register-clients.ts";
import { linearizable } from "../shared/linearizable.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss } from "../shared/tolerated-faults.ts";
import { isNewer, noVersion } from "../registers/version.ts";
import type { Version } from "../registers/version.ts";

export interface QuorumConfig {
  /** The read quorum size, including this node. */
  readonly read: number;
  /** The write quorum size, including this node. */
  readonly write: number;
  /** Whether a read writes its result back to a write quorum before returning (ABD's second phase). */
  readonly readRepair: boolean;
}

export type QuorumRequest =
  | RegisterRequest
  | (Body & { readonly type: "query" })
  | (Body & { readonly type: "store"; readonly version: Version; readonly value: number | null });
export type QuorumReply =
  | RegisterReply
  | (Body & { readonly type: "query_ok"; readonly version: Version; readonly value: number | null })
  | (Body & { readonly type: "store_ok" });

/** An operation that this node coordinates for a client. */
interface Coordination {
  readonly request: Message;
  /** The value to write; null for a read. */
  readonly writes: number | null;
  phase: "query" | "store";
  /** Replies in the current phase. */
  answers: number;
  /** The newest version seen in phase 1, and then the version being stored in phase 2. */
  version: Version;
  value: number | null;
}

export interface QuorumState {
  readonly config: QuorumConfig;
  version: Version;
  value: number | null;
  /**
   * The highest counter this node has assigned to a write. It's durable, because neither a crash nor concurrent
   * writes may give two values the same version.
   */
  proposed: number;
  /**
   * Each client's last write number. Durable, because a duplicated write must only be executed once,
   * or its value comes back after others have replaced it.
   */
  readonly lastWrites: Map<string, number>;
  readonly coordinations: Map<number, Coordination>;
  started: number;
}

type Ctx = Context<QuorumRequest, QuorumReply>;

export const quorumRegister = defineNode<QuorumState, QuorumRequest, QuorumReply, QuorumConfig>({
  name: "quorum-register",
  durable: ["version", "value", "proposed", "lastWrites"],
  init: (config) => ({
    config,
    version: noVersion,
    value: null,
    proposed: 0,
    lastWrites: new Map(),
    coordinations: new Map(),
    started: 0,
  }),
  on: {
    read: (state, message, ctx) => query(state, message, null, ctx),
    write(state, message, ctx) {
      const requestId = message.body.msg_id ?? 0;
      if (requestId <= (state.lastWrites.get(message.src) ?? -1)) return ctx.mark("a write came twice");
      state.lastWrites.set(message.src, requestId);
      query(state, message, message.body.value, ctx);
    },
    query(state, message, ctx) {
      ctx.reply(message, { type: "query_ok", version: state.version, value: state.value });
    },
    store(state, message, ctx) {
      const { version, value } = message.body;
      if (isNewer(version, state.version)) {
        state.version = version;
        state.value = value;
      } else if (isNewer(state.version, version)) ctx.mark("an older version came late");
      ctx.reply(message, { type: "store_ok" });
    },
  },
  replies: {
    queried(state, response, id, ctx) {
      const operation = state.coordinations.get(id);
      const { body } = response;
      if (operation?.phase !== "query" || body.type !== "query_ok") return;
      if (operation.answers > 0 && body.version.counter !== operation.version.counter) {
        ctx.mark("two nodes held different versions");
      }
      if (isNewer(body.version, operation.version)) {
        operation.version = body.version;
        operation.value = body.value;
      }
      operation.answers += 1;
      if (operation.answers === state.config.read) onQueryDone(state, id, operation, ctx);
    },
    stored(state, response, id, ctx) {
      const operation = state.coordinations.get(id);
      if (operation?.phase !== "store" || response.body.type !== "store_ok") return;
      operation.answers += 1;
      if (operation.answers === state.config.write) finish(state, id, operation, ctx);
    },
  },
  view: (state) => (state.value === null ? "empty" : `${state.value} (version ${state.version.counter})`),
  describe(body) {
    if (body.type === "store" || body.type === "query_ok") return `${body.type} ${body.value ?? "empty"}`;
    if (body.type === "read_ok") return `read_ok ${body.value ?? "empty"}`;
    return body.type === "write" ? `write ${body.value}` : body.type;
  },
});

/** Phase 1 of both reads and writes: finds the newest version in a read quorum. */
function query(state: QuorumState, request: Message, writes: number | null, ctx: Ctx): void {
  state.started += 1;
  state.coordinations.set(state.started, {
    request,
    writes,
    phase: "query",
    answers: 0,
    version: noVersion,
    value: null,
  });
  for (const node of ctx.nodes) ctx.call(node, { type: "query" }, "queried", state.started);
}

function onQueryDone(state: QuorumState, id: number, operation: Coordination, ctx: Ctx): void {
  if (operation.writes !== null) {
    state.proposed = Math.max(state.proposed, operation.version.counter) + 1;
    operation.version = { counter: state.proposed, writer: ctx.self };
    operation.value = operation.writes;
  } else if (!state.config.readRepair) {
    return finish(state, id, operation, ctx);
  }
  // Second phase: the value reaches a write quorum before any client sees it.
  operation.phase = "store";
  operation.answers = 0;
  const { version, value } = operation;
  for (const node of ctx.nodes) ctx.call(node, { type: "store", version, value }, "stored", id);
}

function finish(state: QuorumState, id: number, operation: Coordination, ctx: Ctx): void {
  state.coordinations.delete(id);
  if (operation.writes === null) ctx.reply(operation.request, { type: "read_ok", value: operation.value });
  else ctx.reply(operation.request, { type: "write_ok" });
}

const formatVersion = ({ counter, writer }: Version): string => `${counter} of ${writer}`;

/** The later of two versions (Lynch and Shvartsman): by counter, then by writer. */
const pickLaterVersion = (a: Version, b: Version): Version =>
  [a, b].toSorted((x, y) => x.counter - y.counter || (x.writer < y.writer ? -1 : 1))[1]!;

/** The invariant that keeps a later read from returning an older value (Attiya, Bar-Noy, Dolev, section 3). */
const returnedValueIsOnQuorum: Property<QuorumState> = {
  id: "answered-is-stored",
  kind: "step",
  description: "When a read or write completes, a majority holds its version or a newer one.",
  formerWording: storedValueWording,
  watch() {
    const versions = new Map<number | null, Version>([[null, noVersion]]);
    const writeValues = new Map<string, number>();
    return ({ name }, nodes, _time, message, event) => {
      if (message?.body.type === "store") {
        const { value, version } = message.body as Extract<QuorumRequest, { type: "store" }>;
        versions.set(value, version);
      } else if (message?.body.type === "write") {
        const { value, msg_id: requestId } = message.body as Extract<QuorumRequest, { type: "write" }>;
        writeValues.set(`${message.src} ${requestId}`, value);
      }
      for (const { dest, body } of event?.sent ?? []) {
        if (body.type !== "read_ok" && body.type !== "write_ok") continue;
        const value =
          body.type === "read_ok"
            ? (body as Extract<QuorumReply, { type: "read_ok" }>).value
            : writeValues.get(`${dest} ${body.in_reply_to}`)!;
        const version = versions.get(value);
        const hasVersion = ({ state }: (typeof nodes)[number]): boolean =>
          version !== undefined &&
          formatVersion(pickLaterVersion(version, state.version)) === formatVersion(state.version);
        const holders = nodes.filter(hasVersion).map((node) => node.name);
        if (2 * holders.length > nodes.length) continue;
        return `${name} responds to ${dest} with ${value}, which is stored by ${holders.join(" ") || "nobody"} out of ${nodes.length} nodes.`;
      }
      return undefined;
    };
  },
};

export const correctSystem: CorrectSystem<QuorumState, QuorumRequest, QuorumReply, QuorumConfig> = {
  id: "quorum-register",
  title: "Quorum register (ABD)",
  description:
    "Each operation contacts all nodes and waits for a majority to reply. A read writes back the value it found before returning.",
  leavesOut:
    "Lost messages aren't retransmitted: the operation gets no response, and the client moves on to the next one.",
  source: "Attiya, Bar-Noy, Dolev (J. ACM 1995); Lynch and Shvartsman (FTCS 1997)",
  node: quorumRegister,
  config: { read: 2, write: 2, readRepair: true },
  nodes: { default: 3, min: 3, max: 3 },
  clients: 3,
  operations: 10,
  workload: (size) => registerClients({ ...size, writes: 40, maxThink: 79_999, timeout: milliseconds(300) }),
  survives: allExceptDiskLoss.filter((kind) => kind !== "torn-write"),
  limits: { down: 3 },
  properties: [
    asTheProtocolSays("who-waits-is-answered", "newest-is-kept", "requests-are-remembered"),
    returnedValueIsOnQuorum,
    linearizable(register),
  ],
  recovers: { within: milliseconds(10_000), core: (nodes) => Math.floor(nodes / 2) + 1 },
  prompt: { answers: milliseconds(30) },
  sometimes: ["two nodes held different versions", "an older version came late", "a write came twice"],
  measures: { copy: ({ value }) => value, registers: true },
};
