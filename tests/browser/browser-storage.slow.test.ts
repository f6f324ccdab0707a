import { describe, expect, it } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { readToSummary } from "./read-to-summary.ts";
import { useSite, wide } from "./site-visits.ts";

const site = useSite();
const chapter = "/physics/replication/";

describe.skipIf(whyNoChromium !== undefined)(`state stored in the browser ${whyNoChromium ?? ""}`.trim(), () => {
  it("remembers the reading position in a chapter and offers to resume", async () => {
    await site.visit(chapter, { viewport: wide }, async (page) => {
      expect(await page.locator(".reading-position").count()).toBe(0);
      const heading = page.locator("#lesson h2").nth(1);
      const id = (await heading.getAttribute("id")) ?? "";
      await heading.evaluate((element) => (element as unknown as { scrollIntoView(): void }).scrollIntoView());
      const readPosition = async () => page.evaluate(`localStorage.getItem("fieldbook-position:${chapter}")`);
      await expect.poll(readPosition).toBe(id);
      await page.evaluate("scrollTo(0, 0)");
      await page.goto(site.url + chapter);
      const link = page.locator(".reading-position a");
      expect(await link.getAttribute("href")).toBe(`#${id}`);
      await page.goto(site.url);
      await page.getByRole("link", { name: "Continue", exact: true }).click();
      await page.waitForURL(`${site.url}${chapter}#${id}`);
      await page.reload();
      expect(await page.locator(".reading-position").count()).toBe(0);
    });
  });

  it("completes a chapter when the reader reaches its summary", async () => {
    await site.visit(chapter, { viewport: wide }, async (page) => {
      const entry = page.locator('.site-contents [data-step="chapter:physics/replication"]');
      await page.locator('.chapter-tabs [href="#production"]').click();
      await page.locator("#limits").scrollIntoViewIfNeeded();
      await page.locator('.chapter-tabs [href="#lesson"]').click();
      expect(await entry.getAttribute("data-done")).toBeNull();
      await readToSummary(page);
      await expect.poll(() => entry.getAttribute("data-done")).toBe("");
      await page.goto(`${site.url}/short-book/`);
      await page.locator('.step[data-step="chapter:physics/replication"][data-done]').waitFor({ state: "attached" });
    });
  });
});
