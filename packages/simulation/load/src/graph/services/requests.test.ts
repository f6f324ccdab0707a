import { describe, expect, it } from "vitest";
import { readServiceGraph } from "../../declare/read-service-graph.ts";
import { simulateGraph } from "../simulate-graph.ts";

const buildYaml = (parts: string): string => `name: Front end
duration: 5 min
services:
  front:
    instances: 1
    concurrency: 8
    requests:
      search: [{ work: 1 ms }, { call: hotels }]
      reserve: [{ call: bookings }]
  hotels: { instances: 1, concurrency: 8, steps: [{ work: 10 ms }] }
  bookings: { instances: 1, concurrency: 2, steps: [{ work: 400 ms }] }
sources:
${parts}`;

const withBothSources = (reservations: string): string =>
  buildYaml(`  search: { arrivals: poisson 60/s, calls: { to: front, request: search } }
  reserve: { arrivals: poisson ${reservations}, calls: { to: front, request: reserve } }`);

const simulate = (text: string) => simulateGraph(readServiceGraph(text, "front.yaml"), 1);

describe("a service with several request types", () => {
  it("runs each type's steps and lets a slow type starve a fast one", () => {
    const quiet = simulate(withBothSources("1/s"));
    expect(quiet.sources["search"]!.totals.latency.p50).toBeCloseTo(11_000, -3);
    expect(quiet.sources["reserve"]!.totals.latency.p50).toBeCloseTo(400_000, -4);
    const busy = simulate(withBothSources("20/s"));
    expect(busy.sources["search"]!.totals.latency.p50).toBeGreaterThan(1_000_000);
  });

  it.each([
    ["{ to: front }", "sources.a.calls: front has several request types. Add request: search or reserve."],
    ["{ to: front, request: serach }", 'sources.a.calls.request: front has no request "serach". Use search.'],
    ["{ to: hotels, share: 50 % }", "sources.a.calls.share: A source sends all of its requests."],
  ])("is called by name: %s", (calls, message) => {
    expect(() => simulate(buildYaml(`  a: { arrivals: poisson 1/s, calls: ${calls} }`))).toThrow(message);
  });

  it.each([true, false])("can make a call for a fraction of its requests (holdsServer: %s)", (holdsServer) => {
    const run = simulate(`name: Shares
duration: 5 min
sources: { users: { arrivals: poisson 100/s, calls: front } }
services:
  front:
    instances: 1
    concurrency: 50
    holdsServer: ${holdsServer}
    steps:
      - call: { to: hotels, share: 98 % }
      - call: { to: bookings, share: 2 % }
      - parallel: [{ to: hotels, share: 50 % }, { to: bookings, share: 1 % }]
        needed: 2
  hotels: { instances: 1, concurrency: 8, steps: [{ work: 1 ms }] }
  bookings: { instances: 1, concurrency: 8, steps: [{ work: 1 ms }] }`);
    const { users } = run.sources;
    const computeCallsPerRequest = (path: string): number =>
      run.calls.find((call) => call.path === `services.front.${path}`)!.calls / users!.totals.requests;
    expect(computeCallsPerRequest("steps[0].call")).toBeCloseTo(0.98, 2);
    expect(computeCallsPerRequest("steps[1].call")).toBeCloseTo(0.02, 2);
    expect(computeCallsPerRequest("steps[2].calls[0]")).toBeCloseTo(0.5, 1);
    expect(users!.totals.successes).toBeGreaterThan(0.999 * users!.totals.requests);
  });
});
