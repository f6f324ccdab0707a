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
        expect(await page.locator('[rel="next"]').count()).toBe(0);
        await page.locator('#lesson .book-end [href="/course/"]').click();
        await page
          .locator(".resume")
          .getByText(`${javaScriptEnabled ? 20 : 0} of 20 read`)
          .waitFor();
        expect(await page.locator(".unit[data-finished]").count()).toBe(javaScriptEnabled ? 11 : 0);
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

  it.each([true, false])("shows no empty score in a unit's review (JavaScript: %s)", async (javaScriptEnabled) => {
    await site.visit("/course/load/", { viewport: narrow, javaScriptEnabled }, async (page) => {
      expect(
        await page
          .getByText(/prediction|your score|^\?$/)
          .filter({ visible: true })
          .count(),
      ).toBe(0);
      expect(await page.locator('.review-source [href^="/operate/tail-latency/"]').isVisible()).toBe(false);
      const onward = page.getByRole("link", { name: "Keep going · Lesson 6" });
      expect((await onward.boundingBox())!.y).toBeLessThan(narrow.height);
    });
  });

  it("shows a score after the first guess, without moving the question", async () => {
    // In a shorter window, the guess would scroll to show its answer.
    await site.visit("/course/load/", { viewport: { ...wide, height: 1_400 } }, async (page) => {
      const guess = page.locator("fieldbook-guess").first();
      await page.evaluate("document.fonts.ready");
      const { y } = (await guess.boundingBox())!;
      await guess.locator(".guess-check").click();
      await page.getByText("0 of 1 prediction right", { exact: true }).waitFor();
      expect((await guess.boundingBox())!.y).toBeCloseTo(y, -1);
    });
  });

  it.each([
    [
      "0.6.0",
      "failure load containment on-call change replication transactions security production",
      "14 of 20 read",
      "/physics/cap-and-pacelc/",
    ],
    [
      "0.7.0",
      "failure load containment on-call change replication consistency consensus transactions security production",
      "20 of 20 read",
      "/operate/tail-latency/",
    ],
  ])("keeps the units that a reader finished in %s", async (release, units, count, next) => {
    await site.visit("/course/", {}, async (page) => {
      await page.evaluate(`void Object.assign(localStorage, ${JSON.stringify(finishedCore[release])})`);
      await page.reload();
      await page.locator(".resume").getByText(count).waitFor();
      const finished = await page.locator(".unit[data-finished]").evaluateAll((all) => all.map(({ id }) => id));
      expect(finished).toEqual(units.split(" ").map((id) => `unit-${id}`));
      await page.goto(`${site.url}/course/on-call/`);
      await page.getByText("Unit complete").waitFor();
      await page.goto(`${site.url}/short-book/`);
      expect(await page.getByRole("link", { name: "Continue" }).getAttribute("href")).toBe(next);
      expect(await page.evaluate("({ ...localStorage })")).toMatchObject(finishedCore[release]!);
    });
  });
});
