import { expect, it } from "vitest";
import type { Result } from "../finding.ts";
import { call, createConditions, indexResultsByCheck, request, times } from "../records.fixture.ts";
import type { Exchange, RequestOutcome } from "../records.ts";
import { checkBackoffs, checkBudget, checkJitter, checkRetries, retriedEarly } from "./retries.ts";
import type { BudgetObservation } from "./retries.ts";

const once: Exchange = { request: request(502), calls: [call(0, 1)] };
const retriedAfter = (delay: number): Exchange => ({ request: request(200), calls: [call(0, 1), call(delay)] });
const [early, patient] = [retriedAfter(100), retriedAfter(2000)];

it.each([
  [100, 3000, "noted"],
  [101, 3000, "failed"],
  [2, 3001, "unknown"],
  [2, 3043, "unknown"],
  [2, 3044, "failed"],
])("%i attempts in %i ms, with a deadline of 3 s, are %s", (attempts, end, result) => {
  const unavailable = { request: request(503, end), calls: times(attempts, (index) => call(index, index)) };
  const observation = { unavailable, throttled: [], details: undefined };
  expect(checkRetries(observation, createConditions({ deadline: 3000 }))[0]!.result).toBe(result);
});

/** Returns 20 pauses with this median and spread. */
const buildPauses = (median: number, spread: number): number[] =>
  times(20, (index) => (index === 0 ? median - spread : median));

it.each([
  [5, 3, 0, "failed"],
  [6, 3, 0, "unknown"],
  [1000, 79, 0, "failed"],
  [1000, 80, 0, "unknown"],
  [1000, 100, 0, "unknown"],
  [1000, 101, 0, "passed"],
  [1000, 320, 100, "unknown"],
  [1000, 321, 100, "passed"],
])("pauses of %i ms that spread over %i ms, with a lag of %i ms, are %s", (median, spread, lag, result) => {
  expect(checkJitter(buildPauses(median, spread), [], lag).result).toBe(result);
});

it.each([
  [4, 500, "unknown"],
  [5, 500, "passed"],
  [10, 39, "failed"],
  [10, 40, "unknown"],
])("%i pauses of 1 s that spread over %i ms are %s", (count, spread, result) => {
  expect(checkJitter(buildPauses(1000, spread).slice(0, count), [], 0).result).toBe(result);
});

it.each([
  [[500, 0], "passed", false],
  [[0, 500], "passed", true],
  [[90, 500], "passed", false],
  [[0, 0], "failed", false],
  [[0, 90], "unknown", false],
])("retries whose pauses spread over %j ms are %s", (spreads, result, blamesFirst) => {
  const backoffs = times(20, (index) => spreads.map((spread) => buildPauses(1000, spread)[index]!));
  const verdict = checkBackoffs(backoffs, [], 0);
  expect([verdict.result, verdict.summary.includes("The first has little or none")]).toEqual([result, blamesFirst]);
});

it.each([
  [1899, true],
  [1900, false],
])("a retry after %i ms is too early for Retry-After: 2: %s", (delay, expected) => {
  expect(retriedEarly(retriedAfter(delay), 2)).toBe(expected);
});

it.each<[string, Exchange[][], number[][] | undefined, Result | undefined]>([
  ["waits for both", [[patient], [patient]], [[90]], "passed"],
  ["is early once", [[patient], [early]], [[90]], "unknown"],
  ["is early twice", [[early], [early, early]], [[90]], "failed"],
  ["never got one of them", [[patient], []], [[90]], "unknown"],
  ["has stopped retrying", [[once], [once]], [[], []], "unknown"],
  ["never retries", [[once], [once]], undefined, undefined],
  ["only retries one of them, once", [[once], [early, once]], undefined, "unknown"],
])("two forms of Retry-After, and a client that %s", (_, forms, backoffs, result) => {
  const throttled = forms.map((exchanges) => ({ status: 503, retryAfterSeconds: 2, exchanges }));
  const details = backoffs && { rejected: [once], backoffs, controls: [] };
  const verdicts = checkRetries({ unavailable: once, throttled, details }, createConditions());
  expect(indexResultsByCheck(verdicts)["retry-after"]).toBe(result);
});

it.each<[Partial<BudgetObservation>, RequestOutcome, number, Result]>([
  [{ calls: 450 }, 503, 2, "passed"],
  [{ calls: 451 }, 503, 2, "failed"],
  [{ calls: 900, times: 2 }, 503, 2, "passed"],
  [{ calls: 600, perSecond: 10 }, 503, 2, "unknown"],
  [{ calls: 601, perSecond: 10 }, 503, 2, "failed"],
  [{ diverted: 150 }, 503, 2, "passed"],
  [{ diverted: 151 }, 503, 2, "noted"],
  [{}, "closed", 2, "unknown"],
  [{}, 401, 2, "passed"],
  [{ calls: 299 }, 401, 2, "unknown"],
  [{ calls: 299 }, 503, 2, "passed"],
  [{}, 503, 900, "passed"],
  [{ calls: 301 }, 503, 500, "passed"],
  [{ calls: 301 }, 503, 501, "unknown"],
])("300 requests with %j, one that ends in %s, and a stall of %i ms: %s", (changes, outcome, stall, result) => {
  const requests = times(300, (index) => request(index === 7 ? outcome : 503));
  const observation = { requests, calls: 300, times: 1, perSecond: 50, ...changes };
  expect(checkBudget(observation, createConditions({ stall }))[0]!.result).toBe(result);
});
