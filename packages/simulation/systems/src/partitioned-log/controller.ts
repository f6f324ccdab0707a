/**
 * The controller, which elects leaders, and the consumer group coordinator, combined in one node that can crash and
 * restart. In Kafka, the controller is a broker backed by ZooKeeper (later a controller quorum), and each group's
 * coordinator is a broker. In the original design, consumers coordinate through ZooKeeper (Kreps, Narkhede, Rao, NetDB
 * 2011, section 3.2).
 */
import type { Message } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import { listApplications, listPartitions } from "./log-types.ts";
import type { Ctx, Group, Leadership, LogConfig, Requests } from "./log-types.ts";

type On<Type extends Requests["type"]> = Message<Extract<Requests, { type: Type }>>;

interface CommittedOffset {
  readonly offset: number;
  readonly generation: number;
  readonly member: string;
}

export interface ControllerState {
  readonly role: "controller";
  readonly config: LogConfig;
  /** This process's start time, on its monotonic clock. */
  since: Microseconds;
  /** The controller's assignments, and the node restarts it has recorded. */
  readonly cluster: { readonly partitions: Map<number, Leadership>; readonly boots: Map<string, number> };
  group: Group;
  /** The group's committed offset for each partition. */
  readonly offsets: Map<number, CommittedOffset>;
  /** The time of each node's last heartbeat. */
  readonly heard: Map<string, Microseconds>;
}

export const createController = (config: LogConfig, brokers: readonly string[]): ControllerState => ({
  role: "controller",
  config,
  since: 0,
  cluster: { partitions: createInitialLeaderships(config.partitions, brokers), boots: new Map() },
  group: { generation: 0, members: [] },
  offsets: new Map(),
  heard: new Map(),
});

/** Initially, leadership is spread across the brokers and all replicas are in sync. */
function createInitialLeaderships(partitions: number, brokers: readonly string[]): Map<number, Leadership> {
  const entries = Array.from({ length: partitions }, (_, partition): [number, Leadership] => {
    return [partition, { leader: brokers[partition % brokers.length]!, epoch: 1, version: 0, inSync: brokers }];
  });
  return new Map(entries);
}

export const getOwner = ({ members }: Group, partition: number): string | undefined =>
  members[partition % members.length];

export function isAlive({ config, heard, since }: ControllerState, node: string, ctx: Ctx): boolean {
  return ctx.monotonic() - (heard.get(node) ?? since) < config.session;
}

/** Handles a heartbeat and responds with the current assignments. */
export function onHeartbeat(state: ControllerState, message: On<"alive">, ctx: Ctx): void {
  const { src } = message;
  const { boots } = message.body;
  const { cluster } = state;
  const knownBoots = cluster.boots.get(src) ?? 1;
  // A heartbeat sent before the node's crash doesn't show that it's alive.
  if (boots < knownBoots) return;
  state.heard.set(src, ctx.monotonic());
  if (boots > knownBoots) {
    cluster.boots.set(src, boots);
    // A restarted leader has forgotten its pending requests, so its epoch ends.
    for (const partition of listPartitions(state))
      if (cluster.partitions.get(partition)!.leader === src) elect(state, partition, ctx);
  }
  ctx.reply(message, {
    type: "alive_ok",
    boots,
    partitions: listPartitions(state).map((partition) => [partition, cluster.partitions.get(partition)!] as const),
    group: state.group,
    offsets: listPartitions(state).map((partition) => [partition, state.offsets.get(partition)?.offset ?? 0] as const),
  });
}

/**
 * Elects a leader in a new epoch from the in-sync replicas, which have every acknowledged record. If none is alive,
 * the partition has no leader (KIP-101 calls the alternative "unclean leader election").
 */
function elect(state: ControllerState, partition: number, ctx: Ctx): void {
  const { partitions } = state.cluster;
  const { leader: oldLeader, epoch, version, inSync } = partitions.get(partition)!;
  const alive = inSync.filter((broker) => isAlive(state, broker, ctx));
  const leader = alive.find((broker) => broker !== oldLeader) ?? alive[0];
  if (leader === undefined) {
    ctx.mark("no in-sync replica was alive");
    return;
  }
  ctx.mark("a new leader was elected");
  const newInSync = inSync.filter((broker) => broker !== oldLeader || alive.includes(oldLeader));
  partitions.set(partition, { leader, epoch: epoch + 1, version: version + 1, inSync: newInSync });
}

/** Handles a leader's request to change the ISR (KIP-497). It's granted if the leader's version is current. */
export function alterInSync(state: ControllerState, message: On<"alter">, ctx: Ctx): void {
  const { partition, epoch, version, inSync } = message.body;
  const current = state.cluster.partitions.get(partition)!;
  if (epoch === current.epoch && version === current.version) {
    state.cluster.partitions.set(partition, { ...current, version: version + 1, inSync });
  }
  ctx.reply(message, { type: "alter_ok", partition, leadership: state.cluster.partitions.get(partition)! });
}

/** Accepts an offset commit if the consumer owns the partition in the current generation and the offset advances. */
export function commitOffset(state: ControllerState, message: On<"commit">, ctx: Ctx): void {
  const { partition, offset, generation } = message.body;
  if (generation !== state.group.generation || getOwner(state.group, partition) !== message.src) {
    return ctx.mark("a consumer of an earlier generation committed");
  }
  if (offset > (state.offsets.get(partition)?.offset ?? 0)) {
    state.offsets.set(partition, { offset, generation, member: message.src });
  }
}

/** Replaces failed leaders and starts a new generation if the group's membership has changed. */
export function checkLiveness(state: ControllerState, ctx: Ctx): void {
  for (const partition of listPartitions(state)) {
    if (!isAlive(state, state.cluster.partitions.get(partition)!.leader, ctx)) elect(state, partition, ctx);
  }
  const members = listApplications(ctx.nodes).filter((node) => state.heard.has(node) && isAlive(state, node, ctx));
  if (members.join(" ") === state.group.members.join(" ")) return;
  state.group = { generation: state.group.generation + 1, members };
}

/** Formats leaders and their in-sync replicas, "0: n2 leads n3 n4, 1: n3 leads", plus the group once it has changed. */
export function formatCluster(state: ControllerState): string {
  const { cluster, group } = state;
  const leaders = listPartitions(state).map((partition) => {
    const { leader, inSync } = cluster.partitions.get(partition)!;
    return [`${partition}: ${leader} leads`, ...inSync.filter((broker) => broker !== leader)].join(" ");
  });
  return [...leaders, ...(group.generation > 1 ? [`generation ${group.generation}`] : [])].join(", ");
}
