import type { Claim } from "@fieldbook/lab";
import { element, escapeText, textElement } from "../../drawing/figures/svg.ts";
import { emphasize } from "../../drawing/scene/draw.ts";
import type { SceneFrame } from "../../drawing/scene/kind.ts";
import { button, renderCaption, renderPicture, renderTransport } from "../../drawing/scene/player-markup.ts";
import { stillWidths, tag } from "../../drawing/scene/player-markup.ts";
import { findCaption } from "../../drawing/scene/stage.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { renderGoalBox } from "./goal.ts";
import { renderOutcome } from "./outcome.ts";
import type { SceneData } from "./scene-data.ts";
import { shootScene } from "./shoot-scene.ts";
import { renderSlider } from "./slider.ts";

export interface StaticScene {
  /** The scene. In print and without JavaScript, it's a still frame and a list of the fixes. */
  readonly html: string;
  /** The still frame, for link previews. */
  readonly preview: SceneFrame;
}

/** A claim appears in its chapter and on its own page, and recording it is the slow part. */
const cache = new WeakMap<Claim, StaticScene>();

const { scene: text } = uiText;

/** Renders a claim's scene, if it has one. */
export function renderScene(claim: Claim): StaticScene | undefined {
  if (claim.scene === undefined || cache.has(claim)) return cache.get(claim);
  const shot = shootScene(claim, claim.scene);
  const { data, script } = shot;
  const run = shot.open({ run: 0, changes: {} });
  const captions = [...data.runs, data.live].flatMap((each) => Object.values(each.captions));
  const endings = data.live.explanations.map(({ title }) => title);
  const fixes = script.fixes.map((_, index) => shot.open({ run: index + 1, changes: {} }));
  const player =
    renderPicture(script.description, { draw: run.stage.draw, time: run.still }) +
    renderCaption(findCaption(run.stage, run.still), [...captions, ...endings]) +
    renderTransport() +
    renderControls(data) +
    renderGoalBox(data.goal) +
    tag("p", { class: "scene-alert", role: "alert" }) +
    tag("div", { class: "scene-outcome", "data-waiting": text.waiting }, renderOutcome(run)) +
    tag("div", { class: "scene-fix-list" }, fixes.map(renderOutcome).join(""));
  const html = tag(
    "fieldbook-scene",
    { class: "scene", id: `scene-${claim.id}`, "data-scene": JSON.stringify(data), "data-search-ignore": "" },
    textElement("p", { class: "scene-title" }, run.heading) +
      tag("p", { class: "scene-setup" }, emphasize(run.setup, "b")) +
      tag("div", { class: "scene-card" }, player) +
      renderFooter(run.note),
  );
  cache.set(claim, { html, preview: run.stage.draw(run.still, stillWidths.wide) });
  return cache.get(claim);
}

function renderControls({ id, sliders, runs }: SceneData): string {
  const inputs = sliders.map((slider) => renderSlider(slider, Number(runs[0]!.values[slider.parameter])));
  const options = runs.slice(0, -1).map(({ label }, index) => {
    const state = { value: String(index), checked: index === 0 ? "" : undefined, autocomplete: "off" };
    const radio = element("input", { type: "radio", name: `fix-${id}`, ...state });
    return tag("label", {}, radio + escapeText(index === 0 ? text.noFix : label));
  });
  const fixes = textElement("b", { id: `fixes-${id}` }, text.tryFix) + tag("div", {}, options.join(""));
  return (
    tag("div", { class: "scene-sliders scene-controls" }, inputs.join("")) +
    tag("div", { class: "scene-fixes scene-controls", role: "radiogroup", "aria-labelledby": `fixes-${id}` }, fixes)
  );
}

function renderFooter(note: string): string {
  const actions =
    button({ class: "scene-link", "data-action": "reset" }, text.reset) +
    button({ class: "scene-link", "data-action": "healthy", "aria-pressed": "false" }, text.showHealthy) +
    button({ class: "scene-link", "data-action": "link" }, uiText.copyLink);
  return tag(
    "div",
    { class: "scene-footer" },
    textElement("span", { class: "scene-note" }, note) + tag("span", { class: "scene-controls" }, actions),
  );
}
