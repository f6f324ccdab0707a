/** Observations that must never pass: a crash, or an experiment that didn't show enough. */
import { describe, expect, it } from "vitest";
import { call, createConditions, indexResultsByCheck, request, times } from "../records.fixture.ts";
import type { RequestOutcome } from "../records.ts";
import type { Conditions } from "./conditions.ts";
import { checkLostReply } from "./duplicates.ts";
import { checkBulkhead } from "./isolation.ts";
import { checkHalfOpen, checkOutage, checkOverload, isStuck } from "./recovery.ts";
import { checkBudget, checkJitter, checkRetries } from "./retries.ts";
import { checkShutdown } from "./shutdown.ts";
import { checkCancel, checkHang, checkSlowBody } from "./timeouts.ts";

const postFault = {
  requests: times(20, (index) => request(200, index * 200 + 5, index * 200)),
  calls: times(20, (index) => call(index * 200 + 1, index * 200 + 2, { outcome: "served" })),
  perSecond: 5,
  window: 35_000,
  loggedInAgain: false,
};
const exchange = { request: request(200, 1000), calls: [call(0, 1000)] };
const burst = { calls: [call(0)], burst: [request(503)], stream: [], until: 2000, bystander: undefined };

/** Returns 10 requests, of which `failed` have the given outcome. */
const buildRequests = (failed: number, outcome: RequestOutcome) =>
  times(10, (index) => request(index < failed ? outcome : 200));

it.each<[string, (conditions: Conditions) => readonly { result: string; summary: string }[]]>([
  ["a lost response", (conditions) => checkLostReply({ lost: exchange, repeated: undefined }, conditions)],
  ["a burst", (conditions) => checkBulkhead(burst, conditions)],
  ["half-open connections", (conditions) => checkHalfOpen({ connections: 1, postFault }, conditions)],
  ["overload", (conditions) => checkOverload({ during: [], postFault, backlog: 0 }, conditions)],
  ["a 503", (conditions) => checkRetries({ unavailable: exchange, throttled: [], details: undefined }, conditions)],
  [
    "steady 503s",
    (conditions) => checkBudget({ requests: [request(503)], calls: 1, times: 1, perSecond: 50 }, conditions),
  ],
  ["a background call", (conditions) => checkHang({ request: request(200), calls: [call(1, 900)] }, conditions)],
  ["a slow body", (conditions) => checkSlowBody({ ...exchange, bodyTime: undefined }, conditions)],
  ["a disconnect", (conditions) => checkCancel({ afterDisconnect: 10, control: 3000 }, conditions)],
])("fails a service that crashes on %s", (_, check) => {
  expect(check(createConditions()).map(({ result }) => result)).not.toContain("failed");
  const verdicts = check(createConditions({ exit: "code 1" }));
  expect(verdicts).toMatchObject([{ result: "failed" }]);
  expect(verdicts[0]!.summary).toContain("the service exits (code 1)");
});

describe("an outage", () => {
  const check = (during = buildRequests(0, 502), probes = buildRequests(0, 502)) =>
    indexResultsByCheck(
      checkOutage({ duration: 5000, during, probes, postFault }, createConditions({ optional: true })),
    );

  it.each([
    [3, 503, "failed"],
    [2, 503, "unknown"],
    [3, "timeout", "unknown"],
    [10, "timeout", "failed"],
  ] as const)("with %i of 10 liveness checks ending in %s: %s", (failed, outcome, result) => {
    expect(check(undefined, buildRequests(failed, outcome))["liveness"]).toBe(result);
  });

  it.each([
    [2, "unknown"],
    [8, "failed"],
  ])("of an optional dependency that fails %i of 10 requests: %s", (failed, result) => {
    expect(check(buildRequests(failed, 502))["fallback"]).toBe(result);
  });
});

