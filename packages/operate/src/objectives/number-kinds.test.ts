import { expect, it } from "vitest";
import { mayBeRisingCounts } from "./number-kinds.ts";

const minutes = Float64Array.from({ length: 60 }, (_, minute) => minute);
const rising = minutes.map((minute) => 1_000 + 10 * minute);
const climbThenDrop = minutes.map((minute) => minute % 40);
const stepThenDrop = minutes.map((minute) => (minute >= 10 && minute < 40 ? 1 : 0));

it.each([
  ["errors climb and recover while the total rises", [rising, climbThenDrop], true],
  ["one of several columns drops alone", [rising, rising, stepThenDrop], true],
  ["a restart resets both columns", [climbThenDrop, stepThenDrop], false],
  ["only the quieter instance restarts", [rising, climbThenDrop, stepThenDrop], false],
])("tells rising counts from counters when %s", (_, columns, expected) => {
  const times = minutes.map((minute) => minute * 60_000);
  expect(mayBeRisingCounts(columns.map((values) => ({ labels: {}, times, values })))).toBe(expected);
});
