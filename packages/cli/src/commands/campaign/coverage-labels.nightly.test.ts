import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { runFieldbook } from "../../fieldbook.fixture.ts";
import { coverageLabels } from "./coverage-labels.ts";

it("only has display text for labels that a protocol uses", () => {
  const files = globSync(join(import.meta.dirname, "../../../../simulation/systems/src/**/*.ts"));
  const source = files.map((file) => readFileSync(file, "utf8")).join("\n");
  expect([...coverageLabels.keys()].filter((label) => !source.includes(`"${label}"`))).toEqual([]);
});

it("prints the display text, but keeps the released label in JSON", async () => {
  const args = ["campaign", "swim", "--runs", "4", "--threads", "1"];
  expect((await runFieldbook(...args)).out).toContain("✓ an indirect probe succeeded after a direct one failed: in ");
  expect((await runFieldbook(...args, "--json")).out).toContain('"others reached whom the prober could not"');
});
