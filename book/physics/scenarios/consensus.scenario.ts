import type { AnyExperiment } from "@fieldbook/lab";
import { choice, integer, outages, raftSystem, scenario } from "@fieldbook/lab";
import { exponential, milliseconds, seconds } from "@fieldbook/kernel";
import { recordPartitionedLeader } from "./record-partitioned-leader.ts";

/** Servers in one region. As in etcd's defaults, the election timeout is at least ten round trips. */
const oneRegion = { spares: 0, batch: 50, snapshotEvery: 50, heartbeat: milliseconds(50) };

/** Each server fails independently and is down 10% of the time. */
export const clusterSize: AnyExperiment = scenario({
  id: "cluster-size",
  title: "How many servers?",
  summary: "A Raft cluster whose servers fail independently. On average, each is down for 10 s out of every 100.",
  system: raftSystem,
  parameters: {
    servers: integer("servers", { min: 1, max: 7, default: 3 }, "Number of voting servers."),
  },
  leavesOut: "Correlated failures, such as servers in the same rack or zone going down together.",
  setup({ servers }, seed) {
    const duration = seconds(1_000);
    return {
      nodes: servers,
      clients: 2,
      calls: { pause: milliseconds(500), timeout: milliseconds(300), writes: 100 },
      duration,
      config: { ...oneRegion, heartbeat: milliseconds(500), electionTimeout: seconds(1) },
      faults: outages(seed, { nodes: servers, up: seconds(90), down: seconds(10), until: duration }),
    };
  },
});

/** The leader's messages are delivered, but it receives nothing. */
export const sendOnlyLeader: AnyExperiment = scenario({
  id: "deaf-leader",
  title: "A leader that can send but not receive",
  summary:
    "After 5 s, the leader of a five-server cluster stops receiving for a minute. Its own messages are still " +
    "delivered.",
  system: raftSystem,
  parameters: {
    quorumTimeout: integer(
      "steps down after",
      { unit: "ms", min: 0, max: 5_000, step: 250, default: 0, zero: "never" },
      "A leader steps down if it hasn’t heard from a majority for this long. 0 means never.",
    ),
  },
  setup: ({ quorumTimeout }) => ({
    nodes: 5,
    clients: 5,
    calls: { pause: milliseconds(100), timeout: milliseconds(500), writes: 100 },
    duration: seconds(65),
    measuredFrom: seconds(5),
    latency: exponential(milliseconds(4), milliseconds(1)),
    config: { ...oneRegion, electionTimeout: milliseconds(250), quorumTimeout: milliseconds(quorumTimeout) },
    faults: [{ kind: "one-way-partition", at: seconds(5), until: seconds(65), from: ["others"], to: ["leader"] }],
  }),
});

/** Some followers have slow disks. */
export const slowDisks: AnyExperiment = scenario({
  id: "slow-disks",
  title: "Slow disks in a cluster",
  summary: "Five servers. Some followers take an extra 200 ms for each disk write.",
  system: raftSystem,
  parameters: {
    slow: integer("slow followers", { min: 0, max: 4, default: 2 }, "How many of the four followers have a slow disk."),
  },
  setup: ({ slow }) => ({
    nodes: 5,
    clients: 5,
    calls: { pause: milliseconds(200), timeout: seconds(5), asks: "leader", writes: 100 },
    duration: seconds(35),
    measuredFrom: seconds(6),
    latency: exponential(milliseconds(4), milliseconds(1)),
    config: { ...oneRegion, electionTimeout: milliseconds(500) },
    faults: Array.from({ length: slow }, (_, follower) => ({
      kind: "slow-disk" as const,
      at: seconds(5),
      until: seconds(36),
      node: `follower-${follower + 1}`,
      by: milliseconds(200),
    })),
  }),
});

const commands = { add: "add-server", remove: "remove-server" } as const;

/** One of three servers is dead, and its replacement never starts. */
export const replaceServer: AnyExperiment = scenario({
  id: "replace-server",
  title: "Replacing a dead server",
  summary: "One of three servers is dead. An operator adds a new one, which fails to start, and removes the dead one.",
  system: raftSystem,
  parameters: {
    first: choice(
      "first step",
      { add: "add the new server", remove: "remove the dead one" },
      "add",
      "The operator’s first step. The second follows two seconds later.",
    ),
  },
  setup({ first }) {
    const order = first === "add" ? (["add", "remove"] as const) : (["remove", "add"] as const);
    return {
      nodes: 4,
      clients: 2,
      calls: { pause: milliseconds(100), timeout: milliseconds(500), asks: ["n1", "n2"], writes: 100 },
      duration: seconds(40),
      measuredFrom: seconds(13),
      absent: ["n4"],
      latency: exponential(milliseconds(4), milliseconds(1)),
      config: { ...oneRegion, spares: 1, electionTimeout: milliseconds(250) },
      faults: [
        { kind: "crash", at: seconds(1), until: seconds(41), node: "n3" },
        ...order.map((step, position) => ({
          kind: "operator" as const,
          at: seconds(10 + 2 * position),
          until: seconds(10 + 2 * position) + 1,
          command: commands[step],
          nodes: ["n1", "n2"],
          data: step === "add" ? "n4" : "n3",
        })),
      ],
    };
  },
});

/** The leader is partitioned from its followers, but clients can still reach it. */
export const partitionedLeader: AnyExperiment = scenario({
  id: "cut-off-leader",
  title: "A partitioned leader",
  summary:
    "After 5 s, the leader of a five-server cluster is partitioned from its followers for 30 s. Clients can reach " +
    "every server.",
  system: raftSystem,
  parameters: {
    electionTimeout: integer(
      "election timeout",
      { unit: "ms", min: 150, max: 1_000, step: 50, default: 250 },
      "A follower becomes a candidate if it hasn’t heard from a leader for at least this long.",
    ),
    writes: integer("writes", { unit: "%", min: 0, max: 80, step: 10, default: 20 }, "The other requests are reads."),
  },
  narrate: (events, _, record) => recordPartitionedLeader(events, 5_000, 500, record),
  setup: ({ electionTimeout, writes }) => ({
    nodes: 5,
    clients: 5,
    calls: { pause: milliseconds(100), timeout: milliseconds(500), writes },
    duration: seconds(35),
    measuredFrom: seconds(5),
    latency: exponential(milliseconds(4), milliseconds(1)),
    config: { ...oneRegion, electionTimeout: milliseconds(electionTimeout) },
    faults: [{ kind: "isolation", at: seconds(5), until: seconds(36), node: "leader" }],
  }),
});
