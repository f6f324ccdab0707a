/** The store's guarantees as nodes join and leave. */
import { asTheProtocolSays } from "@fieldbook/engine";
import type {
  Observed,
  OperatorAction,
  FinishedRun,
  Property,
  SystemMetric,
  Workload,
  WorkloadSize,
} from "@fieldbook/engine";
import { keySpreadWording, ringChangesWording } from "@fieldbook/engine/former-wordings";
import { milliseconds, seconds } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import { hasReachedWriteLimit } from "../shared/late-writes.ts";
import type { CorrectSystem } from "../shared/known-bug.ts";
import { allExceptDiskLoss } from "../shared/tolerated-faults.ts";
import { consistentHashing } from "./consistent-hashing.ts";
import type {
  HashingConfig,
  HashingReply,
  HashingRequest,
  HashingState,
  Replies,
  Requests,
} from "./consistent-hashing.ts";
import { listCurrentMembers } from "./membership.ts";
import { walkRing } from "./ring.ts";

/** The maximum writes per client. After that, the client mostly reads. */
const writesPerClient = 6;
const keys = 3;

/** Dynamo's usual (N, R, W) = (3, 2, 2). */
const defaultConfig: HashingConfig = {
  copies: 3,
  write: 2,
  read: 2,
  patience: milliseconds(40),
  repair: milliseconds(50),
  batch: 1_000,
};

/** Karger et al.: when membership changes, a key only moves from a departing node or to a new one. */
export const minimalMovement: Property<HashingState> = {
  id: "little-moves",
  description:
    "In any two views of the ring, the nodes they share appear in the same order in a key's preference list, once each.",
  watch() {
    const walks = new Map<number, Map<string, readonly string[]>>();
    return ({ name, state }) => {
      for (const [key, walk] of state.walks) {
        const knownWalks = walks.get(key) ?? new Map<string, readonly string[]>();
        walks.set(key, knownWalks);
        const text = walk.join(" ");
        if (knownWalks.has(text)) continue;
        knownWalks.set(text, [...walk]);
        const description = `${name} has key ${key} followed by ${text}`;
        if (new Set(walk).size < walk.length) return `${description}.`;
        for (const [otherWalk, nodes] of knownWalks) {
          const ours = walk.filter((node) => nodes.includes(node));
          const theirs = nodes.filter((node) => walk.includes(node));
          if (ours.join(" ") !== theirs.join(" ")) return `${description}; under another view it was ${otherWalk}.`;
        }
      }
      return undefined;
    };
  },
};

/** Enough keys that, in any view, one of two nodes won't get all of them by chance. */
const sampleKeyCount = 16;

/** Karger et al., section 4: "balance". */
const keysAreBalanced: Property<HashingState> = {
  id: "keys-are-spread",
  description: "No view of the ring makes one node the first owner of every key, unless it's the only node.",
  formerWording: keySpreadWording,
  watch() {
    const seen = new Set<number>();
    return ({ name, state }) => {
      if (seen.has(state.view)) return undefined;
      seen.add(state.view);
      const members = listCurrentMembers(state.members);
      if (members.length < 2) return undefined;
      const primaries = new Set(Array.from({ length: sampleKeyCount }, (_, key) => walkRing(members, key)[0]));
      if (primaries.size > 1) return undefined;
      return `In ${name}'s ring (${members.join(" ")}), all ${sampleKeyCount} keys map to ${[...primaries][0]!}.`;
    };
  },
};

type Operation = FinishedRun<HashingState>["history"][number];

/** Returns a get's items and the view of its strict quorum, or undefined if it got no response. */
function parseRead({
  f,
  output,
}: Operation): { readonly view: unknown; readonly items: readonly number[] } | undefined {
  if (f !== "get" || !Array.isArray(output)) return undefined;
  return { view: output[0], items: output[1] as readonly number[] };
}

const quorumsIntersect: Property<HashingState> = {
  id: "quorums-meet",
  description:
    "A value stored by W owners is returned by R owners with the same view of the ring, and no read returns a value that was never written.",
  judge({ history, nodes }) {
    // An owner that restarts with an empty disk loses its acknowledged writes, so the guarantee doesn't apply.
    const wiped = nodes.some(({ state }) => (state.disk ?? 0) > 0);
    for (const [index, get] of history.entries()) {
      const read = parseRead(get);
      if (read === undefined) continue;
      const puts = history.filter(({ f, key }) => f === "put" && key === get.key);
      const unwritten = read.items.find(
        (item) => !puts.some(({ input, called }) => input === item && called < get.returned),
      );
      if (unwritten !== undefined) {
        return {
          verdict: "violated",
          kind: "invented",
          message: `A read returned ${unwritten}, which was not written.`,
        };
      }
      if (wiped || read.view === null) continue;
      const missed = history.findIndex(
        ({ f, key, output, input, returned }) =>
          f === "put" &&
          key === get.key &&
          Array.isArray(output) &&
          output[0] === read.view &&
          returned < get.called &&
          !read.items.includes(Number(input)),
      );
      if (missed === -1) continue;
      const message = `${String(history[missed]!.input)} was put into ${String(get.key)} on ${(history[missed]!.output as string[][])[1]!.join(" ")}; a later read of a quorum returned ${read.items.join(" ") || "nothing"}.`;
      return { verdict: "violated", kind: "missed", message, operations: [missed, index] };
    }
    return { verdict: "holds", message: "Reads return what was written." };
  },
};

