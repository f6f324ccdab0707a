import { addedCommand, editableFaults, findSystem, operatorCommands, withFaults } from "@fieldbook/lab";
import type { Locator, Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { whyNoChromium } from "./chromium.ts";
import { useSite } from "./site-visits.ts";
import {
  getAlert,
  getBars,
  getButton,
  choose,
  openWorkbench,
  run,
  waitUntilIdle,
  readTraceHashes,
  getVerdict,
} from "./workbench-helpers.ts";

const site = useSite();

const system = findSystem("two-phase-commit");
const mutant = system.mutants[0]!.id;
const passingSeed = 1;

describe.skipIf(whyNoChromium !== undefined)(`the workbench edits faults ${whyNoChromium ?? ""}`.trim(), () => {
  const visit = (action: (workbench: Locator, page: Page) => Promise<void>) =>
    site.visit(`/lab/${system.id}/`, {}, async (page) => {
      await action(await openWorkbench(page), page);
    });

  it("by keyboard, in the stated steps, and gets the same run as the engine in Node", async () => {
    await visit(async (workbench, page) => {
      await run(workbench, passingSeed);
      const plan = system.plan({}, passingSeed);
      const faults = editableFaults(plan).map((index) => plan.faults[index]!);
      const targetIndex = faults.findIndex(({ at, until }) => until > at && until + 110_000 < plan.healedAt);
      const bar = getBars(workbench).nth(targetIndex);
      const [description] = await bar.evaluateAll((all) =>
        all.map((item) => item.ownerDocument.getElementById(item.getAttribute("aria-describedby")!)!.textContent),
      );
      expect(description).toBe("Arrow keys move it 10 ms, or 100 ms with Shift. Delete removes it.");
      const moveTargetFault = (offset: number) =>
        faults.map((fault, index) =>
          index === targetIndex ? { ...fault, at: fault.at + offset, until: fault.until + offset } : fault,
        );
      const computeTraceHash = (edited: typeof faults): string =>
        system.run(withFaults(plan, edited), passingSeed).run.traceHash;
      await bar.focus();
      for (const [key, edited] of [
        ["ArrowRight", moveTargetFault(10_000)],
        ["Shift+ArrowRight", moveTargetFault(110_000)],
        ["Delete", faults.filter((_, index) => index !== targetIndex)],
      ] as const) {
        await page.keyboard.press(key);
        await waitUntilIdle(workbench);
        expect(await readTraceHashes(workbench), key).toEqual([computeTraceHash(edited)]);
      }
      expect(await getBars(workbench).count()).toBe(faults.length - 1);
    });
  });

  it("along tracks that take at least half the width", async () => {
    for (const width of [1400, 1024, 390]) {
      await site.visit(`/lab/${system.id}/`, { viewport: { width, height: 900 } }, async (page) => {
        const workbench = await openWorkbench(page);
        await run(workbench, passingSeed);
        const lanes = workbench.locator(".wb-faults");
        await lanes.evaluate((element) => element.setAttribute("open", ""));
        const track = await workbench.locator(".wb-track").first().boundingBox();
        const all = await lanes.boundingBox();
        expect(track!.width).toBeGreaterThan(all!.width / 2);
      });
    }
  });

  it("with arrow keys: reruns immediately, keeps focus, and restores the first trace on undo", async () => {
    await visit(async (workbench, page) => {
      await run(workbench, passingSeed);
      const [before] = await readTraceHashes(workbench);
      const bar = getBars(workbench).first();
      await bar.focus();
      const initial = await bar.getAttribute("style");
      await page.keyboard.press("ArrowLeft");
      await workbench.getByText("the edit").first().waitFor();
      await waitUntilIdle(workbench);
      expect(await getBars(workbench).first().getAttribute("style")).not.toBe(initial);
      expect(
        await getBars(workbench)
          .first()
          .evaluate((element) => element === element.ownerDocument.activeElement),
      ).toBe(true);
      await page.keyboard.press("ArrowRight");
      await waitUntilIdle(workbench);
      expect(await getBars(workbench).first().getAttribute("style")).toBe(initial);
      expect(await readTraceHashes(workbench)).toEqual([before]);
    });
  });

  it("and reports when the run diverges from the previous one", async () => {
    await visit(async (workbench) => {
      await run(workbench, passingSeed);
      await workbench.locator(".wb-add-fault select").first().selectOption("crash");
      await getButton(workbench, "Add").click();
      await workbench.getByText("the edit").waitFor();
      const status = await workbench.locator(".wb-status").innerText();
      const divergesAt = Number(/the same as before the edit until ([\d.]+) ms/.exec(status)?.[1]);
      const { healedAt } = system.plan({}, passingSeed);
      expect(divergesAt).toBeGreaterThanOrEqual(healedAt / 4 / 1_000);
      expect(divergesAt).toBeLessThan(healedAt / 2 / 1_000);
    });
  });

  it("by editing a fault's values, and resetting them to the seed's", async () => {
    await visit(async (workbench) => {
      await run(workbench, passingSeed);
      const [before] = await readTraceHashes(workbench);
      const count = await getBars(workbench).count();
      await workbench.locator(".wb-add-fault select").first().selectOption("loss");
      await getButton(workbench, "Add").click();
      await waitUntilIdle(workbench);
      const values = workbench.locator(".wb-values").last();
      await values.locator("summary").click();
      const rate = values.getByLabel("rate (messages per million)");
      await rate.fill("1000000");
      await rate.press("Enter");
      await waitUntilIdle(workbench);
      const [withLoss] = await readTraceHashes(workbench);
      await rate.fill("2000000");
      await rate.press("Enter");
      await getAlert(workbench).filter({ hasText: '"rate" must be an integer from 0 to 1000000' }).waitFor();
      expect(await readTraceHashes(workbench)).toEqual([withLoss]);
      await rate.fill("1000000");
      await rate.press("Enter");
      await workbench.getByText("The edit changes nothing").waitFor();
      await getButton(workbench, "Restore the seed's faults").click();
      await waitUntilIdle(workbench);
      expect(await getBars(workbench).count()).toBe(count);
      expect(await readTraceHashes(workbench)).toEqual([before]);
      expect(withLoss).not.toBe(before);
    });
  });

  it("with an operator command and its arguments", async () => {
    const raft = findSystem("raft");
    const plan = raft.plan({ faults: "calm" }, passingSeed);
    const command = addedCommand(operatorCommands(raft, plan.nodes)[0]!, plan);
    const hashRunWithFault = (fault: typeof command): string =>
      raft.run(withFaults(plan, [fault]), passingSeed).run.traceHash;
    await site.visit("/lab/raft/", {}, async (page) => {
      const workbench = await openWorkbench(page);
      await choose(workbench, "weather", "calm");
      await waitUntilIdle(workbench);
      await workbench.locator(".wb-add-fault select").first().selectOption("set-members");
      await getButton(workbench, "Add").click();
      await waitUntilIdle(workbench);
      expect(await readTraceHashes(workbench)).toEqual([hashRunWithFault(command)]);
      await workbench.locator(".wb-values summary").click();
      const members = workbench.getByLabel("set-members", { exact: true });
      await members.fill("n1, n2, n3");
      await members.press("Enter");
      await waitUntilIdle(workbench);
      expect(await readTraceHashes(workbench)).toEqual([
        hashRunWithFault({ ...command, data: ["n1", "n2", "n3"] } as typeof command),
      ]);
    });
  });

  it("which persist when a comparison system is added", async () => {
    await visit(async (workbench) => {
      await choose(workbench, "weather", "calm");
      await waitUntilIdle(workbench);
      await workbench.locator(".wb-add-fault select").first().selectOption("crash");
      await getButton(workbench, "Add").click();
      await waitUntilIdle(workbench);
      await choose(workbench, "beside", mutant);
      await workbench.locator(".wb-difference").waitFor();
      await waitUntilIdle(workbench);
      expect(await getBars(workbench).count()).toBe(1);
    });
  });

  it("by dragging a bar", async () => {
    await visit(async (workbench, page) => {
      await run(workbench, passingSeed);
      const bar = getBars(workbench).last();
      const initial = await bar.getAttribute("style");
      await bar.scrollIntoViewIfNeeded();
      const box = (await bar.boundingBox())!;
      const track = (await bar.locator("xpath=..").boundingBox())!;
      const x = box.x + box.width / 2;
      const y = box.y + box.height / 2;
      await page.mouse.move(x, y);
      await page.mouse.down();
      await page.mouse.move(x < track.x + track.width / 2 ? x + 40 : x - 40, y, { steps: 4 });
      await page.mouse.up();
      await waitUntilIdle(workbench);
      expect(await getBars(workbench).last().getAttribute("style")).not.toBe(initial);
      expect(await workbench.locator(".wb-status").innerText()).toContain("the edit");
    });
  });

  it.each(["pause", "crash", "loss"])("by dragging a %s in the diagram", async (kind) => {
    const plan = system.plan({ faults: "calm" }, passingSeed);
    await visit(async (workbench, page) => {
      await choose(workbench, "weather", "calm");
      await waitUntilIdle(workbench);
      await workbench.locator(".wb-add-fault select").first().selectOption(kind);
      await getButton(workbench, "Add").click();
      await waitUntilIdle(workbench);
      const readTimes = async (): Promise<number[]> => {
        const fields = await workbench.locator(".wb-fault-controls input").all();
        return Promise.all(fields.map(async (field) => Number(await field.inputValue())));
      };
      const [from, until] = await readTimes();
      const initial = await readTraceHashes(workbench);
      const mark = workbench.locator(".wb-figure .figure-wide [data-fault]").last();
      await mark.scrollIntoViewIfNeeded();
      const box = (await mark.boundingBox())!;
      const x = box.x + box.width / 2;
      const y = box.y + box.height / 2;
      await page.mouse.move(x, y);
      await page.mouse.down();
      await page.mouse.move(x, y + 30, { steps: 4 });
      await page.mouse.up();
      await workbench.getByText("the edit").first().waitFor();
      await waitUntilIdle(workbench);
      const [movedFrom, movedUntil] = await readTimes();
      expect(movedFrom).toBeGreaterThan(from!);
      expect(movedUntil! - movedFrom!).toBeCloseTo(until! - from!, 3);
      const label = await workbench.locator(".wb-bar").getAttribute("aria-label");
      expect(label).toContain(`${movedFrom!.toFixed(1)} ms`);
      expect(await readTraceHashes(workbench)).not.toEqual([system.run(plan, passingSeed).run.traceHash]);
      expect(await readTraceHashes(workbench)).not.toEqual(initial);
    });
  });

  it("by adding one at an exact time, and removing one", async () => {
    await visit(async (workbench) => {
      await choose(workbench, "weather", "calm");
      await getVerdict(workbench).waitFor();
      await waitUntilIdle(workbench);
      expect(await getBars(workbench).count()).toBe(0);
      const [faultFree] = await readTraceHashes(workbench);
      await workbench.locator(".wb-add-fault select").first().selectOption("crash");
      await getButton(workbench, "Add").click();
      await waitUntilIdle(workbench);
      expect(await getBars(workbench).count()).toBe(1);
      const [crashed] = await readTraceHashes(workbench);
      expect(crashed).not.toBe(faultFree);
      const from = workbench.locator(".wb-lanes input[type=number]").first();
      await from.fill("100");
      await from.press("Enter");
      await waitUntilIdle(workbench);
      const [earlier] = await readTraceHashes(workbench);
      expect(earlier).not.toBe(crashed);
      await getButton(workbench, /^Remove/).click();
      await waitUntilIdle(workbench);
      expect(await getBars(workbench).count()).toBe(0);
      expect(await readTraceHashes(workbench)).toEqual([faultFree]);
    });
  });
});
