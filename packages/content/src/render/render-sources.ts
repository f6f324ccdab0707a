import type { Element, ElementContent } from "hast";
import rehypeStringify from "rehype-stringify";
import { unified } from "unified";
import { sourcesHeading } from "../parse/book-lint.ts";
import { element, text } from "./elements.ts";
import { formatReading } from "../assemble/sources.ts";
import type { Source } from "../assemble/sources.ts";

/** `A, B, and C` */
const joinNames = (names: readonly string[]): string =>
  names.length < 2 || names.at(-1) === "et al."
    ? names.join(", ").replace(/\.$/, "")
    : new Intl.ListFormat("en").format(names);

const renderCheckedDate = ({ checked, canChange }: Source): ElementContent[] =>
  checked === undefined
    ? [text("Not checked yet.")]
    : [
        text("Checked on "),
        element("time", { dateTime: checked }, [text(checked)]),
        text(canChange === true ? "; it may have changed since." : "."),
      ];

/** Renders a source as a list item: authors, title, publication, date, link, and the date last checked. */
function renderSource(source: Source, after: ElementContent[] = []): Element {
  return element("li", { id: `source-${source.key}` }, [
    text(`${joinNames(source.authors)}. `),
    element("a", { href: source.link }, [element("cite", {}, [text(source.title)])]),
    text(`${formatReading(source)}. ${source.container}, ${source.year}. `),
    element("span", { className: ["source-checked"] }, renderCheckedDate(source)),
    ...after,
  ]);
}

/** Renders the source list at the end of a chapter. */
export function renderSources(sources: readonly Source[]): Element {
  return element("section", { className: ["sources"], ariaLabelledBy: ["sources"] }, [
    element("h2", { id: "sources" }, [text(sourcesHeading)]),
    element(
      "ul",
      { className: ["source-list"] },
      sources.map((source) => renderSource(source)),
    ),
  ]);
}

/** Renders a list whose numbers match the citations on a chapter's page. */
export const renderNumberedSources = (sources: readonly Source[]): Element =>
  element(
    "ol",
    { className: ["source-list"] },
    sources.map((source) => renderSource(source)),
  );

/**
 * Renders a source list as HTML for a standalone page.
 *
 * @param after Returns trusted HTML to append to each entry.
 */
export function renderSourceList(sources: readonly Source[], after: (source: Source) => string): string {
  const items = sources.map((source) => renderSource(source, [{ type: "raw", value: after(source) }]));
  const list = element("ul", { className: ["source-list"] }, items);
  return unified()
    .use(rehypeStringify, { allowDangerousHtml: true })
    .stringify({ type: "root", children: [list] });
}
