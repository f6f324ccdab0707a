import { describe, expect, it } from "vitest";
import { call, createConditions, request, indexResultsByCheck, times } from "../records.fixture.ts";
import type { RequestOutcome, RequestRecord } from "../records.ts";
import { checkBulkhead } from "./isolation.ts";
import type { PostFaultTraffic } from "./recovery.ts";
import { checkHalfOpen, checkOutage, checkOverload } from "./recovery.ts";
import { checkShutdown } from "./shutdown.ts";

/** Builds 37 s of traffic in which requests succeed from `okFrom` and calls are served from `servedFrom`. */
function buildPostFault(okFrom: number, servedFrom = okFrom, callEvery = 1): PostFaultTraffic {
  const starts = times(185, (index) => index * 200);
  return {
    requests: starts.map((start) => request(start >= okFrom ? 200 : 502, start + 5, start)),
    calls: starts
      .filter((_, index) => index % callEvery === 0)
      .map((start) => call(start + 1, start + 2, { outcome: start >= servedFrom ? "served" : "abandoned" })),
    perSecond: 5,
    window: 35_000,
    loggedInAgain: false,
  };
}

describe("recovery", () => {
  const check = (observation: PostFaultTraffic, overrides = {}) =>
    checkHalfOpen({ connections: 4, postFault: observation }, createConditions(overrides))[0]!;

  it("is measured to the first request of a lasting streak", () => {
    expect(check(buildPostFault(3000))).toMatchObject({
      result: "passed",
      facts: { recoveredAfterMs: 3000, failedRequests: 15 },
    });
  });

  it("reports the delay and its cost", () => {
    expect(check(buildPostFault(0)).summary).toBe("When 4 open connections go silent, calls resume immediately.");
    expect(check(buildPostFault(3000)).summary).toMatch(/calls resume after 3(\.0)? s \(15 failed requests\)\.$/);
  });

  it("includes the time that the first successful request waits inside the service", () => {
    const { requests, calls, ...rest } = buildPostFault(3200);
    const queued = {
      ...rest,
      requests: requests.map((item) => (item.ok ? { ...item, end: Math.max(item.end, 5005) } : item)),
      calls: calls.map((item) => (item.outcome === "served" ? { ...item, start: Math.max(item.start, 5000) } : item)),
    };
    expect(check(queued).facts?.recoveredAfterMs).toBe(5000);
  });

  it("doesn't count responses from a cache", () => {
    expect(check(buildPostFault(0, Infinity))).toMatchObject({ result: "failed" });
    expect(check(buildPostFault(0, Infinity)).summary).toContain("calls don't resume");
    expect(check(buildPostFault(0, 9000)).facts?.recoveredAfterMs).toBe(9000);
  });

  it("doesn't count a flapping service as recovered until it stops flapping", () => {
    // The dependency serves every call, but one request per second fails.
    const flapUntil = (end: number): PostFaultTraffic => {
      const { requests, ...rest } = buildPostFault(0);
      const flap = (item: RequestRecord) =>
        item.start % 1000 === 800 && item.start < end ? request(502, item.end, item.start) : item;
      return { ...rest, requests: requests.map(flap) };
    };
    expect(check(flapUntil(Infinity)).result).toBe("failed");
    expect(check(flapUntil(Infinity)).summary).toContain("doesn't recover");
    expect(check(flapUntil(10_000))).toMatchObject({
      result: "passed",
      facts: { recoveredAfterMs: 10_000, failedRequests: 10 },
    });
  });

  it("doesn't count a heartbeat as calls resuming", () => {
    expect(check(buildPostFault(0, 0, 5)).result).toBe("failed");
  });

  it("is unknown if a stall could explain a failure", () => {
    expect(check(buildPostFault(Infinity), { stall: 5000 }).result).toBe("unknown");
    expect(check(buildPostFault(Infinity), { stall: 1500 }).result).toBe("failed");
  });

  it.each([
    [6000, 0, "passed", undefined],
    [33_000, 0, "unknown", undefined],
    [Infinity, 9000, "failed", undefined],
    [Infinity, 0, "failed", true],
  ])("from overload after %d ms with a backlog of %d ms: %s", (from, backlog, result, rerun) => {
    const [verdict] = checkOverload(
      { during: [], postFault: buildPostFault(from), backlog },
      createConditions({ lag: 30 }),
    );
    expect([verdict!.result, verdict!.rerun]).toEqual([result, rerun]);
  });
});

