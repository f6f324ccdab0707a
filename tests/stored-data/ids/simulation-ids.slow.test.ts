import "@fieldbook/book/experiments";
import { replayCounterexample, runSystem, writeCounterexample } from "@fieldbook/engine";
import { experiments } from "@fieldbook/lab";
import { systems } from "@fieldbook/systems";
import { expect, it } from "vitest";
import { loadAllCommands } from "../../packages/cli/src/command-reference.ts";
import released from "./interface.json" with { type: "json" };

// Programs, scripts, and links written for any release keep working. The JSON file lists the names they can use.

const listMissing = (before: readonly string[], current: Iterable<string>): readonly string[] => {
  const available = new Set(current);
  return before.filter((name) => !available.has(name));
};

it.each(Object.entries(released.exports))("@fieldbook/%s keeps its released exports", async (name, names) => {
  const module = (await import(`@fieldbook/${name}`)) as Record<string, unknown>;
  expect(listMissing(names, Object.keys(module))).toEqual([]);
});

it.each(Object.entries(released.commands))("fieldbook %s accepts its released flags", async (path, flags) => {
  const { command } = (await loadAllCommands()).find((candidate) => candidate.path === path)!;
  // Renamed flags are hidden aliases, so they aren't in the help.
  const options = [...command.options, ...command.createHelp().visibleOptions(command)];
  expect(
    listMissing(
      flags,
      options.flatMap(({ long }) => long ?? []),
    ),
  ).toEqual([]);
});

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
      says: expect.stringContaining(`This version no longer checks "${dropped}"`) as string,
    });
  }
});
