import { systems } from "@fieldbook/systems";
import { expect, test } from "vitest";
import { plannedRun } from "./planned-run.ts";

const metadata = { id: "planned", title: "Planned", summary: "Planned." };

test.each(systems.map((system) => [system.id, system] as const))(
  "%s: each scripted run fails with its mutant and passes with the correct system",
  (_, system) => {
    const outcomes = system.properties.filter(({ kind }) => kind === "outcome").map(({ id }) => id);
    for (const [mutant, scene] of Object.entries(system.counterexamples)) {
      const experiment = plannedRun({ ...metadata, system, scene });
      const violated = (value: string): readonly string[] => {
        const { verdicts } = experiment.run({ mistake: value }, 1, outcomes);
        return outcomes.filter((id) => verdicts[id]?.verdict === "violated");
      };
      expect(violated(mutant), mutant).not.toEqual([]);
      expect(violated("none"), mutant).toEqual([]);
    }
  },
);

test("a scripted run is the same for every seed", () => {
  const system = systems.find(({ id }) => id === "raft")!;
  const experiment = plannedRun({ ...metadata, system, scene: system.counterexamples["vote-not-durable"]! });
  expect(experiment.run({}, 1).traceHash).toBe(experiment.run({}, 2).traceHash);
});
