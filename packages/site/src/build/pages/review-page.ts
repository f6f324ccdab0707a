import { chapterUrl, extractReviewItems, typeset } from "@fieldbook/content";
import type { ReviewItem } from "@fieldbook/content";
import { escapeHtml } from "../html.ts";
import type { Page } from "./page.ts";
import type { SiteBook } from "../data/site-book.ts";

const heading = "the-production-readiness-checklist";

const answers = [
  ["yes", "Yes"],
  ["no", "No"],
  ["none", "Does not apply"],
] as const;

const renderText = (plain: string): string => escapeHtml(typeset(plain));

function renderItem({ description, reason }: ReviewItem, index: number): string {
  const name = `line-${index + 1}`;
  const choices = answers
    .map(([value, label]) => `<label><input type="radio" name="${name}" value="${value}">${label}</label>`)
    .join("");
  return `<fieldset class="review-line"><legend>${renderText(description)}</legend>
<p class="review-reason">${renderText(reason)}</p>
<div class="review-answer">${choices}</div>
<label class="review-note"><span>Evidence, owner, or reason</span><input type="text" name="${name}-note"></label>
<label class="review-day"><span>Date</span><input type="date" name="${name}-day"></label></fieldset>`;
}

/** Returns the production readiness review as a printable form, unless an edition removed the checklist. */
export function buildReviewPages({ parts }: SiteBook): readonly Page[] {
  const chapter = parts
    .flatMap(({ chapters }) => chapters)
    .find(({ blocks }) => blocks.some(({ kind, id }) => kind === "heading" && id === heading));
  const groups = chapter === undefined ? [] : extractReviewItems(chapter, heading);
  if (chapter === undefined || groups.length === 0) return [];
  let count = 0;
  const sections = groups.map(({ id, title, items }) => {
    const fields = items.map((item) => renderItem(item, count++));
    return `<h2 id="${id}">${renderText(title)}</h2>\n${fields.join("\n")}`;
  });
  const html = `<p class="review-instructions">Set aside an hour with the whole team before launch, and then twice a year. Read each item aloud, and ask to see the
evidence. Write <em>yes</em> with a date, <em>no</em> with an owner and a date, or <em>does not apply</em> with a reason.
<a href="${chapterUrl(chapter.id, "holding-the-review")}">How to use the list</a></p>
<readiness-review><form autocomplete="off">
<p class="review-header"><label><span>Service</span><input type="text" name="service"></label>
<label><span>Review date</span><input type="date" name="day"></label></p>
${sections.join("\n")}
</form></readiness-review>`;
  return [
    {
      id: "readiness-review",
      title: "Production readiness review",
      description: `${count} items to go through with your team before launch, in a printable form.`,
      html,
      headings: [],
      hasToc: false,
    },
  ];
}