/** Returns the acknowledged writes that no node has at the end. */
const findLostWrites = ({ history, nodes }: FinishedRun<HashingState>): readonly Operation[] =>
  history.filter(({ f, outcome, key, input }) => {
    const isHeld = nodes.some(({ state }) => state.carts.get(Number(key))?.includes(Number(input)));
    return f === "put" && outcome === "ok" && !isHeld;
  });

const writesSurvive: Property<HashingState> = {
  id: "writes-are-kept",
  description: "An acknowledged write is never lost.",
  judge(run) {
    const [first] = findLostWrites(run);
    if (first === undefined) return { verdict: "holds", message: "All acknowledged writes are held." };
    const message = `${String(first.input)} was put into ${String(first.key)} and acknowledged; in the end no node holds it.`;
    return { verdict: "violated", message, operations: [run.history.indexOf(first)] };
  },
};

const lostItems: SystemMetric<HashingState> = { label: "lost acknowledged items", count: findLostWrites };

const incompleteReads: SystemMetric<HashingState> = {
  label: "reads that missed an acknowledged item",
  count: ({ history }) =>
    history.filter(({ f, key, output, called }) => {
      if (f !== "get" || !Array.isArray(output)) return false;
      const items = new Set<unknown>(output[1] as readonly unknown[]);
      return history.some(
        (put) => put.f === "put" && put.key === key && put.returned < called && !items.has(put.input),
      );
    }),
};

const cartsDiverge: SystemMetric<HashingState> = {
  label: "time a cart's replicas differ",
  duration: () => (_node, nodes) => {
    const carts = new Map<number, readonly number[]>();
    for (const { up, state } of nodes) {
      if (!up) continue;
      for (const [key, items] of state.carts) {
        const firstReplica = carts.get(key) ?? items;
        if (firstReplica.length !== items.length || firstReplica.some((item, position) => item !== items[position]))
          return true;
        carts.set(key, firstReplica);
      }
    }
    return false;
  },
};

const metrics = { lostItems, incompleteReads, cartsDiffer: cartsDiverge };

/** Section 4.8.1: "an administrator … issues a membership change", and gossip spreads it to all nodes. */
const membershipChangesPersist: Property<HashingState> = {
  id: "changes-last",
  description: "An operator's membership change is never reverted, unless the only disk that recorded it is lost.",
  formerWording: ringChangesWording,
  watch() {
    const changes = new Map<string, { readonly version: number; readonly present: boolean }>();
    const lastObserved = new Map<string, { readonly view: number; readonly disk: Microseconds | null }>();
    return ({ name, state }, nodes) => {
      const previous = lastObserved.get(name);
      if (previous?.view === state.view && previous.disk === state.disk) return undefined;
      const isDiskLost = nodes.some(
        (candidate) => (lastObserved.get(candidate.name) ?? candidate.state).disk !== candidate.state.disk,
      );
      lastObserved.set(name, { view: state.view, disk: state.disk });
      for (const [node, change] of state.members)
        if (change.version > (changes.get(node)?.version ?? 0)) changes.set(node, change);
      for (const [node, { version, present }] of changes) {
        if (nodes.some((candidate) => (candidate.state.members.get(node)?.version ?? 0) >= version)) continue;
        changes.delete(node);
        if (isDiskLost) continue;
        return `The operator ${present ? "added" : "removed"} ${node}, but every node has lost that change.`;
      }
      return undefined;
    };
  },
};

function createWorkload(size: WorkloadSize): Workload<HashingRequest, HashingReply> {
  return {
    clients: size.clients,
    timeout: milliseconds(300),
    next(client, k, draws) {
      if (k >= size.operations) return undefined;
      const node = draws.below(size.nodes, 0);
      const thinkTime = draws.below(milliseconds(200), 1);
      const key = draws.below(keys, 2);
      if (hasReachedWriteLimit(k, writesPerClient, draws) || draws.below(100, 3) < 40)
        return { f: "get", key, input: null, body: { type: "get", key }, node, think: thinkTime };
      const item = client + size.clients * k;
      return { f: "put", key, input: item, body: { type: "put", key, item }, node, think: thinkTime };
    },
    complete: (_invocation, reply) => ({
      outcome: "ok",
      output: reply.type === "put_ok" ? [reply.view, reply.holders] : [reply.view, reply.items],
    }),
  };
}

