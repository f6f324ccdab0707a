// Lists the incidents with a person's progress, and suggests the next one.
import {
  containerAdvice,
  formatAptCommand,
  incidents,
  incidentsByDifficulty,
  listMissingPackages,
  packageNotes,
  wrap,
} from "@fieldbook/rehearse";
import type { Incident } from "@fieldbook/rehearse";
import type { ExitCode } from "../../command-line.ts";
import { getWidth, print } from "./print.ts";
import type { Output } from "./print.ts";
import type { Progress } from "./progress.ts";

const nameWidth = 15;

const formatPassed = (incident: Incident, progress: Progress): string =>
  `${progress.countPassed(incident)} of ${incident.complications.length} passed`;

/** Suggests the easiest of the incidents with the fewest passes, so that you meet them all before repeating one. */
function formatNext(progress: Progress): string {
  const [next] = incidentsByDifficulty
    .filter((incident) => progress.countPassed(incident) < incident.complications.length)
    .toSorted((a, b) => progress.countPassed(a) - progress.countPassed(b));
  return next === undefined
    ? "You've passed every variation. To test your own runbook, add --runbook FILE."
    : `Next:     fieldbook rehearse ${next.name}`;
}

/** Formats the last lines of a grade. They offer another variation of the same incident, if one is left. */
export function formatProgress(incident: Incident, progress: Progress): string {
  const hasMore = progress.countPassed(incident) < incident.complications.length;
  const next = hasMore ? `Next:     fieldbook rehearse ${incident.name}` : formatNext(progress);
  return `Progress: ${incident.name}, ${formatPassed(incident, progress)}\n${next}`;
}

/** Returns the lines that say what this machine still needs. */
export function formatSetup(platform: NodeJS.Platform, missing: readonly string[]): readonly string[] {
  // A command gets its own line, so that it can be copied.
  if (platform !== "linux") return ["", `A rehearsal needs Linux. ${containerAdvice.replace(" `", "\n`")}`];
  if (missing.length === 0) return [];
  const install = wrap(formatAptCommand(missing), 78, "  ").replaceAll("\n", " \\\n");
  return ["", "Some need more programs. On Debian or Ubuntu:", install, "", wrap(packageNotes, 80, "")];
}

export function listIncidents(progress: Progress, output: Output): ExitCode {
  const rows = incidents.map((incident) => ({
    name: incident.name,
    summary: incident.summary,
    runbook: incident.runbook,
    complications: incident.complications.length,
    missingPackages: listMissingPackages(incident.programs),
    difficulty: incident.difficulty,
    passed: progress.countPassed(incident),
  }));
  const lines = [
    ...incidentsByDifficulty.flatMap((incident) => [
      wrap(incident.summary, getWidth(output.terminal), incident.name.padEnd(nameWidth)),
      `${" ".repeat(nameWidth)}${incident.difficulty}, ${formatPassed(incident, progress)}`,
    ]),
    "",
    formatNext(progress),
    ...formatSetup(process.platform, [...new Set(rows.flatMap(({ missingPackages }) => missingPackages))]),
  ];
  print(output, { incidents: rows }, lines.join("\n"));
  return 0;
}
