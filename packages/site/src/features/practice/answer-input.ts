/** The two ways to answer a question: choices and a bar. */
import type { QuestionGrading } from "@fieldbook/content/browser";
import { make } from "../../shared/dom.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";

export interface AnswerInput {
  readonly element: HTMLElement;
  /** Shown if the reader hasn't answered yet. */
  readonly hint: string;
  /** Shown beside a wrong answer. */
  readonly correction: string;
  read(): number | undefined;
  /** Sets the answer, or clears it. */
  write(answer: number | undefined): void;
}

/** Moves the list's text into radio buttons. */
export function makeChoices(root: HTMLElement, { accept: [right] }: QuestionGrading): AnswerInput {
  const list = root.querySelector(".question-choices")!;
  const element = make("div", { class: "question-options" });
  const inputs = [...list.children].map((item, index) => {
    const input = make("input", { type: "radio", name: `answer-${root.id}`, autocomplete: "off" });
    element.append(make("label", { "data-right": index === right }, input, make("span", {}, ...item.childNodes)));
    return input;
  });
  list.remove();
  return {
    element,
    hint: uiText.practice.choose,
    correction: uiText.practice.rightChoice(element.children[right]!.textContent.trim()),
    read: () => (inputs.some(({ checked }) => checked) ? inputs.findIndex(({ checked }) => checked) : undefined),
    write(answer) {
      for (const [index, input] of inputs.entries()) input.checked = index === answer;
    },
  };
}

export function makeBar([low, high]: QuestionGrading["accept"], max: number, unit: string): AnswerInput {
  const format = (value: number): string => `${value}${unit === "%" ? "" : " "}${unit}`.trim();
  const input = make("input", { type: "range", min: 0, max, value: 0, autocomplete: "off" });
  const amount = make("b", { "aria-hidden": "true" });
  const element = make(
    "label",
    { class: "predict-row", "data-question-label": true },
    uiText.practice.prediction,
    amount,
    make("span", { class: "predict-track" }, make("i"), input),
  );
  element.style.setProperty("--low", String(low / max));
  element.style.setProperty("--high", String(high / max));
  let current: number | undefined;
  function write(answer: number | undefined): void {
    current = answer;
    input.valueAsNumber = answer ?? 0;
    input.ariaValueText = format(answer ?? 0);
    amount.textContent = answer === undefined ? "?" : format(answer);
    element.style.setProperty("--guess", String(input.valueAsNumber / max));
  }
  // Zero is a prediction too, and choosing it doesn't move the handle.
  for (const type of ["input", "click"]) input.addEventListener(type, () => write(input.valueAsNumber));
  const correction = uiText.practice.rightRange(low, format(high));
  return { element, hint: uiText.practice.drag, correction, read: () => current, write };
}
