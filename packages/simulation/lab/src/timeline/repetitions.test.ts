import { expect, it } from "vitest";
import { collapseRepetitions, mergeDeliveries } from "./repetitions.ts";

const makeLines = (...entries: readonly string[]) =>
  entries.map((description, time) => ({ time, where: "n1", description }));
const summarize = (...entries: readonly string[]): string[] =>
  collapseRepetitions(makeLines(...entries)).map(({ description }) => description);

it("shows a repeating cycle twice, followed by a count", () => {
  const cycles = Array.from({ length: 5 }, (_, index) => [`sends ${index}`, "is rejected"]).flat();
  expect(summarize("starts", ...cycles, "stops")).toEqual([
    "starts",
    "sends 0",
    "is rejected",
    "sends 1",
    "is rejected",
    "repeats 3 more times",
    "stops",
  ]);
});

it("doesn't collapse a cycle that only repeats three times", () => {
  expect(summarize("sends 1", "sends 2", "sends 3", "stops")).toEqual(["sends 1", "sends 2", "sends 3", "stops"]);
  expect(summarize()).toEqual([]);
});

it("merges consecutive deliveries, except for the last line", () => {
  const delivery = (time: number, where: string, type: string) => ({
    time,
    where,
    description: `receives “${type}” from n1`,
  });
  const formatMerged = (...deliveries: readonly ReturnType<typeof delivery>[]): string[] =>
    mergeDeliveries(deliveries).map(({ where, description }) => `${where} ${description}`);
  const prepares = [
    delivery(1_000, "n2", "prepare"),
    delivery(2_000, "n3", "prepare"),
    delivery(3_000, "n4", "prepare"),
  ];
  expect(formatMerged(...prepares, delivery(4_000, "n2", "accept"))).toEqual([
    "n2 receives “prepare” from n1; so do n3 at 2.0 ms and n4 at 3.0 ms",
    "n2 receives “accept” from n1",
  ]);
  expect(formatMerged(...prepares.slice(0, 2))).toHaveLength(2);
});
