import { parseIncidentFile } from "@fieldbook/content/incident-file";
import { expect, it } from "vitest";
import { createFileIncident } from "../file-incident/file-incident.ts";
import { withFault } from "../file-incident/play.fixture.ts";
import { Game } from "../play/game.ts";
import { listMissingPackages } from "../sandbox/programs.ts";
import { parseRunbook } from "./read-runbook.ts";
import { runRunbook } from "./run-runbook.ts";

const canRun = process.platform === "linux" && listMissingPackages(["postgres", "pgbouncer"]).length === 0;

const fault = withFault('psql -c "BEGIN; LOCK orders; SELECT pg_sleep(25); COMMIT" > /tmp/job.log 2>&1 &');

it.skipIf(!canRun)("doesn't pass a player who only outlasts the fault", { timeout: 400_000 }, async (context) => {
  const game = await Game.start(createFileIncident(parseIncidentFile(fault, "ours.md")), 0, { getWidth: () => 80 });
  context.onTestFinished(() => game.stop());
  await game.type("ls /srv");
  await game.type("sleep 20");
  const { checks } = await game.grade();
  expect(checks.at(-1)).toMatchObject({ name: "control", verdict: "unknown" });
  expect(checks.at(-1)!.saw).toContain("ends by itself");
});

it.skipIf(!canRun)("doesn't pass a runbook that only outlasts the fault", { timeout: 400_000 }, async () => {
  const incident = createFileIncident(parseIncidentFile(fault, "ours.md"));
  const run = await runRunbook(incident, parseRunbook(incident, "~~~sh\nsleep 20\n~~~", "wait.md"), 0);
  expect([run.verdict, run.checks.at(-1)!.saw]).toEqual(["unknown", expect.stringContaining("ends by itself")]);
});
