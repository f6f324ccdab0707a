import { expect, it } from "vitest";
import { checkFault } from "./faults.ts";
import { add, both, createNormalizer, createRun, createStep, summarize } from "./runs.fixture.ts";
import type { CleanRun, FaultRun } from "./runs.ts";

const ok = (body: unknown) => ({ status: 200, body });
const order = add(["orders", { item: "tea" }]);

function judge(
  first: unknown,
  second: unknown,
  given: Pick<FaultRun, "response" | "retry">,
  twice?: CleanRun,
): string[] {
  const once = { ...createRun(order, ok(first)), varied: createRun(order, ok(second)) };
  const baseline = { step: createStep("POST /a"), once, twice };
  const run = { effect: add(), held: 0, wasResent: false, ...given };
  return summarize(checkFault(createNormalizer(), baseline, run, "data", "none"));
}

it.each([
  [{ id: 1 }, { id: 508 }, { id: 2 }],
  [{ id: 1 }, { id: 508 }, {}],
  [{ id: 1 }, { id: 508 }, { id: null }],
  [{ order: { id: 1 } }, { order: { id: 508 } }, { order: null }],
  [{ order: { id: 1 } }, { order: { id: 508 } }, {}],
  [{ charge: "pi_1" }, { charge: "pi_1" }, {}],
  [{ items: [{ token: "abc" }] }, { items: [{ token: "def" }] }, { items: [{ token: "ghi" }] }],
  [{ 1: "saved" }, { 508: "saved" }, { 2: "saved" }],
  ["Saved order 1", "Saved order 508", "Saved order 2"],
  [{ at: 2_000_000_000 }, { at: 2_000_000_000 }, { at: 2_000_000_060 }],
  [{ at: "2033-05-18 23:59" }, { at: "2033-05-18 23:59" }, { at: "2033-05-19 00:04" }],
  [{ charge: "pi_1" }, { charge: "pi_1" }, { charge: "pi_2" }],
  [{ tookMs: 3 }, { tookMs: 3 }, { tookMs: 5003 }],
  [
    { a: 1, b: 2 },
    { a: 1, b: 2 },
    { b: 2, a: 1 },
  ],
])("fails a lost write if clean runs return %j and %j, and the fault returns %j", (first, second, body) => {
  expect(judge(first, second, { response: ok(body) })).toEqual(["failed lost (orders)"]);
});

it.each([
  [
    { id: 1, saved: 1 },
    { id: 508, saved: 1 },
    { id: 2, saved: 0 },
  ],
  [{ failed: [] }, { failed: [] }, { failed: [3] }],
  [{ created: [1] }, { created: [508] }, { created: [] }],
  [{ saved: true }, { saved: true }, {}],
  [{ failed: [] }, { failed: [] }, {}],
  [{}, {}, { warning: "not saved" }],
  [{ id: 1 }, { id: 508 }, { id: false }],
  [{ saved: true }, { saved: true }, { saved: null }],
  ["Saved at 03:33:20", "Saved at 03:38:21", "Queued at 03:33:20"],
])("lists it for review if clean runs return %j and %j, and the fault returns %j", (first, second, body) => {
  expect(judge(first, second, { response: ok(body) })).toEqual(["review lost (orders)"]);
});

it.each([
  ["failed", { total: 3 }, { total: 4 }, { total: 2 }],
  ["failed", ["tea"], ["tea", "tea"], []],
  ["review", { total: 3, saved: 1 }, { total: 4, saved: 1 }, { total: 2, saved: 0 }],
])("is %s if two orders in a row return %j and %j, and the fault returns %j", (status, first, next, body) => {
  const twice = createRun(both(order, order), ok(first), ok(next));
  expect(judge(first, first, { response: ok(body) }, twice)).toEqual([`${status} lost (orders)`]);
});

it("doesn't take a count for a running total if the second copy did nothing", () => {
  const twice = createRun(order, ok({ saved: 1 }), ok({ saved: 0 }));
  expect(judge({ saved: 1 }, { saved: 1 }, { response: ok({ saved: 0 }) }, twice)).toEqual(["review lost (orders)"]);
});

it("still fails a retry that's taken for a duplicate of work that was never done", () => {
  const retry = { response: ok({ duplicate: true }), effect: add(), hasCredentials: false };
  expect(judge({}, {}, { response: { status: 500 }, retry })).toEqual(["failed lost (orders)"]);
});
