import { formatClock, minute, selectNotableOutcomes, listPaletteVerbs, createPlayer, shuffle } from "@fieldbook/drills";
import type { Drill, DrillState, Move, Outcomes, Panel, Player, SpeculativeSimulation } from "@fieldbook/drills";
import type { Microseconds } from "@fieldbook/kernel";
import { markup } from "../../drawing/dashboard/markup.ts";
import type { Content, Markup } from "../../drawing/dashboard/markup.ts";
import { drawStaticServiceMap } from "../../drawing/dashboard/service-map.ts";
import { renderChanges } from "./changes-view.ts";
import { renderCompare } from "./compare-view.ts";
import { renderGraphs } from "./dashboards-view.ts";
import { renderOutcomes, renderExplanation } from "./debrief-view.ts";
import type { DrillData } from "./drill-data.ts";
import { describeTrace, renderLogs, renderTrace, sampleTraces, withoutRepeats } from "./logs-view.ts";
import { buildServiceMap } from "./map-view.ts";
import { renderCallsTable, renderInstancesTable, renderMetricsTable } from "./tables-view.ts";
import { getScope } from "./view-state.ts";

/** The console just after the page is acknowledged, as HTML. */
export interface Clues {
  /** Every panel as text and tables, which any e-reader can display. */
  readonly text: string;
  /** The service map and graphs, for the site. */
  readonly charts: string;
}

const list = (items: readonly Content[]): Markup => markup`<ul>${items.map((item) => markup`<li>${item}</li>`)}</ul>`;

const renderSection = (title: string, content: Content): Markup =>
  markup`<section class="oc-panel"><h3>${title}</h3>${content}</section>`;

const acknowledge: Move = { kind: "acknowledge" };

function renderDashboards(drill: Drill, { telemetry, changes, clock }: DrillState): Content {
  const trace = sampleTraces(telemetry.traces)[0]?.[1];
  const note = `These numbers cover the minute before ${clock}. Those in parentheses are from ${formatClock(drill, drill.baseline)}.`;
  const comparison = renderCompare(telemetry);
  const instances = telemetry.services.flatMap((service) => service.instances);
  return [
    renderSection("Dashboards", [markup`<p>${note}</p>`, renderMetricsTable(telemetry, drill.baseline)]),
    renderSection("Calls", renderCallsTable(telemetry.calls)),
    comparison && renderSection("Compare", comparison),
    renderSection("Instances", renderInstancesTable("all services", instances)),
    renderSection("Logs", renderLogs(drill, withoutRepeats(telemetry.logs, 1), false)),
    trace && renderSection("Trace", [markup`<p>${describeTrace(drill, trace)}</p>`, renderTrace(trace)]),
    renderSection("Change log", renderChanges(changes)),
  ];
}

const getReplyDelay = (panel: Panel): Microseconds => (panel.kind === "text" ? panel.comesAfter : 0);

/** Renders a document or a colleague's reply as it would look if it were the first thing the player opened. */
function renderMessage(panel: Panel, { play }: Player): Content {
  const waits = Array.from({ length: Math.ceil(getReplyDelay(panel) / minute) }, (): Move => ({ kind: "wait" }));
  const content = play([acknowledge, { kind: "open", id: panel.id }, ...waits]).open[0]?.content;
  if (content?.kind !== "text") return undefined;
  const text = markup`<p class="oc-message">${content.text}</p>`;
  if (waits.length === 0) return renderSection(panel.name, text);
  // A colleague's delayed reply may give away the answer, so collapse it.
  return markup`<details><summary>${panel.name}: the reply arrives at ${content.at}</summary>${text}</details>`;
}

export function renderClues(drill: Drill, outcomes: Outcomes, simulation?: SpeculativeSimulation): Clues {
  const drillPlayer = createPlayer(drill, outcomes, simulation);
  const state = drillPlayer.play([acknowledge]);
  const messages = drill.panels
    .filter(({ kind }) => kind === "text")
    .toSorted((a, b) => getReplyDelay(a) - getReplyDelay(b))
    .map((panel) => renderMessage(panel, drillPlayer));
  if (drill.leads) return { text: markup`${messages}`.toString(), charts: "" };
  // The walkthrough's change log has no markers to match.
  const scope = { ...getScope({ drill, role: undefined, state }), hasChanges: false };
  const charts = [
    drawStaticServiceMap(buildServiceMap(state.telemetry)),
    renderGraphs({ drill, state, mapWidth: 720 }, scope, 480),
  ];
  return {
    text: markup`${renderDashboards(drill, state)}${messages}`.toString(),
    charts: markup`<div class="oc-card" data-search-ignore>${charts}</div>`.toString(),
  };
}

function renderChoices(drill: Drill): readonly Content[] {
  if (!drill.palette)
    return shuffle(drill.actions, 0).map(({ name, means }) => markup`<strong>${name}.</strong> ${means}`);
  return listPaletteVerbs(drill)
    .filter(({ targets }) => targets.length > 0)
    .map(({ name, targets }) => {
      const targetLabels = targets.map(({ target, options }) => {
        const amounts = options.flatMap(({ amount }) => amount ?? []);
        return amounts.length === 0 ? target : `${target} (${amounts.join(", ")})`;
      });
      return markup`<strong>${name}:</strong> ${targetLabels.join("; ")}`;
    });
}

/**
 * Renders a drill as a walkthrough, for readers without JavaScript, the printed book, and facilitators. Anything that
 * gives away the solution is collapsed.
 *
 * @param clues HTML from `renderClues`.
 */
export function renderDrillText({ drill, outcomes, chapter }: DrillData, clues: string): string {
  const { question } = drill;
  const correct = question.answers.find(({ isCorrect }) => isCorrect)!;
  const reasons = drill.actions
    .filter(({ because }) => because !== "")
    .map(({ name, because }) => markup`<strong>${name}.</strong> ${because}`);
  const opening = markup`<p>It's ${formatClock(drill, drill.pagedAt)}, and you've been paged: “${drill.name}” You're on call until ${formatClock(drill, drill.ends)}.</p>
<h2>Investigate</h2>`;
  const closing = markup`<h2>What do you do, and what do you expect to happen?</h2>
${list([...renderChoices(drill), markup`<strong>Wait.</strong>`])}
<details><summary>How each action does on its own</summary>
${renderOutcomes(drill, selectNotableOutcomes(drill, outcomes))}
</details>
<h2>${question.text}</h2>
${list(shuffle(question.answers, 0).map(({ text }) => text))}
<details><summary>The answer and what happened</summary>
<p><strong>${correct.text}.</strong> ${correct.reply}</p>
${reasons.length > 0 && list(reasons)}
${renderExplanation(drill, chapter)}
</details>`;
  return [opening.toString(), clues, closing.toString()].join("\n");
}
