import type { Fault, Run, Workload } from "@fieldbook/engine";
import { simulate, TraceKind } from "@fieldbook/engine";
import { constant, exponential, milliseconds, seconds } from "@fieldbook/kernel";
import type { RaftConfig, RaftReply, RaftRequest } from "../../packages/simulation/systems/src/raft/raft-state.ts";
import { raft } from "../../packages/simulation/systems/src/raft/raft.ts";
import { keyValueClients } from "../../packages/simulation/systems/src/shared/key-value-clients.ts";

const raftNodes = 5;
export const raftNames = Array.from({ length: raftNodes }, (_, index) => `n${index + 1}`);

/** The trace event kinds that represent an event handled by a node or client. */
const handledKinds: ReadonlySet<number> = new Set([
  TraceKind.deliver,
  TraceKind.timer,
  TraceKind.disk,
  TraceKind.start,
  TraceKind.restart,
  TraceKind.call,
  TraceKind.timeout,
]);

/** Five clocks with up to 100 ms of offset and 200 ppm of drift. */
const clocks = [
  { offset: 0, drift: 0 },
  { offset: milliseconds(100), drift: 200 },
  { offset: milliseconds(-100), drift: -200 },
  { offset: milliseconds(40), drift: -100 },
  { offset: milliseconds(-60), drift: 100 },
];

/** Every ten seconds, a minority is partitioned for two seconds, alternating between one node and two. */
function buildPartitions(until: number): readonly Fault[] {
  const faults: Fault[] = [];
  for (let round = 0; seconds(10 * round + 5) < until; round += 1) {
    const first = round % raftNodes;
    const minority = round % 2 === 0 ? [raftNames[first]!] : [raftNames[first]!, raftNames[(first + 1) % raftNodes]!];
    const majority = raftNames.filter((name) => !minority.includes(name));
    const at = seconds(10 * round + 5);
    faults.push({ kind: "partition", at, until: at + seconds(2), sides: [minority, majority] });
  }
  return faults;
}

/** A realistic config, with batched entries and occasional snapshots. Campaigns use smaller values to find more bugs. */
export const raftConfig: RaftConfig = {
  heartbeat: milliseconds(30),
  electionTimeout: milliseconds(75),
  spares: 0,
  batch: 16,
  snapshotEvery: 100,
  lease: 0,
  quorumTimeout: 0,
  alwaysVotes: false,
};

/** Clients that read and write continuously. */
export const raftWorkload: Workload<RaftRequest, RaftReply> = keyValueClients({
  nodes: raftNodes,
  clients: 3,
  operations: Infinity,
  keys: 5,
  writes: 50,
  maxThink: milliseconds(100),
  timeout: milliseconds(300),
});

export interface RaftLoad {
  /** Virtual seconds. */
  readonly span: number;
  readonly seed: number;
  /** Whether to store the trace. It's always hashed. */
  readonly record: boolean;
  /** Whether to run clients, which produce a history. Default: true. */
  readonly clients?: false;
  readonly maxEvents?: number;
  /** Called after each event that a node has handled. */
  readonly onHandled?: () => undefined;
}

/** Five nodes with partitions and clock skew, over links that lose 5% of messages and duplicate 2%. */
export function runRaft({ span, seed, record, clients, maxEvents = Infinity, onHandled }: RaftLoad): Run {
  const until = seconds(span);
  return simulate(
    {
      node: raft,
      config: raftConfig,
      nodes: raftNodes,
      network: {
        latency: exponential(milliseconds(5), milliseconds(1)),
        loss: 50_000,
        duplicate: 20_000,
        ordered: false,
        reorder: 0,
        reorderDelay: constant(0),
      },
      faults: buildPartitions(until),
      clocks,
      workload: clients === false ? { ...raftWorkload, clients: 0 } : raftWorkload,
      until,
      outliveClients: true,
      maxEvents,
      ...(onHandled === undefined ? {} : { watchers: [onHandled] }),
    },
    seed,
    { record },
  );
}

/** Counts the events that nodes and clients handled, excluding canceled timers and lost messages. */
export const countHandledEvents = (recorded: Run): number =>
  recorded.trace.filter(({ kind }) => handledKinds.has(kind)).length;
