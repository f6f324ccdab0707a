import { call, crash, cut, scene } from "@fieldbook/engine";
import type { AnyNode } from "@fieldbook/engine";
import { pluralize } from "@fieldbook/kernel/internal";
import { createLivenessClue, createSafetyClue } from "../clues.ts";
import type { InspectorFactory } from "../clues.ts";
import type { Exercise, Handlers, TestCase } from "../exercise.ts";
import type { ExerciseContext } from "../exercise-context.ts";
import { withEpochHistory } from "./epoch-history.ts";
import type { Replica } from "./epoch-history.ts";

/** The controller's view of a partition. */
export interface PartitionState {
  leader: string;
  /** The in-sync replicas, which have every committed record. */
  readonly inSync: readonly string[];
}

/** A follower that isn't in sync yet. */
export interface Follower {
  /** The number of records it has. */
  readonly offset: number;
  inSync: boolean;
}

export interface NewLeaderCode {
  elect(partition: PartitionState, alive: readonly string[], ctx: ExerciseContext): void;
  follow(replica: Replica, history: readonly number[], ctx: ExerciseContext): void;
  rejoin(replica: Replica, follower: Follower, ctx: ExerciseContext): void;
}

interface Leadership extends Readonly<PartitionState> {
  readonly epoch: number;
  readonly version: number;
}

interface Controller {
  readonly role: string;
  readonly since: number;
  readonly config: { readonly session: number };
  readonly cluster: { readonly partitions: Map<number, Leadership> };
  readonly heard: Map<string, number>;
}

interface Leader {
  readonly known: ReadonlyMap<number, Leadership>;
  readonly replicas: ReadonlyMap<number, Replica>;
  /** The start of the current epoch for each partition it leads. A follower with fewer records can't be in sync. */
  readonly began: Map<number, { readonly offset: number; readonly at: number }>;
}

/** The first node is the controller, and the next three store the log. */
const getServers = (nodes: readonly string[]): readonly string[] => nodes.slice(1, 4);

type Timer = NonNullable<AnyNode["timers"]>[string];

/** Wraps the controller's liveness check so that the reader's code replaces dead leaders. */
const withLeaderElection =
  (base: Timer, readerHandlers: Handlers): Timer =>
  (rawState, data, ctx) => {
    const { role, since, config, cluster, heard: lastHeartbeats } = rawState as Controller;
    if (role !== "controller") return base(rawState, data, ctx);
    const now = ctx.monotonic();
    const alive = getServers(ctx.nodes).filter(
      (server) => now - (lastHeartbeats.get(server) ?? since) < config.session,
    );
    for (const [partition, { leader, inSync, epoch, version }] of cluster.partitions) {
      if (alive.includes(leader)) continue;
      const proposed = { leader, inSync };
      readerHandlers["elect"]!(proposed, alive, ctx);
      if (proposed.leader === leader || !alive.includes(proposed.leader)) continue;
      const newInSync = inSync.includes(proposed.leader)
        ? inSync.filter((server) => server !== leader)
        : [proposed.leader];
      cluster.partitions.set(partition, {
        leader: proposed.leader,
        epoch: epoch + 1,
        version: version + 1,
        inSync: newInSync,
      });
    }
    // Make every server look alive, so that the built-in handler doesn't elect anyone.
    const before = new Map(lastHeartbeats);
    for (const server of getServers(ctx.nodes)) lastHeartbeats.set(server, now);
    base(rawState, data, ctx);
    for (const server of getServers(ctx.nodes)) {
      const time = before.get(server);
      if (time === undefined) lastHeartbeats.delete(server);
      else lastHeartbeats.set(server, time);
    }
  };

/** Wraps the leader's fetch handler so that the reader's code decides whether the follower is in sync. */
const withInSyncCheck =
  (base: AnyNode["on"][string], readerHandlers: Handlers): AnyNode["on"][string] =>
  (rawState, message, ctx) => {
    const { known: leaderships, replicas, began: epochStarts } = rawState as Leader;
    const { partition, offset } = message.body as unknown as { readonly partition: number; readonly offset: number };
    const epochStart = epochStarts?.get(partition);
    const isInSync = leaderships?.get(partition)?.inSync.includes(message.src);
    if (epochStart === undefined || isInSync === true) return base(rawState, message, ctx);
    const follower = { offset, inSync: false };
    readerHandlers["rejoin"]!(replicas.get(partition), follower, ctx);
    epochStarts.set(partition, { ...epochStart, offset: follower.inSync ? 0 : Infinity });
    base(rawState, message, ctx);
    epochStarts.set(partition, epochStart);
  };

