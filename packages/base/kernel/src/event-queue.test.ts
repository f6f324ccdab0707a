import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { EventQueue } from "./event-queue.ts";

describe("EventQueue", () => {
  // Delays that stay in one bucket, straddle each wheel's horizon, and pass 2^32 µs.
  const delays = {
    "crowded buckets": fc.nat({ max: 20 }),
    "the near wheel": fc.oneof(fc.nat({ max: 17_000 }), fc.integer({ min: 15_860, max: 15_880 })),
    "the far wheel": fc.oneof(fc.nat({ max: 1_100_000 }), fc.integer({ min: 1_015_800, max: 1_015_815 })),
    "ties across all tiers": fc.constantFrom(0, 10_000, 10_000, 20_000, 1_000_000, 1_020_000),
    "very long runs": fc.oneof(fc.nat({ max: 20_000 }), fc.constantFrom(2 ** 31, 2 ** 40 - 9_000)),
  };

  it.each(Object.entries(delays))("behaves like a stably sorted list with %s", (_, delay) => {
    const steps = fc.integer({ min: 1, max: 3 }).chain((weight) =>
      fc.array(fc.oneof({ weight, arbitrary: delay }, { weight: 1, arbitrary: fc.constant("pop" as const) }), {
        maxLength: 300,
        size: "max",
      }),
    );
    fc.assert(
      fc.property(steps, (script) => {
        const queue = new EventQueue<number>();
        const pending: { time: number; id: number }[] = [];
        const [actual, expected]: [unknown[], unknown[]] = [[], []];
        for (const [id, step] of script.entries()) {
          if (step === "pop") {
            actual.push(queue.pop());
            expected.push(pending.shift()?.id);
          } else {
            pending.push({ time: queue.now + step, id });
            pending.sort((a, b) => a.time - b.time);
            queue.push(queue.now + step, id);
          }
          actual.push(queue.size, queue.nextTime);
          expected.push(pending.length, pending[0]?.time ?? Infinity);
        }
        const ids = pending.map(({ id }) => id);
        expect(actual).toEqual(expected);
        expect(new Set(queue.pending)).toEqual(new Set(ids));
        expect(ids.map(() => queue.pop())).toEqual(ids);
        expect(queue.size).toBe(0);
      }),
      { numRuns: 100 },
    );
  });

  it("preserves order with thousands of pending events", () => {
    const queue = new EventQueue<number>();
    for (let id = 0; id < 5_000; id += 1) queue.push((id * 7_919) % 1_000, id);
    let last = { time: -1, id: -1 };
    for (let popped = queue.pop(); popped !== undefined; popped = queue.pop()) {
      const next = { time: queue.now, id: popped };
      expect(next.time > last.time || (next.time === last.time && next.id > last.id)).toBe(true);
      last = next;
    }
    expect(queue.nextTime).toBe(Infinity);
  });

  it("rejects past times and fractional microseconds", () => {
    const queue = new EventQueue<string>();
    queue.push(10, "a");
    queue.pop();
    expect(() => queue.push(9, "b")).toThrow(/no earlier than 10; got 9/);
    expect(() => queue.push(10.5, "b")).toThrow(RangeError);
    expect(() => queue.push(NaN, "b")).toThrow(RangeError);
  });
});
