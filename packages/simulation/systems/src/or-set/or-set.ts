/**
 * The observed-remove set: an element can be added and removed any number of times, and an add wins over a concurrent
 * remove.
 *
 * Shapiro, Preguiça, Baquero, Zawirski, "A comprehensive study of Convergent and Commutative Replicated Data Types" (INRIA
 * RR-7506, 2011), section 3.3.5, specification 15: each add gets a unique tag, and a remove deletes exactly the tags
 * its replica has observed for that element. Here, replicas exchange states instead of operations. The sets of added
 * and removed tags only grow, so any two states merge by union. A removed tag is kept forever as a tombstone, but its
 * element isn't.
 */
import { asTheProtocolSays, defineNode } from "@fieldbook/engine";
import type {
  Body,
  Context,
  MeasuredRun,
  Message,
  TimedOperation as Operation,
  Property,
  SystemMetric,
  Workload,
  WorkloadSize,
} from "@fieldbook/engine";
import { milliseconds, seconds } from "@fieldbook/kernel";
import { hasReachedWriteLimit, pickNode } from "../shared/late-writes.ts";
import { createDivergenceMetric, createReplicaDigest } from "../shared/metrics.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss, allButOne } from "../shared/tolerated-faults.ts";
import { findReadViolation } from "./read-violation.ts";

export interface OrSetConfig {
  /** The interval between gossip rounds, in µs. */
  readonly gossip: number;
}

export type OrSetRequest =
  | (Body & { readonly type: "add"; readonly element: number })
  | (Body & { readonly type: "remove"; readonly element: number })
  | (Body & { readonly type: "read" });
export type OrSetReply =
  | (Body & { readonly type: "add_ok"; readonly tag: string })
  | (Body & { readonly type: "remove_ok"; readonly tags: readonly string[] })
  | (Body & { readonly type: "read_ok"; readonly elements: readonly number[] });

type TaggedElement = readonly [tag: string, element: number];
interface SerializedState {
  readonly added: readonly TaggedElement[];
  readonly removed: readonly string[];
}
export type Requests = OrSetRequest | (Body & { readonly type: "merge" } & SerializedState);
export type Replies = OrSetReply | (Body & { readonly type: "merge_ok" });

/** One record, so a torn write can't split it. */
interface OrSetRecord {
  /** Live tags and their elements. */
  readonly added: Map<string, number>;
  readonly removed: Set<string>;
  /** The number of this replica's last tag. */
  counter: number;
  /** Each client's last request number. */
  readonly lastRequests: Map<string, number>;
}

export interface OrSetState {
  readonly config: OrSetConfig;
  readonly record: OrSetRecord;
  /** The digest of the state each peer is known to have merged. It's lost in a crash, so the state is resent. */
  readonly known: Map<string, number>;
}

type State = OrSetState;
type Ctx = Context<Requests, Replies>;

export const orSet = defineNode<State, Requests, Replies, OrSetConfig>({
  name: "or-set",
  durable: ["record"],
  init: (config) => ({
    config,
    record: { added: new Map(), removed: new Set(), counter: 0, lastRequests: new Map() },
    known: new Map(),
  }),
  start(state, ctx) {
    scheduleGossip(state, ctx);
  },
  on: {
    // "update add(e): let α = unique(); S := S ∪ {(e, α)}".
    add(state, message, ctx) {
      if (!isNew(state, message)) return;
      const { element } = message.body;
      state.record.counter += 1;
      const tag = `${ctx.self}:${state.record.counter}`;
      state.record.added.set(tag, element);
      ctx.reply(message, { type: "add_ok", tag });
    },
    // "update remove(e): let R = {(e, α) | (e, α) ∈ S}; S := S \ R": only the tags this replica has observed.
    remove(state, message, ctx) {
      if (!isNew(state, message)) return;
      const tags = listTags(state, message.body.element);
      for (const tag of tags) remove(state, tag);
      ctx.reply(message, { type: "remove_ok", tags });
    },
    read(state, message, ctx) {
      ctx.reply(message, { type: "read_ok", elements: listElements(state) });
    },
    merge(state, message, ctx) {
      merge(state, message.body, ctx);
      ctx.reply(message, { type: "merge_ok" });
    },
  },
  replies: {
    merged(state, { src, body }, digest, ctx) {
      if (body.type !== "merge_ok") return;
      // A late acknowledgment is fine, as long as the state hasn't changed since.
      if (digest === ctx.checksum(serializeState(state))) state.known.set(src, digest);
    },
  },
  timers: {
    gossip(state, _data, ctx) {
      const sent = serializeState(state);
      const digest = ctx.checksum(sent);
      for (const peer of ctx.peers) {
        if (state.known.get(peer) !== digest) ctx.call(peer, { type: "merge", ...sent }, "merged", digest);
      }
      scheduleGossip(state, ctx);
    },
  },
  view: (state) => `{${listElements(state).map(String).join(", ")}}`,
  describe(body) {
    if (body.type === "add" || body.type === "remove") return `${body.type} ${body.element}`;
    if (body.type === "read_ok") return `{${body.elements.map(String).join(", ")}}`;
    if (body.type !== "merge") return body.type;
    const added = body.added.map(([tag, element]) => `${element} as ${tag}`).join(", ");
    return `has ${added || "nothing"}; removed ${body.removed.join(", ") || "nothing"}`;
  },
});

