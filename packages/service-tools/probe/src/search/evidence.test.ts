import { expect, it } from "vitest";
import type { Tools } from "../backend.ts";
import { add, both, createNormalizer, createRun, createStep, summarize, update } from "../checks/runs.fixture.ts";
import type { CleanRun } from "../checks/runs.ts";
import type { Effect } from "../data/effects.ts";
import type { Response, Step } from "../types.ts";
import { listBatches } from "./batches.ts";
import type { Subject } from "./case.ts";
import { listDeclaredCases, listUniqueCases, listUnmatched } from "./declared-cases.ts";
import { judgeFault, judgeKill } from "./judge.ts";
import type { Service } from "./service.ts";

/** @param next The result of any further run. */
function createSubject(once: CleanRun, next: CleanRun, declared: Partial<Step> = {}): Subject {
  const service = {
    normalizer: createNormalizer(),
    hasVirtualTime: true,
    createScript: () => async () => next,
    attempt: async () => ({ value: next }),
    close: async () => {},
  } as unknown as Service;
  return { service, once, twice: undefined, step: createStep("POST /a", declared) };
}

const order = add(["orders", { item: "tea" }]);
const charge = add(["pay.example", { call: "POST /" }]);
const user = (hits: number, cents: number) => update("users", { hits: 0, cents: 50 }, { hits, cents });
const ok = (number: number): Response => ({ status: 200, body: { number } });
const fail = (effect: Effect, retried: Effect, status = 200) => ({
  response: { status: 500 },
  effect,
  held: 0,
  wasResent: false,
  retry: { response: { status }, effect: retried, hasCredentials: false },
});

it.each([
  [404, 0, []],
  [200, 0, ["review partial (users)"]],
  [404, 10, ["failed partial (users)"]],
])("only excuses the writes that a 404 makes too: %i, at a price of %i", async (status, price, keys) => {
  const subject = createSubject(createRun(both(user(1, 50 - price), order), 200), createRun(user(1, 50), status));
  const run = fail(user(1, 50 - price), both(user(2, 50 - 2 * price), order));
  expect(summarize(await judgeFault(subject, run))).toEqual(keys);
});

it("fails a charge that's repeated after a lease, under its earlier key too", async () => {
  const subject = createSubject(createRun(both(charge, order), 200), createRun(add(), 404));
  const run = { ...fail(charge, both(charge, charge, order)), early: fail(charge, charge, 409) };
  const alarms = await judgeFault(subject, run);
  expect(summarize(alarms)).toEqual(["failed partial (pay.example)"]);
  expect(alarms[0]!.formerKeys).toContainEqual(["partial", "(orders)"]);
});

it.each<[Partial<Step>, Response | number, Effect, number]>([
  [{ isOnce: true }, 409, order, 0],
  [{ isOnce: true }, ok(0), order, 0],
  [{ isOnce: true }, ok(1), order, 1],
  [{ isOnce: true }, ok(2), both(order, order), 1],
  [{ unique: ["$.number"] }, ok(2), both(order, order), 0],
  [{ unique: ["$.number"] }, ok(1), both(order, order), 1],
  [{ unique: ["$.number"], isIdempotent: true }, ok(1), order, 0],
])("checks %j in series, when the second request gets %j", async (declared, second, effect, count) => {
  const twice = createRun(effect, ok(1), second);
  const [item] = listDeclaredCases({ ...createSubject(createRun(order, ok(1)), twice, declared), twice });
  const judge = await item!.script({} as Tools);
  expect(await judge(false)).toHaveLength(count);
});

it.each<[Partial<Step>, string]>([
  [{ bestEffort: ["pay.exmaple"] }, "The request writes to: pay.example"],
  [{ isOnce: true }, "no write to overlap"],
])("has no verdict for %j if it matches nothing", (declared, reason) => {
  const once = createRun(charge, 200);
  expect(listUnmatched(createSubject(once, once, declared))).toEqual([expect.stringContaining(reason)]);
});

it.each([
  ["changes another column", user(2, 60)],
  ["deletes a row", both(user(2, 50), { added: [], removed: [["users", { hits: 7, cents: 7 }]] })],
])("doesn't excuse an error path that %s in a table that counts requests", async (_name, left) => {
  const subject = createSubject(createRun(both(user(1, 50), order), 200), createRun(user(1, 50), 404));
  expect(summarize(await judgeFault(subject, fail(left, both(left, order))))).toEqual(["review partial (users)"]);
});

const unique = ["$.number"];

it.each([
  ["POST /a", unique, 1, ["failed"]],
  ["POST /a", unique, 2, []],
  ["POST /a", undefined, 1, ["review"]],
  ["POST /b", unique, 1, ["review"]],
  ["POST /b", undefined, 1, []],
])("compares a unique 1 with an earlier %s that declares %j and got %i", async (route, paths, number, statuses) => {
  const once = createRun(order, ok(1));
  const [item] = listUniqueCases({ ...createSubject(once, once, { unique }), twice: once }, [
    createStep(route, { unique: paths }),
  ]);
  const tools = { listResponses: () => [ok(number)], send: async () => ok(1), settle: async () => order };
  const judge = await item?.script(tools as unknown as Tools);
  expect(summarize((await judge?.(false)) ?? [])).toEqual(statuses.map((status) => `${status} duplicate (responses)`));
});

it("checks a value that only an earlier request declares, and has no verdict without a response", async () => {
  const once = createRun(order, ok(1));
  const subject = { ...createSubject(once, once), twice: once };
  const steps = [{ ...subject.step, unique }, subject.step];
  const context = { steps, index: 1, subject, remarks: { unknown: [], skipped: [] } };
  const [item] = await listBatches(steps, 1).at(-1)!.list(context);
  const tools = { listResponses: () => [ok(1)], send: async () => ({ status: 429 }), settle: async () => add() };
  const judge = await item!.script(tools as unknown as Tools);
  await expect(judge(false)).rejects.toThrow("it got 429");
});

it("doesn't pass a kill that loses a write to a table that a restart also changes", async () => {
  const subject = createSubject(createRun(both(charge, order), 200), createRun(add(), 404));
  const seeded = both(charge, add(["orders", { item: "sample" }]));
  const control = both(seeded, order);
  expect(await judgeKill(subject, fail(seeded, control), control)).toEqual([]);
  await expect(judgeKill(subject, fail(seeded, seeded), control)).rejects.toThrow("orders can't be compared");
});
