import { selectVariation } from "@fieldbook/content/incident-file";
import type { AnyIncident, FileIncident, Incident } from "../contract/incident.ts";
import { getUserShell } from "../sandbox/machine.ts";
import { getComplication, getVariation, settingsFile } from "../grade/rehearsal.ts";
import { formatDocsCommand, nameStockSteps, solutionFile } from "../grade/runbook/read-runbook.ts";
import type { Advice } from "../contract/teaching.ts";
import { describeCause } from "./cause.ts";
import { maxWidth, wrap } from "../text/wrap.ts";
import { formatAdvice } from "./format-advice.ts";

function offerSteps(incident: Incident, seed: number): readonly Advice[] {
  const docs = formatDocsCommand(incident, getComplication(incident, seed).name);
  if (incident.workedSolution === undefined) {
    return [
      { text: "Open the runbook in another terminal, and paste its steps here:", commands: [docs] },
      { text: "Skip its settings block, which is already filled in:", commands: [`cat ${settingsFile}`] },
    ];
  }
  return [
    { text: "Read the worked solution, and paste its steps here:", commands: [`cat ${solutionFile}`] },
    {
      text: "In another terminal, you can run it on a fresh copy, or read the general steps that it follows:",
      commands: [`${getUserShell().command} ${incident.name} --runbook --seed ${seed} --verbose`, docs],
    },
  ];
}

/** A hint's screen, and a warning about what the one after it gives away. */
interface Hint {
  readonly body: string;
  readonly next: string;
}

function listFileHints(incident: FileIncident, seed: number, width: number): readonly Hint[] {
  const bodies = selectVariation(incident.file, seed).hints.map((hint) => formatAdvice(hint, width));
  return bodies.map((body, index) => ({ body, next: index === bodies.length - 1 ? "That's the last one." : "" }));
}

function listStockHints(incident: Incident, seed: number, width: number): readonly Hint[] {
  const { look, clue, fix, commands = [] } = getVariation(incident, seed);
  const format = (...parts: readonly Advice[]): string => parts.map((part) => formatAdvice(part, width)).join("\n\n");
  return [
    { body: format(look), next: "The next one explains how to read what you find, without the answer." },
    { body: format({ text: incident.howToRead }), next: "The next one gives away the cause." },
    {
      body: format({ text: `The cause: ${describeCause(incident, seed)}` }, { text: `The clue: ${clue}` }),
      next: "The next one gives away the fix.",
    },
    {
      body: format({ text: fix, commands }, incident.plan),
      next: `The next one points you to the whole ${nameStockSteps(incident)}.`,
    },
    { body: format(...offerSteps(incident, seed)), next: "That's the last one." },
  ];
}

/** Returns the screens that `hint` prints, in order. */
export function listHints(incident: AnyIncident, seed: number, width = maxWidth): readonly string[] {
  const hints =
    incident.file === undefined ? listStockHints(incident, seed, width) : listFileHints(incident, seed, width);
  if (hints.length === 0) return [wrap("This incident has no hints. Type help for the briefing.", width)];
  return hints.map(
    ({ body, next }, index) => `${body}\n\n${wrap(`Hint ${index + 1} of ${hints.length}. ${next}`, width)}`,
  );
}
