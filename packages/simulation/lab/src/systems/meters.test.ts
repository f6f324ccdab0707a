import type { NodeMeasures, Run } from "@fieldbook/engine";
import { raftSystem } from "@fieldbook/systems";
import { expect, test } from "vitest";
import { Meters } from "./meters.ts";
import { buildMetricSpecs } from "./system-metrics.ts";

/** One node that's busy from second 1 to 3 and from second 5 on, and fails once in each period. */
const metrics: NonNullable<NodeMeasures<unknown>["metrics"]> = {
  busy: { label: "busy", duration: () => (node) => node.state === "busy" },
  failures: { label: "failures", happens: () => (node) => (node.state === "busy" ? 1 : 0) },
  calls: { label: "calls", count: ({ history }) => history },
  nodes: { label: "nodes", count: ({ nodes }) => nodes.length },
};

const measure = (from: number): Record<string, number> => {
  const meters = new Meters(metrics);
  for (const [second, state] of [
    [0, "idle"],
    [1, "busy"],
    [3, "idle"],
    [4, "idle"],
    [5, "busy"],
  ] as const) {
    const node = { name: "n1", up: true, state };
    meters.read(node, [node], second * 1_000_000);
  }
  const history = [500_000, 4_500_000].map((calledAt) => ({ calledAt }));
  return meters.metrics({ history, nodes: ["n1"], endedAt: 6_000_000 } as unknown as Run, from * 1_000_000);
};

test("sums durations in seconds, counts events, and ignores the warm-up", () => {
  expect(measure(0)).toEqual({ busy: 3, failures: 2, calls: 2, nodes: 1 });
  expect(measure(2)).toEqual({ busy: 2, failures: 1, calls: 1, nodes: 1 });
});

test("a system can't redefine a built-in metric", () => {
  const { id, measures } = raftSystem;
  const latency = { label: "latency", count: () => 1 };
  expect(() => buildMetricSpecs({ ...raftSystem, id, measures: { ...measures, metrics: { latency } } })).toThrow(
    'System "raft" already has a metric "latency"',
  );
});
