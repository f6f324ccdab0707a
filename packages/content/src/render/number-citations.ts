import type { Element, ElementContent, Parent } from "hast";
import type { Source } from "../assemble/sources.ts";
import { element, text } from "./elements.ts";

const isCitation = (node: Element): boolean =>
  Array.isArray(node.properties["className"]) && node.properties["className"][0] === "citation";

/** Comments are anchored by counting a block's letters, which skips anything in this class. */
const outsideText = (value: string): Element => element("span", { className: ["citation-name"] }, [text(value)]);

/** Turns author-year citations into numbers, each with a note for the margin. */
export class CitationNumbers {
  readonly #sources: ReadonlyMap<string, Source>;
  readonly #cited: Source[] = [];

  constructor(sources: readonly Source[]) {
    this.#sources = new Map(sources.map((source) => [source.key, source]));
  }

  /** The sources in the order of their numbers, followed by those that only claims and quoted numbers use. */
  get sources(): readonly Source[] {
    return [...new Set([...this.#cited, ...this.#sources.values()])];
  }

  /** Rewrites the citations below a node, in place. */
  rewrite(parent: Parent): void {
    const children = parent.children as ElementContent[];
    parent.children = children.flatMap((node, index): readonly ElementContent[] => {
      if (node.type !== "element") return [node];
      if (!isCitation(node)) {
        this.rewrite(node);
        return [node];
      }
      // A number follows the punctuation, with no space: "it failed.¹"
      const [before, after] = [children[index - 1], children[index + 1]];
      if (before?.type === "text") before.value = before.value.trimEnd();
      const punctuation = after?.type === "text" ? (/^[.,;:](?=\s|$)/.exec(after.value)?.[0] ?? "") : "";
      if (after?.type === "text") after.value = after.value.slice(punctuation.length);
      return [text(punctuation), ...this.#render(node)];
    });
  }

  #render({ properties: { href }, children }: Element): readonly Element[] {
    const source = this.#sources.get(String(href).replace("#source-", ""))!;
    const isNew = !this.#cited.includes(source);
    if (isNew) this.#cited.push(source);
    const number = String(this.#cited.indexOf(source) + 1);
    const link = element("a", { className: ["citation"], href, ariaLabel: `Source ${number}: ${source.citedAs}` }, [
      outsideText(number),
    ]);
    // The children are "(", the name, the locator if there is one, and ")".
    const locator = children.slice(2, -1);
    if (!isNew && locator.length === 0) return [link];
    const name = outsideText(`${number} ${source.citedAs}${isNew ? `, ${source.title}` : ""}`);
    return [link, element("small", { className: ["margin-note"] }, [name, ...locator])];
  }
}