/** Whether a request is new. A request overtaken by the client's next one is dropped permanently. */
export function isNew({ record }: State, { src, body }: Message): boolean {
  const requestId = body.msg_id ?? 0;
  if (requestId <= (record.lastRequests.get(src) ?? -1)) return false;
  record.lastRequests.set(src, requestId);
  return true;
}

export function remove({ record }: State, tag: string): void {
  record.added.delete(tag);
  record.removed.add(tag);
}

export const listTags = ({ record }: State, element: number): string[] =>
  [...record.added.keys()].filter((tag) => record.added.get(tag) === element).toSorted();

/** "query lookup(e): ∃α: (e, α) ∈ S", for all elements. */
export const listElements = ({ record }: State): number[] =>
  [...new Set(record.added.values())].toSorted((a, b) => a - b);

/** Merges two states. A tag is in the set if either has added it and neither has removed it. */
function merge(state: State, theirs: SerializedState, ctx: Ctx): void {
  const { record } = state;
  for (const tag of theirs.removed) {
    const element = record.added.get(tag);
    if (element !== undefined && listTags(state, element).length > 1) ctx.mark("an addition outlived a removal");
    remove(state, tag);
  }
  for (const [tag, element] of theirs.added) {
    if (record.removed.has(tag)) ctx.mark("an addition came after its removal");
    else record.added.set(tag, element);
  }
}

function serializeState({ record }: State): SerializedState {
  const added = [...record.added].toSorted(([a], [b]) => (a < b ? -1 : 1));
  return { added, removed: [...record.removed].toSorted() };
}

function scheduleGossip(state: State, ctx: Ctx): void {
  // Jittered so that replicas don't all send at once.
  ctx.timer("gossip", state.config.gossip + ctx.random(state.config.gossip, "pause"));
}

/** The maximum updates per client. After that, the client mostly reads. */
const updatesPerClient = 6;
const elements = 2;

const readsAreValid: Property<OrSetState> = {
  id: "reads-fit",
  description:
    "A read reflects what its replica has acknowledged: every add that no remove has observed, and none that were removed.",
  judge({ history }) {
    for (const [index, read] of history.entries()) {
      if (read.f !== "read" || !Array.isArray(read.output)) continue;
      const mustSee = (operation: Operation): boolean => operation.key === read.key && operation.returned < read.called;
      const maySee = (operation: Operation): boolean => operation.called < read.returned;
      const violation = findReadViolation(
        `A read of n${Number(read.key) + 1}`,
        history,
        read.output as readonly number[],
        mustSee,
        maySee,
      );
      if (violation !== undefined) {
        return {
          verdict: "violated",
          ...violation,
          operations: [index],
        };
      }
    }
    return { verdict: "holds", message: "All reads fit." };
  },
};

const formatVisibleTags = ({ record }: OrSetState): string => [...record.added.keys()].toSorted().join(" ");

const additionsWin: Property<OrSetState> = {
  id: "additions-win",
  description: "Eventually, the set contains exactly the elements with an add that no remove has observed.",
  judge({ history, nodes }) {
    const up = nodes.filter((node) => node.up);
    if (up.length === 0) return { verdict: "unknown", message: "No replica is up." };
    if (new Set(up.map(({ state }) => formatVisibleTags(state))).size > 1) {
      return { verdict: "unknown", message: "The replicas haven't received every update yet." };
    }
    // A crashed replica may be the only one that knows about some operations.
    const isAcknowledged = ({ outcome }: Operation): boolean => up.length === nodes.length && outcome === "ok";
    const violation = findReadViolation(
      "In the end every replica",
      history,
      listElements(up[0]!.state),
      isAcknowledged,
      () => true,
    );
    if (violation !== undefined) return { verdict: "violated", ...violation };
    return { verdict: "holds", message: "The set holds what was added and not removed." };
  },
};

