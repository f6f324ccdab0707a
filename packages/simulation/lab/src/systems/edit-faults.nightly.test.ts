import { faultKinds, planScene, shrink, untilTheEnd } from "@fieldbook/engine";
import type { Fault, SystemRun } from "@fieldbook/engine";
import { constant, milliseconds } from "@fieldbook/kernel";
import { findSystem, systems } from "@fieldbook/systems";
import { describe, expect, it } from "vitest";
import { compareRuns } from "./compare-runs.ts";
import { addedFault, editableFaults, faultChoices, runEdited, withFaults } from "./edit-faults.ts";
import { huntMutant } from "./mutant-search.ts";

const seed = 3;
const raft = findSystem("raft");
const randomPlan = raft.plan({}, seed);
const originalFaults = editableFaults(randomPlan).map((index) => randomPlan.faults[index]!);
const recordRun = (plan: typeof randomPlan): SystemRun => raft.run(plan, seed, { record: true });

describe("editing a run's faults", () => {
  it.each(systems.map((system) => [system.id, system] as const))(
    "leaves a run of %s unchanged if there are no edits",
    (_id, system) => {
      const plan = system.plan({}, seed);
      const same = withFaults(
        plan,
        editableFaults(plan).map((index) => plan.faults[index]!),
      );
      expect(system.run(same, seed).run.traceHash).toBe(system.run(plan, seed).run.traceHash);
    },
  );

  it.each(systems.map((system) => [system.id, system] as const))(
    "%s survives each fault kind it's designed for, when added to a fault-free run",
    (_id, system) => {
      for (const faultFreeSeed of [1, 2, 3]) {
        const plan = system.plan({ faults: "calm" }, faultFreeSeed);
        for (const { kind, survived } of faultChoices(system)) {
          if (!survived) continue;
          const { verdict, property, message } = system.run(
            withFaults(plan, [addedFault(kind, plan, "n1")]),
            faultFreeSeed,
          );
          expect([kind, verdict, `${property} ${message}`]).not.toContain("violated");
        }
      }
    },
  );

  it("preserves permanent faults, and doesn't offer them for editing", () => {
    const paxos = findSystem("multi-paxos");
    const plans = [1, 2, 3, 4, 5, 6, 7, 8].map((number) => paxos.plan({}, number));
    const permanent = plans.find(({ core, nodes }) => core.length < nodes)!;
    const offered = editableFaults(permanent).map((index) => permanent.faults[index]!);
    expect(offered.every(({ until }) => until <= permanent.healedAt)).toBe(true);
    const bare = withFaults(permanent, []);
    expect(bare.faults).toHaveLength(permanent.nodes - permanent.core.length);
    expect(bare.faults.every(({ at }) => at === permanent.healedAt)).toBe(true);
  });

  it("clips a fault to the fault window and keeps its end after its start", () => {
    const { healedAt } = randomPlan;
    const crash = (at: number, until: number): Fault => ({ kind: "crash", at, until, node: "n1" });
    const edited = withFaults(randomPlan, [
      crash(-5, healedAt * 2),
      crash(healedAt + 7, healedAt + 9),
      crash(10.4, 10.2),
    ]);
    expect(edited.faults.slice(0, 3).map(({ at, until }) => [at, until])).toEqual([
      [0, healedAt],
      [healedAt - 1, healedAt],
      [10, 11],
    ]);
  });

  it("doesn't clip a fault that lasts until the end of the run", () => {
    const plan = planScene(raft, raft.counterexamples["stale-leaders-are-awaited"]!);
    const [first, ...others] = plan.faults;
    expect(others.every(({ until }) => until > plan.until)).toBe(true);
    expect(withFaults(plan, others).faults).toEqual(others);
    expect(withFaults(plan, [first!]).faults).toEqual([first]);
  });

  it("only changes the plan's faults", () => {
    const { faults: _, ...rest } = withFaults(randomPlan, []);
    const { faults: __, ...before } = randomPlan;
    expect(rest).toEqual(before);
  });
});

describe("an added fault", () => {
  const choices = faultChoices(raft);
  const base = recordRun(randomPlan);
  const runs = new Map<string, SystemRun>();
  const recordWith = (fault: Fault): SystemRun => {
    if (!runs.has(fault.kind)) runs.set(fault.kind, recordRun(withFaults(randomPlan, [...originalFaults, fault])));
    return runs.get(fault.kind)!;
  };

  it("can be of any kind, or one of the system's operator commands", () => {
    const kinds = [...choices.map(({ kind }) => kind), "operator", "poison-message"].toSorted();
    expect(kinds).toEqual(Object.values(faultKinds).flat().toSorted());
    expect(() => addedFault("operator", randomPlan, "n1")).toThrow("The system defines");
  });

  it("reports whether the system is designed to tolerate it", () => {
    for (const { kind, survived } of choices) expect(survived, kind).toBe(raft.survives.includes(kind));
  });

  it.each(choices.map(({ kind }) => kind))("of kind %s doesn't change earlier events", (kind) => {
    const fault = addedFault(kind, randomPlan, "n2");
    const edited = recordWith(fault);
    const difference = compareRuns(base.run, edited.run);
    // A fault may have no effect. For example, a lost sync only matters if a crash follows.
    if (difference !== undefined) expect(difference.at).toBeGreaterThanOrEqual(fault.at);
    expect(edited.plan.faults).toContainEqual(fault);
  });

  it.each(["crash", "partition", "isolation", "delay", "clogging", "upgrade"] as const)(
    "of kind %s changes the run",
    (kind) => {
      const fault = addedFault(kind, randomPlan, "n2");
      const edited = recordWith(fault);
      expect(compareRuns(base.run, edited.run)).toBeDefined();
    },
  );
});

describe("a counterexample with edited faults", () => {
  const commit = findSystem("two-phase-commit");
  const { found } = huntMutant(commit, "vote-not-durable", () => true);
  const { plan, seed: failingSeed, run } = shrink(commit, found!).result;
  const editable = editableFaults(plan).map((index) => plan.faults[index]!);

  it("applies link faults to messages with scripted delivery times", () => {
    const { until } = plan;
    const late = { kind: "delay", at: 0, until, by: constant(milliseconds(1)) } as const;
    const delayed = runEdited(commit, withFaults(plan, [...editable, late]), failingSeed);
    const [before, after] = [run, delayed.run].map(({ history }) => history[0]!.calledAt);
    expect(after).toBe(before);
    expect(delayed.run.traceHash).not.toBe(run.traceHash);
  });

  it("is the same run if nothing changed", () => {
    expect(editable.map(({ kind }) => kind)).toEqual(["crash"]);
    expect(runEdited(commit, withFaults(plan, editable), failingSeed).run.traceHash).toBe(run.traceHash);
  });

  it("continues past the original failure if it's gone, and finds a later one", () => {
    const withoutFaults = runEdited(commit, withFaults(plan, []), failingSeed);
    expect(withoutFaults.verdict).toBe("holds");
    expect(withoutFaults.plan.until).toBe(untilTheEnd(plan).until);
    expect(withoutFaults.plan.until).toBeGreaterThan(plan.until);
    const later = editable.map((fault) => ({ ...fault, at: fault.at + 2_000, until: fault.until + 2_000 }));
    const moved = withFaults(plan, later);
    expect(commit.run(moved, failingSeed).verdict).toBe("holds");
    expect(runEdited(commit, moved, failingSeed).verdict).toBe("violated");
  });
});
