import { renderSourceList } from "@fieldbook/content";
import { escapeHtml } from "@fieldbook/kernel/internal";
import { groupAnswers, renderAnswerLead, renderTakeaways } from "@fieldbook/site/book-text";
import { renderOptions } from "@fieldbook/site/static";
import type { SiteBook } from "@fieldbook/site/static";
import type { Element, ElementContent } from "hast";
import { findAttribution } from "./attributions.ts";
import type { Proofs } from "./proofs.ts";
import type { NumberedChapter, Section } from "./section.ts";
import { getChildren, element, toStaticTree } from "./tree.ts";
import type { LinkRules } from "./tree.ts";

const inColumns = (content: readonly ElementContent[]): Element =>
  element("div", { className: ["back-columns"] }, content);

const proofsIntro = "Each claim was run many times, along with its control: the same experiment without the mechanism.";

const renderProofsPointer = (): Element[] => [
  element("p", {}, [
    `${proofsIntro} Every model leaves something out, so read its evidence before you rely on a number.`,
  ]),
  element("p", {}, [
    "The handbook’s website has the evidence under each claim: the model, what it leaves out, the results with their confidence intervals, the parameters, and the seed. So does this appendix in the EPUB. To serve the website, run ",
    element("code", {}, ["fieldbook open"]),
    ".",
  ]),
  element("p", {}, [
    "To reproduce a claim, run ",
    element("code", {}, ["fieldbook verify"]),
    " with the name that’s printed under it.",
  ]),
];

const renderProofs = (content: Proofs["content"]): Element[] => [
  element("p", {}, [
    `${proofsIntro} Here are the models, what they leave out, the results with their confidence intervals, and the parameters. To reproduce a claim, run `,
    element("code", {}, ["fieldbook verify"]),
    " with its name.",
  ]),
  inColumns(content),
];

export const buildProofsSection = ({ content, isPrinted }: Proofs): Section => ({
  name: "proofs",
  title: "Evidence for the claims",
  label: "Appendix A",
  kind: "proofs",
  content: isPrinted ? renderProofs(content) : renderProofsPointer(),
});

/** Builds the book's last page, unless an edition has left nothing on it. */
export function buildTakeawaysSection(book: SiteBook, rules: LinkRules): readonly Section[] {
  // Each rule already has its lesson's number.
  const content = getChildren(toStaticTree(renderTakeaways(book), { ...rules, chapterNumberOf: () => undefined }));
  return content.length === 0 ? [] : [{ name: "one-page", title: "The book on one page", kind: "takeaways", content }];
}

/** Builds the list of questions and defaults, if the lens shows any. The chapters have the whole answers. */
export function buildAnswersSection(book: SiteBook, rules: LinkRules): readonly Section[] {
  const options = renderOptions(book);
  const html = groupAnswers(book)
    .flatMap(({ title, answers }) => [
      `<h2>${escapeHtml(title)}</h2>`,
      ...answers.map((answer) =>
        renderAnswerLead(answer, options, findAttribution(answer.chapter.id, answer.heading.id, book)),
      ),
    ])
    .join("");
  if (html === "") return [];
  const intro = element("p", {}, [
    "These are the defaults. For the steps and exceptions, see “In production” in each question’s chapter.",
  ]);
  return [
    {
      name: "answers",
      title: "Answers",
      kind: "answers",
      content: [intro, inColumns(getChildren(toStaticTree(html, rules)))],
    },
  ];
}

/** Builds the glossary, which is also an index: each entry lists the chapters that introduce its term. */
export function buildGlossarySection(
  { glossary }: SiteBook,
  chapters: readonly NumberedChapter[],
  { prefix, urlOf }: LinkRules,
): Section {
  const renderUses = (key: string): readonly Element[] => {
    const links = chapters
      .filter(({ chapter }) => chapter.terms.includes(key))
      .map(({ chapter, number }) => element("a", { href: urlOf(chapter.id, undefined) }, [number]));
    if (links.length === 0) return [];
    const list = links.flatMap((link, index) => (index === 0 ? [link] : [", ", link]));
    return [element("i", {}, [links.length === 1 ? " Chapter\u00A0" : " Chapters\u00A0", ...list, "."])];
  };
  const entries = [...glossary.values()]
    .toSorted((a, b) => a.term.localeCompare(b.term, "en"))
    .flatMap(({ key, term, definition }) => [
      element("dt", { id: `${prefix}${key}` }, [term]),
      element("dd", {}, [definition, ...renderUses(key)]),
    ]);
  const content = [inColumns([element("dl", {}, entries)])];
  return { name: "glossary", title: "Glossary and index", kind: "glossary", content };
}

export function buildSourcesSection(book: SiteBook, rules: LinkRules): Section {
  const cited = new Set(
    book.parts.flatMap((part) => part.chapters).flatMap(({ sources }) => sources.map(({ key }) => key)),
  );
  const sources = [...book.sources.values()]
    .filter(({ key }) => cited.has(key))
    .toSorted((a, b) => a.citedAs.localeCompare(b.citedAs, "en"));
  // A title is a link on screen, but paper needs the URL.
  const html = renderSourceList(sources, ({ link }) => ` <span class="source-url">${escapeHtml(link)}</span>`);
  const content = [inColumns(getChildren(toStaticTree(html, rules)))];
  return { name: "sources", title: "Sources", kind: "sources", content };
}
