import type { Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { useSite } from "./site-visits.ts";

const site = useSite();
const path = "/lab/raft/";

const getLesson = (page: Page) => page.locator("fieldbook-lesson");
const press = (page: Page, name: string) => getLesson(page).getByRole("button", { name, exact: true }).click();
const readCurrentStep = (page: Page) => getLesson(page).locator("[aria-current=step]").innerText();

describe.skipIf(whyNoChromium !== undefined)(`a protocol's lesson ${whyNoChromium ?? ""}`.trim(), () => {
  it("fits the cluster, controls, and diagram on a laptop screen", async () => {
    await site.visit(path, { viewport: { width: 1280, height: 800 } }, async (page) => {
      const box = await getLesson(page).boundingBox();
      expect(box!.y + box!.height).toBeLessThanOrEqual(800);
    });
  });

  it("keeps the steps, cluster, and diagram in sync with the slider", async () => {
    await site.visit(path, {}, async (page) => {
      const slider = getLesson(page).getByRole("slider", { name: "Simulation time" });
      expect(await readCurrentStep(page)).toContain("A normal write");
      await slider.press("End");
      expect(await readCurrentStep(page)).toContain("The partition heals");
      expect(await slider.getAttribute("aria-valuetext")).toContain("The partition heals");
      const cluster = getLesson(page).getByRole("img", { name: "Server 5" });
      expect(await cluster.getAttribute("aria-label")).toContain("Server 5: has A, B, D.");
      await slider.press("Home");
      await press(page, "Next event");
      expect(await getLesson(page).getByRole("status").innerText()).not.toBe("");
    });
  });

  it("pauses at the end of a step and jumps between events with reduced motion", async () => {
    await site.visit(path, { reducedMotion: "reduce" }, async (page) => {
      await page.clock.install();
      await press(page, "Play");
      await page.clock.runFor(60_000);
      await getLesson(page).getByRole("button", { name: "Next step" }).waitFor();
      expect(await readCurrentStep(page)).toContain("A normal write");
    });
  });

  it("shows a bug's impact on a client and returns to the lesson", async () => {
    await site.visit(path, { reducedMotion: "reduce" }, async (page) => {
      await page.getByRole("button", { name: "Break it: The leader serves local reads" }).click();
      // With reduced motion, the impact appears immediately.
      await getLesson(page).locator(".ls-violation", { hasText: "gets B" }).first().waitFor();
      expect(await readCurrentStep(page)).toContain("The leader serves local reads");
      await press(page, "Back to the lesson");
      expect(await readCurrentStep(page)).toContain("A normal write");
    });
  });

  it("lists the other mutants and describes their violations like the CLI", async () => {
    await site.visit(path, {}, async (page) => {
      await page.getByRole("link", { name: "listed on the workbench" }).click();
      const bug = page.locator("#mutants + ul > li", { hasText: "commits-earlier-terms-by-counting" });
      await bug.getByText("The violation").click();
      await bug.locator("ol li", { hasText: "partition" }).first().waitFor();
    });
  });

  it("is readable without JavaScript: all steps, a still frame, the bugs, and the workbench", async () => {
    await site.visit(path, { javaScriptEnabled: false }, async (page) => {
      expect(await getLesson(page).innerText()).toContain("Server 5 sees the higher term and steps down.");
      expect(await getLesson(page).getByRole("img").first().isVisible()).toBe(true);
      expect(await page.locator(".ls-bugs").innerText()).toContain("gets B");
    });
  });

  it("opens the workbench for links to its headings", async () => {
    await site.visit(`${path}#mutants`, {}, async (page) => {
      await page.getByRole("heading", { name: "Bugs" }).waitFor();
    });
  });
});
