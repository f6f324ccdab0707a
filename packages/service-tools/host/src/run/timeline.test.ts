import { expect, test } from "vitest";
import { condenseTimeline } from "./timeline.ts";

const heartbeats = (from: number, count: number) =>
  Array.from({ length: count }, (_, index) => ({
    time: from + index,
    where: "n1",
    description: `receives beat ${from + index}`,
  }));

const responses = Array.from({ length: 100 }, (_, time) => ({ time, where: "c1", description: `generate → ${time}` }));

const condense = (...args: Parameters<typeof condenseTimeline>): string[] =>
  condenseTimeline(...args).map(({ description }) => description);

test("leaves a short timeline unchanged", () => {
  expect(condenseTimeline(heartbeats(0, 24), new Set())).toEqual(heartbeats(0, 24));
});

test("omits repeated messages between nodes but keeps a few client requests", () => {
  const request = { time: 50, where: "n1", description: "receives “read” from c1" };
  expect(condense([...heartbeats(0, 50), request, ...heartbeats(51, 39)], new Set())).toEqual([
    "receives beat 0",
    "receives beat 1",
    "receives beat 2",
    "47 lines omitted",
    "receives “read” from c1",
    "39 lines omitted",
  ]);
});

test("never omits the lines that show the violation", () => {
  expect(condense(responses, new Set([40, 99])).slice(3)).toEqual([
    "37 lines omitted",
    "generate → 40",
    "58 lines omitted",
    "generate → 99",
  ]);
  const distinct = responses.map((line) => ({ ...line, description: "x".repeat(line.time + 1) }));
  const lines = condense(distinct, new Set([0]));
  expect(lines.slice(0, 2)).toEqual(["x", "59 lines omitted"]);
  expect(lines).toHaveLength(42);
});
