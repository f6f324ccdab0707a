import "@fieldbook/book/experiments";
import { replayCounterexample, runSystem, writeCounterexample } from "@fieldbook/engine";
import { experiments } from "@fieldbook/lab";
import { systems } from "@fieldbook/systems";
import { expect, it } from "vitest";
import released from "./simulation-ids.json" with { type: "json" };

// The JSON file lists the IDs that links, editions, and saved runs from any release can hold.

const listMissing = (before: readonly string[], current: Iterable<string>): readonly string[] => {
  const available = new Set(current);
  return before.filter((name) => !available.has(name));
};

it("every experiment keeps its parameters, properties, and metrics, because links and editions refer to them", () => {
  for (const [id, { parameters, properties, metrics }] of Object.entries(released.experiments)) {
    const current = experiments.find((experiment) => experiment.id === id);
    expect(listMissing(parameters, Object.keys(current?.parameters ?? {})), id).toEqual([]);
    expect(listMissing(properties, Object.keys(current?.properties ?? {})), id).toEqual([]);
    expect(listMissing(metrics, Object.keys(current?.metrics ?? {})), id).toEqual([]);
  }
});

it("every system keeps its mutants and explains dropped properties, because counterexamples refer to them", () => {
  for (const [id, { properties, mutants }] of Object.entries(released.systems)) {
    const current = systems.find((system) => system.id === id)!;
    expect(
      listMissing(
        mutants,
        current.mutants.map((mutant) => mutant.id),
      ),
      id,
    ).toEqual([]);
    const propertyIds = current.properties.flatMap((property) => [property.id, ...(property.formerly ?? [])]);
    const [dropped] = listMissing(properties, propertyIds);
    if (dropped === undefined) continue;
    const saved = writeCounterexample(current, runSystem(current, { seed: 1, clients: 1 }), "");
    expect(replayCounterexample(current, { ...saved, property: dropped }, "")).toMatchObject({
      match: "same",
      message: expect.stringContaining(`This version no longer checks "${dropped}"`) as string,
    });
  }
});
