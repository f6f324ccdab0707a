import { expect, it } from "vitest";
import { NoVerdict } from "../backend.ts";
import { add, both, createNormalizer, createRun, createStep } from "../checks/runs.fixture.ts";
import { judgeFault, judgeKill } from "./judge.ts";
import { createRemarks, record } from "./remarks.ts";
import type { Service } from "./service.ts";

it("skips a case that doesn't apply, but has no verdict for a write that a restart hides", async () => {
  const order = add(["orders", { item: "tea" }]);
  const service = { normalizer: createNormalizer(), hasVirtualTime: true } as Service;
  const subject = { service, once: createRun(order, 200), twice: undefined, step: createStep("POST /a") };
  const run = { response: { status: 200 }, effect: add(), held: 0, wasResent: false };
  const remarks = createRemarks();
  const onError = record(remarks, "", true);
  await judgeKill(subject, run, both(order, add(["orders", { item: "sample" }]))).catch(onError);
  onError(new NoVerdict("it relies on memory."));
  expect(remarks).toEqual({
    unknown: [expect.stringMatching(/writes to orders can't be compared.*--ignore/)],
    skipped: ["it relies on memory."],
  });
});

it("raises a write that's lost behind a 200 with an error body for review", async () => {
  const service = { normalizer: createNormalizer(), hasVirtualTime: true } as Service;
  const once = createRun(add(["events", { kind: "paid" }]), 200);
  const subject = { service, once, twice: undefined, step: createStep("POST /webhook") };
  const run = { response: { status: 200, body: { ok: false } }, effect: add(), held: 0, wasResent: false };
  expect(await judgeFault(subject, run)).toMatchObject([
    { check: "lost", needsReview: true, states: [{}, { label: "With the fault (200)" }] },
  ]);
});
