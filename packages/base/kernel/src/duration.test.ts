import { expect, it } from "vitest";
import { parseDuration } from "./duration.ts";

it.each([
  ["7us", 7],
  ["250ms", 250_000],
  [" 1.1 s ", 1_100_000],
  ["2min", 120_000_000],
  ["1 h", 3_600_000_000],
  ["1d", 86_400_000_000],
])("parses %j", (text, microseconds) => {
  expect(parseDuration(text)).toBe(microseconds);
});

it.each(["", "30", "s", "-1s", "5m", "1e3ms", "1s 2ms", "1constructor"])("rejects %j", (text) => {
  expect(parseDuration(text)).toBeUndefined();
});
