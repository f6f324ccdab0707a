import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { narrow, useSite, wide } from "./site-visits.ts";
import { previewOwnUnits } from "./start-preview.ts";

const site = useSite();

describe.skipIf(whyNoChromium !== undefined)("the review of an edition's own unit", () => {
  let url = "";
  let stop: (() => Promise<void>) | undefined;
  beforeAll(async () => {
    url = await previewOwnUnits((cleanUp) => (stop = cleanUp));
  }, 240_000);
  afterAll(() => stop?.());

  const visit: typeof site.visit = (path, options, action) =>
    site.withPage(options, async (page) => {
      await page.goto(url + path);
      await action(page);
    });

  it.each([true, false])("shows no empty score (JavaScript: %s)", async (javaScriptEnabled) => {
    await visit("/course/load/", { viewport: narrow, javaScriptEnabled }, async (page) => {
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
    await visit("/course/load/", { viewport: { ...wide, height: 1_400 } }, async (page) => {
      const guess = page.locator("fieldbook-guess").first();
      await page.evaluate("document.fonts.ready");
      const { y } = (await guess.boundingBox())!;
      await guess.locator(".guess-check").click();
      await page.getByText("0 of 1 prediction right", { exact: true }).waitFor();
      expect((await guess.boundingBox())!.y).toBeCloseTo(y, -1);
    });
  });

  it("scores the guesses without waiting for the questions on its optional chapters", async () => {
    await visit("/course/load/", {}, async (page) => {
      await page.locator(".guess-check:visible").click();
      await expect.poll(() => page.locator(".review-score").textContent()).toBe("You got 0 of 1 right.");
    });
  });

  it("scores the guesses, and challenges a colleague to beat the score", async () => {
    let message = "";
    await visit("/course/failure/", { permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
      await page.locator("#guess-key-ttl input").fill("7");
      for (const button of await page.locator(".guess-check").all()) await button.click();
      expect(await page.locator("#guess-key-ttl .guess-status").textContent()).toBe("✓ Right.");
      await page.getByRole("button", { name: "Challenge a colleague" }).click();
      await page.getByText("Copied your result").waitFor();
      message = await page.evaluate<string>("navigator.clipboard.readText()");
    });
    expect(message).toMatch(/^I got 1 of 2 right/);
    await visit(message.slice(message.indexOf("/course/")), {}, async (page) => {
      await page.getByText("Your colleague got 1 of 2.").waitFor();
    });
  });

  it("claims no score from an earlier release's records, or from damaged ones", async () => {
    await visit("/course/failure/", {}, async (page) => {
      const stored = {
        "fieldbook-card-solved:two-kettles": "1",
        "fieldbook-drill-result:nobody-can-open-the-shop": "{",
        "fieldbook-guessed:key-ttl": "x",
      };
      await page.evaluate(`void Object.assign(localStorage, ${JSON.stringify(stored)})`);
      await page.reload();
      await page.getByRole("heading", { name: "You found out how it breaks." }).waitFor();
      expect(await page.locator("#results [data-played] small").allTextContents()).toEqual(["✓ Solved"]);
      expect(await page.locator(".challenge-message").isVisible()).toBe(false);
      expect(await page.getByText("✓ Complete").isVisible()).toBe(false);
    });
  });

  it("scores the first try at a chapter's question", async () => {
    await visit("/physics/partial-failure/#practice", {}, async (page) => {
      const question = page.locator("#practice .question").first();
      await question.getByLabel("About half", { exact: true }).check();
      await question.getByRole("button", { name: "Check" }).click();
      await question.getByRole("button", { name: "Try again" }).click();
      await question.getByLabel("Nearly all").check();
      await question.getByRole("button", { name: "Check" }).click();
      await page.goto(`${url}/course/failure/`);
      await page.getByText("0 of 1 prediction right", { exact: true }).waitFor();
      await page.getByText("You got 1 more on another try.").waitFor();
    });
  });
});
