import { expect, it } from "vitest";
import type { Result } from "../finding.ts";
import { call, createConditions, indexResultsByCheck, request, times } from "../records.fixture.ts";
import type { CallRecord, RequestOutcome } from "../records.ts";
import type { Conditions } from "./conditions.ts";
import { checkHalfOpen, checkOutage, checkOverload, findRecovery, isStuck } from "./recovery.ts";
import type { PostFaultTraffic } from "./recovery.ts";

const served = (start: number): CallRecord => call(start, start, { outcome: "served" });

/** Returns five requests per second: the failures, and then the successes, whose calls are served right away. */
function buildTraffic(failures: readonly RequestOutcome[], successes = 10): PostFaultTraffic {
  const outcomes = [...failures, ...times(successes, () => 200)];
  const requests = outcomes.map((outcome, index) => request(outcome, 200 * index + 5, 200 * index));
  const calls = requests.map(({ ok, start }) => (ok ? served(start) : call(start, start)));
  return { requests, calls, perSecond: 5, window: 5000, loggedInAgain: false };
}

const errors = (count: number): RequestOutcome[] => times(count, () => 502);
const { calls: tenCalls } = buildTraffic([]);

it.each<[string, number, readonly CallRecord[], boolean]>([
  ["ten successes", 10, tenCalls, true],
  ["nine successes", 9, tenCalls, false],
  ["eight calls", 10, tenCalls.slice(0, 8), true],
  ["seven calls", 10, tenCalls.slice(0, 7), false],
  ["no call for the first request", 10, tenCalls.slice(1), false],
  ["a first call at the end of the grace period", 10, tenCalls.with(0, served(105)), true],
  ["a first call after it", 10, tenCalls.with(0, served(106)), false],
])("decides whether a service has recovered, given %s", (_, successes, calls, isRecovered) => {
  expect(findRecovery({ ...buildTraffic([], successes), calls }) !== undefined).toBe(isRecovered);
});

const hung = times<RequestOutcome>(6, () => "timeout");

it.each<[string, RequestOutcome[], CallRecord[], boolean]>([
  ["five requests after the last call", hung, [call(199)], true],
  ["four requests after the last call", hung, [call(200)], false],
  ["one response", hung.with(0, 503), [call(0)], false],
  ["one served call", hung, [served(0), call(1)], false],
])("decides whether a service is stuck, given %s", (_, outcomes, calls, expected) => {
  expect(isStuck({ ...buildTraffic(outcomes, 0), calls })).toBe(expected);
});

it.each<[string, PostFaultTraffic, Partial<Conditions>, Result, true?]>([
  ["a stuck service", { ...buildTraffic(hung, 0), stuckFor: 6000 }, { stall: 2000 }, "failed"],
  [
    "a stuck service and a longer stall",
    { ...buildTraffic(hung, 0), stuckFor: 6000 },
    { stall: 2001 },
    "unknown",
    true,
  ],
  ["only hung requests", buildTraffic(hung, 0), {}, "failed"],
  ["a hung request and an error", buildTraffic(["timeout", 502]), {}, "passed"],
  ["a database that's back in 3 s", buildTraffic(errors(15)), { protocol: "tcp" }, "passed"],
  ["a database that takes longer", buildTraffic(errors(16)), { protocol: "tcp" }, "passed", true],
  ["an HTTP service that takes longer", buildTraffic(errors(16)), {}, "passed"],
])("silent connections with %s", (_, postFault, changes, result, rerun) => {
  const [verdict] = checkHalfOpen({ connections: 1, postFault }, createConditions(changes));
  expect([verdict!.result, verdict!.rerun]).toEqual([result, rerun]);
});

it("still fails a client that asked for HTTP/2 and never recovered", () => {
  const observation = { connections: 1, declinedHttp2: true, postFault: buildTraffic(errors(10), 0) };
  expect(checkHalfOpen(observation, createConditions())[0]!.result).toBe("failed");
});

it.each([
  [100, 200],
  [101, 301],
])("if the first successful request calls after %i ms, the recovery took %i ms", (delay, recoveredAfterMs) => {
  const traffic = buildTraffic([502]);
  const calls = [served(0), call(200, 201), served(200 + delay), ...traffic.calls.slice(2)];
  const conditions = createConditions({ baseline: 0, stall: 0 });
  const [verdict] = checkHalfOpen({ connections: 1, postFault: { ...traffic, calls } }, conditions);
  expect(verdict!.facts).toMatchObject({ recoveredAfterMs });
});

it.each<[number, RequestOutcome, Result, Result]>([
  [0, 503, "passed", "passed"],
  [2, 503, "unknown", "unknown"],
  [3, 503, "unknown", "failed"],
  [4, "closed", "unknown", "unknown"],
  [5, "closed", "failed", "unknown"],
  [7, "closed", "failed", "unknown"],
  [8, "closed", "failed", "failed"],
])(
  "if %i of 10 end in %s during an outage, fallback is %s and liveness is %s",
  (count, outcome, fallback, liveness) => {
    const during = times(10, (index) => request(index < count ? outcome : 200));
    const observation = { duration: 5000, during, probes: during, postFault: buildTraffic([]) };
    const verdicts = checkOutage(observation, createConditions({ optional: true }));
    expect(indexResultsByCheck(verdicts)).toMatchObject({ fallback, liveness });
  },
);

it.each<[number, number, number, Result, true?]>([
  [20, 10, 1, "passed"],
  [21, 10, 1, "unknown"],
  [25, 0, 10, "failed"],
  [25, 0, 11, "failed", true],
])("an overload with %i errors, then %i successes, and a lag of %i ms: %s", (count, successes, lag, result, rerun) => {
  const observation = { during: [], postFault: buildTraffic(errors(count), successes), backlog: 0 };
  const [verdict] = checkOverload(observation, createConditions({ lag }));
  expect([verdict!.result, verdict!.rerun]).toEqual([result, rerun]);
});