describe("an outage", () => {
  const check = (during: RequestOutcome, probe: RequestOutcome, overrides = {}) => {
    const observation = { during: times(25, () => request(during)), probes: times(10, () => request(probe)) };
    return indexResultsByCheck(
      checkOutage({ ...observation, duration: 5000, postFault: buildPostFault(0) }, createConditions(overrides)),
    );
  };

  it("only requires a fallback for an optional dependency", () => {
    expect(check(502, 200)).toEqual({ fallback: "noted", reconnect: "passed", liveness: "passed" });
    expect(check(502, 503, { optional: true })).toMatchObject({ fallback: "failed", liveness: "failed" });
    expect(check(200, 200, { optional: true }).fallback).toBe("passed");
  });

  it("doesn't fail a slow fallback without a deadline", () => {
    expect(check("timeout", 200, { optional: true }).fallback).toBe("unknown");
    expect(check("timeout", 200, { optional: true, deadline: 1000 }).fallback).toBe("failed");
  });

  it("doesn't blame the liveness check for a stall", () => {
    expect(check(502, "timeout", { stall: 3000 }).liveness).toBe("unknown");
  });

  it("fails on a crash", () => {
    expect(check("closed", "closed", { exit: "code 1" })).toEqual({ reconnect: "failed" });
  });
});

describe("a burst of hung requests", () => {
  const pool = times(10, (index) => call(index, undefined, { connection: index }));
  const buildProbes = (failed: number) => times(10, (index) => request(index < failed ? "timeout" : 200, 1005, 1000));
  const burst = times(120, (index) => (index < 10 ? request("timeout", 5000) : request(503)));

  it("doesn't pass a service that holds every request, because it may just have more threads", () => {
    const bystander = { name: "GET /", control: buildProbes(0), probes: buildProbes(0) };
    const held = times(120, () => request("timeout", 5000));
    const [, verdict] = checkBulkhead(
      { calls: pool, burst: held, stream: [], until: 2000, bystander },
      createConditions(),
    );
    expect(verdict!.result).toBe("noted");
    expect(verdict!.hint).toContain("wasn't tested");
  });

  it.each([
    ["are rejected", request(503), "passed"],
    ["time out quickly", request(504, 500), "passed"],
    ["pile up, so the burst failed for another reason", request("timeout", 60_000), "noted"],
  ])("when later requests %s", (_, later, result) => {
    const bystander = { name: "GET /", control: buildProbes(0), probes: buildProbes(0) };
    const observation = { calls: pool, burst, stream: times(60, () => later), until: 2000, bystander };
    expect(checkBulkhead(observation, createConditions())[1]!.result).toBe(result);
  });

  it("finds a pool size only from a plateau", () => {
    const check = (until: number) =>
      checkBulkhead({ calls: pool, burst, stream: [], until, bystander: undefined }, createConditions())[0]!;
    expect(check(2000)).toMatchObject({ result: "noted", facts: { connections: 10 } });
    expect(check(100).result).toBe("unknown");
  });

  it.each([
    [0, 0, "passed"],
    [0, 2, "unknown"],
    [0, 10, "failed"],
    [1, 10, "unknown"],
  ])("with %i failures in the control and %i in the experiment: %s", (control, failed, result) => {
    const bystander = { name: "GET /", control: buildProbes(control), probes: buildProbes(failed) };
    expect(
      indexResultsByCheck(checkBulkhead({ calls: pool, burst, stream: [], until: 2000, bystander }, createConditions()))
        .bulkhead,
    ).toBe(result);
  });
});

it.each([
  ["every request finishes", 20, 20, "code 0", undefined, "passed"],
  ["the service doesn't exit", 20, 20, undefined, undefined, "noted"],
  ["every request is dropped", 0, 20, "SIGTERM", undefined, "failed"],
  ["only queued requests are dropped", 4, 4, "code 0", undefined, "noted"],
  ["npm gets the signal", 0, 20, "SIGTERM", "npm", "unknown"],
  ["no call is waiting", 20, 0, "code 0", undefined, "unknown"],
])("shutdown: %s", (_, finished, waitingCalls, exit, launcher, result) => {
  const inFlight = times(20, (index) => request(index < finished ? 200 : "closed"));
  const [verdict] = checkShutdown({ signal: "SIGTERM", inFlight, waitingCalls, launcher }, createConditions({ exit }));
  expect(verdict!.result).toBe(result);
});

it.each([1, 20])("says whether a clean shutdown with %i in flight left queued requests untested", (count) => {
  const observation = {
    signal: "SIGTERM",
    inFlight: times(count, () => request(200)),
    waitingCalls: 1,
    launcher: undefined,
  };
  const [verdict] = checkShutdown(observation, createConditions({ exit: "code 0" }));
  expect(verdict!.summary.includes("weren't tested")).toBe(count === 1);
});

it.each([
  [200, "passed"],
  [504, "passed"],
  ["timeout", "noted"],
] as const)("calls resume, and the request on the silent connection ends in %s: %s", (outcome, result) => {
  const requests = times(12, (index) => request(index === 0 ? outcome : 200, 200 * index + 5, 200 * index));
  const calls = requests.slice(1).map(({ start, end }) => call(start, end, { outcome: "served" }));
  const postFault = { requests, calls, perSecond: 5, window: 35_000, loggedInAgain: false };
  expect(checkHalfOpen({ connections: 1, postFault }, createConditions())[0]!.result).toBe(result);
});
