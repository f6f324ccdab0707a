import { puzzles } from "@fieldbook/book/puzzles";
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { findProblemsInAllLayouts } from "./axe.ts";
import { whyNoChromium } from "./chromium.ts";
import { readToSummary } from "./read-to-summary.ts";
import { useSite } from "./site-visits.ts";
import { previewOwnUnits } from "./start-preview.ts";

const site = useSite();
const viewport = { width: 390, height: 844 };
const phone = {
  viewport,
  hasTouch: true,
  reducedMotion: "reduce" as const,
  permissions: ["clipboard-read", "clipboard-write"],
};

async function solve(page: Page, id: string): Promise<void> {
  await page.evaluate(`document.getElementById("card-${id}").scrollIntoView()`);
  const card = page.locator(`#card-${id} .card-live`);
  for (const move of puzzles[id]!.rules.solution) await card.locator(`[data-move="${move}"]`).tap();
  await card.getByText("Solved.").waitFor();
}

async function follow(page: Page, selector: string): Promise<void> {
  const next = page.locator(`.step-end ${selector}:visible`);
  const url = site.url + (await next.getAttribute("href"))!;
  await next.tap();
  await page.waitForURL(url);
}

async function winDrill(page: Page): Promise<void> {
  const tap = (name: string, within = ".oc-play") =>
    page.locator(within).getByRole("button", { name, exact: true }).tap({ timeout: 60_000 });
  for (const name of ["Acknowledge", "Limit retries"]) await tap(name);
  await tap("orders", ".oc-targets");
  for (const name of [
    "no retries",
    "No change",
    "Run",
    "End drill",
    "All systems operational.",
    "The shop's own retries",
  ])
    await tap(name);
  await page.locator(".oc-win").waitFor({ timeout: 60_000 });
}

describe.skipIf(whyNoChromium !== undefined)("the first four lessons", () => {
  it("are finished by touch, and an edition's own unit offers the results and a challenge", async () => {
    const edition = await previewOwnUnits();
    await site.visit("/", phone, async (page) => {
      await page.getByRole("link", { name: "Start", exact: true }).tap();
      await page.waitForURL(/why-more/);
      expect((await page.locator("#card-healthy-request").boundingBox())!.y).toBeLessThan(1.6 * viewport.height);
      for (const ids of [["healthy-request", "needless-failover"], ["two-kettles"], ["double-charge", "free-kettle"]]) {
        for (const id of ids) await solve(page, id);
        await follow(page, '[rel="next"]');
      }
      await readToSummary(page);
      await page.locator("#lesson .step-end[data-done]").waitFor();
      await follow(page, '[href^="/on-call/"]');
      await winDrill(page);
      await follow(page, '[href^="/short-book/"]');
      await page.getByText("4 of 20 read").waitFor();
      await page.locator('.step[data-step="drill:nobody-can-open-the-shop"][data-done]').waitFor();
      const progress = await page.evaluate<string>("JSON.stringify(localStorage)");
      await page.goto(`${edition}/course/failure/`);
      await page.evaluate(`void Object.assign(localStorage, ${progress})`);
      await page.reload();
      await page.getByRole("heading", { name: "You broke it, then saved it." }).waitFor();
      await page.locator("#guess-key-ttl .guess-check").tap();
      await page.getByText("0 of 1 prediction right").waitFor();
      await page.getByText("Two kettles shipped in 4 moves").waitFor();
      expect(await page.getByText("✓ Complete").isVisible()).toBe(true);
      await page.getByRole("button", { name: "Send the challenge" }).tap();
      await page.getByText("Copied. Paste it").waitFor();
      expect(await page.evaluate("navigator.clipboard.readText()")).toMatch(
        /in 4 moves\. .*\?moves\.two-kettles=#card/,
      );
      expect(await findProblemsInAllLayouts(page, "main")).toEqual([]);
      await page.getByText("Replay with the fix").first().click();
      await page.getByText("Same moves, no violation.").waitFor();
      await page.goBack();
      await page.getByText("Open your debrief").click();
      await page.locator(".oc-win").waitFor({ timeout: 60_000 });
    });
  }, 240_000);
});
