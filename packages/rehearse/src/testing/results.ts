import { bookDir } from "@fieldbook/book/dir";
import { computeStepsDigest } from "@fieldbook/content/runbook-steps";
import type { RehearsalCard, RehearsalResult } from "@fieldbook/content/runbook-steps";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { GradedCheck } from "../grade/grade.ts";
import type { AnyIncident, Incident } from "../contract/incident.ts";
import { incidentsByDifficulty } from "../incidents/stock/index.ts";
import { readHandbookRunbook } from "../grade/runbook/read-runbook.ts";
import type { RunbookRun } from "../grade/runbook/run-runbook.ts";
import type { Control } from "./control.ts";

export const getResultFile = ({ name }: Incident): string => join(bookDir, "tried", "rehearsals", `${name}.json`);

export const readResult = (incident: Incident): RehearsalResult =>
  JSON.parse(readFileSync(getResultFile(incident), "utf8")) as RehearsalResult;

export const loadControls = async ({ name }: AnyIncident): Promise<readonly Control[]> =>
  ((await import(`./controls/${name}.ts`)) as { readonly controls: readonly Control[] }).controls;

/** Returns the parts of a card that don't come from a run. */
export const describeIncident = (incident: Incident): Omit<RehearsalCard, "timeline"> => ({
  summary: incident.summary,
  alert: incident.alert,
  difficulty: incident.difficulty,
  order: incidentsByDifficulty.indexOf(incident),
  variations: incident.complications.length,
});

/** Builds the result that a runbook's page shows, from one run for each complication. */
export function buildResult(
  incident: Incident,
  runs: readonly RunbookRun[],
  controls: readonly { readonly control: Control; readonly checks: readonly GradedCheck[] }[],
): RehearsalResult {
  const steps = readHandbookRunbook(incident);
  const restored = runs.filter(({ outcome }) => outcome === "restored");
  return {
    with: runs[0]!.versions,
    on: new Date().toISOString().slice(0, 10),
    of: computeStepsDigest(steps),
    ...(incident.workedSolution !== undefined && { isWorkedSolution: true }),
    card: { ...describeIncident(incident), timeline: { ...restored[0]!.timeline, commands: [] } },
    complications: runs.map(({ complication, reveal, stop }) => ({
      name: complication,
      reveal,
      ...(stop && { stoppedAt: stop.title }),
    })),
    controls: controls.flatMap(({ control, checks }) => {
      const failed = checks.filter(({ verdict }) => verdict === "failed");
      return failed.length === 0 ? [] : [{ name: control.name, saw: failed.map(({ saw }) => saw).join("; ") }];
    }),
    outputs: steps.map(({ title }, index) => {
      const step = restored.map((run) => run.steps[index]!).find(({ output }) => output !== undefined);
      if (step === undefined) throw new Error(`No complication of ${incident.name} runs "${title}" and then recovers.`);
      return { typed: step.typed, text: step.output! };
    }),
  };
}
