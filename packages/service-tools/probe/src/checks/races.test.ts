import { expect, it } from "vitest";
import type { Effect } from "../data/effects.ts";
import { CallLog } from "../calls.ts";
import type { Step } from "../types.ts";
import { checkRace, flip } from "./races.ts";
import type { Overlap, Race } from "./races.ts";
import { add, both, createNormalizer, createRun, createStep, summarize, update } from "./runs.fixture.ts";
import type { CleanRun } from "./runs.ts";
import { weigh } from "./weigh.ts";

const judge = (race: Race, run: Overlap) => weigh((...rest) => checkRace(createNormalizer(), race, run, ...rest));

/** Judges a request that overlaps with its copy. */
function judgeCopy(once: Effect, twice: CleanRun, run: Overlap, step: Step = createStep("POST /a")): string[] {
  const alone = createRun(once, twice.responses[0]!);
  const race: Race = { kind: "copy", pair: [step, step], alone: [alone, alone], orders: [twice, flip(twice)] };
  return summarize(judge(race, run)).map((key) => key.replace("race with itself ", ""));
}

const seat = update("seats", { holder: null }, { holder: "ann" });
const count = (value: number) => update("counters", { value: 0 }, { value });
const ok = (body: unknown) => ({ status: 200, body });

it.each([
  [[200, 200], ["review (responses)"]],
  [[409, 200], []],
  [[200, 503], []],
  [[200, 500], ["failed (responses)"]],
  [[409, 409], ["failed (responses)"]],
])("gives one seat to one of two requests: %j", (statuses, keys) => {
  expect(judgeCopy(seat, createRun(seat, 200, 409), createRun(seat, ...statuses))).toEqual(keys);
});

it.each([
  ["DELETE /a", {}, []],
  ["DELETE /a", { isOnce: true }, ["failed (responses)"]],
  ["POST /a", {}, ["review (responses)"]],
])("only lets two deletes both get 204: %s %j", (route, rest, keys) => {
  expect(judgeCopy(seat, createRun(seat, 204, 404), createRun(seat, 204, 204), createStep(route, rest))).toEqual(keys);
});

it("reads a rejection inside a 200", () => {
  const twice = createRun(seat, ok({ ok: true }), ok({ ok: false }));
  expect(judgeCopy(seat, twice, createRun(seat, ok({ ok: true }), ok({ ok: true })))).toEqual(["review (responses)"]);
});

it.each([
  [1, [200, 200], ["failed (counters)"]],
  [2, [200, 200], []],
  [1, [409, 200], []],
  [1, [500, 200], ["failed (responses)"]],
  [2, [409, 200], ["failed (responses)"]],
])("allows a lost update only if its request was rejected: %i after %j", (value, statuses, keys) => {
  expect(judgeCopy(count(1), createRun(count(2), 200, 200), createRun(count(value), ...statuses))).toEqual(keys);
});

it("doesn't blame the rival for a timeout, and lists a serialization failure for review", () => {
  const call = new CallLog().add("a", { to: "db", text: "", commits: 0, decoded: { kind: "data", isWrite: true } });
  const check = (rest: Partial<Overlap>) =>
    judgeCopy(count(1), createRun(count(2), 200, 200), { ...createRun(count(1), 500, 200), ...rest });
  expect([check({ hasTimedOut: true }), check({ isStalled: true })]).toEqual([[], []]);
  expect(check({ calls: [{ ...call, sqlState: "40001" }] })).toEqual(["review (responses)"]);
});

it.each([
  ["DELETE /a", {}, 404, ["review (responses)"]],
  ["DELETE /a", { isOnce: true }, 404, ["failed (responses)"]],
  ["POST /a", {}, 401, ["review (responses)"]],
  ["POST /a", { body: "code=1" }, 401, ["review (responses)"]],
  ["POST /a", { isOnce: true }, 401, ["failed (responses)"]],
  ["POST /a", { isIdempotent: true }, 404, []],
])("judges two removals that both succeed: %s %j", (route, rest, status, keys) => {
  const removal: Effect = { added: [], removed: [["codes", { code: 1 }]] };
  const twice = createRun(removal, 200, status);
  expect(judgeCopy(removal, twice, createRun(removal, 200, 200), createStep(route, rest))).toEqual(keys);
});

it.each([
  ["two numbers, swapped", [1, 2], [2, 1], []],
  ["one number", [1, 2], [2, 2], ["review (responses)"]],
  ["one invoice number", ["A-1", "A-2"], ["A-1", "A-1"], ["review (responses)"]],
  ["first place", [true, false], [true, true], ["review (responses)"]],
  ["a total that includes the other's write", [100, 200], [200, 200], ["review (responses)"]],
  ["a list that includes the other's write", [[1], [2]], [[2], [2]], ["review (responses)"]],
  ["a value from no order", [1, 2], [1, 7], ["review (responses)"]],
])("compares bodies: both get %s", (_name, serial, overlapping, keys) => {
  const run = (values: unknown[]) => createRun(count(2), ...values.map((value) => ok({ value })));
  expect(judgeCopy(count(1), run(serial), run(overlapping))).toEqual(keys);
});

