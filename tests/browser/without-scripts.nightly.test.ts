import type { Page } from "playwright-core";
import { expect, it } from "vitest";
import { isTooWide, findViolations } from "./axe.ts";
import { whyNoChromium } from "./chromium.ts";
import { findObscuredLabels } from "./obscured-labels.ts";
import { chapterPaths, pageTypes, narrow, showAllTabs, useSite } from "./site-visits.ts";

const site = useSite();

/** Pages other than chapters that have figures or long lines. */
const withFigures = ["/alerts/", "/lab/snapshot-isolation/", "/readiness-review/"];
const otherPaths = [...chapterPaths, ...withFigures].filter((path) => !pageTypes.includes(path));

async function findLayoutProblems(page: Page): Promise<readonly string[]> {
  await showAllTabs(page);
  return [...(await findObscuredLabels(page)), ...((await isTooWide(page)) ? ["scrolls sideways"] : [])];
}

it.skipIf(whyNoChromium !== undefined)(
  `pages without scripts meet WCAG 2.2 AA, fit a phone, and have no overlapping labels ${whyNoChromium ?? ""}`.trim(),
  { timeout: 900_000 },
  async () => {
    const options = { viewport: narrow, withoutScripts: true };
    const problems = await site.collectProblems(pageTypes, options, async (page) => [
      ...(await findLayoutProblems(page)),
      ...(await findViolations(page)),
    ]);
    expect([...problems, ...(await site.collectProblems(otherPaths, options, findLayoutProblems))]).toEqual([]);
  },
);
