import { TraceKind } from "@fieldbook/engine";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { bundle } from "./bundle.ts";
import { connectToChromium, whyNoChromium } from "./chromium.ts";
import { randomFaults, collectOutcomes, collectSystemOutcomes } from "./determinism-runs.ts";

type List = "collectOutcomes" | "collectSystemOutcomes";
declare const runs: Record<List, () => string[]>;

let browser: Browser;
let page: Page;

/** Returns the run results from Node and from the browser, computed in parallel. */
async function runInBoth(
  list: List,
): Promise<{ readonly inNode: readonly string[]; readonly inBrowser: readonly string[] }> {
  // Start the browser's runs without waiting for them, because Node can't send anything during its own runs.
  const pending = await page.evaluateHandle(
    (name) => ({ lines: new Promise<string[]>((resolve) => setTimeout(() => resolve(runs[name]()))) }),
    list,
  );
  const inNode = { collectOutcomes, collectSystemOutcomes }[list]();
  return { inNode, inBrowser: await pending.evaluate(({ lines }) => lines) };
}

/** Event kinds that are optional in the faulty runs. `drop` is covered by its reasons. */
const optionalKinds = new Set(["drop", "log", "disk", "operator", "alarm", "settled"]);

describe.skipIf(whyNoChromium !== undefined)("the same run", () => {
  beforeAll(async () => {
    browser = await connectToChromium();
    page = await browser.newPage();
    await page.addScriptTag({ content: await bundle("tests/browser/determinism-runs.ts", "runs") });
  });

  afterAll(() => browser.close());

  it(
    "gives the same result in Node and the browser, over at least 1,000 runs with all faults enabled",
    { timeout: 240_000 },
    async () => {
      const { inNode, inBrowser } = await runInBoth("collectOutcomes");
      const faultyRuns = inNode.filter((line) => line.startsWith("faulty "));
      expect(faultyRuns).toHaveLength(1_000);
      const observedKinds = new Set(faultyRuns.flatMap((line) => line.split("events: ")[1]!.split(", ")));
      const kinds = Object.keys(TraceKind).filter((kind) => !optionalKinds.has(kind));
      expect([...kinds, "loss", "partition", "receiver down"].filter((kind) => !observedKinds.has(kind))).toEqual([]);
      expect(new Set(inNode).size).toBe(inNode.length);
      expect(inBrowser.length).toBe(inNode.length);
      expect(inBrowser.filter((outcome, index) => outcome !== inNode[index])).toEqual([]);
    },
  );

  it(
    "gives the same result in Node and the browser, over 2,000 runs of all systems and their mutants",
    { timeout: 240_000 },
    async () => {
      const { inNode, inBrowser } = await runInBoth("collectSystemOutcomes");
      expect(inNode.length).toBe(2_000);
      expect(new Set(inNode.map((line) => line.split(": ")[1]!.split(" ")[0])).size).toBeGreaterThan(1_980);
      const injected = new Set(inNode.flatMap((line) => /\((.*)\)$/.exec(line)![1]!.split(" ")));
      expect(randomFaults.filter((kind) => !injected.has(kind))).toEqual([]);
      expect(inBrowser.length).toBe(inNode.length);
      expect(inBrowser.filter((line, index) => line !== inNode[index])).toEqual([]);
    },
  );
});
