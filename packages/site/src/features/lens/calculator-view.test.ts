import type { Calculator } from "@fieldbook/content/calculators";
import { expect, test } from "vitest";
import { renderCalculator, renderResult } from "./calculator-view.ts";

const calculator: Calculator = {
  numbers: ["load", "capacity", "retries"].map((name) => ({ name, ask: name, value: 80, min: 0, max: 1000 })),
  let: [],
  answers: [{ say: "Yes. {load} per second." }],
  bar: {
    parts: [
      { label: "first", is: "load" },
      { label: "retried", is: "retries" },
    ],
    limit: { label: "you can serve", is: "capacity" },
  },
};
const render = (load: number, capacity: number, retries: number): string =>
  renderResult(calculator, { load, capacity, retries });

test("gives no verdict on the example numbers", () => {
  expect(renderCalculator(calculator)).toContain("<strong>With example numbers:</strong> 80 per second.");
  expect(render(80, 70, 0)).toContain("<strong>Yes.</strong> 80 per second.");
});

test("each segment has its value inside and its label below", () => {
  const html = render(80, 70, 240);
  expect(html).toContain('<b class="start">+240</b>');
  expect(html).toContain('<span class="start" style="flex-basis: 75.00%">retried</span>');
  expect(html).toContain("<b>you can serve 70</b>");
  expect(html).toContain('<p class="calculator-bar-caption">first 80 + retried 240; you can serve 70</p>');
});

test("a segment that crosses the limit has its value at the end, away from the mark", () => {
  expect(render(320, 100, 0)).toContain('<b class="end">320</b>');
  expect(render(320, 300, 0)).toContain('<b class="start">320</b>');
});

test("a number that doesn't fit in its segment goes next to the name", () => {
  expect(render(2, 500, 998)).toContain("<b>2</b>\u00A0first");
});

test("empty segments are omitted, unless all are empty", () => {
  expect(render(80, 100, 0)).not.toContain("retried");
  expect(render(0, 100, 0)).toContain("first 0 + retried 0; you can serve 100");
  expect(render(0, 0, 0)).not.toMatch(/NaN|\/>/);
});

test("labels are escaped", () => {
  const parts = [{ label: "<b>load", is: "load" }];
  const html = renderCalculator({ ...calculator, bar: { parts, limit: { label: "a & b", is: 100 } } });
  expect(html).toContain("&lt;b&gt;load");
  expect(html).toContain("a &amp; b 100");
});
