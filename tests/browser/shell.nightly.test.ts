import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { siteDir } from "../../tools/serving/site.mjs";
import { whyNoChromium } from "./chromium.ts";
import { pageTypes, useSite } from "./site-visits.ts";

const site = useSite();
const noChromium = whyNoChromium !== undefined;
const chapter = "/physics/replication/";

/** The limit on all the gzipped JavaScript that reading a page loads, including workers. */
const maxScriptBytes = 300_000;

/** Scrolls through the page one viewport at a time, letting each one render. */
const scrollToEnd = `(async () => {
  for (let top = 0; top < document.body.scrollHeight; top += innerHeight) {
    scrollTo(0, top);
    for (let frame = 0; frame < 2; frame += 1) await new Promise(requestAnimationFrame);
  }
})()`;

// These mostly wait for the network to go idle, so run several at once.
(noChromium ? it.skip : it.concurrent).each([...pageTypes, "/playground/"])(
  "stays within the script budget, with no inline scripts: %s",
  { timeout: 180_000 },
  async (path) => {
    await site.withPage({}, async (page) => {
      const scripts = new Set<string>();
      page.on("request", (request) => {
        if (request.url().endsWith(".js")) scripts.add(new URL(request.url()).pathname);
      });
      await page.goto(site.url + path);
      await page.evaluate(scrollToEnd);
      await page.waitForLoadState("networkidle");
      const bytes = [...scripts].reduce((sum, file) => sum + gzipSync(readFileSync(join(siteDir, file))).length, 0);
      expect(bytes).toBeGreaterThan(0);
      expect(bytes).toBeLessThanOrEqual(maxScriptBytes);
      expect(await page.locator("script:not([src])").count()).toBe(0);
    });
  },
);

it.skipIf(noChromium)("responds to an unknown URL with a 404 page", async () => {
  const response = await fetch(`${site.url}/nowhere/at/all`);
  expect(response.status).toBe(404);
  expect(await response.text()).toContain("Page not found");
});

it.skipIf(noChromium)("gives the server's own pages the same drawer, theme switch, and search", async () => {
  await site.visit("/threads/", { colorScheme: "light" }, async (page) => {
    await page.locator(".theme-toggle").click();
    await page.locator("html[data-colours=dark]").waitFor();
    await page.locator(".contents-open").click();
    await page.locator('.site-contents [href="/glossary/"]:not([aria-current])').waitFor();
    await page.keyboard.press("Escape");
    await page.keyboard.press("/");
    await page.keyboard.type("retry");
    await page.locator(".search-results a").first().waitFor();
  });
});

it.skipIf(noChromium)("shows human review separately from machine verification", async () => {
  await site.visit(chapter, {}, async (page) => {
    const status = page.locator(".chapter-status");
    expect(await status.locator("dt").allTextContents()).toEqual(["Ring", "Reviewed", "Verified"]);
    expect(await status.locator("dd").nth(1).textContent()).toContain("ot yet reviewed by a person");
    expect(await status.locator("dd").nth(2).textContent()).toMatch(
      /(\d{4}-\d\d-\d\d, \d+ of|not yet).*Automated checks: engine \d/s,
    );
  });
});

it.skipIf(noChromium)("finds a word using only the keyboard, and opens its section", async () => {
  await site.visit("/", {}, async (page) => {
    await page.keyboard.press("/");
    await page.keyboard.type("hysteresis");
    const result = page.locator(".search-results a").first();
    await result.waitFor();
    expect(await page.locator(".search-count").textContent()).toMatch(
      /^(1 result|Top \d+ results) for “hysteresis”\. /,
    );
    expect(await page.locator(".search-results mark").first().textContent()).toMatch(/hysteresis/i);
    await page.locator("#search-words").fill("zzzzz");
    await page.getByText("No results for “zzzzz”.").waitFor();
    await page.locator("#search-words").fill("hysteresis");
    await result.waitFor();
    const href = (await result.getAttribute("href")) ?? "";
    await page.keyboard.press("Enter");
    await page.waitForURL(site.url + href);
    expect(await page.locator("main").innerText()).toMatch(/hysteresis/i);
  });
});

