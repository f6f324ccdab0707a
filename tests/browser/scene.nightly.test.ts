import { claims } from "@fieldbook/book";
import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { findProblemsInAllLayouts } from "./axe.ts";
import { whyNoChromium } from "./chromium.ts";
import { narrow, useSite } from "./site-visits.ts";

const site = useSite();
const id = "dns-caches-hide-a-bad-rollout";
const path = `/c/${id}/`;
const withScenes = claims.filter(({ scene }) => scene !== undefined);
const oneOfEachKind = [...new Map(withScenes.map((claim) => [claim.scene!.picture.kind, claim.id])).values()];

const waitForRun = (page: Page, run: number): Promise<void> =>
  page.locator(`.scene[data-drawn="${run}"]:not([data-stale])`).waitFor();
const readScene = (page: Page): Promise<string> => page.locator(".scene").innerText();
const readTime = async (page: Page): Promise<number> => Number(await page.locator(".scene-scrub").inputValue());

describe.skipIf(whyNoChromium !== undefined)(`a scene ${whyNoChromium ?? ""}`.trim(), () => {
  it("follows its sliders and its fix switch by keyboard, and only describes the run on screen", async () => {
    await site.visit(path, { viewport: narrow, reducedMotion: "reduce" }, async (page) => {
      await waitForRun(page, 0);
      expect(await readTime(page)).toBe(27);
      expect(await readScene(page)).toContain("The caches hide the damage");
      expect(await readScene(page)).not.toContain("Price:");
      await page.getByRole("slider", { name: "Caches last" }).press("Home");
      await expect.poll(() => readScene(page)).toContain("Your settings: The bad change reaches 1 of 100 clusters");
      expect(await readScene(page)).not.toContain("hide the damage");
      expect(await readScene(page)).toContain("The first gate sees the errors");
      await page.getByRole("radio", { name: "No fix" }).press("ArrowRight");
      await waitForRun(page, 1);
      expect(await readScene(page)).toContain("Price: You need a separate probe");
      await page.locator(".scene [data-action=reset]").click();
      await expect.poll(() => readScene(page)).toContain("100 of 100 clusters");
    });
  });

  it("holds its result back while it plays, and steps from caption to caption", async () => {
    await site.visit(path, {}, async (page) => {
      await waitForRun(page, 0);
      await page.locator(".scene-picture").scrollIntoViewIfNeeded();
      await expect.poll(() => readTime(page)).toBeGreaterThan(0);
      await page.locator(".scene-scrub").fill("1");
      expect(await page.locator(".scene-outcome .scene-result").isVisible()).toBe(false);
      await page.getByRole("button", { name: "Next event" }).click();
      expect(await page.locator(".scene-caption").innerText()).toContain("the gate passes");
      await page.locator(".scene-scrub").fill("59.5");
      await page.getByRole("button", { name: "Play", exact: true }).click();
      await page.getByRole("button", { name: "Replay" }).waitFor();
      expect(await page.locator(".scene-outcome .scene-result").isVisible()).toBe(true);
    });
  });

  it("links to a moment", async () => {
    const permissions = ["clipboard-read", "clipboard-write"];
    await site.visit(`${path}?scene=${id}&step=fix&fix=2&t=25`, { permissions }, async (page) => {
      await waitForRun(page, 2);
      expect(await readTime(page)).toBe(25);
      expect(await page.getByRole("radio", { name: "Bake for 25 minutes" }).isChecked()).toBe(true);
      await page.locator(".scene [data-action=link]").click();
      await page.getByRole("button", { name: "Copied" }).waitFor();
      expect(await page.evaluate("navigator.clipboard.readText()")).toBe(`${page.url()}#scene-${id}`);
    });
  });

  it("draws each kind of picture from a run in the browser", async () => {
    const paths = oneOfEachKind.map((claim) => `/c/${claim}/`);
    const problems = await site.collectProblems(paths, { reducedMotion: "reduce" }, async (page) => {
      await waitForRun(page, 0);
      return (await page.locator(".scene-picture > svg > *").count()) > 5 ? [] : ["the picture is empty"];
    });
    expect(problems).toEqual([]);
  });

  it("has no WCAG 2.2 AA violations", async () => {
    await site.visit(`${path}?scene=${id}&step=fix`, {}, async (page) => {
      await waitForRun(page, 1);
      expect(await findProblemsInAllLayouts(page, ".scene")).toEqual([]);
    });
  });

  it("shows a still frame and the fixes without JavaScript", async () => {
    await site.visit(path, { javaScriptEnabled: false }, async (page) => {
      expect(await page.locator(".scene-svg:visible").count()).toBe(1);
      expect(await page.locator(".scene-fix-list").innerText()).toMatch(/^Query DNS directly: .*Price: /s);
      expect(await page.locator(".scene :is(button, input):visible").count()).toBe(0);
    });
  });
});
