/**
 * Tells a command's asterisks and underscores from emphasis, which would drop them. Pages and posts share these rules.
 * Only ASCII counts, because Chinese and Japanese have no spaces around emphasis.
 */

/** Text that Markdown reads as emphasized. In `ls a/*.b c/*`, the mark is "*", and the inner text is ".b c/". */
export interface MarkedText {
  /** At least the two characters before the opening mark, if there are any. */
  readonly before: string;
  readonly mark: string;
  readonly inner: string;
  /** At least the two characters after the closing mark, if there are any. */
  readonly after: string;
}

/** As in `2*3*4`. */
const isArithmetic = ({ before, inner }: MarkedText): boolean => /\d$/.test(before) && /^\d/.test(inner);

/** As in `/tmp/*cache*`, `user:*:a b:*`, or `a*b c*d`. A slash or a hyphen can also join emphasized words. */
const followsName = ({ before, inner }: MarkedText): boolean =>
  /(?:[a-z\d][_:]?|[a-z\d~.]\/|=|(?<!\.)\.)$/i.test(before) ||
  (/[/-]$/.test(before) && (/^[./_-]/.test(inner) || /[/_-]$/.test(inner)));

/** As in `*.log tmp*`, `*_old tmp/*`, or `*.*`. A single emphasized path, such as `*.gitignore*`, doesn't count. */
const startsWithGlob = ({ inner }: MarkedText): boolean => /^(?:[./]|_.*[^_]$)/s.test(inner) && /\s|[./]$/.test(inner);

/**
 * As in `*error*.log`, `*cache*-old`, or `*log*[0-9]`, where the rest of a name comes next. This also shows the asterisks
 * of `*un*safe`, `*read*-only`, and `*note*[1]`, which does less harm than changing a command. An initial, as in
 * `*R*ead`, is still emphasis.
 */
const precedesName = ({ inner, after }: MarkedText): boolean =>
  /^(?:[./]\w|\.\*|[-_]?[a-z\d]|\[\w)/i.test(after) && !(/^[A-Z]$/.test(inner) && /^[a-z]/.test(after));

/** As in `count(*), count(*)` or `"*" and "*"`. */
const isEnclosed = ({ before, inner }: MarkedText): boolean =>
  /^(?:\(\)|\[\]|""|'')$/.test(before.slice(-1) + inner[0]!);

/** As in `__init__.py`, `a/__pycache__`, or `/opt/_old_/bin`. */
const isUnderscoredName = ({ before, inner, after }: MarkedText): boolean =>
  /^\w+$/.test(inner) && (/[a-z\d][./]$/i.test(before) || /^(?:\.\w|\(|\/(?:[a-z\d\s]|$))/i.test(after));

export function isPartOfCommand(text: MarkedText): boolean {
  if (text.mark === "*") return [followsName, precedesName, startsWithGlob, isEnclosed].some((rule) => rule(text));
  // Wikis use bold inside words and on whole paths, so this only counts a power or a recursive glob.
  if (text.mark === "**") return isArithmetic(text) || (text.before.endsWith("/") && text.inner.startsWith("/"));
  return text.mark.startsWith("_") && isUnderscoredName(text);
}
