import { expect, test } from "vitest";
import { checkCapacity, computeFinishTime } from "./capacity.ts";

const halfFrom100To200 = [
  { from: 100, share: 0.5 },
  { from: 200, share: 1 },
];

test("work takes its nominal time at full speed", () => {
  expect(computeFinishTime([], 70, 30)).toBe(100);
  expect(computeFinishTime(halfFrom100To200, 70, 30)).toBe(100);
});

test("work slows down during a dip and returns to full speed after it", () => {
  // 30 before the slowdown, then 20 at half speed.
  expect(computeFinishTime(halfFrom100To200, 70, 50)).toBe(140);
  // 30 before the slowdown, 50 during the 100 µs slowdown, and the last 20 after it.
  expect(computeFinishTime(halfFrom100To200, 70, 100)).toBe(220);
  expect(computeFinishTime(halfFrom100To200, 300, 40)).toBe(340);
});

test("work pauses at zero capacity and finishes afterward", () => {
  const pause = [
    { from: 100, share: 0 },
    { from: 200, share: 1 },
  ];
  expect(computeFinishTime(pause, 90, 10)).toBe(100);
  expect(computeFinishTime(pause, 90, 11)).toBe(201);
  expect(computeFinishTime(pause, 150, 10)).toBe(210);
});

test("rejects out-of-order steps, negative shares, and a permanent pause", () => {
  expect(() => checkCapacity(halfFrom100To200.toReversed())).toThrow("Capacity steps must be in ascending order");
  expect(() => checkCapacity([{ from: 0, share: -1 }])).toThrow("A capacity share can't be negative; got -1.");
  expect(() => checkCapacity([{ from: 0, share: 0 }])).toThrow("add a step that restores it");
});
