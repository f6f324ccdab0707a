/**
 * An always-writable shopping cart store, sharded by consistent hashing.
 *
 * DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store" (SOSP 2007). Sections 4.2 and 4.3: a key belongs
 * to the first N nodes that follow it on the ring. Sections 4.5 and 4.6: a coordinator writes to W and reads from R of
 * the first N responsive nodes (a sloppy quorum), and fallback nodes hand off to the owners later. Section 4.7: replicas
 * run anti-entropy. Section 4.8: an operator adds and removes nodes, gossip spreads the change, and ranges move.
 *
 * One rule covers hints, moved ranges, and departing nodes: **a node that holds a key it doesn't own sends it to all owners,
 * and drops it once they've all acknowledged exactly what it holds, under the same view of the ring.** Each drop therefore
 * relies on owners that can only drop under a later view, so the last drop under the latest view leaves every owner with a
 * replica. Carts are merged by union, as Dynamo's clients do (section 4.4).
 */
import { defineNode } from "@fieldbook/engine";
import type { Body, Context, Message } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import { mergeMembers, listCurrentMembers, serializeMembers } from "./membership.ts";
import type { Members, SerializedMembers } from "./membership.ts";
import { walkRing } from "./ring.ts";

export interface HashingConfig {
  /** The replication factor, N. */
  readonly copies: number;
  /** The write quorum, W, and the read quorum, R. */
  readonly write: number;
  readonly read: number;
  /** How long a coordinator waits before trying the next node on the ring, in µs. */
  readonly patience: Microseconds;
  /** The interval between handoffs, in µs. */
  readonly repair: Microseconds;
  /** The maximum carts per handoff to one node. Section 6.5 limits background work so it doesn't delay customers. */
  readonly batch: number;
}

export type HashingRequest =
  | (Body & { readonly type: "put"; readonly key: number; readonly item: number })
  | (Body & { readonly type: "get"; readonly key: number });
/** `view` is the ring view in which a quorum of owners responded, or null for a sloppy quorum. */
export type HashingReply =
  | (Body & { readonly type: "put_ok"; readonly view: number | null; readonly holders: readonly string[] })
  | (Body & { readonly type: "get_ok"; readonly view: number | null; readonly items: readonly number[] });

type Cart = readonly [key: number, items: readonly number[]];
/** Piggybacked on every peer message: the sender's view of the ring and the age of its disk. */
export interface PeerStatus {
  readonly members: SerializedMembers;
  readonly disk: Microseconds;
}
export type Requests =
  | HashingRequest
  | (Body & { readonly type: "store"; readonly carts: readonly Cart[] } & PeerStatus)
  | (Body & { readonly type: "fetch"; readonly key: number } & PeerStatus);
export type Replies =
  | HashingReply
  /** The digest of each received cart. */
  | (Body & {
      readonly type: "store_ok";
      readonly stored: readonly (readonly [key: number, digest: number])[];
    } & PeerStatus)
  | (Body & { readonly type: "fetch_ok"; readonly items: readonly number[] } & PeerStatus);

/** An operation that this node coordinates for a client. */
interface Coordination {
  readonly request: Message;
  readonly kind: "put" | "get";
  readonly key: number;
  /** The view in which the operation started, and the owners in that view. */
  readonly view: number;
  readonly owners: readonly string[];
  items: number[];
  /** The nodes contacted, the nodes that responded, and the responding owners that had the same view. */
  readonly asked: string[];
  readonly answered: string[];
  strict: number;
}

export interface HashingState {
  readonly config: HashingConfig;
  readonly members: Members;
  /** Every cart on this node, whether or not the node owns it. */
  readonly carts: Map<number, readonly number[]>;
  /** When this disk was first written, on the node's monotonic clock. 0 unless it was wiped. */
  disk: Microseconds | null;
  /** The digest of `members`, and a cache of ring walks that's cleared when they change. */
  view: number;
  readonly walks: Map<number, readonly string[]>;
  /** Each peer's last known view and disk. */
  readonly views: Map<string, number>;
  readonly disks: Map<string, Microseconds>;
  /** The view and digest that each peer is known to have, by key. */
  readonly confirmed: Map<string, string>;
  readonly coordinations: Map<number, Coordination>;
  started: number;
}

