import { describe, expect, it } from "vitest";
import { EventQueue } from "./event-queue.ts";
import { PendingEvents } from "./pending-events.ts";
import { keyedRandom } from "./random.ts";

describe("PendingEvents", () => {
  it.each([3, 15, 16, 17, 500])("matches EventQueue for %i or more events, including ties", (maxSize) => {
    const random = keyedRandom(maxSize);
    const reference = new EventQueue<number>();
    const events = new PendingEvents();
    let pushed = 0;
    const push = (): void => {
      // Use few distinct times, so that there are many ties.
      const time = events.time + random.below(9, 1, pushed);
      reference.push(time, pushed);
      events.push(time, pushed & 7, pushed);
      pushed += 1;
    };
    for (let round = 0; round < 5_000; round += 1) {
      if (events.size < maxSize && random.below(2, 2, round) === 0) push();
      else if (events.size > 0) {
        const expected = reference.pop();
        expect(events.pop()).toBe(true);
        expect([events.time, events.code, events.data]).toEqual([reference.now, events.data & 7, expected]);
      }
      expect(events.size).toBe(reference.size);
    }
  });

  it.each([
    { name: "near the wheel's horizon", start: 0, step: 2 ** 20, steps: 9, size: 100 },
    { name: "in the wheel's last slots", start: 0, step: 2 ** 22 - 65, steps: 2, size: 40 },
    { name: "within slots", start: 0, step: 1, steps: 3_000, size: 200 },
    { name: "across 2^31", start: 2 ** 31 - 50_000, step: 7, steps: 1_000, size: 200 },
    { name: "across 2^32", start: 2 ** 32 - 50_000, step: 7, steps: 1_000, size: 200 },
    { name: "near 2^52", start: 2 ** 52, step: 100_003, steps: 60, size: 200 },
    { name: "that crowd a slot", start: 0, step: 2 ** 20, steps: 9, size: 2_000 },
    { name: "that overfill the wheel", start: 0, step: 1, steps: 5_000_000, size: 90_000 },
  ])("matches EventQueue for times $name", ({ start, step, steps, size }) => {
    const random = keyedRandom(size);
    const reference = new EventQueue<number>();
    const events = new PendingEvents();
    const push = (time: number, id: number): void => {
      reference.push(time, id);
      events.push(time, -id | 0, id);
    };
    const total = size + 5_000;
    let pushed = 1;
    let mismatches = 0;
    push(start, 0);
    while (events.pop()) {
      const id = reference.pop()!;
      if (events.time !== reference.now || events.code !== -id || events.data !== id) mismatches += 1;
      // Grow gradually, so that the queue changes stages while its clock is running.
      for (let count = 0; count < 2 + size / 1_000 && events.size < size && pushed < total; count += 1) {
        push(events.time + step * random.below(steps, 1, pushed), pushed);
        pushed += 1;
      }
    }
    expect({ mismatches, pushed, left: reference.size }).toEqual({ mismatches: 0, pushed: total, left: 0 });
  });

  it("reports when it's empty", () => {
    const events = new PendingEvents();
    expect(events.pop()).toBe(false);
    events.push(5, 1, 2);
    expect([events.pop(), events.pop()]).toEqual([true, false]);
  });

  it.each([4, NaN, 5.5, -1])("rejects the time %s after 5", (time) => {
    const events = new PendingEvents();
    events.push(5, 0, 0);
    events.pop();
    expect(() => events.push(time, 0, 0)).toThrow("whole number of µs, no earlier than 5");
  });
});
