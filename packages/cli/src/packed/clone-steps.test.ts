import { expect, it } from "vitest";
import { formatCloneSteps } from "./clone-steps.ts";

it("clones the package's repository at its commit", () => {
  const steps = formatCloneSteps(["doctor"], "1.2.3+0123abcd", "https://git.example/fieldbook");
  expect(steps).toContain("git clone https://git.example/fieldbook ../fieldbook-1.2.3\n");
  expect(steps).toContain("--detach 0123abcd ");
  expect(steps).not.toContain("REPOSITORY");
});

it("falls back to a placeholder and the version's tag", () => {
  expect(formatCloneSteps(["doctor"], "1.2.3", "")).toMatch(/REPOSITORY is .*clone REPOSITORY .*--detach v1\.2\.3 /s);
});
