import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { narrow, useSite } from "./site-visits.ts";

const site = useSite();

async function searchFor(page: Page, query: string): Promise<void> {
  await page.locator("[data-search-open]:visible").first().click();
  await page.keyboard.insertText(query);
}

describe.skipIf(whyNoChromium !== undefined)("search", () => {
  it("opens the current query's first result, however soon Enter comes", async () => {
    await site.visit("/about/", {}, async (page) => {
      await searchFor(page, "disk full");
      await page.keyboard.press("Enter");
      await page.waitForURL(/disk-is-full/);
      await searchFor(page, "disk full");
      await page.locator(".search-results a").first().waitFor();
      await page.evaluate(`{
        const input = document.querySelector("#search-words");
        input.value = "certificate expired";
        input.dispatchEvent(new Event("input"));
        input.form.requestSubmit();
      }`);
      await page.waitForURL(/tls-certificate-expired/);
    });
  });

  it.each([
    ["users can't log in", "/answers/i-ve-been-paged"],
    ["offline", "/about/#read-offline"],
  ])("shows the page for %s on a phone's first screen", async (query, url) => {
    await site.visit("/about/", { viewport: narrow }, async (page) => {
      await searchFor(page, query);
      const box = await page.locator(`.search-results li > a[href^="${url}"]`).first().boundingBox();
      expect(box!.y + box!.height).toBeLessThan(narrow.height);
    });
  });

  it("adds the later excerpts when the reader gets to them, and keeps the focus", async () => {
    await site.visit("/about/", { viewport: narrow }, async (page) => {
      await searchFor(page, "vector clocks");
      const last = page.locator(".search-results li").last();
      await last.locator("a").first().focus();
      await last.locator("mark").first().waitFor();
      expect(await last.locator("a:focus").count()).toBe(1);
    });
  });
});
