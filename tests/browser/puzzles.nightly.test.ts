import type { Locator, Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { findProblemsInAllLayouts } from "./axe.ts";
import { whyNoChromium } from "./chromium.ts";
import { narrow, useSite, wide } from "./site-visits.ts";

const site = useSite();
const leases = "/physics/leases-locks-and-fencing/";
const still = { reducedMotion: "reduce" } as const;

async function openPuzzle(page: Page, id: string): Promise<Locator> {
  await page.evaluate(`document.getElementById("card-${id}").scrollIntoView()`);
  const card = page.locator(`#card-${id} .card-live`);
  await card.locator(".net").waitFor();
  return card;
}

describe.skipIf(whyNoChromium !== undefined)(`puzzles ${whyNoChromium ?? ""}`.trim(), () => {
  it("can be won by keyboard, replayed against the fix, and sent to a colleague", async () => {
    const options = { ...still, permissions: ["clipboard-read", "clipboard-write"] };
    await site.visit("/physics/partial-failure/", options, async (page) => {
      const card = await openPuzzle(page, "two-kettles");
      await card.locator(".net-deliver").focus();
      for (const key of ["Enter", "x", "w", "ArrowUp", "Enter"]) await page.keyboard.press(key);
      await card.getByText("Solved.").waitFor();
      await page.keyboard.press("Enter");
      await card.getByText("Same moves, no violation.").waitFor();
      await card.getByRole("button", { name: "Challenge a colleague" }).click();
      await card.getByText("Copied").waitFor();
      const link = await page.evaluate<string>("navigator.clipboard.readText()");
      expect(await findProblemsInAllLayouts(page, "#card-two-kettles")).toEqual([]);

      expect(link).toContain("/c/puzzle-two-kettles/");
      await page.goto(link);
      await page.getByText("You are the network.").waitFor();
      expect(await findProblemsInAllLayouts(page, "main")).toEqual([]);
      await page.goto(new URL("/practice/", link).href);
      await page.locator('dd > [data-puzzle="two-kettles"]').getByText("Solved in 4 moves").waitFor();
    });
  });

  it.each([wide, narrow])("keeps its notes closed until they're wanted, at $width px", async (viewport) => {
    await site.visit(leases, { ...still, viewport }, async (page) => {
      await openPuzzle(page, "lost-deposit");
      const notes = page.locator("#card-lost-deposit .net-notes");
      expect(await notes.innerText()).toBe("Keyboard shortcuts and sharing");
      await notes.locator("summary").press("Enter");
      expect(await notes.innerText()).toMatch(/X drops.*how to embed it/s);
    });
  });

  it("keeps the answer off the screen, then shows the solved diagram beside it", async () => {
    await site.visit(leases, { ...still, viewport: { width: 1280, height: 720 } }, async (page) => {
      const card = await openPuzzle(page, "lost-deposit");
      const answer = (await page.locator("#card-lost-deposit + p").boundingBox())!;
      expect(answer.y).toBeGreaterThan(710);
      await page.evaluate(`scrollBy(0, ${answer.y - 400})`);
      await card.getByText("Answer:").waitFor();
      const diagram = (await card.locator(".net-history").boundingBox())!;
      expect(diagram.y).toBeGreaterThan(0);
      expect(diagram.x).toBeGreaterThan(answer.x + answer.width);
      expect(await page.locator("[data-earned]").count()).toBe(0);
    });
  });

  it("fits one phone screen, in the text", async () => {
    await site.visit(leases, { ...still, viewport: { width: 360, height: 640 } }, async (page) => {
      await openPuzzle(page, "lost-deposit");
      const { y, height } = (await page.locator("#card-lost-deposit .net-rail").boundingBox())!;
      expect((await page.locator("#card-lost-deposit + p").boundingBox())!.y).toBeGreaterThan(740);
      expect(height).toBeGreaterThan(400);
      expect(y + height).toBeLessThanOrEqual(640);
      await page.mouse.wheel(0, 280);
      await page.locator("#card-lost-deposit[data-answer]").waitFor();
    });
  });

  it("leads from a bug in the lab to its puzzle, and on to the next one", async () => {
    await site.visit("/lab/lease-with-fencing/", { ...still, viewport: narrow }, async (page) => {
      await page.getByRole("link", { name: "Make a confirmed deposit disappear" }).click();
      await page.waitForURL(/puzzle-lost-deposit/);
      const card = await openPuzzle(page, "lost-deposit");
      await card.getByRole("button", { name: "Show me" }).click();
      await card.getByRole("link", { name: /^Next/ }).click();
      await page.locator("#card-half-a-fence .net-deliver").waitFor();
    });
  });

  it("shows a link to copy when the clipboard is blocked", async () => {
    await site.visit("/c/puzzle-two-kettles/", still, async (page) => {
      await page.evaluate("void (navigator.clipboard.writeText = () => Promise.reject(new Error()))");
      const card = await openPuzzle(page, "two-kettles");
      await card.getByRole("button", { name: "Show me" }).click();
      await card.getByRole("button", { name: "Challenge a colleague" }).click();
      expect(await card.getByRole("textbox").inputValue()).toContain("/c/puzzle-two-kettles/?moves.two-kettles=#");
    });
  });

  it("shows the solved diagram without JavaScript", async () => {
    await site.visit(leases, { javaScriptEnabled: false }, async (page) => {
      expect(await page.getByRole("img", { name: /stores \$110 again/ }).count()).toBe(2);
    });
  });
});
