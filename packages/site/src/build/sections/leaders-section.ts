/** Fills briefs and decisions with the numbers from their runs. */
import { chapterUrl } from "@fieldbook/content";
import type { Chapter, LensBlock } from "@fieldbook/content";
import type { Comparison, Decision, RunSpec } from "@fieldbook/content/browser";
import { capitalize } from "@fieldbook/kernel/internal";
import { metricText, writeValue } from "@fieldbook/lab";
import { fitScale, renderScale } from "../../features/claim/bar-scale.ts";
import { calculateDecision, fillPlain } from "../../features/decision/calculate.ts";
import type { DecisionData } from "../../features/decision/decision-data.ts";
import { renderArithmetic, renderDecisionForm, renderDecisionTable } from "../../features/decision/decision-view.ts";
import { escapeMarkdown, formatOptions, formatTable } from "../../features/decision/memo.ts";
import { findFollowUp } from "../data/follow-ups.ts";
import { readRun } from "../data/leader-checks.ts";
import { getMeans, getNumericParameters, planRun } from "../data/leader-runs.ts";
import type { RunSource } from "../data/leader-runs.ts";
import { escapeHtml } from "../html.ts";

/** Links to the claim with this run's parameters, unless an edition hides the claim. */
function getRunUrl(spec: RunSpec, chapter: Chapter, source: RunSource): string | undefined {
  if (!chapter.claims.includes(spec.claim)) return undefined;
  const { values } = planRun(spec, source);
  const changed = Object.keys(spec.parameters).map((name) => [name, writeValue(values[name]!)]);
  const query = new URLSearchParams([["claim", spec.claim], ["side", spec.side], ...changed]);
  // The result is below this title. A scene comes first in its claim, and plays a different run.
  return `${chapterUrl(chapter.id)}?${query.toString()}#claim-${spec.claim}-says`;
}

const getFollowUpPath = ({ id }: Decision): string => `/summary/${id}/`;

const isWrittenByEdition = ({ override }: LensBlock, { isEditionPage }: Chapter): boolean =>
  isEditionPage === true || override !== undefined;

function buildDecisionData(box: LensBlock, decision: Decision, chapter: Chapter, source: RunSource): DecisionData {
  const { id, by, applies, inputs, dependsOn, answers, rows, options } = decision;
  const followUp = findFollowUp(decision, source);
  const [question = "", intro = "", leavesOut = ""] = box.blocks.map(({ text }) => text);
  const simulated = decision.simulated.map((number) => {
    const value = Number(readRun(number.of, number, source).toFixed(number.digits));
    return [number.name, { value, claim: number.claim, url: getRunUrl(number, chapter, source) }] as const;
  });
  const text = { path: chapterUrl(chapter.id), question, intro, leavesOut, checks: box.checks };
  return {
    id,
    by,
    applies,
    ...(isWrittenByEdition(box, chapter) && { isOwn: true }),
    followUp: followUp && { path: getFollowUpPath(followUp), question: followUp.question },
    inputs,
    dependsOn,
    let: decision.let,
    answers,
    rows,
    options,
    ...text,
    simulated: Object.fromEntries(simulated),
  };
}

/** Returns the decisions in these chapters, in order. */
export const listDecisions = (chapters: readonly Chapter[], source: RunSource): readonly DecisionData[] =>
  chapters.flatMap((chapter) =>
    chapter.blocks.flatMap((block) =>
      block.kind === "lens" && block.decision ? [buildDecisionData(block, block.decision, chapter, source)] : [],
    ),
  );

/** Like `listDecisions`, with each follow-up after its parent. */
export const listDecisionsWithFollowUps = (chapters: readonly Chapter[], source: RunSource): readonly DecisionData[] =>
  chapters.flatMap((chapter) =>
    chapter.blocks.flatMap((block) => {
      if (block.kind !== "lens" || block.decision === undefined) return [];
      const data = buildDecisionData(block, block.decision, chapter, source);
      const { followUp } = block.decision;
      if (followUp === undefined) return [data];
      const { question, intro, leavesOut } = followUp;
      const parent = { id: data.id, path: data.path, question: data.question };
      const page = { path: getFollowUpPath(followUp), parent, question, intro, leavesOut, checks: [] };
      return [data, { ...buildDecisionData(block, followUp, chapter, source), ...page }];
    }),
  );

