import { findAnswer, listValues, meetsTarget } from "@fieldbook/book/stages";
import type { Guess } from "@fieldbook/book/stages";
import { typeset } from "@fieldbook/content";
import { element, textElement } from "../../drawing/figures/svg.ts";
import { emphasize } from "../../drawing/scene/draw.ts";
import { button, tag } from "../../drawing/scene/player-markup.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { formatValue, renderSlider } from "../scene/slider.ts";

const { guess: text } = uiText;

/** Draws one bar per slider value. It's a list, so that a screen reader can read the numbers. */
function renderSweep(guess: Guess): string {
  const max = Math.max(...guess.sweep);
  const bars = listValues(guess.slider).map((value, index) => {
    const measured = guess.sweep[index]!;
    const height = Math.max(4, Math.round((100 * measured) / max));
    const bar = element("rect", { y: 100 - height, width: 10, height });
    const size = { viewBox: "0 0 10 100", preserveAspectRatio: "none", width: 20, height: 44, "aria-hidden": "true" };
    const number = measured.toLocaleString("en-US", { maximumFractionDigits: measured < 10 ? 1 : 0 });
    return tag(
      "li",
      { class: meetsTarget(guess, measured) ? "tone-ok" : "tone-bad", "data-value": String(value) },
      textElement("b", {}, value.toLocaleString("en-US")) +
        textElement("span", { class: "sr-only" }, `${guess.slider.unit}: `) +
        element("svg", size, bar) +
        textElement("small", {}, number),
    );
  });
  return (
    textElement("p", { class: "guess-caption" }, `${guess.caption} ${text.basis(guess.runs)}`) +
    tag("ol", { class: "guess-sweep" }, bars.join("")) +
    textElement("p", { class: "guess-axis" }, `${guess.slider.label} (${guess.slider.unit.trim()})`.replace(" ()", ""))
  );
}

const renderAnswer = (guess: Guess): string =>
  emphasize(typeset(guess.answer).replace("{}", `**${formatValue(guess.slider, findAnswer(guess))}**`), "b");

const renderQuestion = ({ question }: Guess): string =>
  textElement("p", { class: "guess-question" }, typeset(question));

/** Renders a guess for the PDF and EPUB: the question, and then the answer. */
export const renderPrintedGuess = (guess: Guess): string =>
  tag("div", { class: "guess not-content" }, renderQuestion(guess) + tag("p", {}, renderAnswer(guess)));

/**
 * Renders a guess. Without JavaScript, it's a question with an answer to open.
 *
 * @param hasStep Whether the next element is a step that plays the reader's guess.
 */
export function renderGuess(id: string, guess: Guess, hasStep = false): string {
  const { slider } = guess;
  const controls =
    renderSlider({ ...slider, label: `${text.label}: ${slider.label}` }, slider.from) +
    button({ class: "guess-check" }, hasStep ? text.run : text.check);
  const answer =
    textElement("summary", {}, text.showAnswer) +
    tag("p", { class: "guess-answer" }, renderAnswer(guess)) +
    renderSweep(guess);
  const attributes = {
    class: "guess not-content",
    id: `guess-${id}`,
    "data-guess": JSON.stringify({ slider, answer: findAnswer(guess), hasStep }),
    "data-search-ignore": "",
    role: "group",
    "aria-label": guess.question,
  };
  return tag(
    "fieldbook-guess",
    attributes,
    renderQuestion(guess) +
      tag("div", { class: "guess-controls scene-controls" }, controls) +
      tag("p", { class: "guess-status", role: "status" }) +
      tag("details", {}, answer),
  );
}
