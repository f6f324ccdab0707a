import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { isVisible, useSite } from "./site-visits.ts";

const site = useSite();
const chapter = "/physics/replication/";
const tabs = ["lesson", "practice", "production", "for-leaders"];

const listOpenTabs = (page: Page): Promise<readonly string[]> =>
  page.locator(":is(#lesson, .tab):visible").evaluateAll((sections) => sections.map(({ id }) => id));
const getTabLink = (page: Page, tab: string) => page.locator(`.chapter-tabs [href="#${tab}"]`);

describe.skipIf(whyNoChromium !== undefined)("a chapter", () => {
  it("offers its rehearsal, and copies a runbook's step without the example output", async () => {
    await site.visit(chapter, { permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
      await getTabLink(page, "practice").click();
      await page.locator('.next-card[href="/practice/rehearse-failover/"]').click();
      await page.locator('[data-copies="command"]').click();
      expect(await page.evaluate("navigator.clipboard.readText()")).toBe("fieldbook rehearse failover");
      await page.getByRole("link", { name: "the runbook" }).click();
      await page.locator(".rehearsal-offer .code-copy").click();
      expect(await page.evaluate("navigator.clipboard.readText()")).toBe("fieldbook rehearse failover");
      await page.locator('.runbook-code:has-text("echo fenced") + .code-note .code-copy').click();
      expect(await page.evaluate("navigator.clipboard.readText()")).toBe('fence "$PRIMARY" && echo fenced');
    });
  });

  it.each([true, false])(
    "shows the whole lesson, and one tab at a time (JavaScript: %s)",
    async (javaScriptEnabled) => {
      await site.visit(chapter, { javaScriptEnabled }, async (page) => {
        expect(await listOpenTabs(page)).toEqual(["lesson"]);
        const blocks = "#lesson > :is(p, h2, ul, .claim-slot)";
        expect(await page.locator(blocks).count()).toBeGreaterThan(20);
        expect(await page.locator(`${blocks}:visible`).count()).toBe(await page.locator(blocks).count());
        expect(await page.locator('#lesson [rel="next"]').count()).toBe(1);
        const position = await page.locator(".chapter-tabs").boundingBox();
        for (const tab of tabs.toReversed()) {
          await getTabLink(page, tab).click();
          expect(await page.locator(".chapter-tabs").boundingBox()).toEqual(position);
          expect((await page.locator("h1").boundingBox())!.y).toBeLessThan(position!.y);
          expect(await page.locator('.site-tabs [href^="/"]:visible').count()).toBe(4);
          expect(await listOpenTabs(page)).toEqual([tab]);
        }
        await page.locator("#lesson .citation").first().click();
        expect(await listOpenTabs(page)).toEqual(["sources"]);
      });
    },
  );

  it("leads from the lesson to practice, its answers, and Next without JavaScript", async () => {
    await site.visit("/physics/partial-failure/", { javaScriptEnabled: false }, async (page) => {
      await page.locator('.chapter-tabs [href="#practice"]').click();
      const answer = page.locator("#practice .question details p").first();
      expect(await answer.isVisible()).toBe(false);
      await page.locator("#practice .question summary").first().press("Enter");
      expect(await answer.isVisible()).toBe(true);
      await page.locator('#practice [rel="next"]').click();
      await page.waitForURL(/timeouts-retries-idempotency/);
    });
  });

  it("forwards a link to an exercise's former heading", async () => {
    await site.visit("/robust/rate-limiting/", {}, async (page) => {
      await page.evaluate('location.hash = "token-bucket-title"');
      await page.waitForURL(/\/exercises\/token-bucket\/$/);
    });
  });

  it("switches tabs by keyboard, and returns from a citation to the same place with Back or the tab", async () => {
    await site.visit(chapter, {}, async (page) => {
      const readScroll = () => page.evaluate<number>("Math.round(scrollY)");
      for (const goBack of [() => page.goBack(), () => getTabLink(page, "lesson").press("Enter")]) {
        await page.locator("#lesson > p .citation").last().focus();
        const position = await readScroll();
        expect(position).toBeGreaterThan(1000);
        await page.keyboard.press("Enter");
        await page.locator(".chapter-tabs [aria-current]").waitFor({ state: "detached" });
        await goBack();
        await page.locator('.chapter-tabs [href="#lesson"][aria-current]').waitFor();
        await expect.poll(readScroll).toBe(position);
      }
      await getTabLink(page, "lesson").focus();
      await page.keyboard.press("Tab");
      await page.keyboard.press("Enter");
      await page.locator('.chapter-tabs [href="#practice"][aria-current]').waitFor();
      expect(await listOpenTabs(page)).toEqual(["practice"]);
    });
  });

  // This Chromium build finds no text, so it gets the event instead. The `find` journey runs a real search.
  it("opens the tab where find in page has a match, without scrolling, and still switches tabs", async () => {
    await site.visit(`${chapter}#production`, {}, async (page) => {
      for (const tab of ["lesson", "practice", "production"]) {
        await page.locator(`#${tab}[hidden="until-found"]`).dispatchEvent("beforematch");
        expect(await listOpenTabs(page)).toEqual([tab]);
        expect(new URL(page.url()).hash).toBe(`#${tab}`);
        expect(await page.evaluate("scrollY")).toBe(0);
      }
      await page.locator("#practice").dispatchEvent("beforematch");
      for (const tab of tabs) {
        await getTabLink(page, tab).click();
        await expect.poll(() => listOpenTabs(page)).toEqual([tab]);
      }
    });
  });

  it.each(["manager", "executive"])("opens For leaders from a ?lens=%s link", async (lens) => {
    await site.visit(`${chapter}?lens=${lens}`, {}, async (page) => {
      await page.locator(`#for-${lens}:target`).waitFor({ state: "attached" });
      expect(await listOpenTabs(page)).toEqual(["for-leaders"]);
    });
  });

  it("keeps a manager in For leaders from one chapter to the next", async () => {
    await site.visit(`${chapter}?lens=manager`, {}, async (page) => {
      await page.locator("#for-leaders .step-end a").last().click();
      await page.waitForURL((url) => url.pathname !== chapter);
      await page.locator("#for-leaders").waitFor();
    });
  });

  it.each([
    [`${chapter}?lens=executive#limits`, "production"],
    [`${chapter}#try-it-yourself`, "practice"],
    [`${chapter}#who-has-it-when-you-say-saved`, "lesson"],
    ["/physics/consistency-models/#new-then-old", "practice"],
  ])("opens the tab that has the target of %s", async (path, tab) => {
    for (const javaScriptEnabled of [true, false]) {
      await site.visit(path, { javaScriptEnabled }, async (page) => {
        await page.locator(`#${tab} :target`).waitFor({ state: "attached" });
        expect(await listOpenTabs(page)).toEqual([tab]);
      });
    }
  });

  it("shows where the reader is, and jumps to a section from Contents", async () => {
    await site.visit(chapter, {}, async (page) => {
      await page.locator(".contents-open").click();
      const link = page.locator(".site-contents [data-outline] a").nth(2);
      const title = await link.textContent();
      await link.click();
      expect(await isVisible(page, ".site-contents")).toBe(false);
      await expect.poll(() => page.locator(".site-place").textContent()).toBe(title);
      expect(await isVisible(page, ".site-place")).toBe(true);
      expect(await link.getAttribute("aria-current")).toBe("location");
    });
  });

  it.each(["", "#practice"])("prints every tab, black on white, without controls %s", async (hash) => {
    await site.visit(chapter + hash, { colorScheme: "dark" }, async (page) => {
      await page.emulateMedia({ media: "print" });
      expect(await listOpenTabs(page)).toEqual([...tabs, "sources"]);
      for (const selector of [
        ".site-header",
        ".site-tabs",
        ".chapter-tabs",
        ".step-end",
        ".scene-controls",
        ".figure-evidence",
      ]) {
        expect(await page.locator(selector).count(), selector).toBeGreaterThan(0);
        expect(await page.locator(`${selector}:visible`).count(), selector).toBe(0);
      }
      expect(await page.evaluate("getComputedStyle(document.body).backgroundColor")).toBe("rgb(255, 255, 255)");
      expect(await page.evaluate("getComputedStyle(document.body).color")).toBe("rgb(0, 0, 0)");
    });
  });
});
