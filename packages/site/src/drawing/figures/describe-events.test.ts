import { expect, it } from "vitest";
import { drawStatesTable, listStatesAt, chooseInitialTime } from "./states-table.ts";
import { staleRead } from "./small-figures.fixture.ts";
import { describeEvents } from "./describe-events.ts";

it("describes every event in time order, without revealing results early", () => {
  expect(describeEvents(staleRead).map(({ time, description }) => `${time / 1_000}: ${description}`)).toEqual([
    "10: client 1 calls write 2",
    "12: write 2 from client 1 arrives at n1",
    "12: n1 sends store 2 to n2",
    "12: n1 sends write_ok to client 1",
    "14: client 1: write 2 returns",
    "18: client 2 calls read",
    "20: store 2 from n1 to n2 is lost (loss)",
    "21: read from client 2 arrives at n2",
    "21: n2 sends read_ok 1 to client 2",
    "24: client 2: read → 1 returns",
    "26: n2 sends a duplicate of hello to n1",
    "31: a duplicate of hello from n2 arrives at n1",
    "35: n2 goes down",
    "40: client 1 calls read",
    "45: partition starts (cut: n1 | n2)",
    "50: client 2 calls cas 1→3",
    "60: client 2: cas 1→3 failed",
    "70: partition ends (cut: n1 | n2)",
    "80: n2 is back",
    "90: n1 sends hello to n2",
  ]);
});

it("returns each node's state at a time, starting at the last conflicting call", () => {
  expect(listStatesAt(staleRead, 11_999)).toEqual([
    { label: "n1", text: "1 (version 1)" },
    { label: "n2", text: "1 (version 1)" },
  ]);
  expect(listStatesAt(staleRead, 12_000)[0]).toEqual({ label: "n1", text: "2 (version 2)" });
  expect(chooseInitialTime(staleRead)).toBe(18_000);
  expect(drawStatesTable(staleRead, 18_000)).toContain("<caption>State of each node at 18.0 ms</caption>");
});
