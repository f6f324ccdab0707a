export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Formats a count with its noun, such as "1 retry" or "1,200 retries". */
export const pluralize = (count: number, singular: string, plural = `${singular}s`): string =>
  `${count.toLocaleString("en-US")} ${count === 1 ? singular : plural}`;

/** Formats a fraction as a rounded percentage, such as "12%" or "12.5%". */
export const formatPercent = (fraction: number, maxDecimals: 0 | 1 = 0): string =>
  `${maxDecimals === 0 ? Math.round(100 * fraction) : Math.round(1_000 * fraction) / 10}%`;

const entities: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };

/** Escapes text for HTML or XML content, or for a double-quoted attribute. */
export const escapeHtml = (text: string): string => text.replaceAll(/[&<>"]/g, (char) => entities[char]!);

/** Escapes text for a pattern, outside a character class. Node 20 and the oldest supported browsers lack `RegExp.escape`. */
export const escapeRegExp = (text: string): string => text.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`);

/** Quotes text as one word for a POSIX shell. A plain word or path stays as it is, because people read these commands. */
export const quoteForShell = (text: string): string =>
  /^[\w./:@-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
