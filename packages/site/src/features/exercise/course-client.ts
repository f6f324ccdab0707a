/** Marks the exercises that the reader has started or solved. */
import { make } from "../../shared/dom.ts";
import { loadItem } from "../../shared/storage.ts";
import { getCardSolvedKey } from "../stage/card-link.ts";
import { getDraftKey, getSolvedKey } from "./exercise-data.ts";

const items = [...document.querySelectorAll<HTMLElement>(".ex-course > li")];
const isSolved = ({ dataset }: HTMLElement): boolean => loadItem(getSolvedKey(dataset["exercise"]!)) !== undefined;

function showStatus(item: HTMLElement, status: string | undefined): void {
  item.querySelector(".ex-done")?.remove();
  if (status !== undefined) item.querySelector("small")!.after(" ", make("span", { class: "ex-done" }, status));
}

function render(): void {
  for (const item of items) {
    const isStarted = loadItem(getDraftKey(item.dataset["exercise"]!)) !== undefined;
    const status = isSolved(item) ? "Solved" : isStarted ? "Started" : undefined;
    showStatus(item, status);
  }
  for (const item of document.querySelectorAll<HTMLElement>("[data-puzzle]")) {
    showStatus(item, loadItem(getCardSolvedKey(item.dataset["puzzle"]!)) === undefined ? undefined : "Solved");
  }
  const solved = items.filter((item) => isSolved(item)).length;
  const next = items.find((item) => !isSolved(item))?.querySelector("a");
  const continuation = next ? [" Continue with ", make("a", { href: next.href }, next.textContent), "."] : [];
  const summary = solved === 0 ? [] : [`You've solved ${solved} of ${items.length}.`, ...continuation];
  document.querySelector(".ex-progress")!.replaceChildren(...summary);
}

addEventListener("storage", render);
render();
