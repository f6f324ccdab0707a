import { describe, expect, it } from "vitest";
import { findProblemsInAllLayouts } from "./axe.ts";
import { whyNoChromium } from "./chromium.ts";
import { narrow, useSite, wide } from "./site-visits.ts";

const site = useSite();

describe.skipIf(whyNoChromium !== undefined)("the Practice page", () => {
  it("shows the results that 0.8.0 stored, and stays accessible", async () => {
    const stored = {
      "fieldbook-card-solved:incident-3": "2",
      "on-call:nobody-can-open-the-shop": "4410",
      "fieldbook-solved:pay-once": "1",
    };
    await site.visit("/practice/", {}, async (page) => {
      await page.evaluate(`Object.assign(localStorage, ${JSON.stringify(stored)})`);
      await page.reload();
      await expect
        .poll(() => page.locator("li > [data-played]").allTextContents())
        .toEqual([
          "Investigation 3 ✓ Fixed with 2 actions",
          expect.stringContaining("✓ Played: 4,410"),
          "Pay once ✓ Solved",
        ]);
      expect(await findProblemsInAllLayouts(page, "main")).toEqual([]);
      for (const summary of await page.locator("main summary").all()) await summary.click();
      expect(await findProblemsInAllLayouts(page, "main")).toEqual([]);
    });
  });

  it.each([wide, narrow])("offers the next unfinished item, and moves nothing, at $width px", async (viewport) => {
    await site.visit("/practice/", { viewport }, async (page) => {
      const findNext = (kind: string) => page.locator(`.practice-list:has(#${kind}) dd`).last();
      const measure = () =>
        page.evaluate('[...document.querySelectorAll("main :is(dd, summary)")].map((row) => row.offsetTop)');
      await page.evaluate("document.fonts.ready");
      const before = await measure();
      await page.evaluate(`for (const seed of [1, 2, 4]) localStorage["fieldbook-card-solved:incident-" + seed] = "2";
        localStorage["on-call:nobody-can-open-the-shop"] = "4410";
        for (const lab of document.querySelectorAll('[data-progress^="lab:"]'))
          localStorage["fieldbook-step:" + lab.dataset.progress] = "done";
        dispatchEvent(new Event("storage"));`);
      expect(await findNext("incidents").innerText()).toBe("Investigation 3");
      expect(await findNext("incidents").locator("a").getAttribute("href")).toContain("start:3#");
      expect(await findNext("labs").innerText()).toBe("You’ve finished all the others.");
      expect(await measure()).toEqual(before);
      await page.evaluate('localStorage.clear(); dispatchEvent(new Event("storage"))');
      expect(await findNext("incidents").innerText()).toBe("Investigation 2");
      expect(await findNext("labs").locator("a").count()).toBe(1);
    });
  });

  it("has no text on a rehearsal's card that's too small for a phone", async () => {
    await site.visit("/practice/", { viewport: narrow }, async (page) => {
      const sizes = await page.evaluate<number[]>(
        '[...document.querySelectorAll("#rehearsals ~ * *")].map((part) => parseFloat(getComputedStyle(part).fontSize))',
      );
      expect(sizes.length).toBeGreaterThan(30);
      expect(Math.min(...sizes)).toBeGreaterThanOrEqual(13);
    });
  });
});
