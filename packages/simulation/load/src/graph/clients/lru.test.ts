import { keyedRandom } from "@fieldbook/kernel";
import { expect, it } from "vitest";
import { absent, Lru } from "./lru.ts";

it.each([1, 2, 7, 40])("matches a list ordered by recency, with capacity %i", (capacity) => {
  const random = keyedRandom(capacity);
  const lru = new Lru(capacity);
  const values: number[] = [];
  const findValue = (slot: number): number | undefined => (slot === absent ? undefined : values[slot]);
  let model: (readonly [key: number, value: number])[] = [];
  for (let step = 0; step < 3000; step += 1) {
    // Multiples of 16 share hash chains.
    const key = 16 * random.below(capacity + 10, 0, step);
    const operation = random.below(500, 1, step);
    const entry = model.find(([entryKey]) => entryKey === key);
    const others = model.filter((candidate) => candidate !== entry);
    expect(findValue(lru.peek(key))).toBe(entry?.[1]);
    if (operation === 0) {
      lru.clear();
      model = [];
    } else if (operation < 250) {
      values[lru.add(key)] = step;
      model = [[key, step] as const, ...others].slice(0, capacity);
    } else {
      expect(findValue(lru.get(key))).toBe(entry?.[1]);
      if (entry !== undefined) model = [entry, ...others];
    }
  }
});