/** Removals are limited so that two nodes remain, even if all happen at once. */
const listRemovableNodes = (nodes: readonly string[]): readonly string[] =>
  nodes.slice(0, Math.max(1, nodes.length - 3));

const pickNode = (draws: Parameters<OperatorAction["draw"]>[0], nodes: readonly string[]): readonly string[] => [
  nodes[draws.below(nodes.length, 0)]!,
];

const operator: readonly OperatorAction[] = [
  {
    command: "remove",
    draw(draws, nodes) {
      // The last node starts as a spare. Removing it while another node adds it creates concurrent changes.
      const candidates = [...listRemovableNodes(nodes), nodes.at(-1)!];
      return { nodes: pickNode(draws, nodes), data: candidates[draws.below(candidates.length, 1)]! };
    },
  },
  {
    command: "add",
    draw(draws, nodes) {
      const candidates = [...listRemovableNodes(nodes), nodes.at(-1)!, nodes.at(-1)!];
      return { nodes: pickNode(draws, nodes), data: candidates[draws.below(candidates.length, 1)]! };
    },
  },
];

/** Whether all nodes agree on the ring, and every cart is complete on its owners and absent elsewhere. */
function hasConverged(core: readonly Observed<HashingState>[]): boolean {
  if (core.some(({ state }) => state.view !== core[0]!.state.view)) return false;
  const members = listCurrentMembers(core[0]!.state.members);
  const copies = Math.min(defaultConfig.copies, members.length);
  for (let key = 0; key < keys; key += 1) {
    const holders = core.filter(({ state }) => state.carts.has(key));
    if (holders.length === 0) continue;
    // This runs after every event, so cheap checks come first.
    if (holders.length !== copies) return false;
    const [cart, ...others] = holders.map(({ state }) => state.carts.get(key)!.join(" "));
    if (others.some((other) => other !== cart)) return false;
    const owners = walkRing(members, key).slice(0, copies);
    if (holders.some(({ name }) => !owners.includes(name))) return false;
  }
  return true;
}

export const correctSystem: CorrectSystem<HashingState, Requests, Replies, HashingConfig> = {
  id: "consistent-hashing",
  title: "Consistent hashing with sloppy quorums and hinted handoff (Dynamo)",
  description:
    "Keys are spread over a ring of nodes. Writes go to the first responsive nodes in a key's preference list, fallback nodes hand them off to the owners, and key ranges move when an operator adds or removes nodes.",
  leavesOut:
    "Vector clocks: carts are merged by union, and items are never removed. Merkle trees. Disk loss on two nodes. With sloppy quorums, a read can miss a write until it's handed off.",
  source:
    "DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007; Karger et al., Consistent Hashing and Random Trees, STOC 1997",
  node: consistentHashing,
  config: defaultConfig,
  nodes: {
    default: 5,
    min: 4,
    max: 8,
    description: "The last node is a spare: it holds nothing until the operator adds it.",
  },
  clients: 3,
  operations: 7,
  workload: createWorkload,
  survives: [...allExceptDiskLoss, "wipe", "operator"],
  limits: { down: 3 },
  properties: [
    asTheProtocolSays(
      "timeouts-are-drawn",
      "views-grow",
      "others-stand-in",
      "enough-copies",
      "handed-to-all",
      "one-view-for-a-quorum",
    ),
    minimalMovement,
    keysAreBalanced,
    membershipChangesPersist,
    quorumsIntersect,
    writesSurvive,
  ],
  recovers: { within: seconds(2), settled: hasConverged },
  prompt: { answers: milliseconds(20), settles: milliseconds(5) },
  operator,
  settings: {
    copies: { label: "replicas (N)", unit: "", min: 1, max: 5, help: "Number of nodes that own a key." },
    write: {
      label: "write quorum (W)",
      unit: "",
      min: 1,
      max: 5,
      help: "Number of nodes that must store a write before it's acknowledged.",
    },
    read: { label: "read quorum (R)", unit: "", min: 1, max: 5, help: "Number of nodes that must respond to a read." },
    patience: {
      label: "node timeout",
      unit: "ms",
      min: 1,
      max: 5000,
      help: "How long a coordinator waits before trying the next node on the ring.",
    },
    repair: {
      label: "handoff interval",
      unit: "ms",
      min: 1,
      max: 5000,
      help: "How often a node hands off keys to their owners.",
    },
    batch: {
      label: "keys per handoff",
      unit: "",
      min: 1,
      max: 1000,
      help: "The maximum number of keys in one handoff.",
    },
  },
  measures: { metrics },
  sometimes: [
    "a sloppy quorum for a put",
    "a sloppy quorum for a get",
    "a stand-in handed over",
    "a removed node handed over",
  ],
};
