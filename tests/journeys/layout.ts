import assert from "node:assert/strict";
import { narrow, wide } from "./page.ts";
import type { Page } from "./page.ts";

const chapterWithStage = "/robust/metastable-failure/";

/** A chapter with a stage, one without, and one whose lesson draws runs as dots. */
const chapters = [chapterWithStage, "/physics/replication/", "/physics/leases-locks-and-fencing/"];

/** The largest width and height of each kind of small SVG, in px. Engines disagree about an SVG with no CSS size. */
const maxSizes: Readonly<Record<string, readonly [number, number]>> = {
  "svg.icon": [32, 32],
  ".guess-sweep svg": [160, 48],
  "svg.claim-dots": [480, 140],
};

/** Runs in the page. Returns the size of each visible match. */
function measure(selector: string): [number, number][] {
  return [...document.querySelectorAll(selector)]
    .filter((svg) => svg.checkVisibility())
    .map((svg) => svg.getBoundingClientRect())
    .map(({ width, height }) => [Math.round(width), Math.round(height)]);
}

/** Waits until the stage's worker has recorded a run. Firefox logs an error if a navigation interrupts its imports. */
export async function waitForStage(page: Page): Promise<void> {
  // This has to be a step that runs in the worker. A hands-on step, such as `break-it`, doesn't.
  const step = "#stage-short-queue";
  await page.scrollTo(step, "start");
  await page.read(`${step}[data-drawn]`);
}

/** Checks that chapters don't scroll sideways and that their small SVGs keep their size, at both widths. */
export async function checkLayout(page: Page): Promise<string> {
  const problems = new Set<string>();
  const summaries: string[] = [];
  for (const size of [wide, narrow]) {
    const viewport = await page.resize(size);
    /** Returns the selector of each SVG that it measured. */
    const checkCurrentPage = async (label: string): Promise<string[]> => {
      const measured: string[] = [];
      const overflow = await page.evaluate(async () => {
        for (const answer of document.querySelectorAll<HTMLDetailsElement>(".guess details")) answer.open = true;
        await document.fonts.ready;
        return document.documentElement.scrollWidth - document.documentElement.clientWidth;
      });
      const where = `${label} at ${viewport} px`;
      if (overflow > 0) problems.add(`${where} scrolls sideways by ${overflow} px.`);
      for (const [selector, [maxWidth, maxHeight]] of Object.entries(maxSizes)) {
        for (const [width, height] of await page.evaluate(measure, selector)) {
          measured.push(selector);
          if (Math.min(width, height) < 8 || width > maxWidth || height > maxHeight)
            problems.add(`${where} has a ${selector} of ${width}×${height} px.`);
        }
      }
      return measured;
    };
    const visible: string[] = [];
    for (const path of chapters) {
      await page.open(path);
      await page.waitForDiscussion();
      visible.push(...(await checkCurrentPage(path)));
      if (path !== chapterWithStage) continue;
      // Drawing a step can change the layout, so check the page again.
      await waitForStage(page);
      await checkCurrentPage(`${path} with a step drawn`);
    }
    for (const selector of Object.keys(maxSizes))
      if (!visible.includes(selector)) problems.add(`No ${selector} is visible at ${viewport} px.`);
    summaries.push(`${visible.length} SVGs at ${viewport} px`);
  }
  assert.ok(problems.size === 0, [...problems].join("\n"));
  return summaries.join(", ");
}
