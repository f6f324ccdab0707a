import { afterAll, expect, it } from "vitest";
import { launchChromium } from "./chromium.ts";
import { floatFigures } from "./float-figures.ts";

const browser = await launchChromium();
afterAll(() => browser.close());
const page = await browser.newPage();

const paragraph = (id: string): string => `<p id="${id}" style="height: 30px">${id}.</p>`;
const figure = (id: string): string => `<div id="${id}" data-figure="Figure ${id}" style="height: 50px"></div>`;

/** Lays out 100 px pages, where figure A doesn't fit after two paragraphs. Returns the blocks' IDs in their new order. */
async function layOut(...blocksAfterFigure: readonly string[]): Promise<string> {
  const blocks = [paragraph("a"), paragraph("b"), figure("A"), ...blocksAfterFigure];
  await page.setContent(
    `<style>* { margin: 0; break-inside: avoid }</style><section class="piece-chapter">${blocks.join("")}</section>`,
  );
  await page.evaluate(floatFigures, { width: 400, height: 100 });
  return page.locator("section > *").evaluateAll((all) => all.map(({ id }) => id).join(""));
}

it("fills the gap above a figure with the text after it, and refers to the figure", async () => {
  expect(await layOut(paragraph("c"), figure("B"), paragraph("d"))).toBe("abcABd");
  expect(await page.locator("p").allTextContents()).toEqual(["a.", "b. (See Figure\u00A0A.)", "c.", "d."]);
});

it("doesn't put a figure between an experiment and its result", async () => {
  const result = `<div id="r" class="claim-slot" style="height: 30px">Result.</div>`;
  expect(await layOut(paragraph("c"), result, paragraph("d"))).toBe("abcrAd");
});

it("moves a figure past a subheading, but keeps it in its main section", async () => {
  const heading = (depth: number): string => `<h3 id="h" data-depth="${depth}" style="height: 5px"></h3>`;
  expect(await layOut(heading(3), paragraph("c"))).toBe("abhcA");
  expect(await layOut(heading(2), paragraph("c"))).toBe("abAhc");
});
