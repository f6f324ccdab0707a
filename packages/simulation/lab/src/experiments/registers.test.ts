import { describe, expect, it } from "vitest";
import type { SpaceTimeDiagram } from "../visualization.ts";
import { causalRegisterExperiment, orderedRegisterExperiment } from "./local-registers.ts";
import { quorumRegisterExperiment } from "./quorum-register.ts";

/** A seed whose local reads are stale, so the history is sequentially consistent but not linearizable. */
const seed = 2;

const listHighlightedLabels = (diagram: SpaceTimeDiagram): string[] =>
  diagram.operations.filter(({ contradicts }) => contradicts).map(({ label }) => label);

const draw = (experiment: typeof orderedRegisterExperiment, property?: string): SpaceTimeDiagram =>
  experiment.picture({}, seed, undefined, property) as SpaceTimeDiagram;

describe("a register run's figure", () => {
  it("highlights the first violated property", () => {
    const diagram = draw(orderedRegisterExperiment);
    expect(listHighlightedLabels(diagram)).toEqual(["write 4", "read → null"]);
    expect(diagram.description).toContain(diagram.contradiction);
  });

  it("highlights the requested property, or nothing if it holds", () => {
    expect(listHighlightedLabels(draw(orderedRegisterExperiment, "linearizable"))).toEqual(["write 4", "read → null"]);
    const sequential = draw(orderedRegisterExperiment, "sequential");
    expect(listHighlightedLabels(sequential)).toEqual([]);
    expect(sequential.contradiction).toBeUndefined();
    expect(sequential.description).toContain("21 operations, 109 events, every property holds");
  });

  it("rejects a property that the experiment doesn't check", () => {
    expect(() => draw(quorumRegisterExperiment, "causal")).toThrow(
      'Experiment "quorum-register" has no property "causal".',
    );
  });
});

describe("the quorum register", () => {
  it("runs with a campaign's random faults if they're requested", () => {
    const run = (values: object) => quorumRegisterExperiment.run({ mistake: "read-quorum-too-small", ...values }, 1);
    expect(run({}).verdicts["recovers"]!.message).toBe("The run ended before the faults did.");
    expect(run({ faults: "any" }).verdicts["recovers"]!.message).toBe("Clients got replies again after the faults.");
    expect(() => run({ faults: "any", nodes: 5 })).toThrow("Random faults (faults) require 3 nodes; got 5.");
  });
});

describe("a single writer", () => {
  const collectWriters = (oneWriter: boolean): Set<number> => {
    const diagram = causalRegisterExperiment.picture({ oneWriter }, seed) as SpaceTimeDiagram;
    const writes = diagram.operations.filter(({ label }) => label.startsWith("write"));
    return new Set(writes.map(({ lane }) => lane));
  };

  it("sends all writes from the first client", () => {
    expect(collectWriters(false)).toEqual(new Set([0, 1, 2]));
    expect(collectWriters(true)).toEqual(new Set([0]));
  });
});
