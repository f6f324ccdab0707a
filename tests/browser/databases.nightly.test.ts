import { describe, expect, it } from "vitest";
import { findProblems } from "./axe.ts";
import { whyNoChromium } from "./chromium.ts";
import { narrow, useSite } from "./site-visits.ts";

const site = useSite();

describe.skipIf(whyNoChromium !== undefined)("the database pages", () => {
  it("open a result's history by keyboard, without JavaScript", async () => {
    await site.visit("/databases/mysql/", { withoutScripts: true, viewport: narrow }, async (page) => {
      const proof = page.locator("#lost-update--repeatable-read");
      expect(await proof.isVisible()).toBe(false);
      await page.getByRole("link", { name: "observed: lost update, repeatable read" }).press("Enter");
      await proof.getByText("T2 blocks").waitFor();
      await proof.getByText("Recorded history").press("Enter");
      expect(await proof.locator("pre").innerText()).toContain('"type":"invoke"');
      expect(await findProblems(page)).toEqual([]);
    });
  });

  it("link from a claim to a history that the checker rejects", async () => {
    await site.visit("/c/a-snapshot-does-not-keep-a-rule/evidence/", {}, async (page) => {
      const line = page.getByText("Also observed on");
      await line.getByRole("link", { name: "PostgreSQL" }).click();
      await page.getByRole("link", { name: "Open in the history checker" }).click();
      await page.locator(".history-violated").getByText("not serializable").waitFor();
    });
  });
});
