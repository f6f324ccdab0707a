import { describeReview, renderChapter } from "@fieldbook/content";
import { renderOwnTest } from "@fieldbook/site/book-text";
import { createCodeNoteRenderer, createRunbookNoteRenderer, renderOptions } from "@fieldbook/site/static";
import type { SiteBook } from "@fieldbook/site/static";
import { addAttributions } from "./attributions.ts";
import { numberSources } from "./endnotes.ts";
import { numberFigures } from "./figure-numbers.ts";
import { renderMarkdownFiles } from "./markdown-files.ts";
import { dropProofs } from "./proofs.ts";
import type { Proofs } from "./proofs.ts";
import { formatRecipes } from "./recipes.ts";
import { dropRepeatedResults } from "./scene-results.ts";
import { toSectionName } from "./section.ts";
import type { NumberedChapter, Section } from "./section.ts";
import { getChildren, element, toStaticTree } from "./tree.ts";
import type { LinkRules } from "./tree.ts";

/** Renders a chapter for print, and moves its claims' proofs to `proofs`. Without that, they're left out. */
export function buildChapterSection(item: NumberedChapter, book: SiteBook, rules: LinkRules, proofs?: Proofs): Section {
  const { chapter, number, isExcerpt = false } = item;
  // A test covers several blocks, and an excerpt may leave some of them out.
  const whole = book.parts.flatMap(({ chapters }) => chapters).find(({ id }) => id === chapter.id)!;
  const renderCodeNote = createCodeNoteRenderer("paper");
  const { html } = renderChapter(chapter, {
    ...renderOptions(book),
    medium: "paper",
    renderCodeNote: (code, blockId) => renderCodeNote(code, blockId, whole),
    renderRunbookNote: createRunbookNoteRenderer("paper"),
  });
  const tree = toStaticTree(renderOwnTest(whole) + html, rules);
  if (proofs === undefined) dropProofs(tree);
  else proofs.extractFrom(tree, `${number}. ${chapter.title}`, (id) => rules.urlOf(chapter.id, id) ?? "");
  addAttributions(tree, chapter.id, book, rules.prefix);
  dropRepeatedResults(tree);
  numberFigures(tree, number);
  formatRecipes(tree, item, rules.prefix);
  renderMarkdownFiles(tree);
  numberSources(tree, { keepsUncited: !isExcerpt });
  return {
    name: toSectionName(chapter.id),
    title: chapter.title,
    label: `${item.isLesson ? "Lesson" : "Chapter"} ${number}`,
    kind: "chapter",
    isLesson: item.isLesson,
    content: [
      element("p", { className: ["chapter-subtitle"] }, [chapter.subtitle]),
      ...getChildren(tree),
      element("p", { className: ["chapter-facts"] }, [describeReview(chapter)]),
    ],
  };
}
