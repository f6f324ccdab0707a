import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, retryStorm, violated } from "@fieldbook/lab";
import {
  busiestShard,
  copyAndCutOver,
  rebalanceRate,
  oneMoreServer,
  rollingReplacement,
} from "../scenarios/partitioning-and-rebalancing.scenario.ts";
import { rebalancingScene } from "../scenes/partitioning-and-rebalancing.scene.ts";

const expectedMoves = { value: 9_091, formula: "10,000 × (1 − 1/11)", seeds: 30 } as const;

const nearlyAllMove = claim({
  id: "one-more-server-moves-nearly-everything",
  scene: rebalancingScene,
  description: "If you place customers by hash modulo the server count, adding one server moves nearly all of them.",
  experiment: oneMoreServer,
  parameters: { place: "remainder" },
  expect: agrees("moved", { ...expectedMoves, within: 30 }),
  label: "Hash mod N",
  control: {
    label: "Hash ring",
    description: "The new server takes a small slice from each of the others, and only those customers move.",
    parameters: { place: "ring" },
    expect: differs("moved", { ...expectedMoves, by: 8_000 }),
  },
  figure: { kind: "sweep", parameter: "servers", values: [1, 2, 4, 6, 10, 15, 20], metrics: ["moved"] },
  sources: ["decandia-2007"],
  leavesOut: "The cost of moving the data.",
  breaksWhen: "You started with a single server. Then half the customers stay put.",
});

const busiestShardLoad = {
  value: 11.1,
  formula: "the largest customer’s 1/9.79, plus 1/100 of the rest",
  seeds: 60,
} as const;

const hotCustomer = claim({
  id: "more-shards-do-not-cool-a-hot-key",
  description: "With a hundred shards, the busiest still gets a ninth of all requests, nearly all from one customer.",
  experiment: busiestShard,
  parameters: { shards: 100, split: false },
  expect: agrees("busiest", { ...busiestShardLoad, within: 0.4 }),
  label: "One shard per customer",
  control: {
    label: "Split the ten busiest",
    description: "Each of the ten busiest customers is spread across ten shards, so the load is nearly even.",
    parameters: { shards: 100, split: true },
    expect: differs("busiest", { ...busiestShardLoad, by: 7 }),
  },
  figure: { kind: "sweep", parameter: "shards", values: [2, 5, 10, 20, 50, 100, 200], metrics: ["busiest"], runs: 60 },
  sources: ["dynamodb-keys"],
  leavesOut: "Caches, which can serve most reads of popular data.",
  breaksWhen: "No customer is much larger than the others.",
});

/** Each customer is copied at a uniformly random time in the hour and writes once every two hours on average. */
const writesAfterCopy = { value: 2_131, formula: "10,000 × (1 − (1 − e^(−1/2)) / (1/2))", seeds: 30 } as const;

const lostAtCutover = claim({
  id: "copy-then-switch-loses-changes",
  description:
    "If you copy customers one by one and then cut over to the new server, they lose anything they wrote in between.",
  experiment: copyAndCutOver,
  parameters: { both: false, follow: false },
  expect: agrees("lost", { ...writesAfterCopy, within: 25 }),
  label: "Copy, then cut over",
  control: {
    label: "Follow the change log",
    description:
      "A follower applies the old server’s change log to the new one. It crashes too, but resumes from its stored " +
      "offset. Customers are cut over once the new server has the last change.",
    parameters: { both: false, follow: true },
    expect: differs("lost", { ...writesAfterCopy, by: 2_000 }),
  },
  figure: { kind: "sweep", parameter: "minutes", values: [1, 15, 30, 60, 120, 240], metrics: ["lost"], runs: 30 },
  knobs: ["minutes", "both", "follow", "waits"],
  sources: ["redis-cluster"],
  leavesOut: "Customers who notice what’s missing and enter it again.",
  breaksWhen: "Writes are blocked during the copy.",
});

const missedDualWrites = {
  value: 2.13,
  formula: "2,131 customers who wrote after being copied × 1/1,000 for their last write",
  seeds: 300,
} as const;

