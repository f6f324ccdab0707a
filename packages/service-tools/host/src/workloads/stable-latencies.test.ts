import type { TimedOperation } from "@fieldbook/engine";
import { expect, test } from "vitest";
import { computeStableLatencies } from "./stable-latencies.ts";

const add = (input: number, returnedAt: number): Partial<TimedOperation> => ({
  f: "add",
  input,
  outcome: "ok",
  calledAt: returnedAt - 1,
  returnedAt,
});

const read = (calledAt: number, ...output: readonly number[]): Partial<TimedOperation> => ({
  f: "read",
  output,
  outcome: "ok",
  calledAt,
  returnedAt: calledAt + 1,
});

test("measures from the acknowledgment to the last read without an element", () => {
  const history = [add(1, 10), read(15), add(2, 20), read(30, 2), read(45, 1), read(70, 1, 2), read(90, 1, 2)];
  expect(computeStableLatencies(history as readonly TimedOperation[], "add")).toEqual([20, 25]);
});

test("counts an immediately visible element as 0 and leaves out lost ones", () => {
  const history = [read(1), add(1, 10), add(2, 12), read(15, 1, 2), read(30, 1)];
  expect(computeStableLatencies(history as readonly TimedOperation[], "add")).toEqual([0]);
});
