import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { copiesDefinition } from "../testing/copies.fixture.ts";
import { defineSystem } from "../system/define-system.ts";
import type { SystemRun } from "../system/define-system.ts";
import { planScene } from "../plans/plan-scene.ts";
import { runSystem } from "../system/run-system.ts";
import { stopAtFirstDeviation } from "../shrink/shrink.ts";
import { shrinkSmallest } from "../shrink/smallest.ts";

const replicatesFirst: (typeof copiesDefinition.properties)[number] = {
  id: "replicates-first",
  kind: "step",
  description: "A write is only acknowledged once the replica has it.",
  watch:
    () =>
    ({ name }, _nodes, _time, message, event) => {
      const isEarly = message?.body.type === "write" && event!.sent.some(({ body }) => body.type === "write_ok");
      return isEarly ? `${name} acknowledges a write before the replica has it.` : undefined;
    },
};
const copies = defineSystem({ ...copiesDefinition, properties: [replicatesFirst, ...copiesDefinition.properties] });
const mutant = "acks-early";

const findFirstRun = (predicate: (run: SystemRun) => boolean): SystemRun => {
  for (let seed = 1; seed <= 1_000; seed += 1) {
    const run = runSystem(copies, { mutant, seed });
    if (predicate(run)) return run;
  }
  throw new Error("No run matches the predicate.");
};
const deviationOnly = findFirstRun(({ property }) => property === "replicates-first");
const withViolation = findFirstRun(({ property, step }) => property === "linearizable" && step !== undefined);

it("continues past a protocol deviation and reports the resulting violation", () => {
  expect(withViolation).toMatchObject({ verdict: "violated", step: { property: "replicates-first" } });
  expect(withViolation.run.endedAt).toBeGreaterThan(withViolation.step!.at);
  expect(withViolation.run.alarm).toBeUndefined();
});

it("reports the first deviation if no outcome is violated", () => {
  expect(deviationOnly).toMatchObject({ verdict: "violated", message: deviationOnly.step!.message });
});

it("stops at the deviation for a plan saved by an older version", () => {
  const { run, property } = copies.run(stopAtFirstDeviation(withViolation.plan), withViolation.seed);
  expect([property, run.ended, run.endedAt]).toEqual(["replicates-first", "alarm", withViolation.step!.at]);
});

it("searches for the resulting violation when it shrinks a deviation", () => {
  const { result, events } = shrinkSmallest(copies, { mutant }, deviationOnly);
  expect(result.property).toBe("linearizable");
  expect(events).toBeLessThan(20);
});

it("shrinks to the same result when a setting is explicitly undefined", () => {
  const withUndefined = { mutant, nodes: undefined, faults: undefined, schedule: undefined };
  const [explicit, implicit] = [withUndefined, { mutant }].map(
    (settings) => shrinkSmallest(copies, settings, deviationOnly).result,
  );
  expect(explicit!.run.traceHash).toBe(implicit!.run.traceHash);
});

it("treats a property as an outcome unless it's declared as a step", () => {
  const kinds = Object.fromEntries(copies.properties.map(({ id, kind }) => [id, kind]));
  expect(kinds).toMatchObject({ "replicates-first": "step", linearizable: "outcome", recovers: "outcome" });
});

describe("a run that ends with messages in flight", () => {
  const isReplicated: (typeof copiesDefinition.properties)[number] = {
    id: "is-replicated",
    description: "n2 has the same value as n1.",
    judge: ({ nodes: [first, second] }) =>
      first!.state.value === second!.state.value
        ? { verdict: "holds", message: "" }
        : { verdict: "violated", message: "n2 is missing a value." },
  };
  const forwardsForever: NonNullable<typeof copiesDefinition.mutants>[number] = {
    id: "forwards-forever",
    description: "Updates are forwarded forever.",
    seen: "nowhere",
    node: (correct) => ({
      ...correct,
      on: { ...correct.on, copy: (_state, { body }, ctx) => ctx.send(ctx.self === "n2" ? "n3" : "n2", body) },
    }),
  };
  const system = defineSystem({ ...copiesDefinition, properties: [isReplicated], mutants: [forwardsForever] });
  // The write arrives at 5 ms, its copy at 10 ms, and the client's reply at 20 ms.
  const scene = { nodes: 3, calls: [{ at: 0, f: "write" }], until: milliseconds(7), calm: true } as const;

  it("is checked after they're delivered", () => {
    const { verdict, run } = system.run(planScene(system, scene), 1);
    expect([verdict, run.endedAt]).toEqual(["holds", milliseconds(20)]);
  });

  it("reports the in-flight messages if they never stop", () => {
    const { verdict, message } = system.run(planScene(system, scene, forwardsForever.id), 1);
    expect(verdict).toBe("violated");
    expect(message).toMatch(/^n2 is missing a value\. Still in flight: “copy” from n\d to n\d\.$/);
  });
});
