import { expect, it } from "vitest";
import { groupEvents } from "./group-events.ts";
import type { TimelineEvent } from "./group-events.ts";

const delivery = (time: number, node: string, type: string, from: string, view?: string): TimelineEvent => ({
  time,
  node,
  action: `receives “${type}”`,
  from,
  logged: "",
  view,
});
const formatEvents = (...events: readonly TimelineEvent[]): string[] =>
  groupEvents(events).map(({ where, description }) => `${where} ${description}`);

it("merges a broadcast into one line, with each node's view", () => {
  const prepares = [delivery(5, "n2", "prepare", "n1", "follows"), delivery(5, "n3", "prepare", "n1", "follows")];
  expect(formatEvents(...prepares)).toEqual(["n2, n3 receive “prepare” from n1 → follows"]);
  expect(formatEvents(prepares[0]!, delivery(5, "n3", "prepare", "n1", "waits"))).toEqual([
    "n2, n3 receive “prepare” from n1 → n2: follows; n3: waits",
  ]);
});

it("merges replies up to the one that changes state", () => {
  const promises = [delivery(9, "n1", "promise", "n2"), delivery(9, "n1", "promise", "n3", "leads")];
  expect(formatEvents(...promises, delivery(9, "n1", "promise", "n4"))).toEqual([
    "n1 receives “promise” from n2 and n3 → leads",
    "n1 receives “promise” from n4",
  ]);
});

it("doesn't merge events at different times or of different kinds", () => {
  const events = [
    delivery(5, "n2", "prepare", "n1"),
    delivery(6, "n3", "prepare", "n1"),
    delivery(6, "n3", "accept", "n1"),
  ];
  expect(formatEvents(...events)).toHaveLength(3);
});
