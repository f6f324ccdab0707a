import { expect, test } from "vitest";
import { StartLimit } from "./start-limit.ts";

/** Returns the second at which startup times out for a program that's busy until `busyUntil`. */
function measureTimeout(busyUntil: number): number {
  const limit = new StartLimit();
  let second = 0;
  while (!limit.isExceeded(second * 1_000_000, () => Math.min(second, busyUntil))) second += 1;
  return second;
}

test("waits 10 seconds for an idle program and up to a minute for a busy one", () => {
  expect([0, 5, 30, 1_000].map(measureTimeout)).toEqual([10, 10, 31, 60]);
});
