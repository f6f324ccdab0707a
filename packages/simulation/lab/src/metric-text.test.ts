import { expect, it } from "vitest";
import { metricText, formatMetricValues } from "./metric-text.ts";

const percentage = { unit: "%", digits: 2 };
const hours = { unit: "h", digits: 1 };

it("formats a value with its metric's precision and unit", () => {
  expect(metricText(98.0189, percentage)).toBe("98.02%");
  expect(metricText(4, { unit: "", digits: 2 })).toBe("4.00");
  expect(metricText(14.27, hours)).toBe("14.3 h");
});

it("doesn't round a percentage to 100 or to 0", () => {
  expect(metricText(99.998, percentage)).toBe("99.998%");
  expect(metricText(0.0004, percentage)).toBe("0.0004%");
  expect(metricText(100, percentage)).toBe("100.00%");
  expect(metricText(0, percentage)).toBe("0.00%");
  expect(metricText(100 - 1e-9, percentage)).toBe("100.000000%");
});

it("converts less than an hour to minutes", () => {
  expect(metricText(0.0131, hours)).toBe("0.8 min");
  expect(metricText(0, hours)).toBe("0.0 h");
});

it("formats related values consistently", () => {
  expect(formatMetricValues([99.998, 99.9979, 99.9981], percentage).texts).toEqual(["99.998", "99.998", "99.998"]);
  expect(formatMetricValues([0.9, 1.1], hours)).toEqual({ texts: ["0.9", "1.1"], unit: "h" });
});
