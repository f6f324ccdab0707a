import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { findProblemsInAllLayouts } from "./axe.ts";
import { whyNoChromium } from "./chromium.ts";
import { narrow, useSite, wide } from "./site-visits.ts";

const site = useSite();

/** A reader's `localStorage` after finishing the core, by release. */
const finishedCore = JSON.parse(
  readFileSync(new URL("testdata/finished-core.json", import.meta.url), "utf8"),
) as Record<string, object>;

describe.skipIf(whyNoChromium !== undefined)("the short book", () => {
  it.each([true, false])(
    "leads from Start through 20 lessons and nothing else, on a phone (JavaScript: %s)",
    async (javaScriptEnabled) => {
      await site.visit("/", { viewport: narrow, reducedMotion: "reduce", javaScriptEnabled }, async (page) => {
        let link = page.getByRole("link", { name: "Start", exact: true });
        for (let number = 1; number <= 20; number += 1) {
          const url = site.url + (await link.getAttribute("href"))!;
          await link.click();
          await page.waitForURL(url);
          expect(await page.locator(".lesson-place").textContent()).toBe(`Lesson ${number} of 20`);
          link = page.locator('#lesson > .bridge:visible + .step-end [rel="next"]');
        }
        await page.locator('#lesson [rel="next"][href="/short-book/one-page/"]').click();
        await page.locator('.takeaways ~ .step-end [href="/short-book/"]').click();
        await page
          .locator(".resume")
          .getByText(`${javaScriptEnabled ? 20 : 0} of 20 read`)
          .waitFor();
        expect(await page.locator(".book-part [data-done]").count()).toBe(javaScriptEnabled ? 20 : 0);
      });
    },
    300_000,
  );

  it.each([wide, narrow])("starts from the only filled button, on the first screen at $width px", async (viewport) => {
    for (const path of ["/", "/short-book/"]) {
      await site.visit(path, { viewport }, async (page) => {
        const filled = await page.evaluate(`[...document.querySelectorAll("main :is(a, button)")]
          .filter((control) => getComputedStyle(control).backgroundColor === getComputedStyle(document.body).color)
          .map((control) => [control.textContent, control.getBoundingClientRect().bottom < innerHeight])`);
        expect(filled).toEqual([["Start", true]]);
      });
    }
  });

  it("links a lesson to the contents, which show the reader's place", async () => {
    await site.visit("/operate/queues/", {}, async (page) => {
      await page.locator('#lesson [rel="next"]').click();
      await page.getByRole("link", { name: "Lesson 6 of 20" }).click();
      expect(await page.locator("#part-1 [data-next] .lesson-number").textContent()).toBe("6");
      expect(await page.locator(".book-part [data-done] .lesson-number").allTextContents()).toEqual(["5"]);
      expect(await page.getByRole("link", { name: "Continue" }).getAttribute("href")).toBe("/robust/failure-domains/");
      expect(await findProblemsInAllLayouts(page, "main")).toEqual([]);
    });
  });

  it.each([true, false])(
    "leads from a unit's former links to its lesson (JavaScript: %s)",
    async (javaScriptEnabled) => {
      for (const path of ["/course/#unit-consensus", "/course/consensus/", "/course/consensus/#questions"]) {
        await site.visit("/about/", { viewport: narrow, javaScriptEnabled }, async (page) => {
          await page.goto(site.url + path, { waitUntil: "commit" });
          if (javaScriptEnabled) await page.waitForURL(/\/short-book\/#/);
          const lesson = page.locator("#chapter-physics-consensus");
          await expect.poll(async () => Math.abs((await lesson.boundingBox())!.y)).toBeLessThan(narrow.height / 4);
          await lesson.locator(javaScriptEnabled ? '[href="/lab/raft/"]' : "summary").waitFor();
        });
      }
    },
  );

  it.each([
    ["0.6.0", "14 of 20 read", "/operate/finding-the-cause/"],
    ["0.7.0", "20 of 20 read", "/practice/rehearse-blocked-table/"],
  ])("keeps the progress of a reader who finished the core in %s", async (release, count, next) => {
    const stored = finishedCore[release]!;
    await site.visit("/short-book/", {}, async (page) => {
      await page.evaluate(`void Object.assign(localStorage, ${JSON.stringify(stored)})`);
      await page.reload();
      await page.locator(".resume").getByText(count).waitFor();
      const done = await page.evaluate<string[]>(
        `[...document.querySelectorAll(".step[data-done]")].map((step) => "fieldbook-step:" + step.dataset.step)`,
      );
      expect(done).toEqual(expect.arrayContaining(Object.keys(stored).filter((key) => key.includes("step:chapter:"))));
      expect(await page.getByRole("link", { name: "Continue" }).getAttribute("href")).toBe(next);
      expect(await page.evaluate("({ ...localStorage })")).toMatchObject(stored);
    });
  });
});
