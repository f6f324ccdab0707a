import { expect, it } from "vitest";
import type { Tools } from "../backend.ts";
import { add, both, createNormalizer, createRun, createStep, summarize } from "../checks/runs.fixture.ts";
import type { Response } from "../types.ts";
import type { Service } from "./service.ts";
import { listRestartCases } from "./restart-cases.ts";

const order = add(["orders", { item: "tea" }]);

/** Runs the case, given a duplicate's status before and after the restart. */
async function redeliver(before: number, after: Response["status"], effect = order, earlier = order) {
  const once = createRun(order, 200);
  const runs = [once, createRun(earlier, before), createRun(effect, { status: after })];
  const createScript = () => async () => runs.shift();
  const service = { normalizer: createNormalizer(), createScript } as unknown as Service;
  const tools = { restart: async () => {}, hasCredentials: () => false, settle: async () => order };
  const [item] = await listRestartCases({ service, once, twice: undefined, step: createStep("POST /a") });
  const judge = await item!.script(tools as unknown as Tools);
  return summarize(await judge(false));
}

it.each([
  [200, 200],
  [409, 409],
  [409, 200],
])("passes a duplicate that gets %i, and %i after the restart", async (before, after) => {
  expect(await redeliver(before, after)).toEqual([]);
});

it("fails if the work is repeated even before the restart", async () => {
  expect(await redeliver(200, 200, order, both(order, order))).toEqual(["failed duplicate (orders)"]);
});

it.each([200, 500])("lists repeated work for review if it ends in a %i", async (status) => {
  expect(await redeliver(200, status, both(order, order))).toEqual(["review duplicate (orders)"]);
});

it.each([
  [200, 401],
  [200, 503],
  [200, "hung"],
  [429, 429],
] as const)("has no verdict if a duplicate gets %i, and %s after the restart", async (before, after) => {
  await expect(redeliver(before, after)).rejects.toThrow(`it gets ${after} after a restart`);
});
