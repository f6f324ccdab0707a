import type { MeasuredRun, SystemMetric, TimedOperation } from "@fieldbook/engine";
import { expect, it } from "vitest";
import { chandyLamportSnapshotMetrics } from "../chandy-lamport-snapshot/chandy-lamport-snapshot-metrics.ts";
import { chandyLamportSnapshot, correctSystem } from "../chandy-lamport-snapshot/chandy-lamport-snapshot.ts";
import { leaseWithFencingSystem } from "../lease-with-fencing/lease-with-fencing-bugs.ts";
import { snapshotIsolationMetrics } from "../snapshot-isolation/snapshot-isolation-metrics.ts";
import { createDuplicatesMetric } from "./metrics.ts";

/** Returns the metric's count for these completed operations. */
function countMetrics<State>(
  metric: SystemMetric<State>,
  operations: readonly Partial<TimedOperation>[],
  nodes: MeasuredRun<State>["nodes"] = [],
): number {
  if (!("count" in metric)) throw new Error(metric.label);
  const history = operations.map((operation) => ({ outcome: "ok", ...operation }) as TimedOperation);
  const result = metric.count({ history, nodes, endedAt: 0 });
  return typeof result === "number" ? result : result.length;
}

it("counts clients that get a duplicate number", () => {
  const outputs = [1, 2, 2, 3, 3, 3, null].map((output) => ({ output }));
  expect(countMetrics(createDuplicatesMetric("twice"), outputs)).toBe(3);
});

it("detects two live workers holding the lock", () => {
  const { twoHolders } = leaseWithFencingSystem.measures.metrics!;
  if (!("duration" in twoHolders!)) throw new Error("twoHolders isn't a duration metric.");
  const meter = twoHolders.duration();
  const hasTwoHolders = (...workers: readonly (readonly [step: string, up?: boolean])[]): boolean => {
    const nodes = workers.map(([step, up = true], index) => ({
      name: `n${index}`,
      up,
      state: { task: { step } },
    }));
    return meter(nodes[0]!, nodes, 0);
  };
  expect(hasTwoHolders(["get"], ["put"], ["acquire"])).toBe(true);
  expect([hasTwoHolders(["get"], ["acquire"]), hasTwoHolders(["get"], ["put", false])]).toEqual([false, false]);
});

it("counts a write skew where two transactions each read what the other then wrote", () => {
  const transaction = (write: number, start: number, commit: number) => ({
    input: [[0, 1], [write], commit],
    output: [start, commit, [0, 0]],
  });
  const countWriteSkews = (...transactions: ReturnType<typeof transaction>[]): number =>
    countMetrics(snapshotIsolationMetrics.writeSkews, transactions);
  expect(countWriteSkews(transaction(0, 1, 3), transaction(1, 2, 4))).toBe(1);
  expect(countWriteSkews(transaction(0, 1, 2), transaction(1, 3, 4))).toBe(0);
  // Two writes to the same key are a lost update.
  expect(countWriteSkews(transaction(0, 1, 3), transaction(0, 2, 4))).toBe(0);
});

it("counts lost money once none is in transit", () => {
  const names = ["n1", "n2"];
  const bank = (lost: number): MeasuredRun<ReturnType<typeof chandyLamportSnapshot.init>>["nodes"] =>
    names.map((name) => {
      const state = chandyLamportSnapshot.init(correctSystem.config, name, names);
      state.process.balance -= lost;
      return { name, up: true, state };
    });
  expect([0, 15].map((lost) => countMetrics(chandyLamportSnapshotMetrics.wrongMoney, [], bank(lost)))).toEqual([0, 30]);
});
