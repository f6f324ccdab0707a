import { ContentError } from "@fieldbook/content";
import { reuse } from "@fieldbook/content/browser";
import type { Incident } from "@fieldbook/content/browser";
import { timeline } from "@fieldbook/playground";
import { deflateRawSync } from "node:zlib";
import { Markup, markup } from "../../drawing/dashboard/markup.ts";
import { drawIncidentChart, drawIncidentMap } from "../../features/incident/incident-view.ts";
import { buildPackedUrl } from "../../features/playground/link.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { buildPlayback, findFirstFrame, formatTime, summarize } from "../data/incident-playback.ts";
import { runIncident } from "../data/incidents.ts";
import type { IncidentRun, IncidentRuns } from "../data/incidents.ts";

const names = ["Before the fix", "With the fix"] as const;

const pack = (text: string): string => deflateRawSync(text).toString("base64url");

function describeShading({ faults: [fault], run, model }: IncidentRun): string {
  if (fault !== undefined) return `${fault.label}, for ${timeline.faultEnd - timeline.faultStart} s at steady load`;
  const incidents = (model.graph.incidents ?? []).map(
    ({ description, kind, at }, index) => `incident ${index + 1} (${description ?? kind}) at ${formatTime(at)}`,
  );
  return `${incidents.join(", ")}, in a run of ${formatTime(run.duration)}`;
}

function renderRun(run: IncidentRun, before: IncidentRun | undefined, frame: number, isLive: boolean): Markup {
  const playback = buildPlayback(run, before);
  const { headline, detail } = summarize(run);
  const url = buildPackedUrl(pack(run.model.text), run.faults[0]?.id);
  const controls = markup`<p class="incident-controls needs-script"><button type="button">Play</button><input type="range" min="0" max="${playback.frames.length - 1}" value="${frame}" aria-label="Time shown in the diagram" autocomplete="off"></p>`;
  return markup`<div class="incident-run"${isLive && markup` data-playback="${pack(JSON.stringify(playback))}"`}>
<p class="incident-name">${names[before === undefined ? 0 : 1]}</p><p><b>${headline}</b> ${detail}</p>
<div class="incident-map">${drawIncidentMap(playback, frame)}</div>
<div class="incident-chart">${drawIncidentChart(playback, frame)}</div>${isLive && controls}
<p class="incident-note"><span class="incident-now">${playback.frames[frame]!.note}</span>${isLive && markup` <a href="${url}">${uiText.openInPlayground}</a>`}</p></div>`;
}

type Medium = "page" | "paper";

/** An incident's rendered runs, or the reason that it can't be run. Neither depends on where the directive is. */
type Simulated =
  | { readonly html: Readonly<Record<Medium, string>> }
  | { readonly problem: string; readonly hint: string };

function renderRuns(runs: IncidentRuns, fix: Incident["fix"], isLive: boolean): string {
  const { original, fixed } = runs;
  const frame = findFirstFrame(runs);
  const change = typeof fix === "string" && markup` <span class="incident-fix">The fix: <code>${fix}</code>.</span>`;
  return markup`${renderRun(original, undefined, frame, isLive)}${fixed && renderRun(fixed, original, frame, isLive)}
<p class="incident-note"><b>Simulated, not measured.</b> This is one run, in requests per second. Shaded: ${describeShading(original)}.${change}</p>`.toString();
}

function simulate(incident: Incident): Simulated {
  try {
    const runs = runIncident(incident);
    return { html: { page: renderRuns(runs, incident.fix, true), paper: renderRuns(runs, incident.fix, false) } };
  } catch (error) {
    if (!(error instanceof ContentError)) throw error;
    return { problem: error.problem, hint: error.hint };
  }
}

const results = new WeakMap<Incident, Simulated>();

/** Runs an incident once, however often it's rendered, and not at all if an earlier build did. */
function getSimulated(incident: Incident): Simulated {
  const { graph, fix, fault } = incident;
  const result = results.get(incident) ?? reuse("incidents", [uiText.tag, graph, fix, fault], () => simulate(incident));
  results.set(incident, result);
  return result;
}

/** Returns the reason that an incident can't be run, if there is one. */
export function findIncidentProblem(incident: Incident): ContentError | undefined {
  const result = getSimulated(incident);
  return "problem" in result ? new ContentError(incident.location, result.problem, result.hint) : undefined;
}

/** Renders an incident with and without its fix. The switch and the first picture need no JavaScript. */
export function renderIncident(incident: Incident, medium: Medium): string {
  const result = getSimulated(incident);
  if ("problem" in result) return markup`<p class="incident-note">Not simulated. ${result.problem}</p>`.toString();
  const isLive = medium === "page";
  const options = names.map(
    (name, index) =>
      markup`<label><input type="radio" name="incident-${incident.location.line}" value="${index}"${index === 0 && markup` checked`}>${name}</label>`,
  );
  const body = markup`${isLive && incident.fix !== undefined && markup`<div class="incident-switch" role="radiogroup" aria-label="Version of the system">${options}</div>`}
${new Markup(result.html[medium])}`;
  const html = isLive
    ? markup`<fieldbook-incident class="incident-view not-content">${body}</fieldbook-incident>`
    : markup`<div class="incident-view not-content">${body}</div>`;
  return html.toString();
}
