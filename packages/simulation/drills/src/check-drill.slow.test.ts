import { describe, expect, it } from "vitest";
import { shopDrillYaml } from "./drill.fixture.ts";
import { checkDrill, describePlan, readDrill, countMatchingSeeds } from "./index.ts";

const secondMitigation =
  "  move: { name: Move to new disks, done: Moved to new disks, means: It takes longer., takes: 2 min, does: [{ end: fault, after: 2 min }], because: They had room. }\n";
const fairDrillYaml = shopDrillYaml.replace("  add:", `${secondMitigation}  add:`);

const listProblems = (text: string): readonly string[] =>
  checkDrill(readDrill(text, "shop.drill.yaml")).problems.map(({ message, hint }) => `${message} ${hint}`);

describe("checkDrill", () => {
  it("accepts a drill with two mitigations and a tempting action that doesn't help", () => {
    const drill = readDrill(fairDrillYaml, "shop.drill.yaml");
    const fairness = checkDrill(drill);
    expect(fairness.problems).toEqual([]);
    expect(describePlan(drill, fairness.results[0]!.plan)).toMatch(/^3:05 Clean up the disk/);
    expect(countMatchingSeeds(drill, fairness, 3)).toBe(3);
  });

  it.each([
    [
      "that can't be won",
      fairDrillYaml.replaceAll(/end: fault/g, "down: shop, for: 1 s"),
      "No action or pair of actions resolves the incident.",
    ],
    [
      "with a single way to win",
      shopDrillYaml,
      'Only "Clean up the disk" resolves the incident with less impact than waiting. Add a second mitigation',
    ],
    ["that resolves on its own", fairDrillYaml.replace("for: 30 min", "for: 3 min"), "Doing nothing has an impact of"],
    [
      "in which everything helps",
      fairDrillYaml.replace("add-instances: shop, instances: 1", "end: fault"),
      "Every action helps.",
    ],
    [
      "that wrongly marks waiting as correct",
      `${fairDrillYaml}waits: true\n`,
      "Waiting is marked as correct and has an impact of",
    ],
  ])("rejects a drill %s", (_, text, message) => {
    expect(listProblems(text).join("\n")).toContain(message);
  });
});
