/** Known bugs in quorum registers. Some are settings that real stores offer. */
import { call, copied, crash, cut, fullDisk, scene, slow } from "@fieldbook/engine";
import type { KnownBug } from "../shared/known-bug.ts";
import { withBugs } from "../shared/known-bug.ts";
import { correctSystem } from "./quorum-register.ts";
import type { QuorumConfig, QuorumReply, QuorumRequest, QuorumState } from "./quorum-register.ts";

export const quorumRegisterBugs: readonly KnownBug<QuorumState, QuorumRequest, QuorumReply, QuorumConfig>[] = [
  {
    id: "no-read-repair",
    description: "A read returns its value without first writing it back to a quorum.",
    seen: "Attiya, Bar-Noy, Dolev (1995), section 3: the reason for the reader's second phase",
    config: { readRepair: false },
    report: {
      description: "Cassandra’s documentation, which explains why its reads wait for the repair",
      url: "https://cassandra.apache.org/doc/latest/operating/read_repair.html",
    },
    shows: scene(
      { nodes: 3, shown: [182, 350] },
      call(10, "c1 write n1"),
      call(60, "c2 read n2"),
      call(120, "c1 write n3"),
      call(190, "c1 write n1"),
      call(260, "c2 read n1"),
      call(310, "c3 read n2"),
      cut([208, 245], "n1 | n2 n3"),
      cut([295, 380], "n1 | n2 n3"),
    ),
    card: {
      property: "linearizable",
      title: "No read repair",
      impact: "The new value appears, and then the old one is back.",
      description:
        "Only server 1 has C, and one client reads it there. The next client reads from server 2 and gets B.",
    },
  },
  {
    id: "repairs-in-the-background",
    description: "A read returns immediately and repairs in the background, so the next read may beat the repair.",
    seen: "Cassandra's documentation, “Expectation of Monotonic Quorum Reads”, explains why its read repair blocks",
    overrides: (correct) => ({
      replies: {
        queried(state, response, id, ctx) {
          correct.replies.queried!(state, response, id, ctx);
          const operation = state.coordinations.get(id);
          if (operation?.phase !== "store" || operation.writes !== null) return;
          state.coordinations.delete(id);
          ctx.reply(operation.request, { type: "read_ok", value: operation.value });
        },
      },
    }),
    // Only one node has the write. One reader sees it, but the next queries the other two before read repair reaches them.
    shows: scene(
      { nodes: 3, calm: true, shown: [0, 150] },
      call(5, "c1 write n1"),
      call(30, "c2 read n1"),
      call(60, "c3 read n3"),
      cut([20.5, 32], "n1 | n2 n3"),
      cut([45.5, 200], "n1 | n2 n3"),
    ),
  },
  {
    id: "write-quorum-too-small",
    description: "A write is acknowledged once one node has it, so a read quorum may miss it.",
    seen: "A common configuration in stores with tunable quorums: W + R is not greater than N.",
    config: { write: 1 },
  },
  {
    id: "read-quorum-too-small",
    description: "An operation queries only one node for the latest version.",
    seen: "A common configuration in stores with tunable quorums: R = 1.",
    config: { read: 1 },
    shows: scene(
      { nodes: 3, shown: [55, 170] },
      call(10, "c1 write n1"),
      call(70, "c1 write n1"),
      call(120, "c2 read n2"),
      cut([60, 110], "n1 n3 | n2"),
    ),
    card: {
      property: "linearizable",
      title: "A read quorum of one",
      impact: "You get a stale read after a newer write was acknowledged.",
      description: "Two of the three servers have B. The client reads from the third, which doesn't query the others.",
    },
  },
  {
    id: "version-not-durable",
    description: "After a crash, a node loses writes it had acknowledged.",
    seen: "A common bug: acknowledging a write before it's on disk.",
    overrides: () => ({ durable: ["proposed", "lastWrites"] }),
    shows: scene(
      { nodes: 3, shown: [55, 200] },
      call(10, "c1 write n1"),
      call(70, "c1 write n1"),
      call(150, "c2 read n3"),
      cut([60, 115], "n1 n2 | n3"),
      crash([118, 135], "n2"),
      cut([117, 220], "n2 n3 | n1"),
    ),
    card: {
      property: "linearizable",
      title: "Stored in memory only",
      impact: "One server crashes, and your write is gone.",
      description:
        "Servers 1 and 2 have B and acknowledge it. Then server 2 crashes and loses B, and server 1 is partitioned.",
    },
  },
  {
    id: "proposed-not-durable",
    description: "A node assigns the same version to two values, one before a crash and one after.",
    seen: "Lynch and Shvartsman (1997) keep tags on stable storage; a common omission",
    overrides: () => ({ durable: ["version", "value", "lastWrites"] }),
    // Only node 3 has the first write. The second reuses its version, so reads flip between the two values.
    shows: scene(
      { nodes: 3, calm: true, shown: [0, 200] },
      call(0, "c1 write n1"),
      call(30, "c2 write n1"),
      call(70, "c3 read n3"),
      call(110, "c2 read n1"),
      cut([0, 20], "n1 | n2"),
      fullDisk([10, 18], "n1"),
    ),
  },
  {
    id: "copies-are-carried-out",
    description:
      "If the network duplicates a write, it's executed twice, so its value comes back after being overwritten.",
    seen: "A common bug: assuming that a write is idempotent because it sets a value.",
    overrides: (correct) => ({
      on: {
        write(state, message, ctx) {
          state.lastWrites.clear();
          correct.on.write(state, message, ctx);
        },
      },
    }),
    report: {
      description: "etcd’s Java client, tested by Jepsen in 2024",
      url: "https://jepsen.io/analyses/jetcd-0.8.2",
    },
    shows: scene(
      { nodes: 3, shown: [0, 210] },
      call(10, "c1 write n1"),
      call(60, "c2 write n3"),
      call(160, "c3 read n2"),
      copied([8, 15], "c1 > n1", 95),
    ),
    card: {
      property: "linearizable",
      title: "No deduplication",
      impact: "An old value comes back after a newer one was acknowledged.",
      description:
        "The network delivers the request for A a second time, after B was acknowledged. The servers write A again.",
    },
  },
  {
    id: "stores-whatever-comes",
    description: "A node accepts every version it receives, even older ones.",
    seen: "A common bug: last message wins.",
    overrides: () => ({
      on: {
        store(state, message, ctx) {
          const { version, value } = message.body;
          state.version = version;
          state.value = value;
          ctx.reply(message, { type: "store_ok" });
        },
      },
    }),
    report: {
      description: "RabbitMQ Stream S3, pull request 241",
      url: "https://github.com/amazon-mq/rabbitmq-stream-s3/pull/241",
    },
    shows: scene(
      { nodes: 3, shown: [0, 230] },
      call(10, "c1 write n1"),
      call(70, "c1 write n1"),
      call(190, "c2 read n2"),
      slow([20, 45], "n1 > n3", 120),
      cut([60, 125], "n1 n3 | n2"),
      cut([165, 300], "n1 | n2 n3"),
    ),
    card: {
      property: "linearizable",
      title: "The last message wins",
      impact: "An old value comes back after a newer one was acknowledged.",
      description:
        "A is delayed on its way to server 3 and arrives after B. Server 3 doesn't compare versions, so it overwrites B with A.",
    },
  },
];

export const quorumRegisterSystem = withBugs(correctSystem, quorumRegisterBugs);
