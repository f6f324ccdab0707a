import type { Root } from "mdast";
import remarkDirective from "remark-directive";
import remarkGfm from "remark-gfm";
import remarkParse from "remark-parse";
import { unified } from "unified";
import type { Processor } from "unified";
import { parseWithStore } from "../parse/tree-store.ts";
import { keepCodeElements, keepPlaceholders } from "./literal-text.ts";
import { parseAroundLongParagraphs } from "./long-paragraphs.ts";

/** The start of each of Fieldbook's directives. Any other colon is text, as in "09:12" or "redis:6379". */
const directiveStart = new RegExp(
  [
    /(?<!\w):(?:number|cite|term|key)[[{]/,
    // Right after a word, as in "session:key[region]", it also needs one of its attributes.
    /:(?:number|cite|term|key)(?:\[[^\]\n]{0,200}\])?\{[^{}\n]{0,200}?\b(?:key|claim|source|as)=/,
    /:{2,}(?:claim|step|guess|recipe|runbook|incident|tabs|brief|decision|lens)(?![\w-])/,
    // These need their attributes, because a plain ":::question" or ":::answer" is a callout, and "job:result[0]" is text.
    /(?:::answer|:{3,}question|:result\[[^\]\n]{0,100}\])\{/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "y",
);

const colon = 58;

/** Reports whether a directive starts at this offset. */
export function startsDirective(text: string, offset = 0): boolean {
  directiveStart.lastIndex = offset;
  return directiveStart.test(text);
}

/**
 * Limits the directive syntax, which has to be the last extension so far, to the known names. Turning an unknown directive
 * back into text afterward wouldn't work, because it would have consumed the link in `port:80[docs](url)`.
 */
function onlyKnownDirectives(this: Processor, text: string): void {
  const { text: inline, flow } = this.data("micromarkExtensions")!.at(-1)!;
  for (const constructs of [inline!, flow!]) {
    constructs[colon] = [constructs[colon]!].flat().map((construct) => ({
      ...construct,
      tokenize(effects, ok, nok) {
        return startsDirective(text, this.now().offset) ? construct.tokenize.call(this, effects, ok, nok) : nok;
      },
    }));
  }
}

function keepLiteralText(this: Processor, text: string): void {
  this.data("micromarkExtensions")!.push(keepPlaceholders(text), keepCodeElements(text));
}

const createParser = (text: string) =>
  unified()
    .use(remarkParse)
    .use(remarkGfm, { singleTilde: false })
    .use(remarkDirective)
    .use(onlyKnownDirectives, text)
    .use(keepLiteralText, text);

/** CommonMark's constructs for the inside of a paragraph, apart from line endings. */
const inlineConstructs =
  `attention autolink characterEscape characterReference codeText hardBreakEscape htmlText labelEnd
labelStartImage labelStartLink`.split(/\s/);

function disableInline(this: Processor): void {
  const extensions = this.data("micromarkExtensions")!.map((extension) => ({ ...extension, text: {} }));
  this.data("micromarkExtensions", [...extensions, { disable: { null: inlineConstructs } }]);
}

const parseBlocks = (text: string): Root => createParser(text).use(disableInline).use(keepPositions).parse(text);

/** Like `readPageMarkdown`, but the result is never stored with the built site, so the text can be private. */
export const parsePageMarkdown = (text: string): Root =>
  parseAroundLongParagraphs(text, (masked) => createParser(masked).parse(masked), parseBlocks);

/** Parses an edition's text: GitHub-flavored Markdown, plus Fieldbook's directives. */
export const readPageMarkdown = (text: string): Root => parseWithStore("page", text, () => parsePageMarkdown(text));

function disableIndentedCode(this: Processor): void {
  this.data("micromarkExtensions")!.push({ disable: { null: ["codeIndented"] } });
}

/** GFM's last pass links the URLs that the tokenizer missed, and drops the positions of all the text around them. */
function keepPositions(this: Processor): void {
  for (const extension of this.data("fromMarkdownExtensions")!.flat()) extension.transforms = [];
}

/**
 * Like `readPageMarkdown`, but every node has a position, and indented text isn't code, because MkDocs indents the body
 * of a callout or a tab.
 */
export const readIndentedMarkdown = (text: string): Root =>
  createParser(text).use(disableIndentedCode).use(keepPositions).parse(text);
