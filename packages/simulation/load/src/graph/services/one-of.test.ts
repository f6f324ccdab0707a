import { describe, expect, it } from "vitest";
import { readServiceGraph } from "../../declare/read-service-graph.ts";
import { simulateGraph } from "../simulate-graph.ts";

const retry = "retry: { attempts: 3, backoff: fixed 1 ms }";

/** Runs users → edge → proxy → a, b, or c, with retries on both hops before the proxy. */
function simulate(step: string, down: readonly string[] = []) {
  const text = `name: Routes
duration: 20 s
sources: { users: { arrivals: constant 100/s, calls: { to: edge, ${retry} } } }
services:
  edge: { instances: 1, concurrency: 50, steps: [{ call: { to: proxy, ${retry} } }] }
  proxy: { instances: 1, concurrency: 50, holdsServer: false, steps: [${step}] }
${["a", "b", "c"].map((name) => `  ${name}: { instances: 1, concurrency: 1, steps: [{ work: 1 ms }] }`).join("\n")}
${down.length === 0 ? "" : `incidents: [${down.map((name) => `{ down: ${name}, at: 0 s, for: 1 min }`).join(", ")}]`}`;
  const run = simulateGraph(readServiceGraph(text, "routes.yaml"), 1);
  const { requests, successes } = run.sources["users"]!.totals;
  return { requests, successes, calls: run.calls.filter(({ from }) => from === "proxy").map(({ calls }) => calls) };
}

const near = (value: number): unknown => expect.closeTo(value, 1);

describe("a one-of step", () => {
  it("makes exactly one call per request, and splits the rest evenly", () => {
    const { requests, calls } = simulate("{ one-of: [{ to: a, share: 60% }, b, c] }");
    expect(calls[0]! + calls[1]! + calls[2]!).toBe(requests);
    expect(calls.map((count) => count / requests)).toEqual([near(0.6), near(0.2), near(0.2)]);
  });

  it("serves nobody when every callee is down", () => {
    expect(simulate("{ one-of: [a, b] }", ["a", "b"]).successes).toBe(0);
  });

  it("picks the same call when any caller retries", () => {
    const { requests, successes } = simulate("{ one-of: [a, b] }", ["a"]);
    expect(successes / requests).toEqual(near(0.5));
  });

  it("lets the same requests skip it on every attempt", () => {
    const { requests, successes } = simulate("{ one-of: [a, b], skip: 20% }", ["a", "b"]);
    expect(successes / requests).toEqual(near(0.2));
  });

  it.each([
    ["[{ to: a, share: 50% }, { to: b, share: 40% }]", "The shares add up to 90%. Remove one call's share"],
    ["[{ to: a, share: 70% }, { to: b, share: 40% }, c]", "The shares add up to 110%. Lower them"],
    ["[]", "services.proxy.steps[0]"],
  ])("rejects %s", (calls, message) => {
    expect(() => simulate(`{ one-of: ${calls} }`)).toThrow(message);
  });
});
