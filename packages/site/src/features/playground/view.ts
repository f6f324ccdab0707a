import type { Layout } from "../../drawing/dashboard/map-layout.ts";
import { markup } from "../../drawing/dashboard/markup.ts";
import type { Content } from "../../drawing/dashboard/markup.ts";
import { patch } from "../../drawing/dashboard/patch.ts";
import { drawServiceMap, fitLayout } from "../../drawing/dashboard/service-map.ts";
import { renderDetails, listGuessedParts } from "./details-view.ts";
import { buildDiagram } from "./diagram.ts";
import { suggestedSketch } from "./examples.ts";
import {
  renderExperimentChart,
  renderFaultButtons,
  renderLoadSlider,
  renderVerdict,
  renderWhyButton,
} from "./experiment-view.ts";
import type { Model } from "./model.ts";
import { renderReport, describeCause, describeSearchStatus } from "./report-view.ts";
import type { Session } from "./session.ts";
import { renderScene, renderSceneButtons } from "./close-up-view.ts";

/** Past this many boxes and arrows, the layout would freeze the page. */
const maxDrawnParts = 250;
const maxShownProblems = 3;

/** Returns an element of the static page. */
export const getElement = (name: string): HTMLElement => document.querySelector(`#pg-${name}`)!;

const rendered = new Map<string, string>();

/** Updates a region only if its markup has changed, so open menus and live regions aren't disturbed. */
function show(name: string, content: Content): void {
  const html = markup`${content}`.toString();
  if (rendered.get(name) !== html) patch(getElement(name), html);
  rendered.set(name, html);
}

let cached: { model: Model; width: number; layout: Layout } | undefined;

function renderDiagram(session: Session): Content {
  const { editor, experiment, search, selected } = session;
  const { model } = editor;
  if (model === undefined) {
    return markup`<p class="pg-empty">Type who calls whom in the line above and press Enter, or drop traces or a Compose file here.</p>`;
  }
  if (model.parts.length > maxDrawnParts) {
    return markup`<p class="pg-empty">The diagram is limited to ${maxDrawnParts} boxes and arrows. You can still edit the YAML and run it.</p>`;
  }
  const frame = experiment.recording && { recording: experiment.recording, second: experiment.second };
  const spots = session.isReportStale ? [] : search.report?.weakSpots;
  const map = { ...buildDiagram(model, frame, spots), isSelectable: true, selected };
  const width = getElement("diagram").clientWidth;
  if (cached?.model !== model || cached.width !== width) cached = { model, width, layout: fitLayout(map, width) };
  return drawServiceMap(map, width, cached.layout);
}

/** Redraws only what changes during playback. */
export function renderFrame(session: Session): void {
  show("diagram", renderDiagram(session));
  show("chart", renderExperimentChart(session.experiment));
  show("scene", renderScene(session, getElement("diagram").clientWidth));
}

function renderGuessNote(model: Model | undefined): Content {
  const parts = model === undefined ? [] : listGuessedParts(model);
  if (parts.length === 0) return undefined;
  const boxes = parts.filter(({ kind }) => kind !== "call");
  const buttons = (boxes.length > 0 ? boxes : parts).map(
    ({ id, title }) => markup` <button type="button" class="pg-link" data-select="${id}">${title}</button>`,
  );
  return markup`Some numbers are <i class="pg-guess">guesses</i>. Enter yours for${buttons}`;
}

function renderNotices({ editor: { model, problems }, notice, applied }: Session): void {
  const lines = notice.field === undefined ? notice.lines : [];
  const staleNote = model !== undefined && " The diagram shows the last valid version.";
  show("notice", [
    problems.length > 0 &&
      markup`<p class="pg-error">The YAML has an error on line ${problems[0]!.line}.${staleNote}</p>`,
    lines.map((line) => markup`<p class="${notice.isError === true && "pg-error"}">${line}</p>`),
  ]);
  show(
    "applied",
    applied &&
      markup`<div class="pg-applied"><p><b>Found: ${applied.finding}.</b> ${applied.cause}</p><p><b>Applied: ${applied.fix}.</b> The chart compares both versions.</p></div>`,
  );
  show("guesses", renderGuessNote(model));
  const items = problems
    .slice(0, maxShownProblems)
    .map(
      ({ line, message, hint }) =>
        markup`<p><button type="button" class="pg-link" data-action="go-to-line" data-line="${line}">Line ${line}</button>: ${message} ${hint}</p>`,
    );
  show("problems", [
    items,
    problems.length > items.length && markup`<p>And ${problems.length - items.length} more.</p>`,
  ]);
}

function renderPanels(session: Session): void {
  const { editor, search, notice, isReportStale } = session;
  for (const tab of ["details", "yaml", "spots"]) {
    getElement(`${tab}-tab`).setAttribute("aria-pressed", String(tab === session.tab));
    getElement(tab).hidden = tab !== session.tab;
  }
  const spots = isReportStale ? 0 : (search.report?.weakSpots.length ?? 0);
  show("spots-tab", spots === 0 ? "Weak spots" : `Weak spots (${spots})`);
  show("find", search.isRunning ? "Stop searching" : "Find weak spots");
  // A rejected value stays in its field only as long as its error does.
  const rejected = getElement("details").querySelector<HTMLInputElement>("[aria-invalid]");
  if (rejected !== null && rejected.dataset["field"] !== notice.field) rejected.value = rejected.defaultValue;
  show("details", renderDetails(editor.model, session.selected, notice));
  const yaml = getElement("text") as HTMLTextAreaElement;
  // A text area normalizes line endings, and setting its value moves the caret.
  if (yaml.value !== editor.text.replaceAll(/\r\n?/g, "\n")) yaml.value = editor.text;
  yaml.setAttribute("aria-invalid", String(editor.problems.length > 0));
  getElement("spots").dataset["running"] = String(search.isRunning);
  show("progress", describeSearchStatus(search, isReportStale));
  show("report", renderReport(search, isReportStale, editor.model?.hasGuesses === true));
}

export function render(session: Session): void {
  const { editor, experiment, search, selected, fault } = session;
  const { model } = editor;
  getElement("undo").setAttribute("aria-disabled", String(!editor.canUndo));
  getElement("redo").setAttribute("aria-disabled", String(!editor.canRedo));
  const caller = session.isUntouched ? undefined : Object.keys(model?.graph.services ?? {})[0];
  const hint = caller === undefined ? suggestedSketch : `${caller} > payments > payments-db`;
  getElement("line").setAttribute("placeholder", hint);
  getElement("experiment").hidden = model === undefined;
  getElement("playback").hidden = model === undefined;
  getElement("experiment").dataset["running"] = String(experiment.isRunning);
  show("faults", model && renderFaultButtons(model, selected, fault));
  show("verdict", model && renderVerdict(experiment));
  show("why", renderWhyButton(experiment));
  show("cause", !session.isReportStale && search.fault === (fault ?? "none") && describeCause(search));
  show("slider", renderLoadSlider(model?.load));
  show("scenes", renderSceneButtons(session));
  renderNotices(session);
  renderPanels(session);
  renderFrame(session);
}
