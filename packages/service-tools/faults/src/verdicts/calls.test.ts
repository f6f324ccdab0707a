import { keyedRandom } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { Verdict } from "../finding.ts";
import { call, createConditions, request, indexResultsByCheck, times } from "../records.fixture.ts";
import { combineRuns, createInconclusiveVerdict, discardIfStarved } from "./conditions.ts";
import { checkLostReply } from "./duplicates.ts";
import type { RetryDetails, Throttling } from "./retries.ts";
import { checkBackoffs, checkBudget, checkJitter, checkRetries } from "./retries.ts";
import { checkCancel, checkHang, checkSlowBody } from "./timeouts.ts";

describe("a hung call", () => {
  const retried = { request: request(503, 1150), calls: [call(10, 510), call(610, 1110)] };
  const endless = { request: request("timeout", 35_000), calls: [call(10)] };

  it("measures the timeout and attempts", () => {
    expect(checkHang(retried, createConditions())).toMatchObject([
      { result: "passed", facts: { timeoutMs: 500, attempts: 2, pausesMs: [100] } },
    ]);
  });

  it("doesn't mistake cancellation for a timeout", () => {
    const [verdict] = checkHang({ ...endless, calls: [call(10, 35_002)] }, createConditions());
    expect(verdict).toMatchObject({ result: "failed", facts: { timeoutMs: undefined } });
  });

  it.each([
    ["no response", endless, {}, "failed"],
    ["no response during a long stall", endless, { stall: 6000 }, "unknown"],
    ["no response, far later than a stall explains", endless, { deadline: 3000, stall: 6000 }, "failed"],
    [
      "no response in a brief wait",
      { ...endless, request: request("timeout", 8000) },
      { deadline: 3000, stall: 1200 },
      "failed",
    ],
    [
      "a stall that covers a brief wait's margin",
      { ...endless, request: request("timeout", 5000) },
      { deadline: 3000, stall: 2100 },
      "unknown",
    ],
    ["a response after the deadline", retried, { deadline: 800 }, "failed"],
    ["a late response that a stall explains", retried, { deadline: 800, stall: 200 }, "unknown"],
    ["a crash", { request: request("closed", 500), calls: [call(1, 500)] }, { exit: "code 1" }, "failed"],
    ["a killed worker", { request: request("closed", 30_000), calls: [call(1, 30_000)] }, {}, "unknown"],
    ["a background call that never ends", { request: request(200), calls: [call(1)] }, {}, "failed"],
    ["a background call during a stall", { request: request(200, 300), calls: [call(1)] }, { stall: 250 }, "unknown"],
    ["a background call that times out", { request: request(200), calls: [call(1, 900)] }, {}, "passed"],
  ])("%s", (_, observation, overrides, result) => {
    expect(checkHang(observation, createConditions(overrides))[0]!.result).toBe(result);
  });

  it("shows the uncertainty after a stall", () => {
    expect(checkHang(retried, createConditions({ stall: 150 }))[0]!.summary).toContain("500 ms ± 150 ms");
  });

  it("doesn't state a timeout that's shorter than a stall", () => {
    const [verdict] = checkHang(retried, createConditions({ stall: 1100 }));
    expect(verdict!.summary).toContain("timeout not measurable");
    expect(verdict!.facts?.noiseMs).toBe(1100);
  });

  it("only checks for duplicates once the service has given up", () => {
    expect(indexResultsByCheck(checkHang(endless, createConditions({ writes: true })))).toEqual({ timeout: "failed" });
    expect(indexResultsByCheck(checkHang(retried, createConditions({ writes: true })))["late-reply"]).toBe("failed");
    const unanswered = { ...retried, request: endless.request };
    expect(indexResultsByCheck(checkHang(unanswered, createConditions({ writes: true })))["late-reply"]).toBe("failed");
  });
});

describe("a hung TCP write", () => {
  const conditions = createConditions({ protocol: "tcp", countable: false, deadline: 3000 });
  const closed = (start: number, closedAt: number) => call(start, undefined, { closedAt });
  const reconnects = times(15, (index) => closed(320 * index, 320 * index + 300));

  it.each([
    ["a new connection for each attempt", 4800, reconnects, 300, 15],
    ["resends on one connection", 900, [call(0, undefined, { resentAt: [1, 300, 600] })], 300, 3],
    ["parallel queries", 300, [closed(0, 300), closed(2, 300), closed(100, 300)], 300, 1],
    ["parallel queries that are retried", 600, [0, 1, 300, 301].map((at) => closed(at, at + 300)), 300, 2],
    ["a pool that reconnects in the background", 305, [closed(0, 300), closed(302, 602), call(604)], 305, 1],
    ["a client that closes its side and keeps reading", 900, [closed(0, 1), closed(2, 3)], 900, 1],
  ])("counts the attempts of %s", (_, end, calls, timeoutMs, attempts) => {
    expect(checkHang({ request: request(503, end), calls }, conditions)).toMatchObject([
      { facts: { timeoutMs, attempts } },
    ]);
  });

  it.each([
    ["Make fewer attempts", reconnects],
    ["the last one waited 4.5 s", [closed(0, 300), call(300)]],
  ])("fails with the advice %j", (advice, calls) => {
    const { result, hint } = checkHang({ request: request(200, 4800), calls }, conditions)[0]!;
    expect([result, hint]).toEqual(["failed", expect.stringContaining(advice)]);
  });
});

