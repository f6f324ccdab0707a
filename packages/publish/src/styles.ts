import { fontSheet, styleSheets } from "@fieldbook/site/static";
import { readFileSync } from "node:fs";
import { basename } from "node:path";

/** Resolves each `light-dark()` to its light color, for print. */
function resolveLightTheme(css: string): string {
  let result = "";
  let rest = css;
  for (let index = rest.indexOf("light-dark("); index >= 0; index = rest.indexOf("light-dark(")) {
    result += rest.slice(0, index);
    rest = rest.slice(index + "light-dark(".length);
    let depth = 1;
    let comma = -1;
    let end = 0;
    for (; depth > 0; end += 1) {
      if (rest[end] === "(") depth += 1;
      else if (rest[end] === ")") depth -= 1;
      else if (rest[end] === "," && depth === 1 && comma < 0) comma = end;
    }
    result += rest.slice(0, comma).trim();
    rest = rest.slice(end);
  }
  return result + rest;
}

/** Strips comments and theme-switching rules. */
const stripThemeRules = (css: string): string =>
  css
    .replaceAll(/\/\*.*?\*\//gs, "")
    .replaceAll(/@import[^;]*;/g, "")
    .replaceAll("color-scheme: light dark;", "");

const printStyles = `
:root { --paper: #fff; }
body { margin: 0; font-family: var(--font-text); line-height: 1.5; color: var(--ink); background: #fff; }
h1, h2, h3, h4, h5, h6 { line-height: 1.2; break-after: avoid; }
p, li { orphans: 2; widows: 2; }
sup { font-size: 0.7em; line-height: 0; }
sup a { text-decoration: none; }
.summary { font-weight: 600; break-after: avoid; }
.claim { margin-block: 1rem; }
.claim-limits { display: block; margin-block: 0.5rem 0; font-size: 0.85em; color: var(--ink-muted); }
.claim-limits > p { margin: 0; }
.lens-box-title { font-weight: 700; break-after: avoid; }
.lens-run { display: none; }
.answer-attribution { font: 0.85em / 1.4 var(--font-interface); color: var(--ink-muted); break-after: avoid; }
.test-status, .untested-step { font: 0.85rem / 1.4 var(--font-interface); break-after: avoid; }
.chapter-facts { font: 0.85rem / 1.4 var(--font-interface); color: var(--ink-muted); }
figure, svg, tr { break-inside: avoid; max-width: 100%; }
table { border-collapse: collapse; }
`;

/** Returns a single light-theme stylesheet for printing text, claims, and figures. */
export function buildPrintStylesheet(): string {
  const sheets = styleSheets.map((sheet) => resolveLightTheme(stripThemeRules(readFileSync(sheet, "utf8"))));
  return [...sheets, printStyles].join("\n");
}

const fontUrlPattern = /url\("([^"]+)"\)/g;

/** Returns the site's font files by name. */
export const readFonts = (): ReadonlyMap<string, Buffer> =>
  new Map(
    [...readFileSync(fontSheet, "utf8").matchAll(fontUrlPattern)].map(([, path = ""]) => [
      basename(path),
      readFileSync(new URL(path, fontSheet)),
    ]),
  );

/** Returns the site's `@font-face` rules, with the given URL for each file. */
export const buildFontFaces = (getUrl: (file: string) => string): string =>
  readFileSync(fontSheet, "utf8").replaceAll(fontUrlPattern, (_, path: string) => `url(${getUrl(basename(path))})`);

/** Returns `@font-face` rules that contain their fonts. */
export function embedFonts(): string {
  const fonts = readFonts();
  return buildFontFaces((file) => `data:font/woff2;base64,${fonts.get(file)!.toString("base64")}`);
}
