import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { hasProgram, run } from "./programs.fixture.ts";

const docs = join(import.meta.dirname, "../../../../docs");
const runSample = (name: string, version: string, node = process.execPath) =>
  run(node, [join(docs, `examples/sim/${name}.test.mjs`)], { SHOP: version });

describe.skipIf(!hasProgram("postgres"))("the sample shop (needs postgres)", { timeout: 280_000 }, () => {
  it.each([
    ["checkout", "The card was charged 2 times."],
    ["stock", "The last item was sold twice."],
    ["lease", "The catalog lost"],
  ])("fails %s until it's fixed", (name, message) => {
    const [buggy, fixed] = [runSample(name, "buggy"), runSample(name, "fixed")];
    expect(buggy.output).toContain(message);
    expect(buggy.output).toContain("fails with 1 fault. It replays byte for byte.");
    expect([buggy.status, fixed.status], fixed.output).toEqual([1, 0]);
  });
});

it("prints the failure in the guide", () => {
  const [, quoted] = /```text\n(.*?)```/s.exec(readFileSync(join(docs, "guides/sim.md"), "utf8"))!;
  const { output } = runSample("checkout", "buggy");
  for (const line of quoted!.split("\n")) expect(output).toContain(line);
});

for (const node of ["node22", "node26"]) {
  it.skipIf(!hasProgram(node))(`finds the same bug on another version (needs ${node})`, () => {
    expect(runSample("checkout", "buggy", node).output).toContain("fails with 1 fault. It replays byte for byte.");
  });
}