type State = HashingState;
type Ctx = Context<Requests, Replies>;

export const consistentHashing = defineNode<State, Requests, Replies, HashingConfig>({
  name: "consistent-hashing",
  durable: ["members", "carts", "disk"],
  init(config, _self, nodes) {
    // One node is a spare that can be added later.
    const members = nodes.length > config.copies ? nodes.slice(0, -1) : nodes;
    return {
      config,
      members: new Map(members.map((node) => [node, { version: 0, present: true }])),
      carts: new Map(),
      disk: null,
      view: 0,
      walks: new Map(),
      views: new Map(),
      disks: new Map(),
      confirmed: new Map(),
      coordinations: new Map(),
      started: 0,
    };
  },
  start(state, ctx) {
    state.disk ??= ctx.monotonic();
    handleRingChange(state, ctx);
    scheduleRepair(state, ctx);
  },
  on: {
    put: (state, message, ctx) => coordinate(state, message, "put", [message.body.item], ctx),
    get: (state, message, ctx) => coordinate(state, message, "get", [], ctx),
    store(state, message, ctx) {
      const { carts, members, disk } = message.body;
      const isCurrent = mergePeerStatus(state, message.src, members, disk, ctx);
      for (const [key, items] of carts) addItems(state, key, items);
      const stored = carts.map(([key, items]) => [key, ctx.checksum(items)] as const);
      // The sender already has this cart. If its version includes ours, we don't have to send it back.
      if (isCurrent)
        for (const [key, digest] of stored)
          recordAck(state, message.src, key, digest, computeViewHash(members, ctx), ctx);
      ctx.reply(message, { type: "store_ok", stored, ...getLocalStatus(state) });
    },
    fetch(state, message, ctx) {
      mergePeerStatus(state, message.src, message.body.members, message.body.disk, ctx);
      ctx.reply(message, {
        type: "fetch_ok",
        items: state.carts.get(message.body.key) ?? [],
        ...getLocalStatus(state),
      });
    },
  },
  replies: {
    stored(state, { src, body }, id, ctx) {
      if (body.type !== "store_ok" || !mergePeerStatus(state, src, body.members, body.disk, ctx)) return;
      const view = computeViewHash(body.members, ctx);
      if (view === state.view) state.views.set(src, view);
      for (const [key, digest] of body.stored) recordAck(state, src, key, digest, view, ctx);
      dropUnownedKeys(state, ctx);
      recordReply(state, id, src, view, ctx);
    },
    fetched(state, { src, body }, id, ctx) {
      if (body.type !== "fetch_ok" || !mergePeerStatus(state, src, body.members, body.disk, ctx)) return;
      const operation = state.coordinations.get(id);
      if (operation !== undefined) operation.items = union(operation.items, body.items);
      recordReply(state, id, src, computeViewHash(body.members, ctx), ctx);
    },
  },
  timers: {
    impatient: tryNextNode,
    repair(state, _data, ctx) {
      repair(state, ctx);
      scheduleRepair(state, ctx);
    },
  },
  operator: {
    add: (state, node, ctx) => changeMember(state, String(node), true, ctx),
    remove: (state, node, ctx) => changeMember(state, String(node), false, ctx),
  },
  view(state) {
    const carts = [...state.carts].toSorted(([a], [b]) => a - b);
    const contents = carts.map(([key, items]) => `${key}: ${items.map(String).join(" ")}`).join(", ") || "empty";
    return `${contents} (ring ${listCurrentMembers(state.members).join(" ")})`;
  },
  describe(body) {
    if (body.type === "put") return `put ${body.item} into ${body.key}`;
    if (body.type === "get_ok" || body.type === "fetch_ok") return `${body.type} ${body.items.map(String).join(" ")}`;
    if (body.type === "store_ok") return `has stored ${body.stored.map(([key]) => String(key)).join(" ") || "nothing"}`;
    if (body.type !== "store") return body.type;
    return `store ${body.carts.map(([key, items]) => `${key}: ${items.map(String).join(" ")}`).join(", ")}`;
  },
});

