import { expect, it } from "vitest";
import type { Call } from "../calls.ts";
import { add, createRun } from "../checks/runs.fixture.ts";
import { keepRepeatedCalls } from "./repeated-calls.ts";

const read = { label: "db: select credits from wallets", nth: 0, isWrite: false } as Call;
const createReadRun = (foregroundCalls: number) => ({ ...createRun(add(), 200), calls: [read], foregroundCalls });

it("keeps a read that a poller sends too, if it precedes every response", () => {
  const keep = (foregroundCalls: number) =>
    keepRepeatedCalls(createReadRun(1), [createReadRun(foregroundCalls)], new Set([read.label])).calls;
  expect(keep(1)).toEqual([read]);
  expect(keep(0)).toEqual([]);
});