function renderSources(decision: Decision, data: DecisionData, source: RunSource): string {
  const runs = new Map(decision.simulated.map((spec) => planRun(spec, source)).map((run) => [run.command, run]));
  const items = [...runs.values()].map((run) => {
    const means = getMeans(run);
    const results = Object.entries(run.claim.experiment.metrics).flatMap(([name, metric]) =>
      means[name] === undefined ? [] : [`${metric.label}: ${metricText(means[name], metric)}`],
    );
    return `<li>${escapeHtml(capitalize(results.join("; ")))}<br><code>${escapeHtml(run.command)}</code></li>`;
  });
  const arithmetic = renderArithmetic(data, calculateDecision(data, {}));
  return [
    items.length === 0
      ? ""
      : `<p><b>Simulated in a model, not measured on your system</b></p><ul>${items.join("")}</ul>`,
    arithmetic === "" ? "" : `<p><b>Arithmetic</b></p><ul class="decision-arithmetic">${arithmetic}</ul>`,
  ].join("");
}

export function renderDecision(box: LensBlock, chapter: Chapter, medium: "page" | "paper", source: RunSource) {
  const data = buildDecisionData(box, box.decision!, chapter, source);
  const options = (medium === "page" ? renderDecisionForm : renderDecisionTable)(data);
  return { options, sources: renderSources(box.decision!, data, source) };
}

/** Rounds a result, without rounding a small impact down to zero. */
function formatResult(value: number, digits: number): string {
  const step = 10 ** -digits;
  const format = (number: number): string =>
    number.toLocaleString("en", { minimumFractionDigits: digits, maximumFractionDigits: digits });
  return value > 0 && value < step / 2 ? `< ${format(step)}` : format(value);
}

const measureRuns = ({ runs, measures }: Comparison, source: RunSource) =>
  runs.map((run) => ({
    run,
    name: fillPlain(run.name, getNumericParameters(planRun(run, source))),
    results: measures.map(({ of, digits }) => {
      const value = Math.max(0, readRun(of, run, source));
      return { value, text: formatResult(value, digits) };
    }),
  }));

/** Renders a brief's picture: a table with a bar for each run and measure. Each number links to its run. */
export function renderComparison(comparison: Comparison, chapter: Chapter, source: RunSource): string {
  const { measures } = comparison;
  const measured = measureRuns(comparison, source);
  const scales = measures.map(({ outOf }, column) => {
    const longest = Math.max(...measured.map(({ results }) => results[column]!.value));
    return outOf !== undefined && longest <= outOf ? outOf : fitScale(longest);
  });
  const rows = measured.map(({ run, name, results }, row) => {
    const url = getRunUrl(run, chapter, source);
    const cells = results.map(({ value, text }, column) => {
      const max = scales[column]!;
      const scale = row === measured.length - 1 ? renderScale(max) : "";
      const number = url === undefined ? escapeHtml(text) : `<a href="${escapeHtml(url)}">${escapeHtml(text)}</a>`;
      const width = value === 0 ? 0 : (100 * value) / max;
      return `<td><b>${number}</b><span class="impact-bar"><i style="width: ${width.toFixed(1)}%"></i></span>${scale}</td>`;
    });
    return `<tr><th scope="row">${escapeHtml(name)}</th>${cells.join("")}</tr>`;
  });
  const header = measures.map(({ label }) => `<th scope="col">${escapeHtml(label)}</th>`).join("");
  return `<div class="comparison not-content"><p>A simulated example with numbers that we chose. It shows what can happen, not how often.</p><table><thead><tr><td></td>${header}</tr></thead><tbody>${rows.join("")}</tbody></table></div>`;
}

/** Formats a brief's picture or a decision's options as Markdown. Returns an empty string for any other box. */
export function formatLeadersNumbers(box: LensBlock, chapter: Chapter, source: RunSource): string {
  const { comparison, decision } = box;
  if (decision !== undefined) {
    const data = buildDecisionData(box, decision, chapter, source);
    const options = formatOptions(data, {});
    const legend = decision.simulated.length === 0 ? "" : "† Simulated. ";
    return `${options}\n\n${legend}Who decides: ${escapeMarkdown(decision.by)}.`;
  }
  if (comparison === undefined) return "";
  const rows = measureRuns(comparison, source).map(({ name, results }) => [name, ...results.map(({ text }) => text)]);
  const header = ["Simulated", ...comparison.measures.map(({ label }) => label)];
  return formatTable([header, ...rows].map((cells) => cells.map(escapeMarkdown)));
}
