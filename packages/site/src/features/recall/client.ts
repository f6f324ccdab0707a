/** Swaps a lesson's earlier question for one that suits the reader better, or skips it if they already know it. */
import type { QuestionGrading } from "@fieldbook/content/browser";
import { siteUrl } from "../../shared/site-root.ts";
import { attachGrading } from "../practice/question.ts";
import { getStanding } from "../practice/saved-answers.ts";
import { findSubstitute } from "./choose-questions.ts";
import { keepChoice } from "./keep-choice.ts";
import { refresherUrl } from "../course/resume-data.ts";
import { getAskedAnchor } from "./recall-data.ts";
import type { Substitutes } from "./recall-data.ts";

/** Fetches a question from the page that has them all. Returns nothing if that fails, as when the reader is offline. */
async function fetchQuestion(anchor: string): Promise<Element | undefined> {
  const url = siteUrl(refresherUrl);
  const html = await fetch(url)
    .then((response) => response.text())
    .catch(() => "");
  const item = new DOMParser().parseFromString(html, "text/html").getElementById(anchor)?.closest("[data-asks-again]");
  // A static copy of the site has relative links.
  for (const link of item?.querySelectorAll("a[href]") ?? [])
    link.setAttribute("href", new URL(link.getAttribute("href")!, url).href);
  return item ?? undefined;
}

/** Hides the earlier question, or the whole section if it has no other. The question keeps its anchor. */
function skip(recall: HTMLElement, item: HTMLElement): void {
  const isAlone = recall.querySelectorAll(".recall-item").length === 1;
  (isAlone ? recall : item).dataset["skipped"] = "";
}

async function substitute(recall: HTMLElement): Promise<void> {
  const current = recall.querySelector<HTMLElement>("[data-asks-again]")!;
  const question = current.querySelector<HTMLElement>(".question")!;
  if (location.hash === `#${question.id}`) return;
  const substitutes = JSON.parse(recall.dataset["substitutes"]!) as Substitutes;
  const isKnown = getStanding(JSON.parse(question.dataset["grading"]!) as QuestionGrading) === "known";
  const [anchor] = keepChoice(() => {
    const better = findSubstitute(current.dataset["asksAgain"]!, substitutes);
    if (better !== undefined) return [getAskedAnchor(better)];
    return isKnown ? [] : [question.id];
  });
  if (anchor === question.id) return;
  const item = anchor === undefined ? undefined : await fetchQuestion(anchor);
  const hasStarted = current.matches(":focus-within, :has(:checked, [data-verdict], [open])");
  if (hasStarted) return;
  if (item !== undefined) {
    current.replaceWith(item);
    attachGrading(item.querySelector<HTMLElement>(".question")!);
  } else if (isKnown) skip(recall, current);
}

void substitute(document.querySelector<HTMLElement>("[data-substitutes]")!);
