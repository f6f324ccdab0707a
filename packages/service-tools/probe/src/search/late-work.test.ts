import { expect, it } from "vitest";
import type { Tools } from "../backend.ts";
import { add, createNormalizer, createRun, createStep } from "../checks/runs.fixture.ts";
import type { FaultRun } from "../checks/runs.ts";
import type { Effect } from "../data/effects.ts";
import { readRetryAfterMs } from "../responses.ts";
import type { Response } from "../types.ts";
import { awaitLateWork } from "./late-work.ts";
import type { Service } from "./service.ts";

const order = add(["orders", { item: "tea" }]);

/** Waits for a service that finishes after some minutes: on its own, or on a retry if it rejected one. */
async function wait(expected: Effect, readyAt: number, rejection?: Response, hasVirtualTime = true) {
  let minutes = 0;
  let wasRetried = false;
  const tools: Partial<Tools> = {
    watch: () => ({ calls: [], sprung: Promise.resolve() }),
    async settle(awaited) {
      if (awaited) minutes += 2;
      return (rejection ? wasRetried : minutes >= readyAt) ? expected : add();
    },
    async *backOff(ms) {
      yield void (minutes += ms / 60_000);
    },
  };
  const service = {
    normalizer: createNormalizer(),
    hasVirtualTime,
    background: { polls: [] },
  } as unknown as Service;
  const retry = rejection && { response: rejection, effect: add(), hasCredentials: false };
  const run: FaultRun = { response: { status: retry ? 500 : 200 }, effect: add(), held: 0, wasResent: false, retry };
  const request = { service, step: createStep("POST /a"), once: createRun(expected, 200) };
  const result = await awaitLateWork(tools as Tools, request, run, async () => {
    wasRetried = minutes >= readyAt;
    return wasRetried ? { status: 200 } : rejection!;
  });
  return result === run ? "unfinished" : minutes;
}

it("waits for an hourly job, and stops once the work is done", async () => {
  expect([await wait(order, 5), await wait(order, 60), await wait(order, 90)]).toEqual([6, 60, "unfinished"]);
});

it("doesn't let a row's expiry hide a lost delete", async () => {
  expect(await wait({ added: [], removed: order.added }, 5)).toBe("unfinished");
});

it.each<[Response, boolean, number | string]>([
  [{ status: 409 }, true, 18],
  [{ status: 409 }, false, "unfinished"],
  [{ status: 409, headers: { "retry-after": "900" } }, false, 15],
  [{ status: 500 }, true, "unfinished"],
])("retries %j past a lease, if it's a rejection (virtual time: %s)", async (rejection, hasVirtualTime, result) => {
  expect(await wait(order, 15, rejection, hasVirtualTime)).toBe(result);
});

it.each([
  ["60", 60_000],
  ["Thu, 01 Jan 1970 00:02:00 GMT", 119_000],
  ["-1", 0],
  ["soon", 0],
  [undefined, 0],
])("reads Retry-After: %s", (value, ms) => {
  expect(readRetryAfterMs({ status: 409, headers: { "retry-after": value } }, 1000)).toBe(ms);
});