const union = (a: readonly number[], b: readonly number[]): number[] =>
  [...new Set([...a, ...b])].toSorted((x, y) => x - y);

function getRingWalk({ walks, members }: State, key: number): readonly string[] {
  const walk = walks.get(key) ?? walkRing(listCurrentMembers(members), key);
  walks.set(key, walk);
  return walk;
}

function handleRingChange(state: State, ctx: Ctx): void {
  state.view = computeViewHash(serializeMembers(state.members), ctx);
  state.walks.clear();
}

/** Returns a key's preference list: its owners in this node's view. */
export const getOwners = (state: State, key: number): readonly string[] =>
  getRingWalk(state, key).slice(0, state.config.copies);

const computeViewHash = (members: SerializedMembers, ctx: Ctx): number => ctx.checksum(members);
const getLocalStatus = (state: State): PeerStatus => ({
  members: serializeMembers(state.members),
  disk: state.disk ?? 0,
});

export function addItems({ carts }: State, key: number, items: readonly number[]): void {
  carts.set(key, union(carts.get(key) ?? [], items));
}

/** Section 4.8.1: an operator changes the ring at one node, and gossip spreads the change. */
function changeMember(state: State, node: string, present: boolean, ctx: Ctx): void {
  const previous = state.members.get(node);
  if (previous?.present === present || !ctx.nodes.includes(node)) return;
  state.members.set(node, { version: (previous?.version ?? 0) + 1, present });
  handleRingChange(state, ctx);
}

/** Merges a peer's view of the ring and its status. Returns false if the message predates the peer's disk loss. */
function mergePeerStatus(state: State, peer: string, theirs: SerializedMembers, disk: Microseconds, ctx: Ctx): boolean {
  mergeMembers(state.members, theirs);
  if (computeViewHash(theirs, ctx) !== state.view) handleRingChange(state, ctx);
  const knownDisk = state.disks.get(peer) ?? disk;
  state.disks.set(peer, Math.max(knownDisk, disk));
  // A newer disk means everything the peer was known to hold is gone.
  if (disk > knownDisk) {
    for (const ackKey of state.confirmed.keys()) if (ackKey.startsWith(`${peer} `)) state.confirmed.delete(ackKey);
  }
  return disk >= knownDisk;
}

/** Records that a peer has a cart in a view. It only counts if both match this node's. */
export function recordAck(state: State, peer: string, key: number, digest: number, view: number, ctx: Ctx): void {
  if (view !== state.view) return;
  if (ctx.checksum(state.carts.get(key) ?? []) === digest)
    state.confirmed.set(`${peer} ${key}`, `${state.view} ${digest}`);
}

function isAcknowledged(state: State, peer: string, key: number, ctx: Ctx): boolean {
  const digest = ctx.checksum(state.carts.get(key) ?? []);
  return state.confirmed.get(`${peer} ${key}`) === `${state.view} ${digest}`;
}

/** Starts a read or write by contacting all owners, including this node if it's one of them. */
function coordinate(
  state: State,
  request: Message<HashingRequest>,
  kind: "put" | "get",
  items: number[],
  ctx: Ctx,
): void {
  const { key } = request.body;
  state.started += 1;
  const id = state.started;
  const owners = getOwners(state, key);
  const operation: Coordination = {
    request,
    kind,
    key,
    view: state.view,
    owners,
    items,
    asked: [],
    answered: [],
    strict: 0,
  };
  state.coordinations.set(id, operation);
  // Apply the write locally first, so that the others receive everything this node has.
  for (const node of owners.toSorted((a, b) => Number(b === ctx.self) - Number(a === ctx.self))) {
    sendRequest(state, id, operation, node, ctx);
  }
  if (state.coordinations.has(id)) ctx.timer("impatient", state.config.patience, id);
}

