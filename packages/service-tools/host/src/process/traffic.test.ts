import { expect, it } from "vitest";
import { Traffic } from "./traffic.ts";

/** The number of messages allowed in one second. */
function measureLimit(nodes: number, rate: number): number {
  const traffic = new Traffic(nodes, rate);
  let count = 0;
  while (traffic.add("n1", "broadcast", 1_500_000) === undefined) count += 1;
  return count;
}

it("names the sender and type when there are too many messages in one second", () => {
  const traffic = new Traffic(1, 0);
  for (let count = 0; count < 20_000; count += 1) expect(traffic.add("n1", "poll", 999_999)).toBeUndefined();
  expect(traffic.add("n2", "poll", 1_000_000)).toBeUndefined();
  for (let count = 1; count < 20_000; count += 1) traffic.add("n1", "poll", 1_000_000);
  expect(traffic.add("n2", "broadcast", 1_999_999)).toBe(
    "n2 sends “broadcast” too often: nodes exchanged more than 20,000 messages in one second",
  );
});

it("allows every node to forward each request to every other node", () => {
  expect(measureLimit(25, 100)).toBeGreaterThan(25 * 24 * 100 * 4);
});
