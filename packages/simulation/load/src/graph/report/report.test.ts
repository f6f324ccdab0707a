import { seconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { makeGraph, poisson } from "../graph.fixture.ts";
import { simulateGraph } from "../simulate-graph.ts";
import { keyFigures, whatChanged, getPreferredDirection } from "./key-figures.ts";
import { openMetrics } from "./open-metrics.ts";
import { replicatedChanges, replicateGraph } from "./replications.ts";

const graph = makeGraph({ costPerHour: 36 }, { duration: seconds(60), warmUp: seconds(10) });

describe("headline metrics", () => {
  it("exclude the warm-up", () => {
    const run = simulateGraph(graph, 1);
    const metrics = keyFigures(run);
    const findValue = (about: string, id: string): number | undefined =>
      metrics.find((metric) => metric.about === about && metric.id === id)?.value;
    expect(findValue("source users", "requests")).toBe(run.sources["users"]!.totals.requests / 50);
    expect(findValue("source users", "success")).toBe(1);
    expect(findValue("service shop", "utilisation")).toBe(run.services["shop"]!.means.utilisation);
    expect(findValue("service shop", "cost")).toBeCloseTo(0.5, 9);
  });

  it("show what changed compared with the control, and nothing else", () => {
    const control = simulateGraph(graph, 1);
    const slower = simulateGraph(
      { ...graph, incidents: [{ kind: "slow", service: "shop", factor: 1.5, at: 0, until: seconds(60) }] },
      1,
    );
    expect(whatChanged(control, control)).toEqual([]);
    const changed = whatChanged(slower, control);
    const p99 = changed.find(({ about, id }) => about === "source users" && id === "p99")!;
    expect(p99.after).toBeGreaterThan(p99.before * 1.4);
    expect(changed.some(({ id }) => id === "requests")).toBe(false);
  });

  it("count a lower latency as better only if the success rate didn't drop", () => {
    const withSuccess = (value: number) => [
      { about: "source users", id: "success", label: "", unit: "share", better: "more", value } as const,
    ];
    const prefer = (better: "less" | "more" | "neither", difference: number, gain: number) =>
      getPreferredDirection(
        { about: "source users", better },
        difference,
        withSuccess(0.5 + gain / 2),
        withSuccess(0.5 - gain / 2),
      );
    expect(prefer("less", -900, -0.58)).toBe("neither");
    expect(prefer("less", 900, 0.58)).toBe("neither");
    expect(prefer("less", -900, 0)).toBe("less");
    expect(prefer("less", 900, -0.58)).toBe("less");
    expect(prefer("more", -0.58, -0.58)).toBe("more");
  });
});

describe("replications", () => {
  it("give each metric's mean with a 95% interval that contains the true value", () => {
    const { figures: metrics } = replicateGraph(makeGraph({}, { duration: seconds(400), warmUp: seconds(20) }), 1, 12);
    const mean = metrics.find(({ about, id }) => about === "source users" && id === "mean")!;
    // M/M/1 at half load: 20 ms.
    expect(mean.runs).toBe(12);
    expect(Math.abs(mean.value - 20_000)).toBeLessThan(mean.halfWidth * 1.5);
    expect(mean.halfWidth).toBeLessThan(1_000);
  });

  it("separate a change's effect from noise by pairing seeds", () => {
    const before = replicateGraph(graph, 1, 6).figures;
    const scaledUp = { ...graph, services: { shop: { ...graph.services["shop"]!, concurrency: 2 } } };
    const changes = replicatedChanges(replicateGraph(scaledUp, 1, 6).figures, before);
    const mean = changes.find(({ figure: metric }) => metric.about === "source users" && metric.id === "mean")!;
    expect(mean.difference.mean).toBeCloseTo(mean.figure.value - mean.control.value, 6);
    expect(mean.difference.mean + mean.difference.halfWidth).toBeLessThan(0);
    // Both sides get the same requests.
    expect(changes.some(({ figure: metric }) => metric.id === "requests")).toBe(false);
    expect(replicatedChanges(before, before)).toEqual([]);
    // Different seeds differ only by chance, which isn't a change.
    const otherSeeds = replicatedChanges(replicateGraph(graph, 101, 6).figures, before);
    expect(otherSeeds.length).toBeLessThan(4);
  });

  it("have no interval for a single run", () => {
    expect(replicateGraph(graph, 1, 1).figures.every(({ halfWidth }) => Number.isNaN(halfWidth))).toBe(true);
  });
});

describe("OpenMetrics", () => {
  const run = simulateGraph(
    makeGraph({ errorShare: 0.1 }, { duration: seconds(5), users: { arrivals: poisson(20) } }),
    1,
    {
      slice: seconds(1),
    },
  );
  const text = openMetrics(run);

  it("has counters that add up to the run's totals", () => {
    const last = text.split("\n").findLast((line) => line.startsWith('fieldbook_requests_total{source="users"}'));
    expect(Number(last?.split(" ")[1])).toBe(run.sources["users"]!.totals.requests);
    const infinite = text
      .split("\n")
      .findLast((line) => line.startsWith('fieldbook_latency_seconds_bucket{source="users",le="+Inf"}'));
    expect(Number(infinite?.split(" ")[1])).toBe(run.sources["users"]!.totals.successes);
  });

  it("ends as the format requires, with each family listed once", () => {
    expect(text.endsWith("# EOF\n")).toBe(true);
    const types = text.split("\n").filter((line) => line.startsWith("# TYPE"));
    expect(new Set(types).size).toBe(types.length);
  });
});
