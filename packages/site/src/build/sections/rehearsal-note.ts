/** The notes in a rehearsed runbook: each step's output, the result, and the offer to rehearse it. */
import { findTestStatus } from "@fieldbook/content";
import type { Chapter, RenderOptions } from "@fieldbook/content";
import type { Rehearsal, RehearsalResult } from "@fieldbook/content/rehearsals";
import { rehearsalText as text } from "../../shared/i18n/rehearsal-text.ts";
import { getRehearsalCommand, getRehearsals } from "../data/rehearsals.ts";
import { escapeHtml } from "../html.ts";
import { renderCopyButton } from "./code-note.ts";

const maxLines = 16;
const edgeLines = 6;
const maxColumns = 240;

/** Shortens a long output to its start, its end, and the first line with each phrase that the step expects. */
export function trimOutput(output: string, expected: readonly string[]): string {
  const lines = output.trimEnd().split("\n");
  const expectedLines = new Set(expected.map((phrase) => lines.findIndex((line) => line.includes(phrase))));
  const isShown = (index: number): boolean =>
    lines.length <= maxLines || index < edgeLines || index >= lines.length - edgeLines || expectedLines.has(index);
  const shown: string[] = [];
  let gap: string[] = [];
  for (const [index, line] of lines.entries()) {
    const short = line.length > maxColumns && !expectedLines.has(index) ? `${line.slice(0, maxColumns)}…` : line;
    if (isShown(index)) {
      shown.push(...(gap.length > 1 ? [text.omitted(gap.length)] : gap), short);
      gap = [];
    } else gap.push(short);
  }
  return shown.join("\n");
}

export function renderOutput(
  { typed, text: output }: RehearsalResult["outputs"][number],
  expected: readonly string[],
): string {
  if (output.trim() === "") return "";
  const input = typed.map((line) => `<kbd>${escapeHtml(line)}</kbd>`).join(", ");
  return `<figure class="runbook-output"><figcaption>${text.example}${input === "" ? "" : `, ${text.typed} ${input}`}</figcaption><pre><samp>${escapeHtml(trimOutput(output, expected))}</samp></pre></figure>`;
}

function describeOutcome({ complications }: RehearsalResult): string {
  const restored = complications.filter(({ stoppedAt }) => stoppedAt === undefined);
  return text.outcome(restored.length, complications.length);
}

const describeRun = (result: RehearsalResult): string => text.ranOn(result.on, result.with.join(", "));

const describeSubject = ({ isWorkedSolution }: RehearsalResult): string =>
  isWorkedSolution ? `${text.solution} ` : "";

function describeResult(rehearsal: Rehearsal): string {
  const result = rehearsal.result ?? rehearsal.solutionResult;
  if (result === undefined) return text.notRun;
  return `${describeSubject(result)}${describeOutcome(result)} ${describeRun(result)}`;
}

const renderList = (title: string, items: readonly string[]): string =>
  items.length === 0 ? "" : `<p>${title}</p><ul>${items.map((item) => `<li>${item}</li>`).join("")}</ul>`;

function renderResult(result: RehearsalResult): string {
  const { complications, controls } = result;
  const restored = complications.flatMap(({ reveal, stoppedAt }) =>
    stoppedAt === undefined ? escapeHtml(reveal) : [],
  );
  const stopped = complications.flatMap(({ reveal, stoppedAt }) =>
    stoppedAt === undefined ? [] : escapeHtml(`${reveal} ${text.stoppedAt(stoppedAt)}`),
  );
  const wrongFixes = controls.map(
    ({ name, saw }) =>
      `<strong>${escapeHtml(name.charAt(0).toUpperCase() + name.slice(1))}:</strong> ${escapeHtml(saw)}`,
  );
  return `<p>${describeSubject(result)}<strong>${describeOutcome(result)}</strong> ${escapeHtml(describeRun(result))}</p>
<details><summary>${text.spoilers}</summary>${renderList(text.restored, restored)}${renderList(text.stopped, stopped)}${renderList(text.wrongFixes, wrongFixes)}</details>`;
}

function renderOffer(rehearsal: Rehearsal): string {
  const id = `${rehearsal.basisId}-rehearse`;
  return `<div class="rehearsal-offer" id="${id}"><p><strong>${text.offerTitle}</strong> ${text.offer} ${text.needsLinux} <a href="/docs/guides/rehearse/">${text.guide}</a></p>
<p class="rehearsal-command"><code id="${id}-command">${escapeHtml(getRehearsalCommand(rehearsal))}</code> ${renderCopyButton(`${id}-command`)}</p></div>`;
}

function renderBasisNote(rehearsal: Rehearsal, medium: "page" | "paper"): string {
  const { exists } = rehearsal;
  const result = rehearsal.result ?? rehearsal.solutionResult;
  if (medium === "paper") {
    const offer = exists ? ` ${text.command(`<code>${escapeHtml(getRehearsalCommand(rehearsal))}</code>`)}` : "";
    return `<span>${escapeHtml(describeResult(rehearsal))}${offer}</span>`;
  }
  const outcome = result === undefined ? `<p class="runbook-warning">${text.notRun}</p>` : renderResult(result);
  return `<div class="rehearsal">${outcome}${exists ? renderOffer(rehearsal) : ""}</div>`;
}

/** An edition's own test speaks for its runbook. Ours could only contradict it, as in "Not run" below "Passed." */
const listRehearsals = (chapter: Chapter): readonly Rehearsal[] =>
  getRehearsals(chapter).filter(({ basisId }) => findTestStatus(chapter, basisId) === undefined);

/** A company's own page already has its own values. */
const isSettingsBlock = (blockId: string, chapter: Chapter): boolean =>
  chapter.isEditionPage !== true &&
  listRehearsals(chapter).some(({ settings }) => settings.some((block) => block.blockId === blockId));

const findByBasis = (blockId: string, chapter: Chapter): Rehearsal | undefined =>
  listRehearsals(chapter).find(({ basisId }) => basisId === blockId);

/** @param medium "paper" omits the outputs, and gives the result in one line */
export const createRehearsalNoteRenderer =
  (medium: "page" | "paper"): NonNullable<RenderOptions["renderRehearsalNote"]> =>
  (blockId, chapter) => {
    const rehearsal = findByBasis(blockId, chapter);
    if (rehearsal !== undefined) return renderBasisNote(rehearsal, medium);
    if (isSettingsBlock(blockId, chapter)) return `<span class="runbook-warning">${text.settings}</span>`;
    if (medium === "paper") return "";
    const outputs = listRehearsals(chapter).flatMap(({ steps, result }) =>
      steps.flatMap((step, index) =>
        result !== undefined && step.blockId === blockId ? renderOutput(result.outputs[index]!, step.expected) : [],
      ),
    );
    // A section with two `::runbook` lines would repeat each output.
    return [...new Set(outputs)].join("");
  };

/** Returns the line of Markdown that follows a block of a rehearsed runbook, or an empty string. */
export function formatRehearsalNote(blockId: string, chapter: Chapter): string {
  if (isSettingsBlock(blockId, chapter)) return `**Settings block:** ${text.settings}`;
  const rehearsal = findByBasis(blockId, chapter);
  if (rehearsal === undefined) return "";
  const offer = rehearsal.exists ? ` ${text.command(`\`${getRehearsalCommand(rehearsal)}\``)}` : "";
  return `**Rehearsal:** ${describeResult(rehearsal)}${offer}`;
}
