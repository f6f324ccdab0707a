import { describe, expect, it } from "vitest";
import type { Step } from "../graph/declaration.ts";
import { simulateRecords, buildCyclicGraph, computeSuccessRate } from "./records.fixture.ts";
import type { TrafficRecord } from "./traffic.ts";
import { whatIf } from "./what-if.ts";

const work = (median: number, p99: number): Step => ({ kind: "work", time: { kind: "log-normal", median, p99 } });
const unknown = { instances: undefined, servers: undefined, timeout: undefined, attempts: undefined };
const predict = (records: readonly TrafficRecord[], load = 1.1) =>
  whatIf({ records, known: { name: "shop", dependency: "db", ...unknown }, load, change: {}, objective: 0.999 });

describe("traffic from a known graph", () => {
  const shop = { instances: 1, concurrency: 10, steps: [work(400_000, 2_000_000)] };
  const prediction = predict(simulateRecords(buildCyclicGraph(16.8, { shop }), 1));

  it("reveals its concurrency, service time, and client timeout", () => {
    const { servers, timeout } = prediction.calibrated!;
    expect(servers.servers).toBe(10);
    expect(servers.work.median / 400_000).toBeCloseTo(1, 1);
    expect(timeout! / 3_000_000).toBeCloseTo(1, 0);
  });

  it("predicts its behavior under more load, within the reported interval", () => {
    const actual = computeSuccessRate(simulateRecords(buildCyclicGraph(1.1 * 16.8, { shop }), 2));
    const { least: min, most: max } = prediction.answer!;
    expect(actual).toBeGreaterThan(min);
    expect(actual).toBeLessThan(max);
    expect(max - min).toBeLessThan(0.02);
  });

  it("compares the predicted latency with the model's own baseline", () => {
    const { after, slowBefore } = prediction.answer!;
    expect(after.slow.mean).toBeGreaterThan(slowBefore);
    expect(slowBefore).not.toBe(prediction.recorded.slow);
    expect(Math.abs(slowBefore / prediction.recorded.slow - 1)).toBeLessThan(0.2);
  });

  it("matches the holdout data", () => {
    const { said: predicted, was: observed, latencyError } = prediction.check!;
    expect(Math.abs(predicted - observed)).toBeLessThan(0.0005);
    expect(Math.abs(latencyError)).toBeLessThan(0.1);
  });

  it("suggests a mitigation that works on the real graph", () => {
    const { change } = prediction.answer!.remedies.find(({ keepsObjective }) => keepsObjective)!;
    expect(change.servers).toBeGreaterThan(10);
    const larger = { ...shop, concurrency: change.servers! };
    const actual = computeSuccessRate(simulateRecords(buildCyclicGraph(1.1 * 16.8, { shop: larger }), 2));
    expect(actual).toBeGreaterThan(prediction.recorded.success - 0.0005);
  });
});

it("distinguishes per-instance queues from a shared queue", () => {
  const shop = { instances: 5, concurrency: 2, steps: [work(400_000, 2_000_000)] };
  const records = simulateRecords(buildCyclicGraph(14, { shop }), 1);
  const known = { name: "shop", dependency: "db", ...unknown, instances: 5 };
  const { calibrated } = whatIf({ records, known, load: 1, change: {}, objective: 0.999 });
  expect(calibrated!.servers).toMatchObject({ servers: 10, dealing: { instances: 5, balance: "round-robin" } });
});

describe("a service that the model can't represent", () => {
  it("gets no prediction if a few very slow requests make the holdout differ too much", () => {
    const mixed = { kind: "hyperexponential", shares: [0.97, 0.03], means: [300_000, 6_000_000] } as const;
    const shop = { instances: 1, concurrency: 10, steps: [{ kind: "work", time: mixed } as const] };
    const { check, doubts: caveats, answer } = predict(simulateRecords(buildCyclicGraph(18.5, { shop }), 1));
    expect(Math.abs(check!.worstError)).toBeGreaterThan(0.35);
    expect([caveats, answer]).toEqual([[{ kind: "wrong-model" }], undefined]);
  });

  it("gets a large error and a wide interval if it has two unrecorded dependencies", () => {
    const exponential = { kind: "exponential", mean: 180_000 } as const;
    const services = {
      shop: {
        instances: 1,
        concurrency: 60,
        steps: [
          work(100_000, 300_000),
          { kind: "call", call: { to: "stock" } },
          { kind: "call", call: { to: "prices" } },
        ],
      },
      stock: { instances: 1, concurrency: 6, steps: [work(300_000, 800_000)] },
      prices: { instances: 1, concurrency: 3, steps: [{ kind: "work", time: exponential }] },
    } as const;
    const { check, answer } = predict(simulateRecords(buildCyclicGraph(15, services), 1));
    expect(Math.abs(check!.worstError)).toBeGreaterThan(0.15);
    expect(answer === undefined || answer.most - answer.least > 0.03).toBe(true);
  });
});

describe("there's no prediction", () => {
  const shop = { instances: 1, concurrency: 40, steps: [work(100_000, 500_000)] };
  const quiet = simulateRecords(buildCyclicGraph(15, { shop }, 300), 1);

  it("if the service was never busy", () => {
    expect(predict(quiet).doubts).toMatchObject([{ kind: "no-limit-seen" }]);
  });

  it("if the history is too short", () => {
    expect(predict(quiet.slice(0, 60)).doubts).toMatchObject([{ kind: "few-records", minutes: 60 }]);
    expect(predict([]).doubts).toMatchObject([{ kind: "few-records", minutes: 0 }]);
  });

  it("if latency changes independently of load", () => {
    const erratic = quiet.map((record, index): TrafficRecord => {
      const factor = 1 + (Math.floor(index / 7) % 3);
      const times = record.latencies.kind === "percentiles" ? record.latencies.times.map((time) => factor * time) : [];
      return { ...record, latencies: { kind: "percentiles", shares: [0.5, 0.9, 0.99], times } };
    });
    const { doubts: caveats, answer } = predict(erratic);
    expect(caveats).toHaveLength(1);
    expect(answer).toBeUndefined();
  });

  it("if the load is constant", () => {
    const steady = quiet.map((record) => ({ ...record, requests: 600 }));
    expect(predict(steady).doubts).toMatchObject([{ kind: "steady-load" }]);
  });
});