it.each([
  ["a total deadline", 1000, undefined, 2, "passed"],
  ["a gap that a read timeout would catch", 1000, undefined, 900, "unknown"],
  ["an unread body", 8, undefined, 2, "noted"],
  ["a parser that stops at the end of the real body", 1250, 1200, 2, "unknown"],
])("a slow body: %s", (_, end, bodyTime, stall, result) => {
  const observation = { request: request(502, end), calls: [call(0, end)], bodyTime };
  expect(checkSlowBody(observation, createConditions({ stall }))[0]!.result).toBe(result);
});

it.each([
  [10, 3000, 2, "passed"],
  [3000, 3000, 2, "noted"],
  [2500, 3000, 2, "noted"],
  [10, 100, 2, "noted"],
  [500, 3000, 2500, "unknown"],
])("cancellation after %i ms, control %i ms, stall %i ms: %s", (afterDisconnect, control, stall, result) => {
  expect(checkCancel({ afterDisconnect, control }, createConditions({ stall }))[0]!.result).toBe(result);
});

it.each([
  [["a"], true, "passed"],
  [["a", "a"], true, "passed"],
  [["a", "b"], true, "failed"],
  [["a", undefined], true, "failed"],
  [[undefined, undefined], true, "failed"],
  [[undefined, undefined], false, "noted"],
])("a lost response with keys %j, a write: %s", (keys, writes, result) => {
  const lost = { request: request(200), calls: keys.map((key) => call(0, 1, { key })) };
  expect(indexResultsByCheck(checkLostReply({ lost, repeated: undefined }, createConditions({ writes })))).toEqual({
    "lost-reply": result,
  });
});

describe("retries", () => {
  const retriedAfter = (delay: number) => ({
    request: request(200, delay + 5),
    calls: [call(0, 1), call(delay, delay + 1)],
  });
  const once = { request: request(502), calls: [call(0, 1)] };
  const throttle = (exchanges: Throttling["exchanges"], status = 503) => ({ status, retryAfterSeconds: 2, exchanges });
  const check = ({
    throttled = [retriedAfter(2001)],
    ...overrides
  }: Partial<RetryDetails> & { throttled?: Throttling["exchanges"] }) => {
    const details = { rejected: [once], backoffs: [[90]], controls: [], ...overrides };
    return indexResultsByCheck(
      checkRetries({ unavailable: retriedAfter(100), throttled: [throttle(throttled)], details }, createConditions()),
    );
  };

  it("passes a client that obeys Retry-After and doesn't retry a 400", () => {
    expect(check({})).toEqual({
      retries: "noted",
      jitter: "unknown",
      "retry-after": "passed",
      "bad-request": "passed",
    });
  });

  it("records the noise in the pauses", () => {
    const observation = { unavailable: retriedAfter(100), throttled: [], details: undefined };
    expect(checkRetries(observation, createConditions({ stall: 150 }))[0]!.facts?.noiseMs).toBe(150);
  });

  it("fails a client that only retries a 429, and too early", () => {
    const throttled = [throttle([once]), throttle([retriedAfter(101), retriedAfter(101)], 429)];
    expect(checkRetries({ unavailable: once, throttled, details: undefined }, createConditions())[1]).toMatchObject({
      result: "failed",
      summary: "A 429 with Retry-After: 2 is retried after 100 ms.",
    });
  });

  it("recognizes 25% jitter, even if the first backoff is fixed", () => {
    const results = times(500, (seed) => {
      const backoffs = times(24, (index) => [500, 1000 - 250 * keyedRandom(seed).unit(0, index, 0)]);
      return checkBackoffs(backoffs, [], 1).result;
    });
    expect(results.filter((result) => result === "passed").length).toBeGreaterThan(490);
  });

  it("needs to see an unwanted retry twice", () => {
    const early = retriedAfter(100);
    expect(check({ throttled: [early, early], rejected: [early, once] })).toMatchObject({
      "retry-after": "failed",
      "bad-request": "unknown",
    });
  });

  it("doesn't pass a client that has run out of retries", () => {
    expect(check({ throttled: [once], backoffs: [] })).toMatchObject({
      "retry-after": "unknown",
      "bad-request": "unknown",
    });
  });

  it("fails unlimited retries", () => {
    const unavailable = { request: request(200, 900), calls: times(101, (index) => call(index, index)) };
    expect(
      indexResultsByCheck(checkRetries({ unavailable, throttled: [], details: undefined }, createConditions())),
    ).toEqual({
      retries: "failed",
    });
  });

  it("never gets jitter wrong, however noisy the machine is", () => {
    const counts = { passed: 0, failed: 0, unknown: 0, noted: 0 };
    for (let seed = 1; seed <= 500; seed += 1) {
      const random = keyedRandom(seed);
      const backoff = 50 + 1000 * random.unit(0, 0, 0);
      const noise = 200 * random.unit(0, 1, 0) ** 3;
      const sampleDelay = (stream: number, index: number): number => noise * random.unit(stream, index, 0) ** 2;
      const controls = times(150, (index) => 3 + sampleDelay(1, index));
      const fixed = checkJitter(
        times(15, (index) => backoff + sampleDelay(2, index)),
        controls,
        0,
      );
      const jittered = checkJitter(
        times(15, (index) => backoff * random.unit(3, index, 0) + sampleDelay(4, index)),
        controls,
        0,
      );
      expect([fixed.result === "passed", jittered.result === "failed"], `seed ${seed}`).toEqual([false, false]);
      for (const { result } of [fixed, jittered]) counts[result] += 1;
    }
    expect(Math.min(counts.passed, counts.failed)).toBeGreaterThan(300);
  });
});

