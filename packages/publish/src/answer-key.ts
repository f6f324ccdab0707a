/** The answer key at the back of the PDF and EPUB, which can't hide an answer below its question as the site does. */
import type { Element, ElementContent } from "hast";
import assert from "node:assert";
import { visit } from "unist-util-visit";
import { getChapterNumber } from "./section.ts";
import type { LayoutOptions, Section } from "./section.ts";
import { element, hasClass } from "./tree.ts";

const name = "answer-key";

const listElements = ({ children }: Element): Element[] => children.filter((child) => child.type === "element");

const renderLabel = (label: string, href: string): ElementContent[] => [
  element("a", { className: ["question-number"], href }, [label]),
  { type: "text", value: " " },
];

/** Splits a rendered question, which starts with its prompt and has its answer in a block quote. */
function splitQuestion(question: Element) {
  const [prompt, ...rest] = listElements(question);
  const quote = rest.find(({ tagName }) => tagName === "blockquote");
  assert(prompt !== undefined && quote !== undefined, "A printed question has a prompt and an answer.");
  // The first paragraph only says "Answer".
  const [, firstParagraph, ...others] = listElements(quote);
  assert(firstParagraph !== undefined, "An answer has text.");
  return { prompt, quote, paragraphs: [firstParagraph, ...others] as const };
}

/** Numbers a chapter's questions and removes their answers, in place. Returns the answers. */
function takeAnswers(section: Section, layout: LayoutOptions): readonly Element[] {
  const chapterNumber = getChapterNumber(section);
  assert(chapterNumber !== undefined, "Every printed chapter has a number.");
  const prefix = layout.prefixOf(section.name);
  const toUrl = (id: string): string => layout.urlOf(section.name, id.slice(prefix.length));
  const answers: Element[] = [];
  visit(element("div", {}, section.content), "element", (question) => {
    if (!hasClass(question, "question")) return;
    const { prompt, quote, paragraphs } = splitQuestion(question);
    question.children = question.children.filter((child) => child !== quote);
    const number = `${chapterNumber}.${answers.length + 1}`;
    const id = `answer-${number.replace(".", "-")}`;
    const answer = element("div", { id: layout.prefixOf(name) + id, className: ["key-entry"] }, paragraphs);
    // In an EPUB, the answer is now in another file than the anchors that it links to.
    visit(answer, "element", ({ properties }) => {
      const { href } = properties;
      if (typeof href === "string" && href.startsWith(`#${prefix}`)) properties["href"] = toUrl(href.slice(1));
    });
    prompt.children.unshift(...renderLabel(`Question ${number}`, layout.urlOf(name, id)));
    paragraphs[0].children.unshift(...renderLabel(number, toUrl(String(question.properties["id"]))));
    answers.push(answer);
  });
  return answers;
}

/** Moves the answers out of these chapters, into a separate section. There's none if there are no questions. */
export function extractAnswerKey(sections: readonly Section[], layout: LayoutOptions): readonly Section[] {
  const answers = sections.filter(({ kind }) => kind === "chapter").flatMap((section) => takeAnswers(section, layout));
  if (answers.length === 0) return [];
  const content = [element("div", { className: ["back-columns"] }, answers)];
  return [{ name, title: "Answer key", kind: "answer-key", content }];
}
