import type { Element, ElementContent } from "hast";
import { visit } from "unist-util-visit";
import type { AnswerPage } from "../answers/answer-pages.ts";
import { chapterUrl } from "../chapter.ts";
import { typeset } from "../parse/typography.ts";
import { element, text } from "./elements.ts";
import { CitationNumbers } from "./number-citations.ts";
import { renderBlocks, stringify } from "./render-chapter.ts";
import type { RenderOptions } from "./render-chapter.ts";
import { renderNumberedSources } from "./render-sources.ts";
import { layOutRunbook } from "./runbook-layout.ts";

/** The parts of an answer's page, as HTML. */
interface RenderedAnswer {
  readonly title: string;
  readonly body: string;
  /** Only the sources that it cites. Empty if there are none. */
  readonly sources: string;
}

const classesByLabel: ReadonlyMap<string, string> = new Map([
  ["Warning:", "answer-warning"],
  ["Check:", "answer-part"],
  ["Undo:", "answer-part"],
  ["Why:", "answer-part"],
  ["Basis:", "answer-basis"],
]);

/** Styles a paragraph by its bold label, in place. The label stays inside, because threads store offsets into it. */
function markLabel({ children, properties }: Element): void {
  // An edited block starts with an empty anchor for each of its former IDs.
  const label = children.find((node) => node.type !== "element" || node.tagName !== "span" || node.children.length > 0);
  if (label?.type !== "element" || label.tagName !== "strong" || label.children[0]?.type !== "text") return;
  const { value } = label.children[0];
  const className = classesByLabel.get(value);
  if (className === undefined || label.children.length > 1) return;
  properties["className"] = [properties["className"] ?? [], className].flat().map(String);
  if (className !== "answer-part") return;
  label.properties = { role: "heading", ariaLevel: 2 };
  label.children = [text(value.slice(0, -1)), element("span", { className: ["sr-only"] }, [text(":")])];
}

/** Lets a title such as "The disk is full. What now?" break between its sentences. */
function wrapLastSentence(node: ElementContent): readonly ElementContent[] {
  const match = node.type === "text" ? /^(.+\. )(\p{Lu}.+\?)$/u.exec(node.value) : null;
  return match === null ? [node] : [text(match[1]!), element("span", { className: ["sentence"] }, [text(match[2]!)])];
}

/** Renders an answer for its own page. Its chapter is still the context for its recipes and test results. */
export function renderAnswer({ chapter, heading, body, anchors }: AnswerPage, options: RenderOptions): RenderedAnswer {
  const root = element("div", {}, layOutRunbook(renderBlocks([heading, ...body], chapter, options), body, chapter));
  const citations = new CitationNumbers(chapter.sources);
  citations.rewrite(root);
  const title = root.children.find((node) => node.type === "element")!;
  // Footnotes and HTML anchors aren't blocks, so `anchors` doesn't have them.
  const ids = new Set<unknown>(anchors.keys());
  visit(root, "element", ({ properties }) => void ids.add(properties["id"]));
  visit(root, "element", (node) => {
    if (node.tagName === "p") markLabel(node);
    if (node.tagName === "h3" || node.tagName === "h4") node.tagName = "h2";
    // A manager's or executive's lens would otherwise hide the whole page.
    delete node.properties["dataLenses"];
    const { href } = node.properties;
    if (typeof href !== "string" || !href.startsWith("#") || ids.has(href.slice(1))) return;
    if (!chapter.sources.some(({ key }) => href === `#source-${key}`))
      node.properties["href"] = chapterUrl(chapter.id, href.slice(1));
  });
  // A title doesn't need the space and the permalink that end a heading.
  const titleHtml = stringify([
    { ...title, tagName: "h1", children: title.children.slice(0, -2).flatMap(wrapLastSentence) },
  ]);
  const html = stringify(root.children.filter((node) => node !== title));
  const sources = citations.sources.filter(({ key }) => (titleHtml + html).includes(`href="#source-${key}"`));
  return {
    title: titleHtml,
    body: html,
    sources: sources.length === 0 ? "" : stringify([renderNumberedSources(sources)]),
  };
}

/** Renders the links that replace a chapter's answers, with a forwarding link for each anchor inside an answer. */
export function renderAnswerLinks(pages: readonly AnswerPage[]): Element {
  const items = pages.map(({ heading, url, anchors }) =>
    element("li", {}, [
      element("a", { id: heading.id, className: ["answer-link"], href: url }, [text(typeset(heading.text))]),
      ...[...anchors]
        .filter(([id]) => id !== heading.id)
        .map(([id, href]) => element("a", { id, className: ["moved-link"], href }, [text("Go to this passage")])),
    ]),
  );
  return element("ul", { className: ["answer-list", "not-content"], ariaLabel: "Answers and runbooks" }, items);
}
