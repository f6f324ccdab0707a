import { expect, it } from "vitest";
import type { Result } from "../finding.ts";
import { call, createConditions, request, times } from "../records.fixture.ts";
import type { CallRecord } from "../records.ts";
import { checkBulkhead } from "./isolation.ts";
import type { BulkheadObservation } from "./isolation.ts";

const openOn = (connection: number, start = 0): CallRecord => call(start, undefined, { connection });

it.each<[string, CallRecord[], number, Result, number?]>([
  ["no calls", [], 2000, "unknown"],
  ["a short plateau", [openOn(1)], 304, "unknown"],
  ["a long enough plateau", [openOn(1)], 305, "noted", 1],
  ["connections that are still opening", [openOn(1), openOn(2, 1900)], 2000, "unknown"],
  ["two calls on one connection", [openOn(1), openOn(1, 1900)], 2000, "noted", 1],
  ["two streams on one connection", [openOn(1), call(0, undefined, { isHttp2: true })], 2000, "noted", 2],
  ["a connection that replaces another", [call(0, 1000), openOn(2, 1000)], 2000, "noted", 1],
  ["a connection for all but one request", times(119, (index) => openOn(index)), 2000, "noted", 119],
  ["a connection for every request", times(120, (index) => openOn(index)), 2000, "noted"],
])("looks for a connection limit in %s", (_, calls, until, result, connections) => {
  const [verdict] = checkBulkhead({ calls, until, burst: [], stream: [], bystander: undefined }, createConditions());
  expect([verdict!.result, verdict!.facts?.connections]).toEqual([result, connections]);
});

const buildProbes = (failed: number) => times(10, (index) => request(index < failed ? "timeout" : 200, 1005, 1000));
const waiting = request("timeout", 5000);

it.each<[string, Partial<BulkheadObservation>, number, Result]>([
  ["a request that ends as the probes start", { burst: [waiting, request(503, 1000)] }, 0, "passed"],
  ["a request that ends after that", { burst: [waiting, request(503, 1001)] }, 0, "noted"],
  ["later requests that end in time", { stream: [request(504, 2000)] }, 0, "passed"],
  ["half of the later requests waiting", { stream: [request(503), request(504, 2001)] }, 0, "passed"],
  ["most of the later requests waiting", { stream: [request(503), request(504, 2001), waiting] }, 0, "noted"],
  ["one failed probe", {}, 1, "unknown"],
  ["four failed probes", {}, 4, "unknown"],
  ["five failed probes", {}, 5, "failed"],
])("checks a bulkhead with %s", (_, changes, failed, result) => {
  const bystander = { name: "GET /", control: buildProbes(0), probes: buildProbes(failed) };
  const observation = { calls: [], burst: [request(503)], stream: [], until: 2000, bystander, ...changes };
  expect(checkBulkhead(observation, createConditions())[1]!.result).toBe(result);
});
