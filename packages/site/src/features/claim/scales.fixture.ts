import { expect } from "vitest";

const findAll = (html: string, pattern: RegExp): readonly string[] =>
  [...html.matchAll(pattern)].map(([, text]) => text!);

/** Returns the label at the end of each bar's scale. */
export const listScales = (html: string): readonly string[] =>
  findAll(html, /class="claim-scale"[^>]*><span>0<\/span> <span>([^<]+)/g).map((text) => text.replace(/\s/, " "));

const listTimeTicks = (svg: string): readonly string[] => findAll(svg, />([+−]?[\d.]+ (?:s|min|h|d))</g);

/** Checks that a figure's bars fit on a labeled scale, and that its charts label both axes. */
export function expectLabeledScales(html: string): void {
  const bars = findAll(html, /class="claim-bar"[^>]*>(.*?)<\/span>/g);
  expect(listScales(html).length).toBeGreaterThanOrEqual(bars.length / 2);
  for (const scale of listScales(html)) expect(scale).toMatch(/^[\d,.]*[1-9]/);
  for (const bar of bars)
    expect(findAll(bar, /width:([\d.]+)/g).reduce((sum, width) => sum + Number(width), 0)).toBeLessThan(100.2);
  for (const svg of findAll(html, /claim-svg (cf-(?:time|sweep).*?)<\/svg>/gs)) {
    const ticks = svg.startsWith("cf-time") ? listTimeTicks(svg) : findAll(svg, /"middle">([^<]+)/g);
    expect(ticks.length).toBeGreaterThan(1);
    expect(svg, "the vertical axis's title").toMatch(/x="0" y="13"[^>]*>\w/);
    expect(svg).not.toMatch(/>[\d.]+e-\d/);
  }
}
