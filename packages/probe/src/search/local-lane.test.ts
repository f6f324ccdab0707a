import { expect, it } from "vitest";
import type { Attempt, Backend } from "../backend.ts";
import { add, createNormalizer, createRun, createStep } from "../checks/runs.fixture.ts";
import { LocalLane } from "./local-lane.ts";

it("reports a missing last check if its budget runs out during the cases", async () => {
  const attempt = async <Value>() => ({ value: createRun(add(), 200) }) as Attempt<Value>;
  const backend: Backend = {
    hints: createNormalizer().hints,
    hasVirtualTime: false,
    open: () => ({ attempt, close: async () => {} }),
    summarize: () => ({ notes: [], unknown: [] }),
  };
  const steps = [createStep("POST /a", { body: "a" })];
  const lane = new LocalLane({ steps, ignore: [], workers: [], only: undefined, budgetMs: 1, schemaHint: "" }, backend);
  const order = { request: 0, batch: 0, leftMs: 0 };
  await lane.list(order);
  expect((await lane.leave(0)).isUnchecked).toBeFalsy();
  await lane.list({ ...order, leftMs: Infinity });
  await lane.run({ ...order, position: 0, id: "1.1", known: [] });
  await lane.list({ ...order, batch: 1 });
  expect((await lane.leave(0)).isUnchecked).toBe(true);
});
