import { systems } from "@fieldbook/systems";
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { expect, it } from "vitest";
import { experiments } from "../experiments/index.ts";
import { findModules } from "./experiment-module.ts";

it("finds each system's module, including its mutants, so pages can load it alone", async () => {
  const moduleOf = findModules();
  for (const system of systems) {
    const { path, isSystem } = moduleOf(system.id)!;
    // The quorum register has a dedicated experiment.
    if (!isSystem) continue;
    const exported = (await import(pathToFileURL(path).href)) as object;
    expect(Object.values(exported).find((item) => (item as Partial<typeof system>).id === system.id)).toBe(system);
  }
});

it("prefers a dedicated experiment to the system with the same ID", async () => {
  const moduleOf = findModules();
  const dedicated = experiments.filter(({ id }) => moduleOf(id)?.isSystem === false);
  expect(dedicated.map(({ id }) => id)).toContain("quorum-register");
  for (const experiment of dedicated) {
    const exported = (await import(pathToFileURL(moduleOf(experiment.id)!.path).href)) as object;
    expect(Object.values(exported)).toContain(experiment);
  }
});

it("throws if a built-in protocol has no mutants file", () => {
  const renameRaft = (path: string): string => readFileSync(path, "utf8").replace('  id: "raft",', '  id: "renamed",');
  expect(() => findModules(renameRaft)("renamed")).toThrow(/renamed-bugs\.ts is missing/);
});
