/** <fieldbook-calculator>: a calculator for the reader's own numbers. */
import { getExampleValues } from "@fieldbook/content/calculators";
import type { CalculatorInput, Calculator } from "@fieldbook/content/calculators";
import { make } from "../../shared/dom.ts";
import { formatUnitLabel } from "../../drawing/figures/unit-label.ts";
import { loadItem, parseFields, storeFields } from "../../shared/storage.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { decisionsKey, parseEntries } from "../decision/entry-keys.ts";
import { deriveInputs } from "./derive-inputs.ts";
import { createSlider } from "./slider.ts";
import { renderResult } from "./calculator-view.ts";

const key = `fieldbook-numbers:${location.pathname}`;

class CalculatorElement extends HTMLElement {
  /** The stored inputs that the fields show. */
  #shown: string | undefined;

  connectedCallback(): void {
    addEventListener("storage", () => loadItem(key) !== this.#shown && this.#render(true));
    this.#render();
  }

  #render(isUpdate = false): void {
    this.#shown = loadItem(key);
    const calculator = JSON.parse(this.dataset["calculator"] ?? "") as Calculator;
    const result = this.querySelector(".calculator-result");
    const list = this.querySelector(".calculator-inputs");
    if (result === null || list === null) return;
    const stored = { ...deriveInputs(calculator, parseEntries(loadItem(decisionsKey))), ...loadSaved(calculator) };
    const inputs: Record<string, number> = { ...getExampleValues(calculator), ...stored };
    const show = (): void => {
      result.innerHTML = renderResult(calculator, inputs);
    };
    const fields = calculator.numbers.map((number) =>
      makeField(number, inputs[number.name] ?? number.value, (value) => {
        inputs[number.name] = value;
        storeFields(key, { [number.name]: value });
        this.#shown = loadItem(key);
        show();
      }),
    );
    list.replaceWith(make("div", { class: "calculator-inputs" }, ...fields));
    if (Object.keys(stored).length > 0 || isUpdate) show();
    if (Object.keys(stored).length === 0) result.querySelector("p")?.append(` ${uiText.enterNumbers}`);
  }
}

/** Restores the inputs from an earlier visit that are still valid. */
function loadSaved({ numbers }: Calculator): Readonly<Record<string, number>> {
  const saved = parseFields(loadItem(key));
  return Object.fromEntries(
    numbers.flatMap(({ name, min, max }) => {
      const value = saved[name];
      return typeof value === "number" && value >= min && value <= max ? [[name, value]] : [];
    }),
  );
}

/** Creates a number field with a slider. */
function makeField(number: CalculatorInput, value: number, onChange: (value: number) => void): HTMLElement {
  const { ask, unit = "", min, max } = number;
  const slider = createSlider(number);
  const field = make("input", { type: "number", step: "any", min, max, value, inputmode: "decimal", required: true });
  const range = make("input", {
    type: "range",
    min: 0,
    max: slider.steps,
    value: slider.toStep(value),
    "aria-label": ask,
  });
  const message = make("span", { class: "calculator-error", role: "alert" });
  field.addEventListener("input", () => {
    const isValid = field.checkValidity();
    field.setAttribute("aria-invalid", String(!isValid));
    message.textContent = isValid ? "" : uiText.numberOutOfRange(min, max);
    if (!isValid) return;
    range.value = String(slider.toStep(field.valueAsNumber));
    onChange(field.valueAsNumber);
  });
  range.addEventListener("input", () => {
    const newValue = slider.toValue(range.valueAsNumber);
    field.value = String(newValue);
    range.setAttribute("aria-valuetext", `${newValue} ${unit}`.trim());
    field.setAttribute("aria-invalid", "false");
    message.textContent = "";
    onChange(newValue);
  });
  const label = make("label", {}, make("span", {}, formatUnitLabel(ask, unit)), field);
  return make("div", {}, label, range, message);
}

customElements.define("fieldbook-calculator", CalculatorElement);
