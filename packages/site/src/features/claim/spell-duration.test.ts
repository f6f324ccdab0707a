import { expect, it } from "vitest";
import { spellExactDuration, spellRoundedDuration } from "./spell-duration.ts";

it.each([
  [1440, "min", "a day"],
  [1441, "min", "1,441 minutes"],
  [60, "min", "an hour"],
  [90, "min", "1.5 hours"],
  [600, "s", "10 minutes"],
  [12, "h", "12 hours"],
  [1.1, "h", "66 minutes"],
  [2, "weeks", "14 days"],
  [0.1, "s", "100 ms"],
  [0.0125, "ms", "0.0125 ms"],
  [0, "h", "0 seconds"],
] as const)("spells exactly %d %s as %s", (value, unit, text) => {
  expect(spellExactDuration(value, unit)).toBe(text);
});

it.each([
  [0.01416, "h", "51 seconds"],
  [1.461, "h", "1.5 hours"],
  [178.2, "min", "3 hours"],
  [58, "s", "58 seconds"],
  [59.7, "s", "a minute"],
  [0.1928, "s", "193 ms"],
  [0.00123, "ms", "0.0012 ms"],
  [1234.4, "days", "1,234 days"],
  [-120, "s", "-2 minutes"],
  [0, "h", "0 seconds"],
] as const)("rounds %d %s to %s", (value, unit, text) => {
  expect(spellRoundedDuration(value, unit)).toBe(text);
});