function install(base: AnyNode, readerHandlers: Handlers): AnyNode {
  const node = withEpochHistory(base, readerHandlers);
  return {
    ...node,
    on: { ...node.on, fetch: withInSyncCheck(base.on["fetch"]!, readerHandlers) },
    timers: { ...node.timers, look: withLeaderElection(base.timers!["look"]!, readerHandlers) },
  };
}

/** The leader crashes along with one of its two possible successors. */
const createSuccessorCrashTest = (server: 3 | 4): TestCase => ({
  title: `Server ${server} is elected even though it crashed too`,
  scene: scene(
    { nodes: 6, calm: true, answersAll: true, shown: [0, 1_000] },
    call(600, "c1 publish n5 k0"),
    crash([200, 2_000], "n2"),
    crash([200, 2_000], `n${server}`),
  ),
});

const diagnose: InspectorFactory<NewLeaderCode> = () => (invocation) => {
  const { server } = invocation;
  if (invocation.handler === "elect") {
    const [{ leader, inSync }, alive] = invocation.before;
    const newLeaderName = invocation.after[0].leader;
    if (alive.includes(newLeaderName)) {
      return inSync.includes(newLeaderName)
        ? undefined
        : createSafetyClue(
            `"elect" made ${newLeaderName} the leader even though it wasn't in sync and could be missing acknowledged records.`,
          );
    }
    const eligible = alive.find((name) => inSync.includes(name));
    if (eligible === undefined) return undefined;
    const choice = newLeaderName === leader ? "didn't choose a new leader" : `chose ${newLeaderName}, which was down`;
    return createLivenessClue(`${eligible} was up and in sync, but "elect" ${choice}.`);
  }
  if (invocation.handler === "rejoin") {
    const [{ log }, { offset }] = invocation.before;
    const { inSync } = invocation.after[1];
    const follower = `a follower that had ${offset} of its ${pluralize(log.length, "record")}`;
    if (inSync) return offset < log.length ? createSafetyClue(`${server} marked ${follower} as in sync.`) : undefined;
    return offset < log.length
      ? undefined
      : createLivenessClue(`${server} didn't mark ${follower} as in sync, so that follower couldn't take over later.`);
  }
  const [{ log }, history] = invocation.before;
  const newLength = invocation.after[0].log.length;
  const divergedAt = log.findIndex(({ leaderEpoch }, offset) => leaderEpoch !== history[offset]);
  const commonLength = divergedAt < 0 ? log.length : divergedAt;
  const description = `${server} had ${pluralize(log.length, "record")}, ${commonLength} of which matched the new leader's log.`;
  if (newLength < commonLength)
    return createSafetyClue(
      `${description} "follow" truncated it to ${newLength}, deleting a record that may have been acknowledged.`,
    );
  return newLength > commonLength
    ? createLivenessClue(
        `${description} "follow" kept ${newLength}, so the logs still differ at offset ${commonLength}.`,
      )
    : undefined;
};

