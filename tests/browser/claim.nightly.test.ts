import { claims } from "@fieldbook/book";
import type { Locator } from "playwright-core";
import { describe, expect, it } from "vitest";
import { findProblemsInAllLayouts } from "./axe.ts";
import { whyNoChromium } from "./chromium.ts";
import { openEvidence, readResults } from "./open-claim.ts";
import { narrow, useSite } from "./site-visits.ts";

const site = useSite();

/** Tests a live claim's slider, its standalone page, and links to it. */

const chapter = "/physics/time-and-order/";
const id = "true-clocks-do-not-save-two-editors";
const chart = "half-a-lifetime-of-grace";
const dots = "a-retry-outlives-a-longer-lease";
const sweep = "five-teams-one-release";
const sentence = "a-failover-loses-what-never-arrived";
const scene = "overlapping-quorums-are-not-linearizable";
const getSlider = (claim: Locator): Locator => claim.getByRole("slider").first();

describe.skipIf(whyNoChromium !== undefined)(`a live claim ${whyNoChromium ?? ""}`.trim(), () => {
  it("shows both results with their costs on a phone, and loads no simulator until a control moves", async () => {
    await site.visit(`/c/${id}/`, { viewport: narrow }, async (page) => {
      const claim = page.locator("fieldbook-claim");
      const before = await readResults(claim);
      const benefitAndCost: unknown = expect.stringMatching(/\d%?\sundo someone’s change\s+[\d,.]+%?\srejected/);
      expect(await claim.locator(".claim-row").allInnerTexts()).toEqual([benefitAndCost, benefitAndCost]);
      expect(await claim.innerText()).not.toMatch(/claim|control|seed/i);
      expect((await claim.boundingBox())!.height).toBeLessThan(narrow.height / 2);
      expect(page.workers()).toHaveLength(0);
      await page.keyboard.press("Tab");
      await page.keyboard.press("Home");
      expect(await readResults(claim)).not.toBe(before);
      expect(page.workers()).toHaveLength(1);
    });
  });

  it.each([id, chart, dots, sweep])("reruns %s in place, accessibly, and resets", async (target) => {
    await site.visit(`/c/${target}/`, {}, async (page) => {
      const claim = page.locator("fieldbook-claim");
      const read = async () => [
        await readResults(claim),
        await claim.locator(".figure-footer").innerText(),
        ...(await claim.locator(".claim-chart").evaluateAll((charts) => charts.map(({ innerHTML }) => innerHTML))),
      ];
      const confirmed = await read();
      const runs = /Confirmed in simulation( · \d+ runs)/.exec(confirmed[1]!)![1]!;
      await getSlider(claim).press("End");
      const changed = await read();
      for (const [index, text] of confirmed.entries()) expect(changed[index]).not.toBe(text);
      expect(changed[0]).not.toContain("With your settings");
      expect(changed[1]).toMatch(new RegExp(`^Simulated with your settings${runs}`));
      expect(await findProblemsInAllLayouts(page, "main")).toEqual([]);
      await claim.getByRole("button", { name: "Reset" }).click();
      expect(await read()).toEqual(confirmed);
    });
  });

  it("relabels a side once the slider changes what defines it", async () => {
    await site.visit("/c/twenty-clean-tests/", {}, async (page) => {
      const claim = page.locator("fieldbook-claim");
      await readResults(claim);
      const labels = claim.locator(".claim-side");
      const [, control] = await labels.allTextContents();
      await getSlider(claim).press("ArrowRight");
      await readResults(claim);
      expect(await labels.allTextContents()).toEqual(["Tests that our team runs: 40", control]);
    });
  });

  it("shows the last value's result when the slider moves faster than the runs finish", async () => {
    await site.visit(`/c/${id}/`, {}, async (page) => {
      const claim = page.locator("fieldbook-claim");
      await readResults(claim);
      await getSlider(claim).evaluate((input: HTMLInputElement) => {
        for (const value of ["7", "4", "0"]) {
          input.value = value;
          input.dispatchEvent(new Event("input", { bubbles: true }));
        }
      });
      // With one editor, neither side loses a change.
      expect(await readResults(claim)).toMatch(/(\b0%? undo.*){2}/);
    });
  });

  it.each([id, chart, sentence, scene])("shows %s and its assumptions without JavaScript", async (target) => {
    await site.visit(`/c/${target}/`, { javaScriptEnabled: false }, async (page) => {
      const claim = page.locator("fieldbook-claim");
      const { description, control, breaksWhen } = claims.find((each) => each.id === target)!;
      expect(await claim.locator(":is(svg, .claim-bar, .claim-statement b):visible").count()).toBeGreaterThan(0);
      expect(await claim.locator(":is(button, input, select):visible").count()).toBe(0);
      await claim.getByRole("link", { name: "Evidence" }).click();
      const text = await claim.locator(".claim-limits").innerText();
      for (const statement of [description, control.description, breaksWhen]) expect(text).toContain(statement);
    });
  });

  it("keeps the slider in place on a phone when the numbers above it change", async () => {
    await site.visit(`${chapter}#${id}`, { viewport: narrow }, async (page) => {
      const claim = page.locator(`#claim-${id}`);
      await readResults(claim);
      // Measure both at once, because the page may scroll between two calls.
      const measureSliderOffset = (): Promise<number> =>
        getSlider(claim).evaluate((element) => {
          const getTop = (target: Element): number => target.getBoundingClientRect().top;
          return getTop(element) - getTop(element.closest(".claim")!);
        });
      const before = await measureSliderOffset();
      for (const value of ["0", "7"]) {
        await getSlider(claim).fill(value);
        await readResults(claim);
        expect(await measureSliderOffset()).toBeCloseTo(before, 0);
      }
    });
  });

  it.each(["", "?lens=manager"])("stays at a link's target while the page loads %s", async (lens) => {
    await site.visit(`${chapter}${lens}#claim-${id}`, {}, async (page) => {
      await page.waitForLoadState("networkidle");
      const top = await page.locator(`#claim-${id}`).evaluate((element) => element.getBoundingClientRect().top);
      expect(top).toBeGreaterThan(0);
      expect(top).toBeLessThan(300);
    });
  });

  it("copies a link to its own page, which shows the same numbers as its evidence and leads back to the chapter", async () => {
    await site.visit(`${chapter}#${id}`, { permissions: ["clipboard-read", "clipboard-write"] }, async (page) => {
      const claim = page.locator(`#claim-${id}`);
      await readResults(claim);
      await getSlider(claim).press("End");
      const results = await readResults(claim);
      await claim.getByRole("link", { name: "Copy link" }).click();
      await claim.getByRole("link", { name: "Copied" }).waitFor();
      const link = await page.evaluate<string>("navigator.clipboard.readText()");
      expect(link).toContain(`${site.url}/c/${id}/?`);
      await page.goto(link);
      expect(await readResults(claim)).toBe(results);
      await openEvidence(claim);
      expect((await readResults(claim)).split("\n")).toEqual(["With your settings", results.split("\n")[1]]);
      // The page may be in another site's frame.
      await page.locator('.claim-origin a[target="_top"]').first().click();
      await page.waitForURL(`${site.url}${chapter}#claim-${id}`);
    });
  });

  it("opens a link to a slider that's gone on the evidence page, with its value", async () => {
    const demoted = "two-leaders-swap-their-values";
    await site.visit(`/c/${demoted}/`, {}, async (page) => {
      await page.goto(`${site.url}/c/${demoted}/?claim=${demoted}&changed=100`, { waitUntil: "commit" });
      await page.waitForURL(/\/evidence\//);
      expect(await readResults(page.locator("fieldbook-claim"))).toContain("100 end up different");
    });
  });

  it("has a link preview with its title and its sides", async () => {
    await site.visit("/c/a-failover-loses-what-never-arrived/", { javaScriptEnabled: false }, async (page) => {
      const readTag = (name: string) => page.locator(`meta[property="og:${name}"]`).getAttribute("content");
      const normalize = (text: string | null) => text?.replaceAll(/\s/g, " ");
      expect(normalize(await readTag("title"))).toBe(normalize(await page.locator(".claim-statement").textContent()));
      expect(await readTag("description")).toMatch(/^[^{}]+ · [^{}]+$/);
    });
  });
});
