import type { Incident } from "../incident.ts";
import { getComplication, settingsFile } from "../rehearsal.ts";
import { formatDocsCommand, nameStockSteps, solutionFile } from "../runbook/read-runbook.ts";
import type { Advice } from "../teaching/teaching.ts";
import { formatBriefing } from "./briefing.ts";
import { describeCause } from "./cause.ts";
import { formatAdvice, maxWidth, wrap } from "./wrap.ts";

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
      commands: [`fieldbook rehearse ${incident.name} --runbook --seed ${seed} --verbose`, docs],
    },
  ];
}

/** Returns the screens that `hint` prints, in order. Each ends by saying what the next one gives away. */
export function listHints(incident: Incident, seed: number, width = maxWidth): readonly string[] {
  const { name } = getComplication(incident, seed);
  const { look, clue, fix, commands = [] } = incident.variations[name]!;
  const format = (...parts: readonly Advice[]): string => parts.map((part) => formatAdvice(part, width)).join("\n\n");
  const hints = [
    { body: formatBriefing(incident, width), next: "The next one says where to look, without the answer." },
    { body: format(look), next: "The next one gives away the cause." },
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
  return hints.map(
    ({ body, next }, index) => `${body}\n\n${wrap(`Hint ${index + 1} of ${hints.length}. ${next}`, width)}`,
  );
}