it.each([
  [1200, 503, 2, "failed"],
  [340, 503, 2, "passed"],
  [340, 503, 900, "unknown"],
  [340, "timeout", 2, "unknown"],
] as const)("a retry budget: %i calls, responses %s, stall %i ms: %s", (calls, outcome, stall, result) => {
  const observation = { requests: times(300, () => request(outcome)), calls, times: 1, perSecond: 50 };
  expect(checkBudget(observation, createConditions({ stall }))[0]!.result).toBe(result);
});

it.each([
  [300, 5, "passed"],
  [300, 600, "noted"],
  [400, 100, "noted"],
  [900, 600, "failed"],
])("a retry budget: %i calls and %i extra calls to other routes: %s", (calls, diverted, result) => {
  const observation = { requests: times(300, () => request(200)), calls, diverted, times: 1, perSecond: 50 };
  expect(checkBudget(observation, createConditions())[0]!.result).toBe(result);
});

it("reports a fallback to another route along with the retries", () => {
  const unavailable = { request: request(200), calls: [call(0, 1)] };
  const [verdict] = checkRetries({ unavailable, diverted: 2, throttled: [], details: undefined }, createConditions());
  expect(verdict!.summary).toContain("causes 2 extra calls to the dependency's other routes");
});

describe("a second run", () => {
  const passed: Verdict = { check: "shutdown", result: "passed", summary: "" };
  const failed: Verdict = { ...passed, result: "failed" };
  const uncertain: Verdict = { ...failed, rerun: true };
  const unknown = createInconclusiveVerdict("shutdown", "");

  it.each([
    [unknown, [passed], "passed"],
    [unknown, [failed], "failed"],
    [unknown, [uncertain], "unknown"],
    [uncertain, [uncertain], "failed"],
    [uncertain, [passed], "unknown"],
    [uncertain, [], "unknown"],
    [failed, [passed], "unknown"],
    [failed, [unknown], "unknown"],
    [failed, [], "unknown"],
    [failed, [failed], "failed"],
    [passed, [failed], "unknown"],
    [passed, [unknown], "passed"],
  ])("case %#", (first, second, result) => {
    expect(indexResultsByCheck(combineRuns([first], second))).toEqual({ shutdown: result });
  });
});

it.each([
  ["bulkhead", "failed", 0.5, "unknown"],
  ["bulkhead", "failed", 0.05, "failed"],
  ["bulkhead", "passed", 0.5, "passed"],
  ["jitter", "passed", 0.5, "unknown"],
  ["lost-reply", "failed", 0.5, "failed"],
] as const)("%s %s with a CPU wait of %f: %s", (check, result, cpuWait, expected) => {
  expect(discardIfStarved({ check, result, summary: "" }, cpuWait).result).toBe(expected);
});

it("doesn't fail a retry budget at a rate that its minimum allowance covers", () => {
  const observation = { requests: times(300, () => request(503)), calls: 600, times: 1, perSecond: 6 };
  expect(checkBudget(observation, createConditions())[0]!.result).toBe("unknown");
});

it("doesn't report a starved service's slow recovery", () => {
  expect(discardIfStarved({ check: "reconnect", result: "passed", summary: "", rerun: true }, 0.5).result).toBe(
    "unknown",
  );
});
