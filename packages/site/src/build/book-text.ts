/** The book's text without the pages around it, for `fieldbook docs`, `fieldbook publish`, and the package. */
export { readManuals } from "./data/manuals.ts";
export { buildMarkdownPages, formatPageList } from "./data/markdown-files.ts";
export { getBookTitle, readSiteBook } from "./data/site-book.ts";
export { findAnswerSource } from "./data/answer-source.ts";
export { groupAnswers } from "./data/answers.ts";
export { renderAnswerLead } from "./sections/answer-html.ts";
export { renderAttribution } from "./sections/attribution.ts";
export { renderOpening } from "./sections/opening.ts";
export { groupChaptersByPart, listChaptersInOrder, listStepsInOrder, outlineContents } from "./data/contents.ts";
export { outlineShortBook } from "./data/short-book.ts";
export type { Lesson } from "./data/short-book.ts";
export { renderBridge } from "./sections/bridge.ts";
export { findRecall, planRecall } from "./data/recall.ts";
export { renderPrintedRecall } from "./sections/recall-section.ts";
export { renderTakeaways } from "./sections/takeaways.ts";
export { drawTimeline } from "./sections/rehearsal-timeline.ts";
export { readDebriefStyles } from "./debrief-styles.ts";
export { Markup, markup } from "../drawing/dashboard/markup.ts";
