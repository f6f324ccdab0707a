import { expect, it } from "vitest";
import type { Result, Verdict } from "../finding.ts";
import { call, createConditions, indexResultsByCheck, request } from "../records.fixture.ts";
import type { CallRecord, RequestRecord } from "../records.ts";
import type { Conditions } from "./conditions.ts";
import { listTcpAttempts } from "./tcp-attempts.ts";
import { checkCancel, checkHang, checkSlowBody, combineWrites, isFastSuccess, reportWorkerExit } from "./timeouts.ts";

it.each([
  [200, 119, true],
  [200, 120, false],
  [503, 10, false],
])("with a baseline of 10 ms, a %i after %i ms is a fast success: %s", (status, end, expected) => {
  expect(isFastSuccess(request(status, end), 10)).toBe(expected);
});

it.each<[string, RequestRecord, CallRecord, Partial<Conditions>, Result]>([
  ["a response at the deadline", request(504, 3000), call(0, 3000), { deadline: 3000 }, "passed"],
  ["a response just after it", request(504, 3001), call(0, 3001), { deadline: 3000 }, "unknown"],
  ["a response within the noise", request(504, 3043), call(0, 3043), { deadline: 3000 }, "unknown"],
  ["a response beyond the noise", request(504, 3044), call(0, 3044), { deadline: 3000 }, "failed"],
  ["no response and a stall of a tenth of the wait", request("timeout", 5000), call(0), { stall: 500 }, "failed"],
  ["no response and a longer stall", request("timeout", 5000), call(0), { stall: 501 }, "unknown"],
  ["a truncated response", request("truncated", 30_000), call(0, 30_000), {}, "unknown"],
  ["a truncated response that's late", request("truncated", 30_000), call(0, 30_000), { deadline: 3000 }, "failed"],
  ["a fallback after a timeout", request(200, 300), call(0, 300), { stall: 250 }, "passed"],
  ["a fallback that leaves the call open", request(200, 300), call(0), { stall: 100 }, "passed"],
  ["the same fallback and a longer stall", request(200, 300), call(0), { stall: 101 }, "unknown"],
  ["a late fallback and a stall", request(200, 3000), call(0), { deadline: 500, stall: 1100 }, "failed"],
  ["a quick fallback that's still too late", request(200, 100), call(0, 100), { deadline: 50 }, "failed"],
  ["an open TCP connection in the background", request(200), call(0), { protocol: "tcp" }, "noted"],
])("a hung call with %s", (_, response, hung, changes, result) => {
  expect(checkHang({ request: response, calls: [hung] }, createConditions(changes))[0]!.result).toBe(result);
});

it.each([
  [true, { timeoutMs: 500, attempts: 2 }, { timeout: "failed", "late-reply": "failed" }],
  [false, { timeoutMs: 500, attempts: 1 }, { timeout: "failed" }],
])("only counts overlapping HTTP calls as attempts if they're countable: %s", (countable, facts, results) => {
  const observation = { request: request("timeout", 5000), calls: [call(0, 500), call(100)] };
  const verdicts = checkHang(observation, createConditions({ countable, writes: true }));
  expect(verdicts[0]!.facts).toMatchObject(facts);
  expect(indexResultsByCheck(verdicts)).toEqual(results);
});

it.each<[string, CallRecord[], number]>([
  ["a resend within the resolution", [call(0, 300, { resentAt: [20] })], 1],
  ["a resend beyond it", [call(0, 300, { resentAt: [21] })], 2],
  ["a close within the resolution", [call(0, undefined, { closedAt: 20 }), call(100)], 1],
  ["a close beyond it", [call(0, undefined, { closedAt: 21 }), call(100)], 2],
  ["a write that overlaps by the resolution", [call(0, 300), call(280)], 2],
  ["a write that overlaps by more", [call(0, 300), call(279)], 1],
  ["a write in time to be waited for", [call(0, 300), call(849)], 2],
  ["a write just before the response", [call(0, 300), call(850)], 1],
])("counts the TCP attempts with %s", (_, calls, attempts) => {
  expect(listTcpAttempts({ request: request(503, 1000), calls })).toHaveLength(attempts);
});

it.each<[number, number | undefined, Partial<Conditions>, Result]>([
  [199, undefined, {}, "noted"],
  [200, undefined, {}, "passed"],
  [1000, 1301, {}, "unknown"],
  [1000, 1302, {}, "passed"],
  [1000, undefined, { stall: 450 }, "passed"],
  [1000, undefined, { stall: 451 }, "unknown"],
  [1000, 1000, { deadline: 500 }, "failed"],
])("a slow body that's read for %i ms, and really takes %s, with %j: %s", (end, bodyTime, changes, result) => {
  const observation = { request: request(502, end), calls: [call(0, end)], bodyTime };
  expect(checkSlowBody(observation, createConditions(changes))[0]!.result).toBe(result);
});

it.each([
  [1499, 3000, "passed"],
  [1500, 3000, "noted"],
  [10, 211, "passed"],
  [10, 210, "noted"],
])("a call that lasts %i ms after a disconnect, and %i ms without one: %s", (afterDisconnect, control, result) => {
  expect(checkCancel({ afterDisconnect, control }, createConditions())[0]!.result).toBe(result);
});

it.each([
  [750, "passed"],
  [751, "unknown"],
])("a cancellation that saves 3 s, with a stall of %i ms: %s", (stall, result) => {
  expect(checkCancel({ afterDisconnect: 0, control: 3000 }, createConditions({ stall }))[0]!.result).toBe(result);
});

const createVerdict = (result: Result, responseMs = 500): Verdict => ({
  check: "timeout",
  result,
  summary: "",
  facts: { responseMs, timeoutMs: responseMs },
});

it.each<[Result[], Result, number]>([
  [["passed", "unknown", "failed"], "failed", 3],
  [["passed", "unknown"], "unknown", 2],
  [["noted", "passed"], "passed", 2],
  [["passed", "passed"], "passed", 1],
])("combines the writes %j into %s, at write %i", (results, result, write) => {
  const verdicts = new Map(results.map((item, index) => [index + 1, createVerdict(item, 500 - index)]));
  expect(combineWrites(verdicts)).toMatchObject({ result, facts: { write } });
});

it.each([
  [false, "failed"],
  [true, "unknown"],
])("a worker's exit is never a timeout, and with recycling %s, it's %s", (isRecycling, expected) => {
  const { result, facts } = reportWorkerExit(createVerdict("passed"), isRecycling);
  expect([result, facts?.timeoutMs]).toEqual([expected, undefined]);
});
