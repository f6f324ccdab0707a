import { findSystem, systems } from "@fieldbook/systems";
import { expect, test } from "vitest";
import type { AnyValues } from "../parameters.ts";
import { findExperiment } from "../experiments/index.ts";

const seeds = 5;
const sums = new Map<string, Readonly<Record<string, number>>>();

/** Sums each metric over a few runs. */
function sumMetrics(id: string, values: AnyValues): Readonly<Record<string, number>> {
  const key = `${id} ${JSON.stringify(values)}`;
  const cached = sums.get(key);
  if (cached !== undefined) return cached;
  const sum: Record<string, number> = {};
  for (let seed = 1; seed <= seeds; seed += 1) {
    const { metrics } = findExperiment(id).run(values, seed, []);
    for (const [name, value] of Object.entries(metrics)) sum[name] = (sum[name] ?? 0) + value;
  }
  sums.set(key, sum);
  return sum;
}

/** Metrics that are always zero for a correct system, each with a mutant that raises it. */
test.each([
  ["single-decree-paxos", "contradictions", "proposes-its-own-value"],
  ["two-phase-commit", "halfTransfers", "missing-vote-counts-as-yes"],
  ["two-phase-commit", "falseAnswers", "presumes-commit"],
  ["saga", "halfBookings", "compensation-sent-once"],
  ["saga", "surprises", "told-before-compensated"],
  ["saga", "wrongSeats", "gives-back-what-was-not-taken"],
  ["lamport-mutual-exclusion", "numbersGivenTwice", "head-of-own-queue-suffices"],
  ["lamport-mutual-exclusion", "twoHolders", "release-before-the-end"],
  ["gossip-broadcast", "undelivered", "rumours-without-anti-entropy"],
  ["causal-broadcast", "undelivered", "nothing-sent-again"],
  ["causal-broadcast", "answersFirst", "order-of-each-sender-only"],
  ["hybrid-logical-clocks", "effectsFirst", "physical-time-alone"],
  ["crdt-counters", "wrongTotals", "merge-adds"],
  ["or-set", "lostAdditions", "remove-by-value"],
  ["or-set", "undoneRemovals", "tombstones-dropped-early"],
  ["consistent-hashing", "lostItems", "conflict-by-arrival"],
  ["chandy-lamport-snapshot", "wrongSnapshots", "marker-after-later-messages"],
  ["partitioned-log", "lostRecords", "acknowledges-before-replication"],
  ["partitioned-log", "unprocessed", "commits-before-processing"],
  ["snapshot-isolation", "lostUpdates", "no-first-committer"],
  ["snapshot-isolation", "lostTransactions", "start-by-the-coordinator"],
])("%s: %s only occurs in a mutant", (id, metric, mistake) => {
  const measureRun = (seed: number, values: AnyValues): number =>
    findExperiment(id).run(values, seed, []).metrics[metric]!;
  const failingSeed = Array.from({ length: 30 }, (_, index) => index + 1).find(
    (seed) => measureRun(seed, { mistake }) > 0,
  );
  expect(failingSeed).toBeDefined();
  expect(measureRun(failingSeed!, {})).toBe(0);
});

/** Metrics that faults raise even in a correct system, each with a change that makes it worse. */
test.each([
  ["two-phase-commit", "locked", { askAfter: 2000 }],
  ["saga", "locked", { resend: 1000 }],
  ["swim", "falseAlarms", { mistake: "no-suspicion" }],
  ["swim", "misjudged", { mistake: "suspects-can-not-refute" }],
  ["swim", "unnoticed", { mistake: "helpers-answer-themselves" }],
  ["phi-accrual", "falseAlarms", { threshold: 2 }],
  ["phi-accrual", "misjudged", { mistake: "suspects-for-good" }],
  ["phi-accrual", "unnoticed", { mistake: "silence-by-time-of-day" }],
  ["gossip-broadcast", "apart", { mistake: "rumours-without-anti-entropy" }],
  ["causal-broadcast", "apart", { mistake: "nothing-sent-again" }],
  ["hybrid-logical-clocks", "misordered", { mistake: "physical-time-alone" }],
  ["crdt-counters", "apart", { mistake: "merge-adds" }],
  ["or-set", "apart", { gossip: 500 }],
  ["lww-register", "apart", { mistake: "wall-clock-only" }],
  ["lww-register", "lostWrites", { mistake: "wall-clock-only" }],
  ["sequence-crdt", "lostEdits", { mistake: "log-not-durable" }],
  ["sequence-crdt", "apart", { mistake: "no-tombstones" }],
  ["consistent-hashing", "incompleteReads", { mistake: "conflict-by-arrival" }],
  ["consistent-hashing", "cartsDiffer", { repair: 1000 }],
  ["partitioned-log", "processedAgain", { mistake: "begins-at-the-beginning" }],
  ["snapshot-isolation", "locked", { lockFor: 2000 }],
])("%s: %s grows with %o", (id, metric, values) => {
  expect(sumMetrics(id, values)[metric]).toBeGreaterThan(1.3 * sumMetrics(id, {})[metric]!);
});

test("a log partition has no leader until the first election, and for longer if brokers crash", () => {
  const faultFree = sumMetrics("partitioned-log", { faults: "none" })["partitionDown"]!;
  expect(faultFree / seeds).toBeLessThan(0.05);
  expect(sumMetrics("partitioned-log", { faults: "crash" })["partitionDown"]).toBeGreaterThan(2 * faultFree);
});

test("every system has up to four custom metrics for user impact, besides latency and unavailability", () => {
  for (const { id } of systems) {
    const { metrics = {}, registers, copy } = findSystem(id).measures;
    expect(Object.keys(metrics).length, id).toBeLessThanOrEqual(4);
    expect(
      [registers, copy, ...Object.keys(metrics)].filter((part) => part !== undefined),
      id,
    ).not.toEqual([]);
  }
});
