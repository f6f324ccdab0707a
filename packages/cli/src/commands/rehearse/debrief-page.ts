import { formatElapsed } from "@fieldbook/content/runbook-steps";
import type { TimelineCommand } from "@fieldbook/content/runbook-steps";
import { pluralize } from "@fieldbook/kernel/internal";
import { toPrintable } from "@fieldbook/kernel/printable";
import { unitWarningsHeading } from "@fieldbook/rehearse";
import type { Debrief, Failure, GradedCheck, Verdict } from "@fieldbook/rehearse";
import { drawTimeline, Markup, markup, readDebriefStyles, renderRichText } from "@fieldbook/site/book-text";
import { createHash } from "node:crypto";
import { stripVTControlCharacters } from "node:util";

const tones: Readonly<Record<Verdict, string>> = { passed: "tone-ok", failed: "tone-bad", unknown: "tone-retry" };

const renderCode = (text: string): Markup =>
  markup`<pre>${stripVTControlCharacters(text).replaceAll(/[^\n\t]+/gu, toPrintable)}</pre>`;

const renderSection = (text: string, richText: Debrief["richAlert"]): Markup =>
  richText === undefined ? markup`<p>${text}</p>` : markup`${renderRichText(richText)}`;

const renderChecks = (checks: readonly GradedCheck[]): Markup =>
  markup`<ul>${checks.map(({ name, label = name, saw }) => markup`<li><b>${label}:</b> ${saw}</li>`)}</ul>`;

const renderFailure = ({
  checks,
  diagnosis,
  clue,
  fix,
  commands,
  step,
}: Failure): Markup => markup`<div class="failure">
${checks.map(({ name, label = name, saw, consequence }) => markup`<p><b>✕ ${label}: ${saw}</b><br>${consequence}</p>`)}
${diagnosis !== undefined && markup`<p>${diagnosis}</p>`}
${clue !== undefined && markup`<p><b>Clue:</b> ${clue}</p>`}
${fix !== undefined && markup`<p><b>Fix:</b> ${fix}</p>`}
${commands.length > 0 && renderCode(commands.join("\n"))}
${step && markup`<p class="muted">See step ${step.number} of the runbook, “${step.title}.”</p>`}</div>`;

const renderGrade = ({ verdict, headline, failures, unknown, passed }: Debrief): Markup =>
  markup`<p class="verdict ${tones[verdict]}">${headline}</p>
${failures.map(renderFailure)}
${unknown.length > 0 && markup`<p>These couldn’t be checked:</p>${renderChecks(unknown)}`}
${passed.length > 0 && markup`<details><summary>${pluralize(passed.length, "check")} passed</summary>${renderChecks(passed)}</details>`}`;

/** Each item gives its own number, since the chart numbers the commands and not the events between them. */
const renderCommand = ({ at, text, output = "" }: TimelineCommand, index: number): Markup =>
  markup`<li value="${index + 1}"><div><span class="muted">${formatElapsed(at)}</span>${renderCode(text)}
${output.trim() !== "" && markup`<details><summary>Output</summary>${renderCode(output)}</details>`}</div></li>`;

function renderCommands({ timeline: { commands }, events }: Debrief): Markup | false {
  const entries = [
    ...commands.map((command, index) => ({ at: command.at, item: renderCommand(command, index) })),
    ...events.map(({ at, text }) => ({
      at,
      item: markup`<li class="event"><div><span class="muted">${formatElapsed(at)}</span><p><b>${text}.</b></p></div></li>`,
    })),
  ];
  const items = entries.toSorted((a, b) => a.at - b.at).map(({ item }) => item);
  return commands.length > 0 && markup`<ol class="commands">${items}</ol>`;
}

const renderTakeaway = ({ takeaway }: Debrief): Markup | false =>
  takeaway !== undefined &&
  markup`${takeaway.clue !== undefined && markup`<p><b>The clue:</b> ${takeaway.clue}</p>`}
${takeaway.rule !== undefined && markup`<p><b>At work:</b> ${takeaway.rule}</p>`}
<p>To read the lesson:</p>${renderCode(takeaway.lessonCommand)}`;

/** Renders a self-contained page that runs no script and loads nothing. */
export function renderDebriefPage(debrief: Debrief): string {
  const { unitWarnings = [] } = debrief;
  const { incident, summary, alert, timeline, recovery, changes, whatHappened, replayCommand, runbookCommand } =
    debrief;
  const styles = readDebriefStyles();
  const stylesHash = createHash("sha256").update(styles).digest("base64");
  return markup`<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; font-src data:; style-src 'sha256-${stylesHash}'">
<title>Debrief: ${summary}</title>
<style>${new Markup(styles)}</style>
<main>
<div class="muted">Fieldbook · Rehearsal debrief · ${incident}</div>
<h1>${summary}</h1>
<h2 class="muted">The alert</h2>
${renderSection(alert, debrief.richAlert)}
${renderGrade(debrief)}
${debrief.unchecked !== undefined && markup`<p>${debrief.unchecked}</p>`}
${unitWarnings.length > 0 && markup`<p>${unitWarningsHeading}</p><ul>${unitWarnings.map((warning) => markup`<li>${warning}</li>`)}</ul>`}
${changes.length > 0 && markup`<p>The grade doesn’t say whether these changes are safe, so review them:</p><ul>${changes.map((change) => markup`<li>${change}</li>`)}</ul>`}
${whatHappened !== undefined && markup`<h2>What happened</h2>${renderSection(whatHappened, debrief.richWhatHappened)}`}
${renderTakeaway(debrief)}
<h2>Timeline</h2>
${drawTimeline(timeline, recovery)}
${renderCommands(debrief)}
<h2>Try it again</h2>
${renderCode(replayCommand)}
${runbookCommand !== undefined && markup`<p>To read the runbook:</p>${renderCode(runbookCommand)}`}
</main>
</html>
`.toString();
}