/** The tags on every running replica at the end. */
const collectFinalTags = ({ nodes }: MeasuredRun<OrSetState>): readonly ReadonlyMap<string, number>[] =>
  nodes.filter(({ up }) => up).map(({ state }) => state.record.added);

const lostAdditions: SystemMetric<OrSetState> = {
  label: "lost acknowledged additions",
  count(run) {
    const { history } = run;
    const replicaTags = collectFinalTags(run);
    const removals = history.filter(({ f }) => f === "remove");
    // In some mutants, two elements have the same tag.
    const getKey = (element: unknown, tag: unknown): string => `${String(element)} ${String(tag)}`;
    const removed = new Set(
      removals.flatMap(({ input, output }) =>
        Array.isArray(output) ? (output as unknown[]).map((tag) => getKey(input, tag)) : [],
      ),
    );
    // A removal with no response may have removed any of them.
    const uncertain = new Set(removals.filter(({ outcome }) => outcome === "open").map(({ input }) => input));
    return history.filter(({ f, outcome, input, output: tag }) => {
      if (f !== "add" || outcome !== "ok" || removed.has(getKey(input, tag)) || uncertain.has(input)) return false;
      return !replicaTags.every((added) => added.has(String(tag)));
    });
  },
};

const undoneRemovals: SystemMetric<OrSetState> = {
  label: "removals whose element came back",
  count(run) {
    const replicaTags = collectFinalTags(run);
    return run.history.filter(
      ({ f, output }) =>
        f === "remove" &&
        Array.isArray(output) &&
        output.some((tag) => replicaTags.some((added) => added.has(String(tag)))),
    );
  },
};

function createWorkload(size: WorkloadSize): Workload<OrSetRequest, OrSetReply> {
  return {
    clients: size.clients,
    timeout: milliseconds(300),
    next(client, k, draws) {
      if (k >= size.operations) return undefined;
      const node = pickNode(client, k, updatesPerClient, size.nodes, draws);
      const thinkTime = draws.below(milliseconds(250), 1);
      const kind = draws.below(100, 2);
      if (hasReachedWriteLimit(k, updatesPerClient, draws) || kind < 15)
        return { f: "read", key: node, input: null, body: { type: "read" }, node, think: thinkTime };
      const f = kind < 60 ? "add" : "remove";
      const element = 1 + draws.below(elements, 3);
      return { f, key: node, input: element, body: { type: f, element }, node, think: thinkTime };
    },
    complete(_invocation, reply) {
      if (reply.type === "add_ok") return { outcome: "ok", output: reply.tag };
      return { outcome: "ok", output: reply.type === "remove_ok" ? reply.tags : reply.elements };
    },
  };
}

/** The observed-remove set, with a workload and properties. */
export const correctSystem: CorrectSystem<State, Requests, Replies, OrSetConfig> = {
  id: "or-set",
  title: "Observed-remove set (OR-Set)",
  description:
    "Each add has a unique tag, and a remove deletes the tags it has observed. Replicas add and remove without coordination and converge to the same set.",
  leavesOut:
    "Tombstones are kept forever; to delete one safely, a replica must know that all the others have received it. If a replica loses its disk, its unreplicated updates are lost.",
  source:
    "Shapiro et al., A comprehensive study of Convergent and Commutative Replicated Data Types, INRIA RR-7506, 2011",
  node: orSet,
  config: { gossip: milliseconds(30) },
  nodes: { default: 3, min: 2, max: 7 },
  clients: 3,
  operations: 7,
  workload: createWorkload,
  survives: allExceptDiskLoss,
  limits: { down: 7 },
  properties: [
    asTheProtocolSays(
      "timeouts-are-drawn",
      "told-is-acknowledged",
      "reads-are-current",
      "requests-are-remembered",
      "removed-stays-removed",
      "one-element-per-tag",
    ),
    readsAreValid,
    additionsWin,
  ],
  recovers: {
    within: seconds(4),
    core: allButOne,
    settled: (core) => new Set(core.map(({ state }) => formatVisibleTags(state))).size === 1,
  },
  prompt: { answers: milliseconds(10), settles: milliseconds(80) },
  settings: {
    gossip: {
      label: "gossip interval",
      unit: "ms",
      min: 1,
      max: 5000,
      help: "How often a replica sends its state to its peers.",
    },
  },
  measures: {
    copy: ({ record }) => record.added,
    metrics: {
      lostAdditions,
      undoneRemovals,
      apart: createDivergenceMetric<OrSetState>(
        createReplicaDigest(
          ({ record }) => record.added,
          ({ record }) => record.added.size + 2 * record.removed.size,
        ),
      ),
    },
  },
  sometimes: ["an addition outlived a removal", "an addition came after its removal"],
};
