import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import { deadPrimary } from "../scenarios/dead-primary.scenario.ts";
import { replicaLag } from "../scenarios/replica-lag.scenario.ts";
import { hintedHandoff, twoLeaders } from "../scenarios/divergent-replicas.scenario.ts";
import { readAnyReplica, partitionedPair, lastMinute } from "../scenarios/replication.scenario.ts";
import { lastMinuteScene } from "../scenes/replication.scene.ts";

const noLoss = { value: 0, formula: "every acknowledged write is replicated", seeds: 30 } as const;

const semiSynchronous = claim({
  id: "semi-synchronous-loses-the-last-minute",
  scene: lastMinuteScene,
  description:
    "If a primary stops waiting for its standby after ten seconds and then dies, every write it acknowledged " +
    "since then is lost.",
  experiment: lastMinute,
  parameters: { waits: "a-while", shared: true },
  expect: differs("lost", { ...noLoss, by: 5_000 }),
  label: "Wait, then continue alone",
  control: {
    label: "Wait for either of two",
    description:
      "Each write waits until one of two standbys has it. Both are behind the same failed switch, so writes fail, " +
      "but none are lost.",
    parameters: { waits: "either", shared: true },
    expect: agrees("lost", { ...noLoss, within: 1 }),
  },
  figure: { kind: "bars", metrics: ["confirmed", "lost", "refused"] },
  knobs: ["waits", "shared", "away", "patience"],
  sources: ["mysql-semisync"],
  leavesOut: "Users who notice that their changes are missing and redo them.",
  breaksWhen:
    "The primary dies within a few seconds of losing the standby, before it has acknowledged anything on its own.",
});

const zeroLagCanLoseWrites = claim({
  id: "a-failover-loses-what-never-arrived",
  description:
    "In a failover, a standby that reports no lag can lose the last ten seconds of writes, while one with ten " +
    "seconds of lag loses none.",
  experiment: deadPrimary,
  parameters: { stops: "receiving" },
  expect: differs("lost", { ...noLoss, by: 900 }),
  label: "Stopped receiving",
  control: {
    label: "Stopped applying",
    description: "The standby has the whole log on disk and applies it before the promotion completes.",
    parameters: { stops: "applying" },
    expect: agrees("lost", { ...noLoss, within: 1 }),
  },
  figure: { kind: "bars", metrics: ["lost"] },
  sources: ["postgres-replication"],
  leavesOut: "MySQL, where a failover tool may promote a replica before it has applied its relay log.",
  breaksWhen: "Writes wait for the standby. Then they fail while it isn’t receiving, and none are lost.",
});

/** The backlog that the job leaves, divided by the replica's headroom. */
const backlog = { value: 240, formula: "(6,000 − 20/s × 60 s) / 20/s", seeds: 40 } as const;

const slowCatchUp = claim({
  id: "a-minute-of-work-is-five-minutes-of-lag",
  description: "After a one-minute job, a replica takes four more minutes to catch up.",
  experiment: replicaLag,
  parameters: { minutes: 1 },
  expect: agrees("behind", { ...backlog, within: 15 }),
  label: "All in one minute",
  control: {
    label: "Spread over ten minutes",
    description: "The same rows are written more slowly than the replica can apply them, so it keeps up.",
    parameters: { minutes: 10 },
    expect: differs("behind", { ...backlog, by: 200 }),
  },
  figure: { kind: "time", panel: "Replication lag", run: "s behind", span: "the job" },
  sources: ["gitlab-2017"],
  leavesOut: "Reads, which slow the replica down even more.",
  breaksWhen: "The job’s write rate stays within the replica’s headroom, which is 20 rows per second here.",
});

const writesDuringPartition = { value: 430, formula: "43 s × 10 writes/s", seeds: 30 } as const;

