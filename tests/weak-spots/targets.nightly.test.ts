// Checks the weak-spot search's advice against independent runs.
import { seconds } from "@fieldbook/kernel";
import type { ServiceGraph } from "@fieldbook/load";
import { readServiceGraph, simulateGraph } from "@fieldbook/load";
import type { Report, WeakSpot } from "@fieldbook/playground";
import { findWeakSpots, recordExperiment } from "@fieldbook/playground";
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { repoPath } from "../../tools/shared/paths.mjs";

const parse = (text: string): ServiceGraph => readServiceGraph(text, "graph.yaml");

const readGraphs = (...path: string[]): { name: string; text: string }[] =>
  readFileSync(repoPath(...path), "utf8")
    .split(/^---\n/m)
    .map((text) => ({ name: parse(text).name, text }));

const weakGraphs = readGraphs("tests", "weak-spots", "weak.yaml");
const wellBuilt = [
  ...readGraphs("tests", "weak-spots", "well-built.yaml"),
  ...readGraphs("docs", "examples", "shop.yaml"),
];

/** The kind of weak spot that each graph has, and one fix that has to be listed. */
const expected: Readonly<Record<string, readonly [WeakSpot["kind"], string]>> = {
  "Retries at every layer": ["slow-recovery", "retry budget"],
  "An optional call with a long timeout": ["cascade", "Time out web → recs"],
  "A database sized for a warm cache": ["cold-cache", "Move db to bigger"],
  "Unlimited hedging": ["slow-recovery", "Hedge at most"],
  "A small connection pool": ["overload", "Grow the connection pool"],
  "Bursts above capacity": ["burst", "web instances"],
  "A greedy backfill": ["job", "Limit the backfill job"],
  "A breaker that stays open": ["slow-recovery", "open for only"],
  "A hot key": ["overload", "Cache the hottest keys"],
  "Least-connections balancing": ["bad-instance", "round-robin"],
  "A service in one zone": ["no-headroom", "Spread auth"],
  "A timeout below p99": ["fault-free", "Raise the timeout"],
  "No concurrency limit": ["slow-recovery", "concurrent requests"],
  "An unbounded queue": ["slow-recovery", "Limit the web queue"],
};

/** The search uses seeds 1 to 3. */
const unusedSeeds = [101, 102];

const reports = new Map<string, Report>();

function getReport(text: string): Report {
  if (!reports.has(text)) reports.set(text, findWeakSpots(text));
  return reports.get(text)!;
}

const sumValues = (values: Iterable<number>): number => [...values].reduce((sum, value) => sum + value, 0);

/** Counts every failed user request in a whole experiment. */
function countFailures(text: string, { faults, outcome }: WeakSpot, seed: number): number {
  const { run } = recordExperiment(parse(text), [faults[0]!.id], seed);
  return sumValues(outcome.sources.map(({ name }) => sumValues(run.sources[name]!.series.failures)));
}

describe.each(weakGraphs)("$name", ({ name, text }) => {
  it("is found, with the fix for its cause", () => {
    const [kind, fix] = expected[name]!;
    const spots = getReport(text).weakSpots.filter((spot) => spot.kind === kind);
    expect(spots.flatMap(({ fixes }) => fixes.map(({ title }) => title)).join("\n")).toContain(fix);
  });

  it("gets only fixes that also help on unused seeds", () => {
    for (const spot of getReport(text).weakSpots) {
      for (const seed of unusedSeeds) {
        const before = countFailures(text, spot, seed);
        for (const fix of spot.fixes) expect(countFailures(fix.text, spot, seed), fix.title).toBeLessThan(before);
      }
    }
  });
});

it.each(wellBuilt)("finds nothing in: $name", ({ text }) => {
  const { status, weakSpots } = getReport(text);
  expect(weakSpots.map(({ title, cause }) => `${title}. ${cause}`)).toEqual([]);
  expect(status).toBe("complete");
});

// The limit assumes a steady arrival rate. Also skip graphs that fail without faults, which get their own weak spot.
const steadyGraphs = [...weakGraphs, ...wellBuilt].filter(
  ({ name, text }) =>
    expected[name]?.[0] !== "fault-free" &&
    Object.values(parse(text).sources).every(({ arrivals }) => arrivals.kind === "poisson"),
);

it.each(steadyGraphs)("fails under 1% of requests at 90% of the limit: $name", ({ text }) => {
  const { capacity, rate } = getReport(text);
  const graph = parse(text);
  const factor = (0.9 * capacity!.limit) / rate;
  const duration = seconds(capacity!.limit > 5_000 ? 60 : 300);
  const incidents = Object.keys(graph.sources).map(
    (source) => ({ kind: "traffic", source, factor, at: 0, until: duration }) as const,
  );
  const run = simulateGraph({ ...graph, duration, warmUp: 0, incidents }, unusedSeeds[0]!);
  const series = Object.values(run.sources).map((source) => source.series);
  const requests = sumValues(series.map((item) => sumValues(item.requests)));
  expect(requests / (duration / seconds(1)) / capacity!.limit).toBeCloseTo(0.9, 1);
  expect(sumValues(series.map((item) => sumValues(item.failures))) / requests).toBeLessThan(0.01);
});

it.each(weakGraphs.filter(({ name }) => ["An unbounded queue", "A small connection pool"].includes(name)))(
  "finds the same weak spots and side effects without screening: $name",
  ({ text }) => {
    const listFindings = ({ weakSpots }: Report) =>
      weakSpots.map(({ kind, service, fixes }) => ({
        kind,
        service,
        fixes: fixes.map(({ title, sideEffects }) => [title, sideEffects.map(({ fault }) => fault.id)]),
      }));
    expect(listFindings(getReport(text))).toEqual(listFindings(findWeakSpots(text, { isExhaustive: true })));
  },
);
