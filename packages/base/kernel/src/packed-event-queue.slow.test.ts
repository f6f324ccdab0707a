import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { EventQueue } from "./event-queue.ts";
import { PackedEventQueue } from "./packed-event-queue.ts";
import { keyedRandom } from "./random.ts";

const maxTime = Number.MAX_SAFE_INTEGER;

describe("PackedEventQueue", () => {
  it("matches EventQueue for any times, whenever nextTime is read", () => {
    const delay = fc.oneof(
      fc.nat({ max: 3 }),
      fc.nat({ max: 1_000 }),
      fc.nat({ max: 100_000_000 }),
      fc.nat({ max: 20_000_000_000_000 }),
    );
    const steps = fc.array(fc.oneof(delay, delay, fc.constantFrom("pop" as const, "next" as const)), {
      maxLength: 300,
    });
    fc.assert(
      fc.property(steps, (script) => {
        const packed = new PackedEventQueue();
        const reference = new EventQueue<number>();
        for (const [id, step] of script.entries()) {
          if (step === "next") {
            expect(packed.nextTime).toBe(reference.nextTime);
          } else if (step === "pop") {
            const item = reference.pop();
            expect(packed.pop()).toBe(item !== undefined);
            if (item !== undefined)
              expect([packed.time, packed.code, packed.data]).toEqual([reference.now, item, item - 1_000]);
          } else {
            packed.push(reference.now + step, id, id - 1_000);
            reference.push(reference.now + step, id);
          }
          expect(packed.size).toBe(reference.size);
        }
        for (let item = reference.pop(); item !== undefined; item = reference.pop()) {
          expect(packed.pop()).toBe(true);
          expect([packed.time, packed.code]).toEqual([reference.now, item]);
        }
        expect(packed.pop()).toBe(false);
        expect(packed.nextTime).toBe(Infinity);
      }),
      { numRuns: 500 },
    );
  });

  it("preserves order with 200,000 pending events, including many ties", () => {
    const random = keyedRandom(7);
    const packed = new PackedEventQueue();
    const reference = new EventQueue<number>();
    const push = (id: number): void => {
      const time = reference.now + random.below(id % 3 === 0 ? 10 : 400_000_000, 1, id);
      packed.push(time, 0, id);
      reference.push(time, id);
    };
    for (let id = 0; id < 200_000; id += 1) push(id);
    let allMatch = true;
    for (let id = 200_000; id < 400_000; id += 1) {
      allMatch = packed.pop() && packed.data === reference.pop() && packed.time === reference.now && allMatch;
      push(id);
    }
    expect(allMatch).toBe(true);
    expect(packed.bytes / packed.size).toBeLessThan(80);
  });

  it("prefetches distant events shortly before they're due", () => {
    const prefetchedAt = new Map<number, number>();
    const queue: PackedEventQueue = new PackedEventQueue(0, { prefetch: (data) => prefetchedAt.set(data, queue.time) });
    const random = keyedRandom(4);
    for (let id = 0; id < 5_000; id += 1) queue.push(1_000_000 + random.below(2_000_000, 1, id), 0, id);
    let timely = 0;
    while (queue.pop()) if (queue.time - (prefetchedAt.get(queue.data) ?? 0) < 2 ** 16) timely += 1;
    expect(timely).toBe(5_000);
  });

  it("preserves order in preallocated space and grows past it", () => {
    const random = keyedRandom(3);
    const grown = new PackedEventQueue();
    const preallocated = new PackedEventQueue(1_000);
    const { bytes } = preallocated;
    const pushBoth = (id: number): void => {
      const time = grown.time + random.below(5_000_000, 1, id);
      grown.push(time, id, -id);
      preallocated.push(time, id, -id);
    };
    for (let id = 0; id < 1_000; id += 1) pushBoth(id);
    expect(preallocated.bytes).toBe(bytes);
    for (let id = 1_000; id < 50_000; id += 1) pushBoth(id);
    expect(preallocated.bytes).toBeGreaterThan(bytes);
    while (grown.pop()) {
      expect(preallocated.pop()).toBe(true);
      if (preallocated.time !== grown.time || preallocated.code !== grown.code)
        expect(preallocated.code).toBe(grown.code);
    }
    expect(preallocated.size).toBe(0);
  });

  it("accepts two events at the maximum time", () => {
    const queue = new PackedEventQueue();
    queue.push(maxTime, 1, 0);
    queue.push(0, 2, 0);
    const codes: number[] = [];
    while (queue.pop()) {
      codes.push(queue.code);
      if (queue.code === 1) queue.push(maxTime, 3, 0);
    }
    expect(codes).toEqual([2, 1, 3]);
    expect(queue.time).toBe(maxTime);
  });

  it("rejects past times, fractional microseconds, and oversized payloads", () => {
    const queue = new PackedEventQueue();
    queue.push(10, 0, 0);
    queue.pop();
    expect(() => queue.push(9, 0, 0)).toThrow(/no earlier than 10; got 9/);
    expect(() => queue.push(10.5, 0, 0)).toThrow(RangeError);
    expect(() => queue.push(NaN, 0, 0)).toThrow(RangeError);
    expect(() => queue.push(10, 0.5, 0)).toThrow(/32-bit integers; got 0.5 and 0/);
    expect(() => queue.push(10, 0, 2 ** 31)).toThrow(RangeError);
    expect(queue.size).toBe(0);
  });
});
