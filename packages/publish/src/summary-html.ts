import { describeReview, findLensBlock, renderLensBox } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { groupChaptersByPart, listChaptersInOrder } from "@fieldbook/site/book-text";
import { getBookTitle, listDecisions, renderDecisionTable, renderOptions } from "@fieldbook/site/static";
import type { SiteBook } from "@fieldbook/site/static";
import type { Element } from "hast";
import { toHtml } from "hast-util-to-html";
import { buildPrintStylesheet, embedFonts } from "./styles.ts";
import { getChildren, element, toStaticTree } from "./tree.ts";

const noLinks = { prefix: "", headingOffset: 0, urlOf: () => undefined };

function renderEntry(chapter: Chapter, book: SiteBook): Element {
  const box = getChildren(toStaticTree(renderLensBox(chapter, "executive", renderOptions(book)), noLinks));
  return element("section", { className: ["entry"] }, [
    element("h3", {}, [chapter.title]),
    ...box,
    element("p", { className: ["chapter-facts"] }, [describeReview(chapter)]),
  ]);
}

const styles = `@page { size: A4; margin: 12mm 12mm 15mm; @bottom-center { content: counter(page) " of " counter(pages); font: 8pt sans-serif; } }
body { font-size: 9pt; line-height: 1.22; }
main { columns: 2; column-gap: 6mm; }
h1 { font-size: 16pt; margin: 0 0 2mm; }
h2 { font-size: 11pt; margin: 3mm 0 1mm; column-span: none; }
h3 { font-size: 9.5pt; margin: 2mm 0 0.5mm; }
p { margin: 0 0 1mm; }
ul { margin-block: 1mm; padding-left: 4mm; }
mark { background: none; color: inherit; }
.chapter-facts { font-size: 7pt; }
.decision-table :is(th, td) { padding-block: 0.8mm; }
.entry { break-inside: avoid; }
.stock-note { margin-top: 6mm; padding-top: 2mm; border-top: 1px solid; break-after: avoid; }`;

const renderDecision = (decision: ReturnType<typeof listDecisions>[number]): Element =>
  element("section", { className: ["entry"] }, [
    element("h2", {}, [decision.question]),
    element("p", {}, [`Who decides: ${decision.by}. ${decision.intro}`]),
    ...getChildren(toStaticTree(renderDecisionTable(decision), noLinks)),
    element("p", {}, [`Left out: ${decision.leavesOut}`]),
  ]);

const hasDecision = ({ blocks }: Chapter): boolean =>
  blocks.some((block) => block.kind === "lens" && block.decision !== undefined);

const stockNote =
  "Numbers come from the handbook’s simulations, not from your system. The website prices each decision with your own numbers.";

/** Renders the decisions with an edition's own first. The note about simulations isn't true of those. */
function renderDecisions(book: SiteBook): Element[] {
  const decisions = listDecisions([...book.pages, ...listChaptersInOrder(book)], book);
  const ours = decisions.filter(({ isOwn }) => isOwn).map(renderDecision);
  const theirs = decisions.filter(({ isOwn }) => !isOwn).map(renderDecision);
  const then = "then a question for your teams from every other chapter.";
  if (ours.length === 0) return [element("p", {}, [`The decisions come first, ${then} ${stockNote}`]), ...theirs];
  return [
    element("p", {}, [`Our own decisions come first, then the handbook’s, and ${then}`]),
    ...ours,
    element("p", { className: ["stock-note"] }, [`The remaining decisions are the handbook’s. ${stockNote}`]),
    ...theirs,
  ];
}

/** Renders the executive summary: the decisions, then every other page's brief. */
export function renderSummaryHtml(book: SiteBook): string {
  const ownPages = book.pages.filter((page) => findLensBlock(page, "executive") !== undefined);
  const parts = [{ title: "Our pages", chapters: ownPages }, ...groupChaptersByPart(book)]
    .map(({ title, chapters }) => ({ title, chapters: chapters.filter((chapter) => !hasDecision(chapter)) }))
    .filter(({ chapters }) => chapters.length > 0)
    .flatMap(({ title, chapters }) => [
      element("h2", {}, [title]),
      ...chapters.map((chapter) => renderEntry(chapter, book)),
    ]);
  const head = element("head", {}, [
    element("meta", { charSet: "utf-8" }, []),
    element("title", {}, [`${getBookTitle(book)}: executive summary`]),
    element("style", {}, [`${embedFonts()}\n${buildPrintStylesheet()}\n${styles}`]),
  ]);
  const body = element("body", {}, [
    element("h1", {}, [`${getBookTitle(book)}: executive summary`]),
    ...renderDecisions(book),
    element("main", {}, parts),
  ]);
  return `<!doctype html>\n${toHtml(element("html", { lang: "en" }, [head, body]))}\n`;
}
