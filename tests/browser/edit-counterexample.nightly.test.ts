import { editableFaults, findSystem, huntMutant, runEdited, shrink, withFaults } from "@fieldbook/lab";
import type { Locator, Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { useSite } from "./site-visits.ts";
import { getButton, choose, openWorkbench, setSeed, waitUntilIdle, getVerdict } from "./workbench-helpers.ts";

const site = useSite();

const system = findSystem("two-phase-commit");
const mutant = "vote-not-durable";
const { found } = huntMutant(system, mutant, () => true);
const { plan, seed } = found!;
const shrunk = shrink(system, found!, { budget: 2_000 }).result;
const originalFaults = editableFaults(shrunk.plan).map((index) => shrunk.plan.faults[index]!);

describe.skipIf(whyNoChromium !== undefined)(`a shrunk run ${whyNoChromium ?? ""}`.trim(), () => {
  const visit = (action: (workbench: Locator, page: Page) => Promise<void>) =>
    site.visit(`/lab/${system.id}/`, {}, async (page) => {
      await action(await openWorkbench(page), page);
    });
  const getShrunkPanel = (workbench: Locator): Locator => workbench.locator(".wb-small");
  const readTraceHash = async (workbench: Locator): Promise<string | undefined> =>
    /Trace ([0-9a-f]{16})/.exec(await getShrunkPanel(workbench).innerText())?.[1];
  const computeTraceHash = (faults: typeof originalFaults): string =>
    runEdited(system, withFaults(shrunk.plan, faults), shrunk.seed).run.traceHash;

  async function runAndShrink(workbench: Locator): Promise<void> {
    await setSeed(workbench, seed);
    await choose(workbench, "run", mutant);
    await getVerdict(workbench).filter({ hasText: "violated" }).waitFor();
    await getButton(workbench, "Shrink").click();
    await getShrunkPanel(workbench).locator(".wb-bar").first().waitFor();
    await waitUntilIdle(workbench);
  }

  it("shows faults as lanes that can be moved and removed by keyboard, and reports where the run diverges", async () => {
    expect(plan.faults.length).toBeGreaterThan(originalFaults.length);
    await visit(async (workbench, page) => {
      await runAndShrink(workbench);
      const bars = getShrunkPanel(workbench).locator(".wb-bar");
      expect(await bars.count()).toBe(originalFaults.length);
      expect(await readTraceHash(workbench)).toBe(computeTraceHash(originalFaults));
      await bars.first().focus();
      await page.keyboard.press("ArrowRight");
      await waitUntilIdle(workbench);
      const offset = 10_000;
      const moved = originalFaults.map((fault, index) =>
        index === 0 ? { ...fault, at: fault.at + offset, until: fault.until + offset } : fault,
      );
      expect(await readTraceHash(workbench)).toBe(computeTraceHash(moved));
      const status = getShrunkPanel(workbench).locator(".wb-status");
      expect(await status.innerText()).toMatch(/The run is the same as before the edit until [\d.]+ ms/);
      expect(await bars.first().evaluate((element) => element === element.ownerDocument.activeElement)).toBe(true);
      await page.keyboard.press("Delete");
      await waitUntilIdle(workbench);
      expect(await bars.count()).toBe(originalFaults.length - 1);
      expect(await readTraceHash(workbench)).toBe(computeTraceHash(originalFaults.slice(1)));
      expect(await status.innerText()).toContain("Every property holds.");
      await getButton(getShrunkPanel(workbench), "Restore the original faults").click();
      await waitUntilIdle(workbench);
      expect(await readTraceHash(workbench)).toBe(computeTraceHash(originalFaults));
    });
  });

  it("accepts additional faults within its time range", async () => {
    await visit(async (workbench) => {
      await runAndShrink(workbench);
      const before = await readTraceHash(workbench);
      await getShrunkPanel(workbench).locator(".wb-add-fault select").first().selectOption("isolation");
      await getButton(getShrunkPanel(workbench), "Add").click();
      await waitUntilIdle(workbench);
      expect(await getShrunkPanel(workbench).locator(".wb-bar").count()).toBe(originalFaults.length + 1);
      expect(await readTraceHash(workbench)).not.toBe(before);
      const [track, bar] = await Promise.all([
        getShrunkPanel(workbench).locator(".wb-track").last().boundingBox(),
        getShrunkPanel(workbench).locator(".wb-bar").last().boundingBox(),
      ]);
      expect(bar!.width).toBeGreaterThan(track!.width / 5);
    });
  });

  it("shows an invalid fault's error next to its lanes and continues once it's fixed", async () => {
    await visit(async (workbench) => {
      await runAndShrink(workbench);
      await getShrunkPanel(workbench).locator(".wb-add-fault select").first().selectOption("loss");
      await getButton(getShrunkPanel(workbench), "Add").click();
      await waitUntilIdle(workbench);
      await getShrunkPanel(workbench).locator(".wb-values summary").last().click();
      const rate = getShrunkPanel(workbench).getByLabel("rate (messages per million)");
      await rate.fill("2000000");
      await rate.press("Enter");
      const status = getShrunkPanel(workbench).locator(".wb-status");
      await status.filter({ hasText: '"rate" must be an integer from 0 to 1000000' }).waitFor();
      await rate.fill("1000000");
      await rate.press("Enter");
      await status.filter({ hasText: "before the edit" }).waitFor();
    });
  });

  it("reports the same count of relevant events above and beside its figure", async () => {
    await visit(async (workbench) => {
      await runAndShrink(workbench);
      const text = await getShrunkPanel(workbench).innerText();
      const [above] = /[\d,]+(?= events matter)/.exec(text) ?? [];
      const [beside] = /(?<=events in total; )[\d,]+(?= matter)/.exec(text) ?? [];
      expect(Number(above)).toBeGreaterThan(0);
      expect(beside).toBe(above);
    });
  });
});
