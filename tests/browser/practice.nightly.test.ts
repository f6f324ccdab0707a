import { describe, expect, it } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { useSite } from "./site-visits.ts";

const site = useSite();
const chapter = "/physics/partial-failure/";

describe.skipIf(whyNoChromium !== undefined)("a practice question", () => {
  it("grades a choice, remembers it, and allows another try after a miss", async () => {
    await site.visit(`${chapter}#practice`, {}, async (page) => {
      const question = page.locator("#practice .question").first();
      const check = question.getByRole("button", { name: "Check" });
      await check.click();
      await question.getByText("Choose an answer first.").waitFor();
      await question.getByLabel("About half", { exact: true }).check();
      await check.click();
      await question.getByText("Not quite. The answer: Nearly all").waitFor();
      await page.reload();
      await question.getByRole("button", { name: "Try again" }).press("Enter");
      await page.keyboard.press("ArrowUp");
      await check.press("Enter");
      expect(await question.getAttribute("data-verdict")).toBe("right");
      expect(await page.locator("#practice .question[data-verdict]").count()).toBe(1);
      expect(await question.getByRole("button").filter({ hasText: "Try again" }).count()).toBe(0);
    });
  });

  it("accepts only a bar's declared range", async () => {
    await site.visit(`${chapter}#practice`, {}, async (page) => {
      const question = page.locator("#practice .question").nth(1);
      for (const [value, verdict] of Object.entries({ 5: "wrong", 6: "right", 15: "right", 16: "wrong" })) {
        await question.getByLabel("Your prediction").fill(value);
        await question.getByRole("button", { name: "Check" }).click();
        expect(await question.getAttribute("data-verdict")).toBe(verdict);
        await page.evaluate("localStorage.clear()");
        await page.reload();
      }
    });
  });

  it("takes a tap on the bar's handle as a prediction of zero", async () => {
    await site.visit(`${chapter}#practice`, {}, async (page) => {
      const question = page.locator("#practice .question").nth(1);
      await question.getByLabel("Your prediction").dispatchEvent("click");
      await question.getByRole("button", { name: "Check" }).click();
      expect(await question.getAttribute("data-verdict")).toBe("wrong");
    });
  });

  it("keeps a choice that's still unchecked when other progress arrives", async () => {
    await site.visit(`${chapter}#practice`, {}, async (page) => {
      const choice = page.locator("#practice .question").first().getByLabel("Nearly all");
      await choice.check();
      await page.evaluate('dispatchEvent(new StorageEvent("storage"))');
      expect(await choice.isChecked()).toBe(true);
    });
  });

  it("runs the answer's numbers in place, once it's open", async () => {
    await site.visit("/secure/how-a-breach-spreads/#practice", {}, async (page) => {
      const question = page.locator("#practice .question").nth(1);
      expect(await question.locator(".question-results").count()).toBe(0);
      await question.locator("summary").click();
      await question.locator('.question-results[data-state="done"]').waitFor();
      expect(await question.locator(".question-results b").allTextContents()).toEqual(["7", "2", "1", "4"]);
      expect(await question.locator(".question-results .claim-scale").first().textContent()).toBe("0 9");
      await question.locator(".claim-number").nth(2).click();
      await question.locator('.question-live[data-state="done"]').waitFor();
      expect(await question.getByRole("switch", { checked: true }).count()).toBe(3);
      expect(await question.getAttribute("data-verdict")).toBeNull();
    });
  });

  it("follows a released link to its question", async () => {
    await site.visit("/operate/ducks-in-a-row/#try-b-698b61446b64", {}, async (page) => {
      await page.locator("#practice .question:target", { hasText: "a login provider" }).waitFor();
      await page.evaluate('location.hash = "try-b-000000000000"');
      await page.waitForURL(/#practice$/);
    });
  });
});
