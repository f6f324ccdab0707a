import { describe, expect, it } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { narrow, useSite } from "./site-visits.ts";

const site = useSite();
const url = "/consistency-map/";

describe.skipIf(whyNoChromium !== undefined)("the consistency model map", () => {
  it("asks first, then shows the example under each model", async () => {
    await site.visit(url, {}, async (page) => {
      const link = page.getByRole("link", { name: "From serializable to snapshot isolation" });
      await link.locator(".map-edge-marker").click();
      const step = page.locator('[data-step="serializable-to-snapshot-isolation"]');
      await step.getByText("Two people are on call").waitFor();
      expect(await step.getByText("Allowed. This explains it:").isVisible()).toBe(false);
      await step.getByRole("button", { name: "Yes, it can" }).click();
      await step.getByText("Correct: it can.").waitFor();
      expect(await step.getByText("Allowed. This explains it:").isVisible()).toBe(true);
      await page.keyboard.press("ArrowLeft");
      expect(await step.getByText("Allowed. This explains it:").isVisible()).toBe(false);
      expect(await step.getByText("Not allowed.").isVisible()).toBe(true);
      await page.reload();
      expect(await step.getByText("Correct: it can.").isVisible()).toBe(true);
    });
  });

  it("finds a database by name and isolation level", async () => {
    await site.visit(url, {}, async (page) => {
      await page.getByRole("searchbox", { name: "Database or setting" }).fill("postgres repeatable");
      const rows = page.locator(".lookup tbody tr:visible");
      expect(await rows.count()).toBe(1);
      await rows.getByRole("link", { name: "snapshot isolation" }).click();
      await page.getByRole("heading", { name: "Snapshot isolation" }).waitFor();
    });
  });

  it("is a list on a phone and is readable without JavaScript", async () => {
    await site.visit(url, { viewport: narrow, javaScriptEnabled: false }, async (page) => {
      expect(await page.locator(".map-figure").isVisible()).toBe(false);
      const step = page.locator('[data-step="causal-to-one-writers-order"]');
      await step.getByText("From causal down to PRAM", { exact: true }).click();
      await step.getByText("See the answer").click();
      expect(await step.getByText("As causal sees it: Not allowed.").isVisible()).toBe(true);
      expect(await step.getByText("As PRAM sees it: Allowed.").isVisible()).toBe(true);
    });
  });
});
