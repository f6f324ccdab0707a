import { expect, it } from "vitest";
import { add, createNormalizer, update } from "../checks/runs.fixture.ts";
import { readChange } from "./effects.ts";
import type { Effect, Row } from "./effects.ts";
import type { Normalizer, View } from "./normalizer.ts";

const read = (normalizer: Normalizer, effect: Effect, view?: View) =>
  normalizer.apply(effect, view).map((change) => readChange(change)[2]);
const day = (number: number): string => `2040-01-0${number}T00:00:00Z`;
const uuid = (digit: number): string => "00000000-0000-0000-0000-000000000000".replaceAll("0", String(digit));

it("only masks a time that varies between clean runs", () => {
  const normalizer = createNormalizer();
  const plan = (until: number, at: number) => add(["plans", { at: day(at), until: day(until) }]);
  normalizer.learn(plan(1, 1), plan(1, 2));
  expect(read(normalizer, plan(2, 3))).toEqual([{ at: "*", until: day(2) }]);
  expect(read(normalizer, plan(2, 3), "former-keys")).toEqual([{ at: "*", until: "*" }]);
  normalizer.learnFromRestart(plan(1, 1), plan(4, 1));
  expect(read(normalizer, plan(2, 3))).toEqual([{ at: "*", until: "*" }]);
});

it.each([
  ["a string", (ms: number) => new Date(ms).toISOString()],
  ["epoch seconds", (ms: number) => ms / 1000],
])("keeps the days ahead of a time that varies, unless they vary too: %s", (_name, format) => {
  const plan = (startedAtMs: number, days: number): Effect => ({
    ...add(["plans", { until: format(startedAtMs + days * 86_400_000) }]),
    startedAtMs,
  });
  const results = [30, 31].map((days) => {
    const normalizer = createNormalizer();
    normalizer.learn(plan(2e12, 30), plan(2e12 + 5000, days));
    return read(normalizer, plan(2e12 + 9000, 60));
  });
  expect(results).toEqual([[{ until: "now + 60 d" }], [{ until: "*" }]]);
});

it("only trusts a UUID to be stable if the second run had other random numbers", () => {
  const owner = (digit: number) => add(["tasks", { owner: uuid(digit) }]);
  const results = [true, false].map((isNewRandom) => {
    const normalizer = createNormalizer();
    normalizer.learn(owner(1), owner(1), isNewRandom);
    return read(normalizer, owner(2));
  });
  expect(results).toEqual([[{ owner: uuid(2) }], [{ owner: "*" }]]);
});

it("leaves out an ignored column, but not the rest of its table", () => {
  const normalizer = createNormalizer(["jobs.tries"]);
  const job = (changed: Row[1]) => update("jobs", { tries: 0, done: false }, changed);
  expect(read(normalizer, job({ tries: 2, done: true }))).toEqual([{ done: false }, { done: true }]);
  expect([job({ tries: 1 }), job({ done: true })].map((effect) => normalizer.listTouchedTables(effect))).toEqual([
    [],
    ["jobs"],
  ]);
});

it("tells PUTs apart by their queries, except for values that vary", () => {
  const normalizer = createNormalizer();
  const put = (name: string, signature: number): Row => ["files", { query: { name, signature } }, "/objects"];
  normalizer.learn(add(put("a", 1), put("b", 2)), add(put("a", 3), put("b", 4)));
  expect(read(normalizer, add(put("a", 5), put("a", 6), put("b", 7)))).toEqual([
    { query: { name: "a", signature: "*" } },
    { query: { name: "b", signature: "*" } },
  ]);
});