function sendRequest(state: State, id: number, operation: Coordination, node: string, ctx: Ctx): void {
  const { kind, key, asked } = operation;
  if (!asked.includes(node)) asked.push(node);
  if (node !== ctx.self) {
    if (kind === "get") return ctx.call(node, { type: "fetch", key, ...getLocalStatus(state) }, "fetched", id);
    return ctx.call(node, { type: "store", carts: [[key, operation.items]], ...getLocalStatus(state) }, "stored", id);
  }
  if (kind === "put") addItems(state, key, operation.items);
  operation.items = union(operation.items, state.carts.get(key) ?? []);
  recordReply(state, id, node, state.view, ctx);
}

/** Records a node's reply and responds to the client once there's a quorum. */
function recordReply(state: State, id: number, node: string, view: number, ctx: Ctx): void {
  const operation = state.coordinations.get(id);
  if (operation === undefined || operation.answered.includes(node)) return;
  operation.answered.push(node);
  if (operation.owners.includes(node) && view === operation.view) operation.strict += 1;
  finish(state, id, operation, ctx);
}

export function finish({ config, coordinations }: State, id: number, operation: Coordination, ctx: Ctx): void {
  const { kind, request, items, answered: holders } = operation;
  const quorum = kind === "put" ? config.write : config.read;
  if (holders.length < quorum) return;
  coordinations.delete(id);
  const view = operation.strict >= quorum ? operation.view : null;
  if (view === null) ctx.mark(`a sloppy quorum for a ${kind}`);
  ctx.reply(request, kind === "put" ? { type: "put_ok", view, holders } : { type: "get_ok", view, items });
}

/** Section 4.6: an unresponsive node is skipped, and the next node on the ring takes its place. */
function tryNextNode(state: State, id: number, ctx: Ctx): void {
  const operation = state.coordinations.get(id);
  if (operation === undefined) return;
  // A coordinator that has become an owner stores the cart first, because recipients assume the sender has it.
  const selfIfOwner = getOwners(state, operation.key).filter((owner) => owner === ctx.self);
  const next = [...selfIfOwner, ...getRingWalk(state, operation.key)].find((node) => !operation.asked.includes(node));
  // Every node has been tried, so it's up to the client to retry.
  if (next === undefined) return void state.coordinations.delete(id);
  sendRequest(state, id, operation, next, ctx);
  if (state.coordinations.has(id)) ctx.timer("impatient", state.config.patience, id);
}

/** Sections 4.6 to 4.8: sends each owner the carts it may be missing, and gossips the ring to every node. */
function repair(state: State, ctx: Ctx): void {
  const leaving = !listCurrentMembers(state.members).includes(ctx.self);
  const keys = [...state.carts.keys()].toSorted((a, b) => a - b);
  const owners = new Map(keys.map((key) => [key, getOwners(state, key)]));
  for (const peer of ctx.peers) {
    const carts = keys
      .filter((key) => owners.get(key)!.includes(peer) && !isAcknowledged(state, peer, key, ctx))
      .slice(0, state.config.batch)
      .map((key) => [key, state.carts.get(key)!] as const);
    if (carts.length === 0 && state.views.get(peer) === state.view) continue;
    ctx.call(peer, { type: "store", carts, ...getLocalStatus(state) }, "stored", 0);
  }
  for (const key of keys) {
    if (!owners.get(key)!.includes(ctx.self))
      ctx.mark(leaving ? "a removed node handed over" : "a stand-in handed over");
  }
  dropUnownedKeys(state, ctx);
}

/** Drops keys that this node doesn't own and that all owners are known to hold. */
function dropUnownedKeys(state: State, ctx: Ctx): void {
  for (const key of [...state.carts.keys()].toSorted((a, b) => a - b)) {
    const owners = getOwners(state, key);
    if (owners.includes(ctx.self)) continue;
    if (owners.every((owner) => isAcknowledged(state, owner, key, ctx))) state.carts.delete(key);
  }
}

function scheduleRepair({ config }: State, ctx: Ctx): void {
  // Jittered so that nodes don't all send at once.
  ctx.timer("repair", config.repair + ctx.random(config.repair, "pause"));
}
