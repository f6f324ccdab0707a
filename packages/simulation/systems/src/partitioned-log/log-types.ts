import type { Body, Context } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";

export interface LogConfig {
  readonly partitions: number;
  /** The heartbeat interval, and the session timeout after which the controller considers a node dead, in µs. */
  readonly beat: Microseconds;
  readonly session: Microseconds;
  /** The interval between follower fetches, and between producer and consumer retries, in µs. */
  readonly poll: Microseconds;
  /** The maximum time a follower can lag before it leaves the in-sync replicas, in µs. */
  readonly lag: Microseconds;
  /** The producer's delivery timeout: how long it waits for an acknowledgment, in µs. */
  readonly delivery: Microseconds;
}

/** A record in a partition's log. */
export interface Entry {
  readonly producer: string;
  readonly producerEpoch: number;
  readonly sequence: number;
  readonly value: number;
  /** The epoch of the leader that wrote it. */
  readonly leaderEpoch: number;
}

/** The controller's assignment for a partition. `version` increments with each change. */
export interface Leadership {
  readonly leader: string;
  readonly epoch: number;
  readonly version: number;
  readonly inSync: readonly string[];
}

/** One generation of a consumer group. Partition p is assigned to member p modulo the member count. */
export interface Group {
  readonly generation: number;
  readonly members: readonly string[];
}

export type LogRequest = Body & { readonly type: "publish"; readonly partition: number; readonly value: number };
export type LogReply = Body & { readonly type: "publish_ok"; readonly offset: number };

type PartitionMessage<Name extends string, Fields> = Body & {
  readonly type: Name;
  readonly partition: number;
} & Fields;

export type Requests =
  | LogRequest
  | (Body & { readonly type: "alive"; readonly boots: number })
  | PartitionMessage<"alter", { readonly epoch: number; readonly version: number; readonly inSync: readonly string[] }>
  | PartitionMessage<"commit", { readonly offset: number; readonly generation: number }>
  | PartitionMessage<"produce", { readonly producerEpoch: number; readonly sequence: number; readonly value: number }>
  | PartitionMessage<"fetch", { readonly epoch: number; readonly offset: number; readonly lastEpoch: number }>
  | PartitionMessage<"consume", { readonly offset: number }>;

export type Replies =
  | LogReply
  | (Body & {
      readonly type: "alive_ok";
      readonly boots: number;
      readonly partitions: readonly (readonly [partition: number, leadership: Leadership])[];
      readonly group: Group;
      readonly offsets: readonly (readonly [partition: number, offset: number])[];
    })
  | PartitionMessage<"alter_ok", { readonly leadership: Leadership }>
  | PartitionMessage<
      "produce_ok",
      { readonly producerEpoch: number; readonly sequence: number; readonly offset: number }
    >
  | PartitionMessage<
      "fetch_ok",
      {
        readonly epoch: number;
        readonly offset: number;
        readonly entries: readonly Entry[];
        readonly highWatermark: number;
      }
    >
  | PartitionMessage<
      "diverging",
      { readonly epoch: number; readonly offset: number; readonly lastEpoch: number; readonly end: number }
    >
  | PartitionMessage<"consume_ok", { readonly offset: number; readonly values: readonly number[] }>;

export type Ctx = Context<Requests, Replies>;

export const controllerName = "n1";
const replicationFactor = 3;

export const listBrokers = (nodes: readonly string[]): readonly string[] => nodes.slice(1, 1 + replicationFactor);
export const listApplications = (nodes: readonly string[]): readonly string[] => nodes.slice(1 + replicationFactor);

export const listPartitions = ({ config }: { readonly config: LogConfig }): number[] =>
  Array.from({ length: config.partitions }, (_, partition) => partition);

/** Whether an assignment is newer than the known one. */
export const isNewer = (known: Leadership | undefined, { version }: Leadership): boolean =>
  known === undefined || version > known.version;
