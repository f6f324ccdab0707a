import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { narrow, useSite } from "./site-visits.ts";

const site = useSite();
const chapter = "/physics/replication/";
const heading = "#who-has-it-when-you-say-saved";

/** Adds 600 px to the page, as a figure or discussion does when it loads, and waits for the page to react. */
const grow = (page: Page, where: "above" | "below"): Promise<void> =>
  page.evaluate(`new Promise((resolve) => {
    const block = document.createElement("div");
    block.style.height = "600px";
    document.querySelector("main").${where === "above" ? "prepend" : "append"}(block);
    requestAnimationFrame(() => requestAnimationFrame(() => resolve()));
  })`);

const readTop = (page: Page, selector: string): Promise<number> =>
  page.evaluate(`document.querySelector(${JSON.stringify(selector)}).getBoundingClientRect().top`);

/** Follows a link within the page, and waits for the page's own listeners. */
const goTo = (page: Page, action: string): Promise<void> =>
  page.evaluate(`new Promise((resolve) => { addEventListener("hashchange", () => resolve()); ${action}; })`);

/** Takes the same steps as find in page, which a driver can't open. The page gets no input event. */
const find = (page: Page, selector: string): Promise<void> =>
  page.evaluate(`{
    const match = [...document.querySelectorAll(${JSON.stringify(selector)})].at(-1);
    match.id = "match";
    match.closest("details")?.setAttribute("open", "");
    match.closest("[hidden=until-found]")?.dispatchEvent(new Event("beforematch", { bubbles: true }));
    match.scrollIntoView({ block: "center" });
  }`);

async function expectOnScreen(page: Page, selector: string): Promise<void> {
  const top = await readTop(page, selector);
  expect(top).toBeGreaterThan(0);
  expect(top).toBeLessThan(narrow.height);
}

describe.skipIf(whyNoChromium !== undefined)("a chapter that's still growing", () => {
  // Safari has no scroll anchoring.
  it.each(["auto", "none"])("stays at a link's target (overflow-anchor: %s)", async (anchor) => {
    await site.visit(chapter + heading, { viewport: narrow }, async (page) => {
      await page.evaluate(`document.documentElement.style.overflowAnchor = "${anchor}"`);
      for (const target of [heading, "#limits", "#summary"]) {
        if (target !== heading) await goTo(page, `location.hash = "${target}"`);
        await grow(page, "above");
        await grow(page, "above");
        await expectOnScreen(page, target);
      }
    });
  });

  it.each([
    ["a closed tab", heading, "#practice > p"],
    ["the Lesson tab", "#production", "#lesson > p"],
    ["a closed answer", "#practice", "#practice .question details p"],
    ["a closed answer in the lesson", heading, "#lesson details p"],
    ["visible text", heading, "#lesson > p"],
  ])("stays at a match from find in page in %s", async (_place, hash, selector) => {
    await site.visit(chapter + hash, { viewport: narrow }, async (page) => {
      await grow(page, "below");
      await find(page, selector);
      await grow(page, "below");
      await expectOnScreen(page, "#match");
    });
  });

  it("doesn't treat a heading that replaces the URL's as a link's target", async () => {
    await site.visit(chapter + heading, { viewport: narrow }, async (page) => {
      await grow(page, "below");
      await page.evaluate(`document.querySelector("#summary").scrollIntoView(); scrollBy(0, 50)`);
      await page.evaluate(`history.replaceState(null, "", "#summary")`);
      const top = await readTop(page, "#summary");
      await grow(page, "below");
      expect(Math.abs((await readTop(page, "#summary")) - top)).toBeLessThan(25);
    });
  });

  it("follows a link to a heading that the reader left from further down", async () => {
    await site.visit(chapter, { viewport: narrow }, async (page) => {
      const openFirstSection = `document.querySelector("[data-outline] a").click()`;
      await goTo(page, openFirstSection);
      await find(page, "#lesson > p .citation");
      await goTo(page, `document.querySelector("#match").click()`);
      await goTo(page, openFirstSection);
      await expectOnScreen(page, "#lesson :target");
    });
  });

  it.each([
    ["Back", "history.back()"],
    ["the Lesson tab", `document.querySelector('.chapter-tabs [href="#lesson"]').click()`],
  ])("stays where the reader was when they return from a citation with %s", async (_way, action) => {
    await site.visit(chapter + heading, { viewport: narrow }, async (page) => {
      await page.keyboard.press("Shift");
      await find(page, "#lesson > p .citation");
      await goTo(page, `document.querySelector("#match").click()`);
      await goTo(page, action);
      await grow(page, "below");
      await expectOnScreen(page, "#match");
    });
  });
});
