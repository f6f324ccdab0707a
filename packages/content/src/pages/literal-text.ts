/** Parser extensions that keep text as it was typed, where CommonMark would read it as markup. */
import type { Data } from "unified";
import { findPlaceholders } from "./placeholder-tags.ts";

type Extension = NonNullable<Data["micromarkExtensions"]>[number];
type Construct = Exclude<NonNullable<Extension["text"]>[string], undefined | unknown[]>;
type Context = ThisParameterType<Construct["tokenize"]>;

const lessThan = "<".codePointAt(0)!;

/** CommonMark's own construct, which stays in the list while it's disabled. */
const findHtmlFlow = ({ parser }: Context): Construct =>
  [parser.constructs.flow[lessThan]!].flat().find(({ name }) => name === "htmlFlow")!;

/** Reads a line that starts with a placeholder as a paragraph, even if its first word names an HTML element. */
export function keepPlaceholders(text: string): Extension {
  const placeholders = findPlaceholders(text);
  if (placeholders.size === 0) return {};
  const htmlUnlessPlaceholder: Construct = {
    concrete: true,
    resolveTo: (events, context) => findHtmlFlow(context).resolveTo!(events, context),
    tokenize(effects, ok, nok) {
      return placeholders.has(this.now().offset) ? nok : findHtmlFlow(this).tokenize.call(this, effects, ok, nok);
    },
  };
  return { disable: { null: ["htmlFlow"] }, flow: { [lessThan]: htmlUnlessPlaceholder } };
}

/** An element for code that closes within its paragraph. */
const codeElement = /<(pre|code|samp|tt)(?:\s[^<>]*)?>(?:(?!\n[ \t]*\n)[^]){0,5000}?<\/\1>/iy;

/** The escapes that an author needs in Markdown, and rarely in a command: in a name, a table, and a placeholder. */
const keptEscape = /^\\[_|<]/;

/**
 * Turns off emphasis, code spans, and most escapes inside `<pre>` and `<code>` in a sentence or a table cell. Otherwise,
 * `rm cache_*_old tmp/*` would lose its asterisks.
 */
export function keepCodeElements(text: string): Extension {
  let element = { start: 0, end: 0 };
  // The tokenizer never tries this on a tag that's escaped or in a code span. It leaves the tag to the next construct.
  const noteElement: Construct = {
    tokenize(_effects, _ok, nok) {
      const start = this.now().offset;
      codeElement.lastIndex = start;
      if (start >= element.end || start < element.start)
        element = { start, end: start + (codeElement.exec(text)?.[0].length ?? 0) };
      return nok;
    },
  };
  const literalMark: Construct = {
    tokenize(effects, ok, nok) {
      const { offset } = this.now();
      if (offset < element.start || offset >= element.end || keptEscape.test(text.slice(offset, offset + 2)))
        return nok;
      return (code) => {
        effects.enter("data");
        effects.consume(code);
        effects.exit("data");
        return ok;
      };
    },
  };
  const marks = ["*", "_", "~", "`", "\\"].map((mark) => [mark.codePointAt(0)!, literalMark] as const);
  return { text: { [lessThan]: noteElement, ...Object.fromEntries(marks) } };
}