describe("retries", () => {
  it.each([
    ["outlast the experiment", "timeout", undefined, "unknown"],
    ["outlast the experiment and the deadline", "timeout", 1000, "failed"],
    ["outlast the deadline", 503, 1000, "failed"],
    ["barely miss the deadline", 503, 2990, "unknown"],
    ["meet the deadline", 503, 4000, "noted"],
  ] as const)("that %s", (_, outcome, deadline, result) => {
    const unavailable = { request: request(outcome, 3000), calls: [call(0, 1), call(2000, 2001)] };
    const [verdict] = checkRetries({ unavailable, throttled: [], details: undefined }, createConditions({ deadline }));
    expect(verdict!.result).toBe(result);
    expect(verdict!.summary).toContain("gets 2 attempts");
  });

  it("fail without a backoff, however much the pauses vary", () => {
    expect(checkJitter([1, 2, 3, 4, 5], [1], 0).result).toBe("failed");
  });

  it("don't pass the budget check if any request is unfinished", () => {
    const observation = { requests: buildRequests(1, "timeout"), calls: 10, times: 1, perSecond: 50 };
    expect(checkBudget(observation, createConditions())[0]!.result).toBe("unknown");
  });
});

it.each([
  [1, "timeout", "unknown"],
  [2, "timeout", "failed"],
  [1, 502, "passed"],
] as const)("a lost response, %i attempts without a key, and then %s: %s", (attempts, outcome, result) => {
  const lost = { request: request(outcome), calls: times(attempts, () => call(0, 1)) };
  expect(checkLostReply({ lost, repeated: undefined }, createConditions({ writes: true }))[0]!.result).toBe(result);
});

it("doesn't pass the budget check after a logout ends the calls", () => {
  const observation = { requests: buildRequests(10, 403), calls: 1, times: 1, perSecond: 50 };
  expect(checkBudget(observation, createConditions())[0]!.result).toBe("unknown");
});

it("doesn't pass half-open over HTTP/1.1 for a client that asked for HTTP/2", () => {
  expect(checkHalfOpen({ connections: 1, declinedHttp2: true, postFault }, createConditions())[0]!.result).toBe(
    "unknown",
  );
});

it.each([
  ["has run out of connections", "timeout", 10, true],
  ["is still trying its connections", "timeout", 18, false],
  ["responds with errors, and may be waiting for a ping", 504, 10, false],
] as const)("whether a service that %s is stuck", (_, outcome, callCount, expected) => {
  const requests = times(20, (index) => request(outcome, index * 200 + 3000, index * 200));
  expect(isStuck({ requests, calls: times(callCount, (index) => call(index * 200 + 1)), perSecond: 5 })).toBe(expected);
});

it("doesn't report an HTTP/2 connection as a pool of one", () => {
  const calls = times(120, () => call(0, undefined, { isHttp2: true }));
  expect(checkBulkhead({ ...burst, calls }, createConditions())[0]!.summary).toContain("open 120 HTTP/2 streams");
});

it("doesn't pass a bulkhead without a request that could show a hang spreading", () => {
  expect(indexResultsByCheck(checkBulkhead(burst, createConditions()))["bulkhead"]).toBe("unknown");
});

it.each([
  [[], "unknown"],
  [["closed", "closed"], "failed"],
  [["closed", "truncated"], "failed"],
  [["closed", 503], "unknown"],
] as const)("a shutdown during a stall, with requests that end in %j: %s", (outcomes, result) => {
  const inFlight = outcomes.map((outcome) => request(outcome));
  const observation = { signal: "SIGTERM", inFlight, waitingCalls: 2, launcher: undefined };
  expect(checkShutdown(observation, createConditions({ stall: 500, exit: "code 0" }))[0]!.result).toBe(result);
});

it("doesn't count a timeout that's longer than the caller's as a bulkhead", () => {
  const probes = [request(200, 12_005, 12_000)];
  const observation = {
    calls: [],
    burst: [request(500, 9000)],
    stream: [],
    until: 9000,
    bystander: { name: "GET /", control: probes, probes },
  };
  expect(checkBulkhead(observation, createConditions())[1]!.result).toBe("noted");
});