it.skipIf(noChromium)("moves through the results with the arrow keys, and opens an answer's page", async () => {
  await site.visit("/about/", {}, async (page) => {
    await page.keyboard.press("/");
    await page.locator("#search-words").fill("sourdough yeast temperature for a server");
    await page.getByText("No close match.").waitFor();
    expect(await page.locator(".search-count a").allTextContents()).toEqual([
      expect.stringContaining("been paged"),
      "Emergencies by symptom",
    ]);
    expect(await page.locator(".search-results a").count()).toBeGreaterThan(0);
    await page.locator("#search-words").fill('"replace dead etcd node member"');
    await page.getByText("No section has that exact phrase").waitFor();
    for (const [key, focused] of [
      ["ArrowDown", "li:nth-child(1) a"],
      ["ArrowDown", "li:nth-child(2) a"],
      ["ArrowUp", "li:nth-child(1) a"],
      ["ArrowUp", "input"],
      ["ArrowDown", "li:nth-child(1) a"],
    ] as const) {
      await page.keyboard.press(key);
      expect(await page.locator(`.search ${focused}:focus`).count(), focused).toBe(1);
    }
    await page.keyboard.press("Enter");
    await page.waitForURL(`${site.url}/answers/replacing-an-etcd-member/`);
  });
});

it.skipIf(noChromium)("closes the search with one Escape, and keeps the query", async () => {
  await site.visit("/about/", {}, async (page) => {
    await page.keyboard.press("/");
    await page.locator("#search-words").fill("retry");
    await page.keyboard.press("Escape");
    expect(await page.locator("dialog[data-search]").isVisible()).toBe(false);
    expect(await page.locator("#search-words").inputValue()).toBe("retry");
  });
});

it.skipIf(noChromium).each([
  ["another page", "/about/"],
  ["the same page", "/robust/metastable-failure/"],
])("reopens the results once after Back from a result on %s", async (_, path) => {
  await site.visit(path, {}, async (page) => {
    const result = page.locator('.search-results a[href^="/robust/metastable-failure/#"]').first();
    await page.keyboard.press("/");
    await page.locator("#search-words").fill("hysteresis");
    await result.click();
    await page.waitForURL(/metastable-failure\/#/);
    expect(await page.locator("dialog[data-search]").isVisible()).toBe(false);
    await page.goBack();
    await result.waitFor();
    expect(await page.locator("#search-words").inputValue()).toBe("hysteresis");
    await page.keyboard.press("Escape");
    await page.reload();
    expect(await page.locator("dialog[data-search]").isVisible()).toBe(false);
  });
});

describe.skipIf(noChromium)("the theme", () => {
  const isDark = async (page: Page): Promise<boolean> => {
    const color = await page.evaluate<string>("getComputedStyle(document.body).backgroundColor");
    const [red = 0, green = 0, blue = 0] = (color.match(/\d+/g) ?? []).map(Number);
    return red + green + blue < 384;
  };

  it.each([true, false])("follows the system theme, with or without JavaScript (%s)", async (javaScriptEnabled) => {
    for (const colorScheme of ["light", "dark"] as const) {
      await site.visit("/", { javaScriptEnabled, colorScheme }, async (page) => {
        expect(await isDark(page)).toBe(colorScheme === "dark");
      });
    }
  });

  it("can be selected, and persists on the next page", async () => {
    await site.visit("/", { colorScheme: "light" }, async (page) => {
      await page.locator(".theme-toggle").click();
      expect(await isDark(page)).toBe(true);
      await page.goto(site.url + chapter);
      expect(await isDark(page)).toBe(true);
      await page.locator(".contents-open").click();
      const select = page.locator("[data-theme-select]");
      expect(await select.inputValue()).toBe("dark");
      await select.selectOption("auto");
      expect(await isDark(page)).toBe(false);
    });
  });
});
