import { chapterUrl, findLensBlock } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import type { Course } from "../data/course.ts";
import { escapeHtml } from "../html.ts";

/** Quotes the fix's price from a brief, the options of a decision, or the cost from an executive's box. */
function extractCost(chapter: Chapter): string {
  const box = findLensBlock(chapter, "executive");
  if (box?.decision !== undefined) return `To decide: ${box.decision.options.map(({ name }) => name).join(" · ")}`;
  const list = box?.blocks.find(({ kind }) => kind === "list");
  return /^(?:Cost: |(?=The fix costs: ))(.+?)\s+Ask: /ms.exec(list?.text ?? "")?.[1] ?? "";
}

/** The ranked questions for managers or executives, each linking to its chapter's one-page view. */
export function renderTopFive(course: Course, lens: "manager" | "executive"): string {
  const items = course[lens].map(({ chapter, ask, do: action }) => {
    const note = action ?? (lens === "executive" ? extractCost(chapter) : "");
    return `<li><a href="${chapterUrl(chapter.id)}?lens=${lens}">${escapeHtml(ask)}</a><small>${escapeHtml(note)}</small></li>`;
  });
  return `<ol class="top-five not-content">${items.join("\n")}</ol>`;
}
