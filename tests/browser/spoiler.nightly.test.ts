import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { useSite } from "./site-visits.ts";

const site = useSite();
const lesson = "/operate/fleet/";
const aboveQuestion = `${lesson}#a-green-dashboard`;

const findQuestion = (page: Page) => page.locator("#lesson .question").first();
const findSkip = (page: Page) => page.getByRole("button", { name: "Skip the question" });
const findGiveaway = (page: Page) => page.locator("p", { hasText: "Every login fails" });
const isBlurred = (page: Page): Promise<boolean> =>
  findGiveaway(page).evaluate((paragraph) => getComputedStyle(paragraph).filter !== "none");

async function answer(page: Page): Promise<void> {
  await findQuestion(page).getByLabel("At the front doors").check();
  await findQuestion(page).getByRole("button", { name: "Check" }).click();
}

/** A thread's button, or an edition's link, can be inside the blurred text. */
async function focusInside(page: Page): Promise<void> {
  await findGiveaway(page).evaluate((paragraph) => {
    paragraph.appendChild(document.createElement("button")).focus({ preventScroll: true });
  });
}

describe.skipIf(whyNoChromium !== undefined)("the text that gives a question away", () => {
  it.each<[string, (page: Page) => Promise<unknown>]>([
    ["answers", answer],
    ["opens the answer", (page) => findQuestion(page).locator("summary").click()],
    ["skips the question", (page) => findSkip(page).press("Enter")],
    ["clicks the text", (page) => findGiveaway(page).click({ position: { x: 5, y: 5 } })],
    ["moves the focus into the text", focusInside],
    ["scrolls past the question", (page) => page.evaluate("scrollBy(0, 700)")],
    ["follows a link to it", (page) => page.evaluate('location.hash = "counting-people-instead-of-devices"')],
  ])("is blurred until the reader %s", async (_, act) => {
    await site.visit(aboveQuestion, {}, async (page) => {
      await findSkip(page).waitFor();
      expect(await isBlurred(page)).toBe(true);
      expect(await page.locator("[data-spoiler]").count()).toBe(2);
      await act(page);
      await findSkip(page).waitFor({ state: "detached" });
      expect(await isBlurred(page)).toBe(false);
    });
  });

  it("stays readable for a reader who has answered before", async () => {
    await site.visit(aboveQuestion, {}, async (page) => {
      await answer(page);
      await page.reload();
      await page.locator("#lesson .question[data-verdict]").waitFor();
      expect(await isBlurred(page)).toBe(false);
    });
  });

  it("is readable in print", async () => {
    await site.visit(aboveQuestion, {}, async (page) => {
      await findSkip(page).waitFor();
      await page.emulateMedia({ media: "print" });
      expect(await isBlurred(page)).toBe(false);
      expect(await findSkip(page).isVisible()).toBe(false);
    });
  });
});
