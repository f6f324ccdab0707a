/** Recognizes markup by its punctuation, which prose doesn't have, so that it needs no list of tools or tag names. */

interface MarkupKind {
  readonly pattern: RegExp;
  /** Follows the quoted markup. */
  readonly problem: string;
  readonly hint: string;
}

const shownAsText = (kind: string): string => `looks like ${kind}, but it's shown as text`;

/** For a line of rendered prose. The first match counts. */
export const markupKinds: readonly MarkupKind[] = [
  {
    pattern:
      /\{[{%](?!-? *end).*|<%.*|^-+8<-+.*|^[!@#]include\b.*|^(?:import .*["'];?$|import \{|export (?:const|default|function) .*)/,
    problem: shownAsText("a template or an include"),
    hint: "Templates aren't run. Write out the text that it stands for, or put it in backticks.",
  },
  {
    // A bare <host> or <your name> is a placeholder.
    pattern: /<[a-z][\w:.-]* [^<>=]{0,200}=["'{][^<>]*>?|<\/[a-z][\w:.-]*>|<[a-z][\w:.-]* ?\/>/i,
    problem: shownAsText("a component"),
    hint: "Write its content in Markdown, or put it in backticks.",
  },
  {
    pattern:
      /!?\[\[[^[\]]+\]\]|\[[^[\]]*\]\(.*|(?<![\w\]])\[[^[\]]*\p{L}[^[\]]{0,200}\]\[[^[\]]*\]|\[\^[\w-]+\]|\[[^[\]|]+\|(?:https?:|$)/u,
    problem: shownAsText("a link"),
    hint: "Write it as [text](page.md), or add the definition that it refers to.",
  },
  {
    pattern: /^\|? *:?-{3,}:? *\|.*|^\|.*\|$|^\+[-=]{3,}\+.*/,
    problem: shownAsText("a table"),
    hint: "Give it a header row, and then a row of dashes with the same number of cells.",
  },
  {
    pattern:
      /^(?:([:!?/+=^@;`~])\1{2,}|\$\$|[!?]> |\.\. [\w-]+::|::[a-z-]+[[{]|\[(?:TOC\]|![A-Za-z])|\*\[.+\]:|#{2,6} ?\p{L}|h[1-6]\. |: +\S|\\(?:begin|newpage)|\{(?:code|panel|note|info|warning|toc)[:}]).*/u,
    problem: shownAsText("the start of a block"),
    hint: "Write it in GitHub-flavored Markdown, with a blank line before it.",
  },
  {
    pattern: /(?<!\$)\{ ?(?:[:.#] ?[.#]?[a-z]|[\w-]+=)[^{}]*\}(?=[.,]?$)|^ ?\{ ?(?:[:.#]|[\w-]+=)[^{}]*\}/i,
    problem: shownAsText("a list of attributes"),
    hint: "Remove it, or put it in backticks.",
  },
  {
    pattern: /(?<![\w*=+^~$])([*=+^~$])\1 ?[\p{L}\p{N}\\].{0,200}?\1\1|\$[^$\n]{0,80}\\[a-z]{2,}[^$\n]{0,80}\$/u,
    problem: shownAsText("formatting or math"),
    hint: "Use **bold** with no spaces inside the asterisks, or backticks.",
  },
  {
    pattern: /(?<!\S):[a-z][a-z\d_-]+:(?![\w:<*])/,
    problem: shownAsText("an emoji or an icon"),
    hint: "Type the character itself.",
  },
];
