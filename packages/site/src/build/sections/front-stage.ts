import { steps } from "@fieldbook/book/stages";
import { chapterUrl } from "@fieldbook/content";
import { element, textElement } from "../../drawing/figures/svg.ts";
import { renderStep } from "../../features/stage/static-step.ts";
import type { SiteBook } from "../data/site-book.ts";

const stepId = "break-it";

/** Renders the home page's hands-on stage, with a link to its chapter. Empty if an edition omits the chapter. */
export function renderFrontStage({ parts }: SiteBook): string {
  const chapter = parts
    .flatMap((part) => part.chapters)
    .find(({ blocks }) => blocks.some(({ cues }) => cues?.some(({ id }) => id === stepId)));
  if (chapter === undefined) return "";
  const stage = renderStep(stepId, { ...steps[stepId]!, title: "Take this service down, then bring it back" });
  const link = textElement("a", { href: chapterUrl(chapter.id) }, `Read the chapter: ${chapter.title}`);
  return element(
    "div",
    { class: "front-stage", "data-search-ignore": "" },
    stage + element("p", { class: "front-stage-link" }, link),
  );
}
