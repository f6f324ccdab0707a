import { keyedRandom } from "@fieldbook/kernel";
import { expect, test } from "vitest";
import { WaveOrder } from "./wave-order.ts";

test("every device has exactly one position, for any fleet size", () => {
  for (const count of [1, 2, 6, 97, 1_000, 4_096]) {
    const order = new WaveOrder(count, keyedRandom(count));
    const devices = new Set(Array.from({ length: count }, (_, position) => order.deviceAt(position)));
    expect([devices.size, Math.min(...devices), Math.max(...devices)]).toEqual([count, 0, count - 1]);
  }
});
