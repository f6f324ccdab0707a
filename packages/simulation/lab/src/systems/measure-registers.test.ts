import type { TimedOperation } from "@fieldbook/engine";
import { expect, test } from "vitest";
import { countRegisterAnomalies } from "./measure-registers.ts";

/** Builds a history in which no operations overlap. */
const makeSequentialHistory = (...operations: readonly (readonly [f: string, value: number | null, open?: "open"])[]) =>
  operations.map(([f, value, open], index): TimedOperation => ({
    client: 0,
    k: index,
    process: 0,
    f,
    input: f === "write" ? value : null,
    output: f === "read" ? value : null,
    outcome: open ?? "ok",
    called: 2 * index,
    returned: open === "open" ? Infinity : 2 * index + 1,
    calledAt: 2 * index,
    returnedAt: open === "open" ? Infinity : 2 * index + 1,
  }));

test.each([
  [
    "reading the latest write isn't an anomaly",
    makeSequentialHistory(["write", 1], ["read", 1], ["write", 2], ["read", 2]),
    0,
    0,
  ],
  [
    "an old value that is read once is stale",
    makeSequentialHistory(["write", 1], ["write", 2], ["read", 1], ["read", 2]),
    1,
    0,
  ],
  [
    "a write that's never read is lost",
    makeSequentialHistory(["write", 1], ["write", 2], ["read", 1], ["read", 1]),
    2,
    1,
  ],
  [
    "a write that's overwritten before a read isn't lost",
    makeSequentialHistory(["write", 1], ["write", 2], ["read", 2]),
    0,
    0,
  ],
  ["an empty register has lost every write", makeSequentialHistory(["write", 1], ["write", 2], ["read", null]), 1, 2],
  [
    "an unanswered write may take effect later",
    makeSequentialHistory(["write", 1, "open"], ["write", 2], ["read", 1]),
    0,
    0,
  ],
])("%s", (_name, history, staleReads, lostWrites) => {
  expect(countRegisterAnomalies(history, 0)).toMatchObject({ staleReads, lostWrites });
});