const splitBrain = claim({
  id: "two-servers-both-lead",
  description: "When a primary and its standby are partitioned, both accept writes, and one side’s writes are lost.",
  experiment: partitionedPair,
  parameters: { votes: false },
  expect: agrees("gone", { ...writesDuringPartition, within: 1 }),
  label: "Just two servers",
  control: {
    label: "A third server votes",
    description:
      "A primary that can’t reach any other server for 2 s stops accepting writes. Users on its side get errors, " +
      "and almost nothing is lost.",
    parameters: { votes: true },
    expect: differs("gone", { ...writesDuringPartition, by: 400 }),
  },
  figure: { kind: "bars", metrics: ["gone", "refused"] },
  sources: ["github-2018"],
  leavesOut: "Merging the two sides by hand afterward, which is possible but slow.",
  breaksWhen: "The partition heals before the standby takes over (try 3 s).",
});

const conflictingRows = { value: 25, formula: "100 rows × 50% × 50%", seeds: 400 } as const;

const multiLeaderDiverges = claim({
  id: "two-leaders-swap-their-values",
  description:
    "Two servers that blindly apply each other’s changes diverge permanently on every row that both of them changed.",
  experiment: twoLeaders,
  parameters: { changed: 50 },
  expect: agrees("differ", { ...conflictingRows, within: 1 }),
  label: "Apply every change",
  control: {
    label: "Last write wins",
    description:
      "Both servers keep the later change, so they converge. The other change is lost, even though it was acknowledged.",
    parameters: { changed: 50, newest: true },
    expect: differs("differ", { ...conflictingRows, by: 20 }),
  },
  figure: {
    kind: "sweep",
    parameter: "changed",
    values: [0, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100],
    metrics: ["differ"],
    runs: 40,
  },
  sources: ["postgres-logical-conflicts"],
  leavesOut: "Inserts with the same key. PostgreSQL stops replicating at the first one.",
  breaksWhen: "Each row has a home server and is only updated there.",
});

const nonMonotonicReads = claim({
  id: "any-copy-shows-new-then-old",
  description:
    "If any replica can serve reads, users can see a new value and then the old one again, even when nothing fails.",
  experiment: readAnyReplica,
  parameters: { mistake: "anyone-answers-queries" },
  expect: violated("linearizable", { seeds: 400, atLeast: 30 }),
  label: "Read from any replica",
  control: {
    label: "Read from the tail",
    description: "Anything the tail has is on every replica, so its reads never go backward.",
    parameters: { mistake: "none" },
    expect: holds("linearizable", { seeds: 400 }),
  },
  figure: { kind: "runs", runs: 100, violated: "the price went backward", held: "it never did" },
  knobs: ["mistake", "distance"],
  sources: ["terrace-2009"],
  leavesOut: "Anything beyond one price and five seconds. A busy shop has far more opportunities for this.",
  breaksWhen: "There are no reads while a write is in flight.",
});

const missedWrites = { value: 1_000, formula: "(4 h − 3 h) × 1,000/h", seeds: 30 } as const;

const hintsExpire = claim({
  id: "a-replica-misses-what-no-hint-kept",
  description:
    "A replica that was down for four hours misses the last hour of writes, because hints are only stored for three.",
  experiment: hintedHandoff,
  parameters: { down: 4 },
  expect: agrees("lacks", { ...missedWrites, within: 10 }),
  label: "Hints only",
  control: {
    label: "Repair afterward",
    description: "The replicas compare their data and copy over whatever is missing.",
    parameters: { down: 4, repair: true },
    expect: differs("lacks", { ...missedWrites, by: 900 }),
  },
  figure: { kind: "sweep", parameter: "down", values: [0, 1, 2, 3, 4, 5, 6, 8, 10], metrics: ["lacks"] },
  sources: ["cassandra-hints", "cassandra-repair"],
  leavesOut: "Reads, which repair the data they touch.",
  breaksWhen: "The replica comes back within three hours.",
});

export const claims: readonly Claim[] = [
  semiSynchronous,
  zeroLagCanLoseWrites,
  slowCatchUp,
  splitBrain,
  nonMonotonicReads,
  multiLeaderDiverges,
  hintsExpire,
];
