import type { Step } from "@fieldbook/book/stages";
import type { AnyValues } from "@fieldbook/lab";
import { escapeText, textElement } from "../../drawing/figures/svg.ts";
import { formatSpeed } from "../../drawing/scene/draw.ts";
import { button, renderCaption, renderPicture, renderTransport, tag } from "../../drawing/scene/player-markup.ts";
import { findCaption } from "../../drawing/scene/stage.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { renderGoalBox } from "../scene/goal.ts";
import { renderSlider } from "../scene/slider.ts";
import { Challenge } from "./challenge.ts";
import { renderGoal } from "./goal-text.ts";
import { explainRun, runQueueStep } from "./step-run.ts";
import type { ExplainedStage, StepData } from "./step-run.ts";

const { stage: text } = uiText;

const toData = (step: Step): StepData => ("experiment" in step ? { ...step, experiment: step.experiment.id } : step);

const getChallenge = (step: Step) => ("experiment" in step ? undefined : step.challenge);

/** Runs a step without a browser. */
export function openStep(step: Step, values: AnyValues = step.values, isCompact = false): ExplainedStage {
  if (!("experiment" in step)) {
    if (step.challenge !== undefined)
      return { ...new Challenge(step).buildStage(isCompact), facts: values, explanation: "" };
    return explainRun(step, values, runQueueStep(step, values), isCompact);
  }
  const recording = step.experiment.record?.(values, step.seed ?? 1);
  if (recording === undefined) throw new Error(`The step "${step.title}" needs an experiment that records events.`);
  return explainRun(toData(step), values, recording, isCompact);
}

function renderFrame(step: Step, hasStill: boolean, isDocked = false): string {
  const captions = [...Object.values(step.captions), step.result ?? ""];
  if (!hasStill) return renderPicture(step.description) + renderCaption("", captions);
  const stage = openStep(step);
  const time = step.still ?? step.until;
  const drawDocked = isDocked ? openStep(step, step.values, true).draw : undefined;
  return (
    renderPicture(step.description, { draw: stage.draw, drawDocked, time }) +
    renderCaption(findCaption(stage, time), captions)
  );
}

/** Stands in for a hands-on step, which the text refers to, wherever it can't run. */
const needsScript = textElement("p", { class: "stage-fallback" }, text.needsScript);

/** Renders a step for the PDF and EPUB: its still frame, or nothing if it isn't printed. */
export function renderPrintedStep(step: Step): string {
  if (step.isPrinted !== true) return "";
  const title = textElement("p", { class: "stage-title" }, step.title);
  return tag(
    "div",
    { class: "stage not-content" },
    tag("div", { class: "stage-card" }, title + renderFrame(step, true)),
  );
}

const link = (attributes: Record<string, string>, label: string): string =>
  button({ class: "scene-link", ...attributes }, label);

function renderCard(step: Step, { isFirst = false, isHidden = false }: StepOptions): string {
  const challenge = getChallenge(step);
  const { sliders = [], values } = step;
  const speed = formatSpeed(step.until - step.from, step.seconds, step.clock);
  const dock =
    link({ "data-dock": "full" }, text.more) +
    link({ "data-dock": "small", "data-from": "full" }, text.less) +
    link({ "data-dock": "small", "data-from": "folded" }, text.show) +
    link({ "data-dock": "folded" }, text.hide);
  const inputs = sliders.map((slider) => renderSlider(slider, Number((values as AnyValues)[slider.parameter])));
  const actions =
    (challenge ? link({ "data-action": "skip" }, text.skip) : "") +
    link({ "data-action": "reset" }, challenge ? text.startOver : uiText.scene.reset) +
    // A link can't open a hidden step.
    (isHidden ? "" : link({ "data-action": "link" }, uiText.copyLink));
  const note = challenge ? text.live(speed) : uiText.scene.run(speed);
  return [
    textElement("p", { class: "stage-title" }, step.title),
    tag("div", { class: "stage-dock scene-controls" }, dock),
    renderFrame(
      step,
      isFirst || step.isPrinted === true || challenge !== undefined,
      isFirst && challenge === undefined,
    ),
    challenge ? tag("p", { class: "stage-goal scene-controls", role: "status" }, renderGoal(challenge, 0)) : "",
    tag("div", { class: "scene-sliders scene-controls" }, inputs.join("")),
    challenge ? tag("p", { class: "stage-win scene-controls" }) : "",
    renderTransport(),
    renderGoalBox(step.goal),
    challenge ? needsScript : tag("p", { class: "stage-explanation scene-controls", role: "status" }),
    tag("p", { class: "scene-alert", role: "alert" }),
    tag("div", { class: "scene-footer scene-controls" }, textElement("span", { class: "scene-note" }, note) + actions),
  ].join("");
}

export interface StepOptions {
  /** Whether it's on the stage before any script has run. */
  readonly isFirst?: boolean;
  /** Whether it stays hidden until it's played. */
  readonly isHidden?: boolean;
}

/** The step that removes the picture. */
export const emptyStep = tag("fieldbook-step", { class: "stage" });

/** Renders a step: a button in the text, and a card that the page's layout puts on the stage. */
export function renderStep(id: string, step: Step, { isFirst, isHidden }: StepOptions = {}): string {
  const challenge = getChallenge(step);
  const flag = (isSet: boolean | undefined): string | undefined => (isSet === true ? "" : undefined);
  const label = textElement("span", { class: "sr-only" }, `${text.watch} `) + escapeText(step.title);
  const cue = tag("button", { type: "button", class: "stage-cue scene-controls" }, label);
  const met = textElement("span", { class: "sr-only" }, ` ${text.goalMet}`);
  const goals = challenge?.goals.map((goal) => tag("li", {}, escapeText(goal.text) + met)).join("");
  const card = tag(
    "div",
    { class: "stage-card", role: "group", "aria-label": step.title },
    renderCard(step, { isFirst, isHidden }),
  );
  const attributes = {
    class: "stage not-content",
    id: `stage-${id}`,
    "data-stage": JSON.stringify(toData(step)),
    "data-active": flag(isFirst),
    "data-printed": flag(step.isPrinted),
    "data-hands-on": flag(challenge !== undefined),
    "data-search-ignore": "",
    hidden: flag(isHidden),
  };
  const list = goals === undefined ? "" : tag("ol", { class: "stage-goals scene-controls" }, goals);
  return tag("fieldbook-step", attributes, cue + list + tag("div", { class: "stage-rail" }, card));
}
