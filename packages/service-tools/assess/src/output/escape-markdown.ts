/** Escapes user text for Markdown. */
export const escapeMarkdown = (text: string): string =>
  text
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(/[\\`*_[\]|~#>]/g, String.raw`\$&`);
