/** <rules-form>: generates ready-to-copy alerts for the reader's service. */
import { make } from "../../shared/dom.ts";
import { loadItem, storeFields } from "../../shared/storage.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { exampleService, buildServiceRules, formatDefaultCounter } from "./service-rules.ts";
import type { ServiceInput } from "./service-rules.ts";

const storageKey = "fieldbook-service";

/** Restores the valid fields saved on an earlier visit. */
function loadSaved(): ServiceInput {
  try {
    const saved = JSON.parse(loadItem(storageKey) ?? "{}") as Partial<Record<keyof ServiceInput, unknown>>;
    const toText = (value: unknown, fallback: string): string => (typeof value === "string" ? value : fallback);
    return {
      name: toText(saved.name, exampleService.name),
      promised: typeof saved.promised === "number" ? saved.promised : exampleService.promised,
      requests: toText(saved.requests, exampleService.requests),
      failed: toText(saved.failed, exampleService.failed),
    };
  } catch {
    return exampleService;
  }
}

class ServiceRulesElement extends HTMLElement {
  /** The stored values that the fields show. */
  #shown = loadSaved();

  connectedCallback(): void {
    addEventListener("storage", () => JSON.stringify(loadSaved()) !== JSON.stringify(this.#shown) && this.#showForm());
    this.#showForm();
  }

  #save(service: Readonly<Record<string, string | number>>): void {
    const edited = Object.entries(service).filter(([name, value]) => value !== this.#shown[name as keyof ServiceInput]);
    storeFields(storageKey, Object.fromEntries(edited));
    this.#shown = loadSaved();
  }

  #showForm(): void {
    this.#shown = loadSaved();
    const code = this.querySelector("code");
    if (code === null) return;
    const service: Record<keyof ServiceInput, string | number> = { ...this.#shown };
    const problem = make("p", { class: "rules-form-problem", role: "alert" });
    const copyButton = this.querySelector<HTMLButtonElement>(".code-copy");
    const copyStatus = this.querySelector(".code-copied");
    const render = (isEdit = true): void => {
      copyStatus?.replaceChildren();
      if (isEdit) this.#save(service);
      try {
        code.textContent = buildServiceRules(service as unknown as ServiceInput);
        problem.textContent = "";
      } catch (error) {
        // The previous rules no longer match the fields.
        code.textContent = "";
        problem.textContent = error instanceof Error ? error.message : String(error);
      }
      if (copyButton !== null) copyButton.disabled = code.textContent === "";
    };
    const createInput = (name: keyof ServiceInput, type: "text" | "number"): HTMLInputElement => {
      const field = make("input", {
        type,
        value: service[name],
        spellcheck: "false",
        ...(type === "number" && { step: "any" }),
      });
      field.addEventListener("input", () => {
        service[name] = type === "number" ? field.valueAsNumber : field.value;
        render();
      });
      return field;
    };
    const name = createInput("name", "text");
    const requests = createInput("requests", "text");
    let defaultSelector = formatDefaultCounter(name.value);
    name.addEventListener("input", () => {
      // Don't overwrite a counter that the reader entered.
      const isDefault = requests.value === defaultSelector;
      defaultSelector = formatDefaultCounter(name.value);
      if (!isDefault) return;
      service["requests"] = requests.value = defaultSelector;
      render();
    });
    const withLabel = (label: string, field: HTMLInputElement): HTMLElement =>
      make("label", {}, make("span", {}, label), field);
    const fields = make(
      "div",
      { class: "rules-form-fields" },
      withLabel(uiText.myService, name),
      withLabel(uiText.availabilitySlo, createInput("promised", "number")),
      withLabel(uiText.requestCounter, requests),
      withLabel(uiText.failedLabels, createInput("failed", "text")),
    );
    for (const old of this.querySelectorAll(".rules-form-fields, .rules-form-problem")) old.remove();
    this.prepend(fields, problem);
    render(false);
  }
}

customElements.define("rules-form", ServiceRulesElement);
