import { text as readText } from "node:stream/consumers";
import type { Locator, Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { findProblemsInAllLayouts } from "./axe.ts";
import { whyNoChromium } from "./chromium.ts";
import { useSite } from "./site-visits.ts";

const site = useSite();
const path = "/operate/finding-the-cause/";

async function openCard(page: Page, id: string): Promise<Locator> {
  await page.evaluate(`document.getElementById("card-hunt-${id}").scrollIntoView()`);
  const card = page.locator(`#card-hunt-${id} .card-live`);
  await card.locator(".hunt").waitFor();
  return card;
}

describe.skipIf(whyNoChromium !== undefined)(`Finding the cause ${whyNoChromium ?? ""}`.trim(), () => {
  it("lets a reader rule out a suspect, and fix an incident that no change caused", async () => {
    await site.visit(path, { reducedMotion: "reduce" }, async (page) => {
      const hunch = await openCard(page, "dashboard");
      await hunch.locator(".hunt-option").first().click();
      await hunch.getByText("one-in-four bet").waitFor();
      expect(await hunch.locator(".card-verdict").count()).toBe(0);

      const grid = await openCard(page, "leave-out");
      await grid.getByRole("button", { name: "Rule out template v5" }).click();
      await grid.getByText("Not that one.").waitFor();
      await grid.getByRole("button", { name: "Rule out firmware 7.2" }).press("Enter");
      await grid.getByText("Solved.").waitFor();

      const card = await openCard(page, "unguided");
      await card.getByRole("button", { name: "Page me" }).click();
      await card.getByRole("button", { name: "Now vs. before 9:05" }).click();
      await card.getByText("This compares all check-ins").waitFor();
      const customer = await card
        .getByRole("button", { name: /^customer/ })
        .locator("b")
        .innerText();
      expect(await findProblemsInAllLayouts(page, "#card-hunt-unguided")).toEqual([]);
      await openCard(page, "unguided");
      const download = page.waitForEvent("download");
      await card.getByRole("button", { name: "events.csv" }).click();
      expect(await readText(await (await download).createReadStream())).toMatch(
        /^second,duration_ms,unix_ms,trace_id,/,
      );
      await card.getByRole("button", { name: "Respond" }).click();
      await card.getByLabel("A customer").selectOption(customer);
      await card.getByRole("button", { name: "Block" }).click();
      await card.getByText("Fixed by 9:18, on the first try.").waitFor();
      await card.getByRole("button", { name: "Next investigation" }).click();
      await card.getByText("Investigation 4 of 40").waitFor();
      expect(await card.getByRole("button", { name: "Read on" }).count()).toBe(0);
    });
  });

  it("shows every card's answer without JavaScript", async () => {
    await site.visit(path, { javaScriptEnabled: false }, async (page) => {
      expect(await page.locator(".card-still .hunt:visible").count()).toBe(11);
      expect(await page.locator(".stage :is(button, input):visible").count()).toBe(0);
    });
  });
});
