import { groupBy, milliseconds, seconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { readServiceGraph } from "../declare/read-service-graph.ts";
import type { Incident, ServiceGraph } from "./declaration.ts";
import type { Span } from "./graph-run.ts";
import { constantWork, makeGraph, poisson } from "./graph.fixture.ts";
import type { Cohort } from "./request-fields.ts";
import { simulateGraph, startGraph } from "./simulate-graph.ts";

const population: readonly Cohort[] = [
  { clients: 300, fields: { plan: "free", app: { v1: 0.8, v2: 0.2 }, os: ["ios", "android"] } },
  { clients: 100, fields: { plan: "paid", app: "v1", os: "ios" } },
];
const users = { population, arrivals: poisson(100) };
const duration = seconds(30);
const middle = { at: seconds(10), until: seconds(20) };
const shop = { concurrency: 100, steps: [constantWork(1)] };
const withIncidents = (...incidents: Incident[]): ServiceGraph => makeGraph(shop, { users, duration, incidents });

const listRoots = (spans: readonly Span[]): readonly Span[] => spans.filter(({ kind }) => kind === "request");
const listRequests = (graph: ServiceGraph, seed = 1) => listRoots(simulateGraph(graph, seed, { traceEvery: 1 }).spans);
const isInMiddle = ({ start }: Span): boolean => start >= middle.at && start < middle.until;
const has = (name: string, value: string) => (span: Span) => span.fields![name] === value;
const shareOf = (spans: readonly Span[], test: (span: Span) => boolean) => spans.filter(test).length / spans.length;

describe("a population", () => {
  it("gives each client fixed fields, in the declared proportions", () => {
    const requests = listRequests(withIncidents());
    for (const sent of groupBy(requests, ({ client }) => client).values())
      expect(new Set(sent.map(({ fields }) => JSON.stringify(fields))).size).toBe(1);
    expect(shareOf(requests, has("plan", "paid"))).toBeCloseTo(0.25, 1);
    expect(shareOf(requests.filter(has("plan", "free")), has("app", "v2"))).toBeCloseTo(0.2, 1);
    expect(shareOf(requests.filter(has("plan", "paid")), has("os", "ios"))).toBe(1);
  });

  it.each([1, 2, 3])("doesn't change a run that has no conditions (seed %i)", (seed) => {
    const [plain, withFields] = [makeGraph({}, { duration }), makeGraph({}, { duration, users: { population } })];
    expect(simulateGraph(withFields, seed).traceHash).toBe(simulateGraph(plain, seed).traceHash);
    expect(listRequests(plain, seed)[0]).not.toHaveProperty("fields");
  });
});

describe("a step with a condition", () => {
  it("runs only for requests that match every field, even in a downstream service", () => {
    const when = { app: "v2", os: ["android"] };
    const services = { database: { concurrency: 100, steps: [constantWork(1), { ...constantWork(50), when }] } };
    const graph = makeGraph({ ...shop, steps: [{ kind: "call", call: { to: "database" } }] }, { users, services });
    const requests = listRequests({ ...graph, duration });
    const slow = requests.filter(({ start, end }) => end - start > milliseconds(50));
    expect(slow.length).toBeGreaterThan(100);
    expect(slow).toEqual(requests.filter(has("app", "v2")).filter(has("os", "android")));
  });

  it("sees the fields behind a message queue", () => {
    const queued = "{ call: { to: worker, async: true } }";
    const { services } = simulateGraph(readServiceGraph(buildYaml(queued), "graph.yaml"), 1);
    expect(services["audit"]!.totals.requests / services["worker"]!.totals.requests).toBeCloseTo(0.5, 1);
  });
});

describe("an incident with a condition", () => {
  const when = { plan: "paid" };
  const isTarget = (span: Span): boolean => has("plan", "paid")(span) && isInMiddle(span);

  it("slows down only the matching requests, while it lasts", () => {
    const requests = listRequests(withIncidents({ kind: "slow", service: "shop", factor: 9, when, ...middle }));
    expect(requests.filter(({ start, end }) => end - start === milliseconds(9))).toEqual(requests.filter(isTarget));
  });

  it("fails only the matching requests", () => {
    const requests = listRequests(withIncidents({ kind: "errors", service: "shop", share: 0.5, when, ...middle }));
    const failed = requests.filter(({ failure }) => failure !== undefined);
    expect(failed.every(has("plan", "paid"))).toBe(true);
    expect(failed.length / requests.filter(isTarget).length).toBeCloseTo(0.5, 1);
  });

  it("sheds only the matching requests", () => {
    const requests = listRequests(withIncidents({ kind: "turn-away", source: "users", share: 1, when, ...middle }));
    const unshed = listRequests(withIncidents()).filter((span) => !isTarget(span));
    expect(requests.map(({ start }) => start)).toEqual(unshed.map(({ start }) => start));
  });

  it.each([0, 0.5, 4])("multiplies only the matching clients' traffic by %d", (factor) => {
    const incident: Incident = { kind: "traffic", source: "users", factor, when, ...middle };
    const requests = listRequests(withIncidents(incident)).filter(isInMiddle);
    for (const [plan, expected] of Object.entries({ free: 750, paid: 250 * factor }))
      expect(Math.abs(requests.filter(has("plan", plan)).length - expected)).toBeLessThanOrEqual(
        4 * Math.sqrt(expected),
      );
  });
});

describe("set-field", () => {
  const rollout = { kind: "set-field", source: "users", field: "app", value: "v3", ...middle } as const;

  it("changes a share of the matching clients, and changes them back", () => {
    const requests = listRequests(withIncidents({ ...rollout, share: 0.5, when: { plan: "free" } }));
    const changed = requests.filter(has("app", "v3"));
    expect(changed.every((span) => isInMiddle(span) && has("plan", "free")(span))).toBe(true);
    expect(changed.length / requests.filter(isInMiddle).filter(has("plan", "free")).length).toBeCloseTo(0.5, 1);
  });

  it("works as an action in a live run", () => {
    const live = startGraph(withIncidents(), 1, { traceEvery: 1 });
    live.continueTo(seconds(5));
    live.act(rollout);
    live.act({ kind: "errors", service: "shop", share: 1, when: { app: "v3" }, at: seconds(5), until: duration });
    const requests = listRoots(live.finish().spans);
    expect(requests.filter(({ failure }) => failure !== undefined)).toEqual(requests.filter(isInMiddle));
  });
});

describe("spans", () => {
  it("record the time in a queue", () => {
    const arrivals = { kind: "trace", times: [0, milliseconds(4)] } as const;
    const graph = makeGraph({ steps: [constantWork(10)] }, { users: { arrivals } });
    const served = simulateGraph(graph, 1, { traceEvery: 1 }).spans.filter(({ kind }) => kind === "serve");
    expect(served.map(({ queued }) => queued)).toEqual([undefined, milliseconds(6)]);
  });

  it("link each attempt to the span that served it", () => {
    const calls = { timeout: milliseconds(5), retry: { attempts: 2, backoff: { kind: "fixed", delay: 1 } } } as const;
    const arrivals = { kind: "trace", times: [0] } as const;
    const graph = makeGraph({ concurrency: 2, steps: [constantWork(10)] }, { calls, users: { arrivals } });
    const { spans } = simulateGraph(graph, 1, { traceEvery: 1 });
    const attempts = spans.filter(({ kind }) => kind === "attempt");
    expect(attempts).toHaveLength(2);
    for (const { served, start } of attempts)
      expect(spans.find(({ span }) => span === served)).toMatchObject({ kind: "serve", start });
  });
});

function buildYaml(step: string, { fields = "{ app: [v1, v2] }", more = "", arrivals = "poisson 100/s" } = {}): string {
  return `name: Fields
duration: 20 s
sources:
  users: { arrivals: ${arrivals}, calls: shop, population: [{ clients: 1000, fields: ${fields} }] }
services:
  shop: { instances: 1, concurrency: 9, steps: [${step}] }
  worker: { instances: 1, concurrency: 9, steps: [{ call: audit, when: { app: v2 } }] }
  audit: { instances: 1, concurrency: 9, steps: [{ work: 1 ms }] }
${more}`;
}

describe("the parser", () => {
  const work = "{ work: 1 ms }";
  const incident = (text: string): string => `incidents: [{ ${text}, at: 1 s, for: 1 s }]`;

  it("keeps names and values as text", () => {
    const yaml = buildYaml(work, { fields: `{ app: v2, "<a b>": [1.10, "x, y", true] }` });
    expect(readServiceGraph(yaml, "graph.yaml").sources["users"]!.population![0]!.fields["<a b>"]).toEqual([
      "1.10",
      "x, y",
      "true",
    ]);
  });

  it.each([
    [buildYaml("{ work: 1 ms, when: { ap: v1 } }"), /graph\.yaml:6:.*when\.ap: No client has a field "ap"\..*app/],
    [buildYaml("{ work: 1 ms, when: { app: [v1, v9] } }"), /No client's app is ever "v9"/],
    [buildYaml("{ work: 1 ms, when: {} }"), /got an empty map/],
    [buildYaml(work, { fields: "{ app: { v1: 50%, v2: 20% } }" }), /graph\.yaml:4:.*fields\.app/],
    [buildYaml(work, { fields: "{ app: v2, __proto__: x }" }), /"__proto__" is a reserved name/],
    [buildYaml(work, { more: incident("set-field: os, value: x, source: users") }), /No client has a field "os"/],
    [
      buildYaml(work, {
        arrivals: "closed 5 users thinking 1 s",
        more: incident("traffic: users, factor: 2, when: { app: v1 }"),
      }),
      /traffic can't change for only some clients/,
    ],
  ])("rejects a condition or field that can't work (%#)", (yaml, message) => {
    expect(() => readServiceGraph(yaml, "graph.yaml")).toThrow(message);
  });
});
