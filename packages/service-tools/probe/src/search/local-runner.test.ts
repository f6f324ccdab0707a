import { expect, it } from "vitest";
import type { Attempt, Backend } from "../backend.ts";
import { add, createNormalizer, createRun, createStep } from "../checks/runs.fixture.ts";
import { LocalRunner } from "./local-runner.ts";

it("reports a missing last check if its budget runs out during the cases", async () => {
  const attempt = async <Value>() => ({ value: createRun(add(), 200) }) as Attempt<Value>;
  const backend: Backend = {
    hints: createNormalizer().hints,
    hasVirtualTime: false,
    open: () => ({ attempt, close: async () => {} }),
    summarize: () => ({ notes: [], unknown: [] }),
  };
  const steps = [createStep("POST /a", { body: "a" })];
  const runner = new LocalRunner(
    { steps, ignore: [], workers: [], only: undefined, budgetMs: 1, schemaHint: "" },
    backend,
  );
  const job = { request: 0, batch: 0, leftMs: 0 };
  await runner.list(job);
  expect((await runner.leave(0)).isUnchecked).toBeFalsy();
  await runner.list({ ...job, leftMs: Infinity });
  await runner.run({ ...job, position: 0, id: "1.1", known: [] });
  await runner.list({ ...job, batch: 1 });
  expect((await runner.leave(0)).isUnchecked).toBe(true);
});