const lostByDualWrites = claim({
  id: "dual-writes-lose-changes-in-a-crash",
  description:
    "If the service writes every change to both servers, a crash between the two writes loses the change on the new one.",
  experiment: copyAndCutOver,
  parameters: { both: true, follow: false },
  expect: agrees("lost", { ...missedDualWrites, within: 0.4 }),
  label: "Dual writes",
  control: {
    label: "Follow the change log",
    description: "The log follower crashes just as often, but the change is still in the log, so it retries.",
    parameters: { both: false, follow: true },
    expect: differs("lost", { ...missedDualWrites, by: 1.5 }),
  },
  figure: { kind: "sweep", parameter: "crashes", values: [0, 1, 2, 5, 10, 20], metrics: ["lost"], runs: 100 },
  knobs: ["crashes", "minutes", "follow"],
  sources: ["debezium-outbox"],
  leavesOut: "Changes that reach the two servers in different orders.",
  breaksWhen: "You compare the two servers before the cutover and recopy anything that differs.",
});

/** Copying takes a fifth of the shard's capacity for a minute. */
const copying = { dipCapacity: 80, dipSeconds: 60, duration: 200 } as const;

const movedTooLate = claim({
  id: "a-move-that-begins-too-late",
  description: "Moving data off a shard at 85% load takes the shard down, and it stays down after the move ends.",
  experiment: retryStorm,
  parameters: { ...copying, offered: 85 },
  expect: violated("recovers", { seeds: 30, atLeast: 30 }),
  label: "Start at 85% load",
  inFigure: "started at 85% load",
  control: {
    label: "Start at 60% load",
    description: "The shard has enough capacity for both its requests and the copy.",
    inFigure: "started at 60% load",
    parameters: { ...copying, offered: 60 },
    expect: holds("recovers", { seeds: 30 }),
  },
  figure: {
    kind: "time",
    panel: "Goodput",
    run: "{goodput:0} served",
    reference: "{offered} sent",
    span: "copying",
    loss: "below",
  },
  knobs: ["offered", "dipSeconds", "policy"],
  sources: ["foursquare-2010"],
  leavesOut: "The load that the shard sheds once the data has moved. Here, that would come too late.",
  breaksWhen: "Retries are limited, or the copy slows down when latency rises.",
});

const baselineGap = {
  value: 0.2,
  formula: "the time until one of the five clients sends another request",
  seeds: 30,
} as const;

const unthrottledRebalance = claim({
  id: "a-new-server-silences-the-others",
  description: "If servers send a new node all its data at once, they stop serving requests for several seconds.",
  experiment: rebalanceRate,
  parameters: { batch: 50 },
  expect: differs("longestSilence", { ...baselineGap, by: 2 }),
  label: "Send everything at once",
  control: {
    label: "Send one customer at a time",
    description: "After each customer, a server handles all the requests that are waiting.",
    parameters: { batch: 1 },
    expect: agrees("longestSilence", { ...baselineGap, within: 0.3 }),
  },
  figure: { kind: "time", panel: "Responses", run: "responses per second", span: "the new server gets its data" },
  sources: ["decandia-2007"],
  leavesOut: "Writes, and hardware that can read from disk and serve requests at the same time.",
  breaksWhen: "The servers send a little at a time and wait for it to be acknowledged.",
});

const nothingLost = { value: 0, formula: "at least one replica always survives", seeds: 30 } as const;

const replacementLosesData = claim({
  id: "three-copies-and-a-hurried-replacement",
  description:
    "Three replicas don’t protect your data if you replace every node in turn without waiting for each to get its data.",
  experiment: rollingReplacement,
  parameters: { every: 10 },
  expect: differs("lost", { ...nothingLost, by: 800 }),
  label: "One every ten minutes",
  control: {
    label: "One every hour",
    description: "Each new machine has all its data before the next one is replaced.",
    parameters: { every: 60 },
    expect: agrees("lost", { ...nothingLost, within: 0.1 }),
  },
  figure: { kind: "sweep", parameter: "every", values: [1, 5, 10, 15, 20, 30, 45, 60], metrics: ["lost"] },
  sources: ["cassandra-topology"],
  leavesOut: "Machines that fail in the meantime. With one replacement an hour, there’s a spare replica to cover that.",
  breaksWhen: "Each old machine hands off its data before it’s shut down.",
});

export const claims: readonly Claim[] = [
  nearlyAllMove,
  hotCustomer,
  lostAtCutover,
  lostByDualWrites,
  movedTooLate,
  unthrottledRebalance,
  replacementLosesData,
];
