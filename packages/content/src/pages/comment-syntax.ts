/** The ways that other tools mark text as not for readers. Patterns are matched without regard to case. */

export interface CommentSyntax {
  readonly open: RegExp;
  readonly close: RegExp;
  /** Whether one can contain another. */
  readonly nests?: true;
  /** Why the author has to look at it, even if it's closed. */
  readonly problem?: string;
}

export const htmlComment: CommentSyntax = { open: /<!--(?!-?>)/, close: /--!?>/ };

/** Obsidian's, but not a shell's parameter expansion, such as `${file%%.*}`. */
export const percentComment: CommentSyntax = {
  open: /%%(?!(?<=\$\{!?(?:[\w\\]+|[@*])(?:\[[^\]\n]*\])?%+)[^\n]*\})/,
  close: /%%/,
};

/** A line that starts with `%%` in a diagram. It's the only comment that's removed from code, because it's never drawn. */
export const mermaidComment: CommentSyntax = { open: /%%/, close: /(?=\n)|$/ };

/** A link definition that nothing uses, such as `[//]: # (text)`. It ends with its line, or with its title. */
export const definitionComment: CommentSyntax = {
  open: /\[\/\/\]:|\[[^[\]\n^]{0,100}\]:[ \t]*(?:#|<>)(?=[\s("'])/,
  close: /$/,
};

export const commentSyntaxes: readonly CommentSyntax[] = [
  htmlComment,
  percentComment,
  definitionComment,
  // Liquid and Django. Markdoc closes a condition with {% /if %}.
  { open: /\{%-?\s*comment\b[^{}]*?%\}/, close: /\{%-?\s*endcomment\s*-?%\}/, nests: true },
  { open: /\{%-?\s*(?:#|liquid\s+(?:#|comment\b))/, close: /%\}/ },
  {
    open: /\{%-?\s*(?:if|unless)\b/,
    close: /\{%-?\s*(?:end|\/)(?:if|unless)\s*-?%\}/,
    nests: true,
    problem: "Templates aren't run, so the text in this condition is left out.",
  },
  // Jinja and Twig, but not Bash's ${#list[@]}, mdBook's {{#include}}, or the attributes {#id .class}.
  { open: /(?<!\{)\{#(?=\s)|(?<![${])\{#(?!\}|[^\s{}#]+(?: [^{}\n]*)?(?<!#)\})/, close: /#\}/ },
  // Hugo, Helm, and Handlebars.
  { open: /\{\{-?\s*\/\*/, close: /\*\/\s*-?\}\}/ },
  { open: /\{\{[<%]\s*comment\s*[>%]\}\}/, close: /\{\{[<%]\s*\/comment\s*[>%]\}\}/, nests: true },
  { open: /\{\{~?!--/, close: /--~?\}\}/ },
  { open: /\{\{~?!/, close: /\}\}/ },
  // MDX, but not a glob such as {/*.md,/docs}.
  { open: /\{\s*\/\*(?![./,}])/, close: /\*\/\s*\}/ },
  // Logseq and Org mode.
  { open: /#\+begin_comment\b/, close: /#\+end_comment\b/ },
  // kramdown, CriticMarkup, ERB, and JSP.
  { open: /\{::comment\}/, close: /\{:\/(?:comment)?\}/ },
  { open: /\{>>/, close: /<<\}/ },
  { open: /<%#/, close: /%>/ },
  { open: /<%--/, close: /--%>/ },
  // Confluence's wiki markup.
  { open: /\{excerpt:[^{}\n]*\bhidden=true[^{}\n]*\}/, close: /\{excerpt\}/ },
];
