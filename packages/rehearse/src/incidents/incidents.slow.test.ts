import { describe, expect, it } from "vitest";
import { formatRun } from "../format.ts";
import { readHandbookRunbook } from "../runbook/read-runbook.ts";
import { runRunbook } from "../runbook/run-runbook.ts";
import { listMissingPackages } from "../sandbox/programs.ts";
import { findSeed, listProblems, runControl } from "../testing/control.ts";
import { loadControls, readResult } from "../testing/results.ts";
import { incidents } from "./index.ts";

// The checkout incident has its own file, because a busy machine can leave it without a verdict.
const cases = await Promise.all(
  incidents
    .filter(({ name }) => name !== "checkout")
    .map(async (incident) => ({ incident, controls: await loadControls(incident) })),
);

for (const { incident, controls } of cases) {
  const missing = listMissingPackages(incident.programs).join(", ");
  const title = missing === "" ? incident.name : `${incident.name} (Install ${missing})`;

  describe.skipIf(missing !== "")(title, { concurrent: true, timeout: 600_000 }, () => {
    it.for(incident.complications)("the runbook does what its page says about $name", async ({ name }) => {
      const run = await runRunbook(incident, readHandbookRunbook(incident), findSeed(incident, name));
      const { stoppedAt } = readResult(incident).complications.find((stored) => stored.name === name)!;
      expect({ verdict: run.verdict, stoppedAt: run.stop?.title }, formatRun(run, true)).toEqual({
        verdict: "passed",
        stoppedAt,
      });
    });

    it.for(controls)("$name fails exactly these checks: $fails", async (control) => {
      const { checks, output } = await runControl(incident, control, findSeed(incident, control.complication));
      const evidence = [output, ...checks.map(({ name, saw }) => `${name}: ${saw}`)].join("\n");
      expect(listProblems(checks), evidence).toEqual(control.fails);
    });
  });
}
