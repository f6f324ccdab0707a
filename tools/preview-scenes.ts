// Draws every run of some claims' scenes on one sheet, wide in the light theme and narrow in the dark one.
// Usage: node tools/preview-scenes.ts OUT.png [--why] [--sliders] [--bare] CLAIM...
// --why draws only the run that goes wrong, and --sliders draws it at both ends of each slider.
// --bare hides the text, to test whether the picture explains itself.
import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { claims } from "@fieldbook/book";
import { launchChromium } from "@fieldbook/publish/chromium";
import { emphasize } from "../packages/site/src/drawing/scene/draw.ts";
import { findCaption } from "../packages/site/src/drawing/scene/stage.ts";
import type { Settings } from "../packages/site/src/features/scene/scene-data.ts";
import { shootScene } from "../packages/site/src/features/scene/shoot-scene.ts";

const options = { why: { type: "boolean" }, sliders: { type: "boolean" }, bare: { type: "boolean" } } as const;
const { values: flags, positionals } = parseArgs({ options, allowPositionals: true });
const [output = "scenes.png", ...ids] = positionals;

const print = (words: string): string => (flags.bare ? "" : `<p>${emphasize(words, "b")}</p>`);

function drawScene(id: string): string {
  const claim = claims.find((candidate) => candidate.id === id);
  if (claim?.scene === undefined) throw new Error(`"${id}" isn't a claim with a scene.`);
  const shot = shootScene(claim, claim.scene);
  const drawRow = (settings: Settings, share = 1): string => {
    const { stage, from, still, label, result, title, text } = shot.open(settings);
    const time = from + (still - from) * share;
    const changes = Object.entries(settings.changes).map(([name, value]) => `${name}=${value}`);
    const heading = print(`**${label}: ${result}.** ${changes.join(" ")} ${title} ${text}`);
    const panels = [640, 320].map((width) => {
      const { svg, height } = stage.draw(time, width);
      const picture = `<svg class="scene-svg" width="${width}" height="${height}">${svg}</svg>`;
      return `<div class="w${width}">${heading}${picture}${print(findCaption(stage, time))}</div>`;
    });
    return `<section>${panels.join("")}</section>`;
  };
  const { runs, sliders } = shot.data;
  const first = { run: 0, changes: {} };
  if (flags.why) return drawRow(first);
  if (!flags.sliders) return drawRow(first, 0.45) + runs.map((_, run) => drawRow({ run, changes: {} })).join("");
  const ends = sliders.flatMap(({ parameter, from, to }) => [{ [parameter]: from }, { [parameter]: to }]);
  return ends.map((changes) => drawRow({ run: 0, changes })).join("");
}

const styles = ["shared/styles/tokens.css", "drawing/scene/picture.css"].map((file) =>
  readFileSync(new URL(`../packages/site/src/${file}`, import.meta.url), "utf8"),
);
const font = readFileSync(new URL("../packages/site/src/shared/fonts/sans.woff2", import.meta.url), "base64");
const layout = `@font-face { font-family: "Source Sans 3"; font-weight: 200 900; src: url(data:font/woff2;base64,${font}) }
  body { margin: 0; display: grid; grid-template-columns: auto auto; gap: 6px; background: gray }
  section { display: flex } p { margin: 4px 0 } svg { display: block; overflow: visible }
  div { padding: 10px; font: 13px var(--font-interface); background: var(--card); color: var(--ink) }
  .w640 { width: 640px } .w320 { width: 320px; color-scheme: dark }`;
const scenes = ids.map(drawScene);
const browser = await launchChromium();
const page = await browser.newPage({ viewport: { width: 2006, height: 300 } });
await page.setContent(`<style>${styles.join("")}${layout}</style>${scenes.join("")}`);
await page.screenshot({ path: output, fullPage: true });
await browser.close();