it("doesn't compare a response's fields that vary between clean runs", () => {
  const run = (...values: number[]) => createRun(count(2), ...values.map((value) => ok({ value })));
  expect(judgeCopy(count(1), { ...run(1, 2), varied: run(8, 9) }, run(2, 2))).toEqual([]);
});

it("needs the responses and the data to come from the same order", () => {
  const [ship, cancel] = ["shipped", "canceled"].map((state) => update("orders", { state: "new" }, { state }));
  const race = (rival: string): Race => ({
    kind: "other",
    pair: [createStep("POST /ship"), createStep(rival)],
    alone: [createRun(ship!, 200), createRun(cancel!, 200)],
    orders: [createRun(ship!, 200, 409), createRun(cancel!, 409, 200)],
  });
  const check = (...statuses: number[]) => summarize(judge(race("POST /cancel"), createRun(ship!, ...statuses)));
  const failure = ["failed race with POST /ship (responses)"];
  expect([check(200, 409), check(409, 200), check(200, 200)]).toEqual([[], failure, failure]);
  expect(judge(race("POST /ship"), createRun(add(), 200, 200))).toMatchObject([
    {
      detail: "with another POST /ship (orders)",
      formerKeys: expect.arrayContaining([["race", "with itself (orders)"]]) as unknown,
    },
    { topic: "both-succeed" },
  ]);
});

it("lists a rejected request's log entry for review", () => {
  const log = add(["entries", { event: "tried" }]);
  const twice = createRun(both(seat, log, log), 200, 200);
  expect(judgeCopy(both(seat, log), twice, createRun(twice.effect, 200, 409))).toEqual(["review (responses)"]);
});

it.each([
  ["$.value", [2, 2], ["failed (responses)"]],
  ["$.value", [2, 1], []],
  ["$.shop", [2, 1], []],
])("checks a unique %s, even if it varies between clean runs: %j", (path, values, keys) => {
  const run = (...given: number[]) => createRun(count(2), ...given.map((value) => ok({ value, shop: 7 })));
  const step = createStep("POST /a", { unique: [path] });
  expect(judgeCopy(count(1), { ...run(1, 2), varied: run(8, 9) }, run(...values), step)).toEqual(keys);
});

it("finds a generated value that the other request overwrote", () => {
  const toUuid = (digit: number): string => `00000000-0000-4000-a000-00000000000${digit}`;
  const run = (first: number, second: number) =>
    createRun(add(["keys", { key: toUuid(first) }]), ok(toUuid(first)), ok(toUuid(second)));
  const twice = { ...run(1, 1), varied: run(2, 2) };
  expect([run(3, 3), run(3, 4)].map((overlap) => judgeCopy(twice.effect, twice, overlap))).toEqual([
    [],
    ["failed (responses)"],
  ]);
});

it("doesn't fail on mixed values from a changed copy that's taken for a redelivery", () => {
  const write = (stored: number, sent: number) => add(["events", { stored }], ["pay.example", { sent }]);
  const check = (secondStatus: number, effect: Effect) => {
    const race: Race = {
      kind: "changed",
      pair: [createStep("POST /a"), createStep("POST /a")],
      alone: [createRun(write(5, 5), 200), createRun(write(6, 6), 200)],
      orders: [createRun(write(5, 5), 200, secondStatus), createRun(write(6, 6), secondStatus, 200)],
    };
    return judge(race, createRun(effect, 200, 200))[0]!.needsReview;
  };
  expect([check(200, write(5, 6)), check(409, write(5, 6)), check(200, both(write(5, 5), write(6, 6)))]).toEqual([
    true,
    false,
    false,
  ]);
});

it.each([
  ["each stores its own holder", { holder: "bob" }, false, false],
  ["both store the same, as when two people archive a project", { holder: "ann" }, false, true],
  ["both store the same, and one is declared @once", { holder: "ann" }, true, false],
])("judges two different requests that both win if %s", (_name, written, isOnce, needsReview) => {
  const other = update("seats", { holder: null }, written);
  const race: Race = {
    kind: "other",
    pair: [createStep("POST /a", { body: "ann", isOnce }), createStep("POST /a", { body: "bob" })],
    alone: [createRun(seat, 200), createRun(other, 200)],
    orders: [createRun(seat, 200, 409), createRun(other, 409, 200)],
  };
  expect(judge(race, createRun(seat, 200, 200))).toMatchObject([{ topic: "both-succeed", needsReview }]);
});
