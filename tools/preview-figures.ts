// Draws figures in both themes on one sheet, and reports labels that are cut off or overlap.
// Usage: node tools/preview-figures.ts OUT.png FILE.svg...
import { ContentError, renderFigureFile } from "@fieldbook/content";
import { launchChromium } from "@fieldbook/publish/chromium";
import { existsSync, readFileSync } from "node:fs";
import { repoPath } from "./shared/paths.mjs";

const layout = `
body { margin: 0; display: flex; flex-wrap: wrap; width: fit-content; max-width: 1600px; }
section { display: flex; }
section > div { width: 384px; padding: 0 8px; background: var(--paper); }
.light { color-scheme: light; }
.dark { color-scheme: dark; }
.drawing { margin: 8px 0; }`;

/** Runs in the browser. */
function findLabelProblems(): string[] {
  return [...document.querySelectorAll(".light svg")].flatMap((svg) => {
    const file = svg.querySelector("title")?.textContent;
    const frame = svg.getBoundingClientRect();
    const labels = [...svg.querySelectorAll("text")].map((label) => ({
      name: `"${label.textContent}"`,
      box: label.getBoundingClientRect(),
    }));
    return labels.flatMap(({ name, box }, index) => {
      // A label's box includes a few pixels above and below its letters.
      const isCutOff =
        box.left < frame.left || box.right > frame.right || box.top + 3 < frame.top || box.bottom - 1 > frame.bottom;
      const overlapping = labels.slice(index + 1).filter(({ box: other }) => {
        const width = Math.min(box.right, other.right) - Math.max(box.left, other.left);
        return width > 0 && Math.min(box.bottom, other.bottom) - Math.max(box.top, other.top) > 6;
      });
      return [
        ...(isCutOff ? [`${file}: ${name} extends past the viewBox.`] : []),
        ...overlapping.map((other) => `${file}: ${name} overlaps ${other.name}.`),
      ];
    });
  });
}

const [out, ...files] = process.argv.slice(2);
if (out?.endsWith(".png") !== true || files.length === 0) {
  process.stderr.write("Usage: node tools/preview-figures.ts OUT.png FILE.svg...\n");
  process.exit(2);
}
const problems: string[] = [];
const sections = files.map((file, index) => {
  try {
    if (!existsSync(file)) throw new ContentError({ path: file, line: 1 }, "The file is missing.", "Check the path.");
    const svg = readFileSync(file, "utf8");
    const themes = ["light", "dark"].map(
      (theme) => `<div class="${theme}">${renderFigureFile(svg, file, `${theme}-${index}`)}</div>`,
    );
    return `<section>${themes.join("")}</section>`;
  } catch (error) {
    if (!(error instanceof ContentError)) throw error;
    problems.push(error.message);
    return "";
  }
});
if (problems.length < files.length) {
  const styles = ["tokens.css", "drawing.css"].map((name) =>
    readFileSync(repoPath("packages", "site", "src", "shared", "styles", name), "utf8"),
  );
  const browser = await launchChromium();
  try {
    const page = await browser.newPage({ viewport: { width: 1600, height: 200 } });
    await page.setContent(`<!doctype html><style>${styles.join("")}${layout}</style>${sections.join("")}`);
    problems.push(...(await page.evaluate(findLabelProblems)));
    await page.screenshot({ path: out, fullPage: true });
  } finally {
    await browser.close();
  }
}
for (const problem of problems) process.stderr.write(`${problem}\n`);
if (problems.length > 0) process.exitCode = 1;
