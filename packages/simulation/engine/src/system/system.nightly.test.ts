import { keyedRandom, milliseconds, uniform } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { copiesDefinition, copiesSystem } from "../testing/copies.fixture.ts";
import type { CounterexampleError } from "../shrink/counterexample.ts";
import { readCounterexample, replayCounterexample, writeCounterexample } from "../shrink/counterexample.ts";
import { defineSystem } from "./define-system.ts";
import type { SystemRun } from "./define-system.ts";
import { drawPriorities, PriorityQueue } from "../simulation/priority-schedule.ts";
import { runSystem, searchSeeds } from "./run-system.ts";
import { searchWithFeedback } from "../search/feedback.ts";
import { essentialEvents } from "../shrink/essential-events.ts";
import { necessityOf } from "../shrink/necessity.ts";
import { shrink } from "../shrink/shrink.ts";
import { shrinkSmallest } from "../shrink/smallest.ts";

const firstFailures = new Map<string, SystemRun>();

const findFirstFailure = (mutant: string): SystemRun => {
  const found = firstFailures.get(mutant) ?? searchSeeds(copiesSystem, { mutant }, 1, 500).found;
  if (found === undefined) throw new Error(`${mutant} wasn't found`);
  firstFailures.set(mutant, found);
  return found;
};

describe("swarm testing", () => {
  it("reports no false positives for the correct system in 300 runs", () => {
    expect(searchSeeds(copiesSystem, {}, 1, 300).found).toBeUndefined();
  });

  it.each([
    ["acks-early", "linearizable"],
    ["accepts-stale-updates", "monotonic-sequence"],
    ["stops-replying", "recovers"],
  ])("catches %s with the %s property", (mutant, property) => {
    expect(findFirstFailure(mutant).property).toBe(property);
  });

  it("generates every tolerated fault kind and no others, and ends faults with the fault window", () => {
    const faults = Array.from({ length: 200 }, (_, seed) => copiesSystem.plan({}, seed).faults).flat();
    expect(new Set(faults.map(({ kind }) => kind))).toEqual(new Set(copiesSystem.survives));
    expect(Math.max(...faults.map(({ until }) => until))).toBeLessThanOrEqual(4 * milliseconds(500));
  });

  it("sometimes adds a node, more operations, or longer faults, unless the size is fixed", () => {
    const plans = Array.from({ length: 800 }, (_, seed) => copiesSystem.plan({}, seed));
    const { default: defaultNodes } = copiesSystem.nodes;
    const count = (predicate: (plan: (typeof plans)[number]) => boolean): number => plans.filter(predicate).length;
    expect(count(({ nodes }) => nodes === defaultNodes + 1) / 100).toBeCloseTo(0.94, 0);
    expect(count(({ operations }) => operations > copiesSystem.operations)).toBeGreaterThan(20);
    expect(count(({ healedAt }) => healedAt > milliseconds(500))).toBeGreaterThan(5);
    const fixedSize = plans.map((_, seed) => copiesSystem.plan({ nodes: defaultNodes, operations: 3 }, seed));
    expect(fixedSize.every(({ nodes, operations }) => nodes === defaultNodes && operations === 3)).toBe(true);
  });

  it("never takes down more nodes at once than the system tolerates", () => {
    for (let seed = 0; seed < 200; seed += 1) {
      const pauses = copiesSystem.plan({ nodes: 5 }, seed).faults.filter(({ kind }) => kind === "pause");
      for (const { at } of pauses) {
        const active = pauses.filter((fault) => fault.at <= at && at < fault.until);
        expect(new Set(active.map((fault) => ("node" in fault ? fault.node : ""))).size).toBeLessThanOrEqual(2);
      }
    }
  });

  it("generates no faults when calm is set", () => {
    expect(copiesSystem.plan({ faults: "calm" }, 7)).toMatchObject({ faults: [], calm: true });
  });

  it("counts coverage marks and near misses", () => {
    const marks = runSystem(copiesSystem, { faults: "calm", seed: 1 }).run.marks;
    expect(marks.get("three copies")).toEqual({ times: 0, reached: 2, of: 3 });
  });

  it("applies the plan's config overrides and rejects unknown fields", () => {
    const found = searchSeeds(copiesSystem, { config: { waits: false } }, 1, 500).found!;
    expect(found.run.traceHash).toBe(findFirstFailure("acks-early").run.traceHash);
    expect(shrink(copiesSystem, found, { budget: 20 }).result.plan.config).toEqual({ waits: false });
    expect(() => copiesSystem.plan({ config: { wait: true } }, 1)).toThrow('no setting "wait"; it has waits.');
    expect(() => copiesSystem.plan({ config: { waits: 1 } }, 1)).toThrow('"waits" must be a boolean; got 1.');
  });

  it("rejects invalid settings with a clear error", () => {
    expect(() => copiesSystem.plan({ nodes: 9 }, 1)).toThrow('"nodes" must be an integer from 2 to 5; got 9.');
    expect(() => copiesSystem.plan({ mutant: "none" }, 1)).toThrow('no mutant "none"; it has acks-early');
  });
});

