import { describeAttribution, englishAttribution } from "@fieldbook/content";
import type { AnswerPage, AttributionText } from "@fieldbook/content";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { getPublisher } from "../data/site-book.ts";
import type { SiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";

const germanAttribution: AttributionText = {
  stock: "Allgemeiner Rat von Fieldbook, entworfen von einem KI-Modell.",
  describeInvolvement({ company, isChanged, reviewed }) {
    if (reviewed !== undefined)
      return `${company} hat ihn ${isChanged ? "" : "nicht "}geändert und das Kapitel zuletzt am ${reviewed} geprüft.`;
    return isChanged
      ? `${company} hat ihn geändert, aber keine Prüfung vermerkt.`
      : `${company} hat ihn weder geprüft noch geändert.`;
  },
};

/** Says who wrote a stock answer. Returns an empty string for a company's own. */
export function renderAttribution(page: AnswerPage, book: SiteBook): string {
  const text = uiText.tag === "de" ? germanAttribution : englishAttribution;
  const line = describeAttribution(page, getPublisher(book), text);
  return line === undefined ? "" : `<p class="answer-attribution" lang="${uiText.tag}">${escapeHtml(line)}</p>`;
}
