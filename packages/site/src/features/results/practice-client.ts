import { make } from "../../shared/dom.ts";
import { isDone, watchProgress } from "../course/progress.ts";
import { resetPick, showResult } from "./picks.ts";

const getStep = (link: HTMLElement): string => link.dataset["progress"]!;

/** Shows a list's first unfinished item under Next. The item under First doesn't count, because it's already shown. */
function showNext(list: Element): void {
  const [first, slot] = list.querySelectorAll(".practice-shortcuts dd");
  if (first === undefined || slot === undefined) return;
  const firstStep = getStep(first.querySelector("a")!);
  const next = [...list.querySelectorAll<HTMLElement>("li > a")].find(
    (link) => getStep(link) !== firstStep && !isDone(getStep(link)),
  );
  if (next === undefined) return slot.replaceChildren(make("span", {}, "You’ve finished all the others."));
  // Replacing a link that's already right would take the focus from it.
  if (slot.querySelector("a")?.dataset["progress"] === getStep(next)) return;
  resetPick(next);
  slot.replaceChildren(next.cloneNode(true));
}

watchProgress(() => {
  for (const list of document.querySelectorAll(".practice-list")) showNext(list);
  const picks = "[data-puzzle], [data-incident], [data-drill], [data-exercise], [data-lab]";
  for (const pick of document.querySelectorAll<HTMLElement>(picks)) void showResult(pick);
});

function openLinkedFold(): void {
  document.getElementById(location.hash.slice(1))?.closest("details")?.toggleAttribute("open", true);
}

addEventListener("hashchange", openLinkedFold);
openLinkedFold();