describe("recovery", () => {
  it("is measured from the end of the faults", () => {
    const { run, plan } = runSystem(copiesSystem, { seed: 3 });
    expect(run.ended).toBe("settled");
    expect(run.recovered).toEqual({ reached: true, at: run.endedAt - plan.healedAt, missing: "" });
  });

  it("reports the waiting client when it fails", () => {
    expect(findFirstFailure("stops-replying").message).toBe(
      "c1's write got no response for 1.0 s, although n1, n2, n3 were up and connected.",
    );
  });
});

describe("priorities", () => {
  it("never delay a message beyond the system's maximum latency", () => {
    const latency = { calm: milliseconds(5), drawn: uniform(milliseconds(1), milliseconds(10)) };
    const bounded = defineSystem({ ...copiesDefinition, latency, survives: ["crash"] });
    for (let seed = 1; seed <= 20; seed += 1) {
      const { deliverySchedule } = runSystem(bounded, { schedule: "priorities", seed }, { deliverySchedule: true }).run;
      expect(Math.max(...[...deliverySchedule.values()].flat())).toBeLessThanOrEqual(milliseconds(10));
    }
  });

  it("deliver the highest-priority link in order until a change point demotes it", () => {
    const queue = new PriorityQueue<string>(keyedRandom(1), { salt: 5, changes: [2], step: 1, until: 1 });
    for (const item of ["a1", "a2", "a3"]) queue.push(1, item);
    for (const item of ["b1", "b2"]) queue.push(2, item);
    const order = Array.from({ length: 5 }, () => queue.pop());
    expect(["a1 a2 b1 b2 a3", "b1 b2 a1 a2 a3"]).toContain(order.join(" "));
    expect(queue.pop()).toBeUndefined();
  });

  it("pick each of two links first about half the time", () => {
    let first = 0;
    for (let seed = 0; seed < 400; seed += 1) {
      const random = keyedRandom(seed);
      const queue = new PriorityQueue<string>(
        random,
        drawPriorities(random, { depth: 1, deliveries: 10, step: 1, until: 1 }),
      );
      queue.push(1, "a");
      queue.push(2, "b");
      if (queue.pop() === "a") first += 1;
    }
    expect(first).toBeGreaterThan(150);
    expect(first).toBeLessThan(250);
  });

  it("find a depth-2 ordering bug with probability at least 1 / (c · k)", () => {
    // The bug: the third message of link 1 comes after the first of link 2, and the second comes before it.
    const links = 2;
    const deliveries = 6;
    const seeds = 3_000;
    let hits = 0;
    for (let seed = 0; seed < seeds; seed += 1) {
      const random = keyedRandom(seed);
      const schedule = drawPriorities(random, { depth: 2, deliveries, step: 1, until: 1 });
      const queue = new PriorityQueue<string>(random, schedule);
      for (let k = 1; k <= 3; k += 1) {
        queue.push(1, `a${k}`);
        queue.push(2, `b${k}`);
      }
      const order = Array.from({ length: 6 }, () => queue.pop()).join(" ");
      if (order.indexOf("a2") < order.indexOf("b1") && order.indexOf("b1") < order.indexOf("a3")) hits += 1;
    }
    expect(hits / seeds).toBeGreaterThan(0.8 / (links * deliveries));
  });

  it("find the mutant with coverage-guided search, using fewer corpus entries than covered states", () => {
    const search = searchWithFeedback(copiesSystem, { mutant: "acks-early" }, 1, 300);
    expect(search.found?.property).toBe("linearizable");
    const { found, situations, fruitful, runs } = searchWithFeedback(copiesSystem, {}, 1, 60);
    expect({ found, runs }).toEqual({ found: undefined, runs: 60 });
    expect(situations).toBeGreaterThan(fruitful);
    // The plan alone reproduces the failure.
    const replay = copiesSystem.run(search.found!.plan, search.found!.seed);
    expect(replay.run.traceHash).toBe(search.found!.run.traceHash);
  });
});

