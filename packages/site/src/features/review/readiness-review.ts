/** <readiness-review>: stores the answers, counts the open items, and copies the review. */
import { make, makeButton } from "../../shared/dom.ts";
import { deleteItem, loadItem, parseFields, storeFields } from "../../shared/storage.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { formatReviewTasks } from "./review-tasks.ts";
import type { ReviewedLine } from "./review-tasks.ts";
import { migrateAnswers } from "./reworded-lines.ts";

/** Answers are keyed by item text, so unchanged items keep their answers when the list changes. */
const key = "fieldbook-readiness-review";

/** Returns the form's values by field name. It has no file inputs. */
const readFormValues = (form: HTMLFormElement): Readonly<Record<string, string>> =>
  Object.fromEntries(
    [...new FormData(form)].flatMap(([name, value]) => (typeof value === "string" ? [[name, value]] : [])),
  );

class ReadinessReview extends HTMLElement {
  connectedCallback(): void {
    const form = this.querySelector("form");
    if (form === null) return;
    form.addEventListener("submit", (event) => event.preventDefault());
    const toStoredName = this.#createKeyMapper(form);
    this.#restoreAnswers(form, toStoredName);
    const count = make("p", { class: "review-count", role: "status" });
    const copyStatus = make("span", { role: "status" });
    const show = (): void => {
      const openCount = this.#readLines(form).filter(({ answer }) => answer !== "yes" && answer !== "none").length;
      count.textContent = uiText.openItems(openCount);
      for (const input of form.querySelectorAll<HTMLInputElement>('input[type="date"]'))
        input.toggleAttribute("data-empty", input.value === "");
      copyStatus.textContent = "";
    };
    form.addEventListener("input", ({ target }) => {
      if (target instanceof HTMLInputElement) storeFields(key, { [toStoredName(target.name)]: target.value });
      show();
    });
    const clear = (): void => {
      if (!confirm(uiText.confirmClearReview)) return;
      form.reset();
      deleteItem(key);
      show();
    };
    const buttons = make(
      "p",
      { class: "review-buttons" },
      makeButton(uiText.printReview, () => print()),
      makeButton(uiText.copyReview, () => void this.#copy(form, copyStatus)),
      makeButton(uiText.clearReview, clear),
      copyStatus,
    );
    addEventListener("storage", () => {
      this.#restoreAnswers(form, toStoredName);
      show();
    });
    form.after(count, buttons);
    show();
  }

  /** Maps field names to storage keys, such as "line-3-note" to "A runbook for each alert.-note". */
  #createKeyMapper(form: HTMLFormElement): (name: string) => string {
    const texts = [...form.querySelectorAll("legend")].map((legend) => legend.textContent);
    return (name) => name.replace(/^line-(\d+)/, (_, line: string) => texts[Number(line) - 1] ?? line);
  }

  #restoreAnswers(form: HTMLFormElement, toStoredName: (name: string) => string): void {
    const saved = migrateAnswers(parseFields(loadItem(key)));
    for (const input of form.querySelectorAll("input")) {
      const value = saved[toStoredName(input.name)] ?? "";
      if (typeof value !== "string") continue;
      if (input.type === "radio") input.checked = input.value === value;
      // Setting an unchanged value would clear a half-typed date.
      else if (input.value !== value) input.value = value;
    }
  }

  #readLines(form: HTMLFormElement): readonly ReviewedLine[] {
    const values = readFormValues(form);
    return [...form.querySelectorAll("legend")].map((legend, index) => {
      const getValue = (part = ""): string => values[`line-${index + 1}${part}`] ?? "";
      return { description: legend.textContent, answer: getValue(), note: getValue("-note"), day: getValue("-day") };
    });
  }

  async #copy(form: HTMLFormElement, copyStatus: HTMLElement): Promise<void> {
    const { service = "", day = "" } = readFormValues(form);
    const text = formatReviewTasks(service, day, this.#readLines(form));
    try {
      await navigator.clipboard.writeText(text);
      copyStatus.textContent = uiText.reviewCopied;
    } catch {
      // Without clipboard permission, the reader has to copy manually.
      const field = make("textarea", { rows: 8, readonly: true, "aria-label": uiText.copyReview }, text);
      copyStatus.replaceChildren(field);
      field.select();
    }
  }
}

customElements.define("readiness-review", ReadinessReview);
