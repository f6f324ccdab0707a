/** Swaps a lesson's earlier question for one that suits the reader better. */
import { siteUrl } from "../../shared/site-root.ts";
import { attachGrading } from "../practice/question.ts";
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

async function substitute(recall: HTMLElement): Promise<void> {
  const current = recall.querySelector<HTMLElement>("[data-asks-again]")!;
  const currentAnchor = current.querySelector(".question")!.id;
  const substitutes = JSON.parse(recall.dataset["substitutes"]!) as Substitutes;
  const [anchor = currentAnchor] = keepChoice(() => {
    const better = findSubstitute(current.dataset["asksAgain"]!, substitutes);
    return [better === undefined ? currentAnchor : getAskedAnchor(better)];
  });
  if (anchor === currentAnchor) return;
  const item = await fetchQuestion(anchor);
  const hasStarted = current.matches(":focus-within, :has(:checked, [data-verdict], [open])");
  if (item === undefined || hasStarted) return;
  current.replaceWith(item);
  attachGrading(item.querySelector<HTMLElement>(".question")!);
}

void substitute(document.querySelector<HTMLElement>("[data-substitutes]")!);