describe("shrinking", () => {
  it("produces a timeline with an early acknowledgment and a stale read", () => {
    const shrunk = shrinkSmallest(copiesSystem, { mutant: "acks-early" }, findFirstFailure("acks-early"));
    expect(shrunk.result.property).toBe("linearizable");
    expect(shrunk.result.run.history.map(({ f }) => f).toSorted()).toEqual(["read", "write"]);
    expect(shrunk.result.plan.nodes).toBe(2);
    expect(shrunk.result.plan.faults.length).toBeLessThanOrEqual(1);
    expect(shrunk.events).toBeLessThanOrEqual(4);
    expect(shrunk.replays).toBeLessThanOrEqual(2_000);
  });

  it.each(["acks-early", "accepts-stale-updates", "stops-replying"])("preserves the violation of %s", (mutant) => {
    const failing = findFirstFailure(mutant);
    const shrunk = shrink(copiesSystem, failing);
    expect(shrunk.result.property).toBe(failing.property);
    expect(shrunk.events).toBeLessThanOrEqual(
      essentialEvents(copiesSystem.run(failing.plan, failing.seed, { causes: true }).run).length,
    );
    const replay = copiesSystem.run(shrunk.result.plan, shrunk.result.seed);
    expect(replay.run.traceHash).toBe(shrunk.result.run.traceHash);
  });

  it("stays within its budget and reports when it's exhausted", () => {
    const shrunk = shrink(copiesSystem, findFirstFailure("acks-early"), { budget: 5 });
    expect(shrunk).toMatchObject({ replays: 5, complete: false });
  });

  it("rejects a run that doesn't fail", () => {
    expect(() => shrink(copiesSystem, runSystem(copiesSystem, { seed: 1 }))).toThrow("Only a run that violates");
  });

  it("reports whether each remaining part is necessary", () => {
    const { result } = shrinkSmallest(
      copiesSystem,
      { mutant: "accepts-stale-updates" },
      findFirstFailure("accepts-stale-updates"),
    );
    const parts = necessityOf(copiesSystem, result);
    const needed = parts.filter((part) => part.needed);
    expect(needed.length).toBeGreaterThan(0);
    for (const { without } of needed) expect(without).not.toBe("violated");
  });
});

describe("a saved counterexample", () => {
  const shrunk = shrink(copiesSystem, findFirstFailure("acks-early"));
  const saved = JSON.stringify(writeCounterexample(copiesSystem, shrunk.result, "code 1"));

  it("replays with the same hash", () => {
    const replay = replayCounterexample(copiesSystem, readCounterexample(saved), "code 1");
    expect(replay.match).toBe("same");
    expect(replay.message).toContain(
      "The run is identical, event for event. The code hasn't changed since this counterexample was saved.",
    );
  });

  it("reports a code change and whether it still fails", () => {
    const parsed = readCounterexample(saved);
    const afterChange = replayCounterexample(copiesSystem, parsed, "code 2");
    expect(afterChange.message).toContain(
      "The code has changed since this counterexample was saved. It still violates",
    );
    const { mutant: _mutant, ...plan } = parsed.plan;
    const fixed = replayCounterexample(copiesSystem, { ...parsed, plan }, "code 2");
    expect(fixed.message).toBe(
      'Events or node states have changed. The code has changed since this counterexample was saved. It no longer violates "linearizable".',
    );
  });

  it("replays in full and reports that its property was removed", () => {
    const parsed = { ...readCounterexample(saved), property: "removed-since" };
    const { message } = replayCounterexample(copiesSystem, parsed, "code 2");
    expect(message).toContain('This version no longer checks "removed-since". It now violates "linearizable": ');
    const { mutant: _mutant, ...plan } = parsed.plan;
    const fixed = replayCounterexample(copiesSystem, { ...parsed, plan }, "code 2");
    expect(fixed.result.run.history.length).toBeGreaterThan(0);
    expect(fixed.message).toMatch(/This version no longer checks "removed-since"\.$/);
  });

  it("is compared with the new property if its property was merged", () => {
    const properties = copiesDefinition.properties.map((property) =>
      property.id === "linearizable" ? { ...property, formerly: ["merged-since"] } : property,
    );
    const parsed = { ...readCounterexample(saved), property: "merged-since" };
    const { message } = replayCounterexample(defineSystem({ ...copiesDefinition, properties }), parsed, "code 1");
    expect(message).toContain('It still violates "linearizable": ');
  });

  it.each<readonly [string, (file: Record<string, unknown>) => unknown, string]>([
    ["an unknown format", (file) => ({ ...file, format: "x" }), '"format" is "x"'],
    ["no seed", (file) => ({ ...file, seed: undefined }), '"seed" must be a non-negative integer; got nothing.'],
    ["a list as its plan", (file) => ({ ...file, plan: [] }), '"plan" must be an object; got [].'],
    [
      "a non-numeric clock offset",
      (file) => ({ ...file, plan: { ...(file["plan"] as object), clocks: [{ offset: "x", drift: 0 }] } }),
      '"plan.clocks[0].offset" must be an integer, in µs; got "x".',
    ],
    [
      "a message from an unknown sender",
      (file) => ({
        ...file,
        plan: { ...(file["plan"] as object), messages: [{ from: "x", to: "n1", k: 0, arrives: [] }] },
      }),
      '"plan.messages[0].from" must be a node or client ("n1", "c2"); got "x".',
    ],
  ])("is rejected with the field's name if it has %s", (_, corrupt, message) => {
    const text = JSON.stringify(corrupt(JSON.parse(saved) as Record<string, unknown>));
    expect(() => readCounterexample(text)).toThrow(message);
  });

  it("is rejected if truncated", () => {
    expect(() => readCounterexample(saved.slice(0, 40))).toThrow(/^The file isn't valid JSON/);
    const error: Pick<CounterexampleError, "name"> = { name: "CounterexampleError" };
    expect(() => readCounterexample("{")).toThrow(expect.objectContaining(error));
  });
});