export const newLeader: Exercise = {
  id: "new-leader",
  system: "partitioned-log",
  chapter: "physics/logs-and-queues",
  title: "A new partition leader",
  minutes: 50,
  question:
    "Three servers store a shop’s orders in a replicated log. The leader crashes, another server takes over, and acknowledged orders disappear. Change what happens on a leader change so that every acknowledged order survives and new ones are still accepted.",
  headlines: {
    "acknowledged-record-lost": ({ isMissing }) =>
      `an order was acknowledged at offset {offset}, but the new leader, {leader}, has ${isMissing === true ? "nothing" : "a different record"} there.`,
    "committed-record-changed": "an order was committed at offset {offset}, but {node} has a different record there.",
    "duplicate-record": "the log has a duplicate record at offset {offset}.",
    "record-out-of-order": "the log has an out-of-order record at offset {offset}.",
    "watermark-fell": "{node} had {previous} committed records and now has {watermark}.",
    "processed-record-changed": "an order was read at offset {offset}, and later a different one was read there.",
    unanswered: "a customer’s order is never acknowledged, because the log has no leader.",
    "not-converged": "the replicas still differ {span} after the last fault.",
  },
  solved: "Acknowledged orders survive any leader change, and the replicas converge.",
  hints: [
    "An order is acknowledged once all in-sync replicas have it. So a new leader that’s in sync has it too, unless one of the three handlers has deleted it.",
    "A follower only learns that records are committed on its next fetch. It may have an acknowledged order beyond its `replica.highWatermark`.",
    "A follower can’t keep everything either, because a crashed leader may have records that nobody else has. Only the new leader’s history shows where the two logs diverge.",
    "Compare `replica.log[offset].leaderEpoch` with `history[offset]`, and truncate at the first offset where they differ. If they never differ, keep the whole log.",
  ],
  explanation:
    "The handbook’s solution is the one Kafka has used since version 0.11 (KIP-101). Kafka’s leader only sends each epoch’s end offset, which is more compact than one number per record.",
  uses: [
    {
      name: "replica.log",
      description: "the records on this server’s disk. `replica.log.length = 3` truncates it to the first three",
    },
    {
      name: "replica.log[offset].leaderEpoch",
      description: "the epoch of the leader that wrote the record. Each new leader has a higher one",
    },
    { name: "replica.highWatermark", description: "the number of records that this server knows are committed" },
    {
      name: "history[offset]",
      description: "the epoch of the new leader’s record at this offset, or `undefined` past the end of its log",
    },
    {
      name: "partition.leader, partition.inSync",
      description: "the leader and the in-sync replicas, which have every committed record",
    },
    {
      name: "follower.offset, follower.inSync",
      description: "the number of records the follower has, and whether it’s now in sync",
    },
  ],
  handlers: ["elect", "follow", "rejoin"],
  helpers: {},
  diagnose,
  install,
  testCases: [
    {
      title: "No server takes over while the leader is down",
      scene: scene(
        { nodes: 6, calm: true, answersAll: true, shown: [0, 1_000] },
        call(600, "c1 publish n5 k0"),
        crash([200, 2_000], "n2"),
      ),
    },
    createSuccessorCrashTest(3),
    createSuccessorCrashTest(4),
    {
      title: "Restarted servers never rejoin the in-sync replicas",
      // Restart the servers one by one, until only restarted ones are left.
      scene: scene(
        { nodes: 6, calm: true, answersAll: true, shown: [0, 2_500] },
        call(150, "c1 publish n5 k0"),
        call(2_200, "c1 publish n5 k0"),
        crash([300, 500], "n2"),
        crash([1_000, 1_200], "n3"),
        crash([1_700, 3_000], "n4"),
      ),
    },
    {
      title: "A follower deletes an acknowledged record and then becomes the leader",
      scene: scene(
        { nodes: 6, calm: true, shown: [0, 700] },
        call(150, "c1 publish n5 k0"),
        call(400, "c1 publish n5 k0"),
        crash([440, 460], "n3"),
        // Server 3 has received the history, but its fetch gets no response.
        crash([473, 1_400], "n2"),
      ),
    },
    {
      title: "A follower deletes the last record that it shares with the new leader",
      scene: scene(
        { nodes: 6, calm: true, shown: [0, 1_000] },
        call(150, "c1 publish n5 k0"),
        call(400, "c1 publish n5 k0"),
        // Only server 4 replicates the second record, and server 3 becomes the leader.
        cut([400, 500], "n3 | n1 n2 n4 n5 n6"),
        crash([441, 1_500], "n2"),
        // Server 4 has received the history, but its fetch gets no response. Then it becomes the leader.
        crash([614, 1_500], "n3"),
      ),
    },
    {
      title: "An old leader keeps an unreplicated record",
      scene: scene(
        { nodes: 6, calm: true, settles: 4_000, shown: [0, 1_000] },
        call(150, "c1 publish n5 k0"),
        call(400, "c1 publish n5 k0"),
        call(700, "c2 publish n6 k0"),
        cut([395, 900], "n2 n5 | n1 n3 n4 n6"),
      ),
    },
    {
      title: "An old leader keeps an unreplicated record at offset 0",
      scene: scene(
        { nodes: 6, calm: true, settles: 4_000, shown: [0, 1_000] },
        call(400, "c1 publish n5 k0"),
        call(700, "c2 publish n6 k0"),
        cut([395, 900], "n2 n5 | n1 n3 n4 n6"),
      ),
    },
  ],
};
