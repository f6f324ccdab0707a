import { systems } from "@fieldbook/systems";
import { expect, test } from "vitest";
import { runChunk } from "../campaign.ts";
import { claim, holds, violated } from "../claim.ts";
import { findExperiment } from "../experiments/index.ts";
import { judge, wantedProperties } from "../judge.ts";

const raft = findExperiment("raft");

test("every system is an experiment that claims can use", () => {
  for (const { id, mutants } of systems) {
    const { parameters, properties, metrics } = findExperiment(id);
    // Chapters quote both by name.
    expect(Object.keys(metrics).filter((name) => Object.hasOwn(parameters, name))).toEqual([]);
    const parameter = parameters["mistake"]!;
    expect(parameter.kind === "choice" && parameter.options.map(({ value }) => value)).toEqual([
      "none",
      ...mutants.map((mutant) => mutant.id),
    ]);
    expect(Object.keys(properties)).not.toHaveLength(0);
  }
});

test("a claim holds for the correct system and fails for the mutant", () => {
  const oneLeader = claim({
    id: "one-leader",
    description: "Each Raft term has one leader.",
    experiment: raft,
    parameters: { nodes: 5, spares: 0 },
    expect: holds("election-safety", { seeds: 50 }),
    control: {
      label: "Half the votes win",
      description: "Two leaders are elected in the same term.",
      parameters: { nodes: 4, spares: 0, mistake: "half-elects" },
      expect: violated("election-safety", { seeds: 50 }),
    },
    knobs: ["mistake"],
    sources: [],
    leavesOut: raft.leavesOut,
    breaksWhen: "",
  });
  for (const side of [oneLeader, oneLeader.control]) {
    const tally = runChunk(raft, side.parameters, 1, side.expect.seeds, wantedProperties(side.expect));
    expect(judge(raft, side.expect, tally)).toMatchObject({ met: true });
  }
});

test("a run continues after a step violation, and is the same whichever properties are checked", () => {
  const values = { mistake: "half-elects" };
  const all = raft.run(values, 1);
  const single = raft.run(values, 1, ["linearizable"]);
  expect(all.verdicts["as-the-protocol-says"]?.verdict).toBe("violated");
  expect(single.verdicts).toEqual({ linearizable: all.verdicts["linearizable"] });
  expect(single.traceHash).toBe(all.traceHash);
  expect(single.metrics).toEqual(all.metrics);
});

test("a selected fault kind appears in every run, and no other kind does", () => {
  for (let seed = 1; seed <= 20; seed += 1) {
    const diagram = raft.picture({ faults: "pause", nodes: 3 }, seed, undefined, "linearizable");
    if (diagram.kind !== "space-time") throw new Error(diagram.kind);
    const kinds = new Set(diagram.faults!.map(({ kind }) => kind));
    expect([...kinds].filter((kind) => kind !== "pause" && kind !== "crash")).toEqual([]);
  }
});
