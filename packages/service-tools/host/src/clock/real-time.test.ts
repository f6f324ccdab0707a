import { expect, test } from "vitest";
import { RealTime } from "./real-time.ts";

const start = 1_000_000;

/** Returns a clock whose nodes are ready, and a function that advances the wall clock and reads it. */
function createReadyClock(): [RealTime, (elapsed: number, nextEvent?: number) => number] {
  let wall = 0;
  const time = new RealTime(start, () => wall);
  time.now(0, true);
  return [time, (elapsed, nextEvent = Infinity) => ((wall += elapsed), time.now(nextEvent, true))];
}

test("follows the wall clock", () => {
  const [time, advance] = createReadyClock();
  expect([advance(1_000), advance(40_000)]).toEqual([start + 1_000, start + 41_000]);
  expect(time.stalls).toEqual([]);
});

test("skips a stall and records it", () => {
  const [time, advance] = createReadyClock();
  expect(advance(7_000_000)).toBe(start + 50_000);
  expect(time.stalls).toEqual([{ at: start, duration: 6_950_000 }]);
  expect(time.isOverloaded).toBe(false);
});

test("waits for an engine that falls behind, and eventually gives up", () => {
  const [time, advance] = createReadyClock();
  for (let step = 0; step < 20_000; step += 1) expect(advance(10_000, start)).toBeLessThanOrEqual(start + 50_000);
  expect(time.isOverloaded).toBe(true);
});

test("doesn't reach the clients' start time until all nodes are ready", () => {
  let wall = 0;
  const time = new RealTime(start, () => wall);
  wall = 60_000_000;
  expect(time.now(Infinity, false)).toBeLessThan(start);
  expect(time.now(Infinity, true)).toBe(start);
});
