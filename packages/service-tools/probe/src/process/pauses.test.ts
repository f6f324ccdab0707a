import { expect, it } from "vitest";
import type { Call } from "../calls.ts";
import { findPauses } from "./pauses.ts";
import type { TimedCall } from "./pauses.ts";

function at(timeMs: number, sql: string, from = "app1"): TimedCall {
  const isWrite = !sql.startsWith("select");
  const statements = [{ sql, targets: isWrite ? sql.split(" ").slice(-1) : [] }];
  return { timeMs, from, call: { label: sql, isWrite, decoded: { statements } } as unknown as Call };
}

const [read, claim] = ["select from jobs", "update jobs"];

it.each([
  ["only reads", [at(15, read), at(515, read)], 70, 0],
  ["writes, but changes nothing", [at(300, claim)], 70, 0],
  ["changes the data later", [at(300, claim)], Infinity, 500],
  ["may have changed it at once", [at(15, claim)], 70, 500],
  ["acts before the response", [at(12, read), at(14, "insert into mail")], 70, 500],
  ["acts after the response", [at(22, read), at(24, "insert into mail")], 70, 500],
  ["is in a worker that a notification woke", [at(14, "insert into mail", "worker1")], 70, 500],
])("times a request whose poller %s", (_name, rest, changedUntilMs, workMs) => {
  const run = { entries: [at(10, "insert into jobs"), ...rest], respondedAtMs: 20, changedUntilMs };
  const idle = [0, 500, 1000].map((timeMs) => at(timeMs, read));
  expect(findPauses(run, idle, new Set([read, claim]))).toEqual({ workMs, pollMs: 500 });
});
