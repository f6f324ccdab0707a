import { buffer as readAll } from "node:stream/consumers";
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { findViolations } from "./axe.ts";
import { whyNoChromium } from "./chromium.ts";
import { narrow, useSite, wide } from "./site-visits.ts";

const site = useSite();

const readDoneCount = async (page: Page): Promise<string | undefined> =>
  (await page.locator('.resume [data-field="count"]').textContent())?.split(" read")[0];
const readUpNext = (page: Page): Promise<string | null> => page.locator('.resume [data-field="title"]').textContent();

describe.skipIf(whyNoChromium !== undefined)("the course", () => {
  it.each([
    [["#book > a", "main ol a"], "/physics/why-more-than-one-machine/"],
    [[".resume .button"], "/physics/why-more-than-one-machine/"],
    [['.site-tabs [href="/practice/"]', "[data-exercise]"], "/exercises/pay-once/"],
    [['.site-tabs [href="/practice/"]', "[data-drill]"], "/on-call/nobody-can-open-the-shop/"],
    [
      [".contents-open", '.site-contents [href="/practice/"]', ":has(> * > #labs) summary", 'main [href="/lab/raft/"]'],
      "/lab/raft/",
    ],
    [['.site-tabs [href="/tools/"]', 'main [href="/docs/guides/test/"]'], "/docs/guides/test/"],
    [['.front-more [href="/summary/"]', "#operate-ducks-in-a-row a"], "/operate/ducks-in-a-row/#the-brief"],
  ])("navigates from the home page through %j to %s, on a phone without JavaScript", async (clicks, destination) => {
    await site.visit("/", { viewport: narrow, javaScriptEnabled: false }, async (page) => {
      for (const selector of clicks) await page.locator(selector).first().click();
      await page.waitForURL((url) => url.href.endsWith(destination));
      expect(await page.locator(".site-tabs").isVisible()).toBe(true);
    });
  });

  it("fits the intro and the three doors into 1,600 px", async () => {
    await site.visit("/", {}, async (page) => {
      await page.locator(".stage[data-drawn]").waitFor();
      const { y, height } = (await page.locator(".front-doors").boundingBox())!;
      expect(y + height).toBeLessThanOrEqual(1_600);
    });
  });

  it.each([wide, narrow])("has an accessible Contents drawer that closes on Escape at $width px", async (viewport) => {
    await site.visit("/about/", { viewport }, async (page) => {
      await page.locator(".contents-open").press("Enter");
      expect(await findViolations(page, ".site-contents")).toEqual([]);
      await page.keyboard.press("Escape");
      expect(await page.locator(".site-contents a").last().isVisible()).toBe(false);
    });
  });

  it("resumes at lesson 5 in a new browser session after lesson 4", async () => {
    let storageState;
    await site.visit("/", {}, async (page) => {
      await page.getByRole("link", { name: "Start", exact: true }).click();
      await page.locator(".step-end").first().waitFor();
      const items = page.locator(".site-contents details[open] > ul > [data-step]");
      const steps = await Promise.all((await items.all()).map((item) => item.getAttribute("data-step")));
      for (const step of steps.slice(0, 4)) {
        const end = page.locator(`.step-end[data-step="${step!}"]:visible`);
        const next = end.locator('[rel="next"]');
        const url = site.url + (await next.getAttribute("href"))!;
        await next.click();
        await page.waitForURL(url);
      }
      storageState = await page.context().storageState();
    });
    await site.visit("/", { storageState }, async (page) => {
      expect(await readDoneCount(page)).toBe("4 of 20");
      await page.getByRole("link", { name: "Continue", exact: true }).click();
      await page.waitForURL(/\/operate\/queues\/$/);
    });
  });

  it("counts earlier work, and exports, resets, and imports it", async () => {
    await site.visit("/short-book/", {}, async (page) => {
      const claims = await page.locator(".step[data-claims]").first().getAttribute("data-claims");
      const keys = [
        "fieldbook-solved:pay-once",
        "on-call:you-lead",
        ...claims!.split(" ").map((id) => `fieldbook-guess:claim-${id}`),
      ];
      await page.evaluate(`for (const key of ${JSON.stringify(keys)}) localStorage.setItem(key, "1")`);
      await page.reload();
      expect(await readDoneCount(page)).toBe("1 of 20");
      expect(await readUpNext(page)).toBe("Partial failure");
      const download = page.waitForEvent("download");
      await page.getByRole("button", { name: "Export" }).click();
      const buffer = await readAll(await (await download).createReadStream());
      // Pages no longer show guesses, but an export still has them.
      expect((JSON.parse(String(buffer)) as { entries: object }).entries).toMatchObject(
        Object.fromEntries(keys.map((key) => [key, "1"])),
      );
      page.once("dialog", (dialog) => void dialog.accept());
      await page.getByRole("button", { name: "Reset" }).click();
      await page.getByText("Progress reset.").waitFor();
      expect([await readDoneCount(page), await readUpNext(page)]).toEqual(["0 of 20", "Why more than one machine?"]);
      const picker = page.locator('.resume input[type="file"]');
      await picker.setInputFiles({ name: "notes.json", mimeType: "application/json", buffer: Buffer.from("{}") });
      await page.getByText("This isn't a progress file.").waitFor();
      await picker.setInputFiles({ name: "progress.json", mimeType: "application/json", buffer });
      await page.getByText("Imported progress.json.").waitFor();
      expect(await readDoneCount(page)).toBe("1 of 20");
    });
  });

  it.each([
    ["/exercises/#puzzles", "/practice/#puzzles"],
    ["/on-call/#with-a-team", "/practice/#with-a-team"],
    ["/course/#start", "/short-book/#start"],
    ["/course/#managers", "/short-book/#managers"],
    ["/course/failure/#guess-key-ttl", "/robust/timeouts-retries-idempotency/#guess-key-ttl"],
    ["/lab/", "/practice/#labs"],
    ["/docs/#hosting", "/tools/#hosting"],
    ["/checklist/#top-five", "/summary/#checklist"],
    ["/other-words/#acid", "/glossary/#acid"],
  ])("forwards %s to %s", async (from, to) => {
    await site.visit("/about/", {}, async (page) => {
      await page.goto(site.url + from, { waitUntil: "commit" });
      await page.waitForURL(site.url + to);
      await page.locator(`main.page ${to.slice(to.indexOf("#"))}`).waitFor();
      expect(page.url()).toBe(site.url + to);
    });
  });

  it("checks and unchecks a lesson in the contents", async () => {
    await site.visit("/short-book/", {}, async (page) => {
      const box = page.getByRole("checkbox", { name: "Done: Partial failure" });
      await box.check();
      await expect.poll(() => readDoneCount(page)).toBe("1 of 20");
      await box.uncheck();
      await expect.poll(() => readDoneCount(page)).toBe("0 of 20");
    });
  });

  it("finds the manuals in search", async () => {
    await site.visit("/", {}, async (page) => {
      await page.keyboard.press("/");
      await page.keyboard.type("ownClaims");
      const result = page.locator('.search-results a[href^="/docs/"][href*="/edition/"]').first();
      await result.waitFor();
      expect(await result.isVisible()).toBe(true);
    });
  });
});
