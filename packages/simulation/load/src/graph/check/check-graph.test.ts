import { seconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { readServiceGraph } from "../../declare/read-service-graph.ts";
import type { ServiceGraph, Step } from "../declaration.ts";
import { makeGraph, work } from "../graph.fixture.ts";
import { simulateGraph } from "../simulate-graph.ts";
import { checkGraph } from "./check-graph.ts";

const listMessages = (graph: ServiceGraph): readonly string[] =>
  checkGraph(graph).map(({ path, message, hint }) => `${path}: ${message} ${hint}`);

const callTo = (to: string): Step => ({ kind: "call", call: { to } });

/** Builds the kind of invalid graph that untyped input could contain. */
const untyped = (kind: string): never => ({ kind }) as never;

describe("a valid graph", () => {
  it("can have more load than capacity", () => {
    expect(listMessages(makeGraph({}, { users: { arrivals: { kind: "poisson", rate: 1_000 } } }))).toEqual([]);
  });

  it("can target an instance number that only an autoscaler's replacements reach", () => {
    const autoscaling = { min: 1, max: 2, target: 0.6, every: seconds(5), startUp: 0, coolDown: 0 };
    const fourth = { kind: "down", service: "shop", instance: 4, at: 0, until: seconds(1) } as const;
    expect(listMessages(makeGraph({ autoscaling }, { incidents: [fourth] }))).toEqual([]);
  });
});

describe("a graph built in TypeScript", () => {
  it("can use any names and as many calls as a large system has", () => {
    const { services, ...graph } = makeGraph({}, { users: { arrivals: { kind: "poisson", rate: 1 } } });
    const fanOut: Step = { kind: "fan-out", count: 39_800, call: { to: "cell 6" } };
    const shop = { ...services["shop"]!, steps: [fanOut] };
    expect(listMessages({ ...graph, services: { shop, "cell 6": services["shop"]! } })).toEqual([]);
  });
});

describe("an invalid graph", () => {
  const invalid: readonly (readonly [label: string, graph: ServiceGraph, path: string, message: string])[] = [
    [
      "a negative duration",
      makeGraph({}, { calls: { timeout: -5 } }),
      "sources.users.calls.timeout",
      '"-5" is negative',
    ],
    ["half a microsecond", makeGraph({}, { duration: 0.5 }), "duration", "isn't a whole number of microseconds"],
    ["a fraction above one", makeGraph({ errorShare: 1.2 }), "services.shop.errorShare", "1.2 is more than 100%"],
    [
      "a zero rate",
      makeGraph({}, { users: { arrivals: { kind: "poisson", rate: 0 } } }),
      "sources.users.arrivals.rate",
      "Use a positive rate.",
    ],
    [
      "an unknown policy",
      makeGraph({}, { calls: { balance: untyped("roundrobin") } }),
      "sources.users.calls.balance.kind",
      "Use round-robin.",
    ],
    [
      "an unknown service",
      makeGraph({ steps: [callTo("shpo")] }),
      "services.shop.steps[0].call.to",
      'no service "shpo". Use shop.',
    ],
    ["an unknown zone", makeGraph({ zones: ["a"] }, { zones: { b: {} } }), "services.shop.zones[0]", "Use b."],
    ["zero instances", makeGraph({ instances: 0 }), "services.shop.instances", "expected an integer from 1 to 100000"],
    [
      "an incident on an instance that never exists",
      makeGraph(
        { instances: 3 },
        { incidents: [{ kind: "down", service: "shop", instance: 9, at: 0, until: seconds(1) }] },
      ),
      "incidents[0].instance",
      "shop has 3 instances, so there's no instance 9. Use a number from 1 to 3.",
    ],
    ["no steps", makeGraph({ steps: [] }), "services.shop.steps", "no step"],
    [
      "fractions that don't sum to one",
      makeGraph({}, { users: { priorities: [{ priority: 0, share: 0.4 }] } }),
      "sources.users.priorities",
      "these add up to 40%",
    ],
    [
      "waves out of order",
      makeGraph({}, { rollouts: [{ service: "shop", what: "version", at: 0, waves: [0.5, 0.5, 1], bake: 0 }] }),
      "rollouts[0].waves[1]",
      "ascend",
    ],
    [
      "a last wave below 100%",
      makeGraph({}, { rollouts: [{ service: "shop", what: "version", at: 0, waves: [0.5], bake: 0 }] }),
      "rollouts[0].waves[0]",
      "Add a wave of 100%",
    ],
    [
      "an incident that ends before it begins",
      makeGraph({}, { incidents: [{ kind: "down", service: "shop", at: 5, until: 4 }] }),
      "incidents[0].until",
      "after `at`",
    ],
    [
      "more required responses than calls",
      makeGraph(
        { steps: [{ kind: "fan-out", call: { to: "leaf" }, count: 3, needed: 4 }] },
        { services: { leaf: {} } },
      ),
      "services.shop.steps[0].needed",
      "4 responses are needed, but there are only 3",
    ],
    [
      "a queue with processor sharing",
      makeGraph({ concurrency: "processor-sharing", queue: { bound: 3 } }),
      "services.shop.queue",
      "there's no queue",
    ],
    [
      "a warm-up as long as the run",
      makeGraph({}, { warmUp: seconds(100) }),
      "warmUp",
      "The warm-up is as long as the run",
    ],
    [
      "an unknown tenant",
      makeGraph({}, { users: { tenants: 3, unusualTenants: [{ tenant: 3 }] } }),
      "sources.users.unusualTenants[0].tenant",
      "numbered from 0",
    ],
    [
      "a p99 below the median",
      makeGraph({ steps: [{ kind: "work", time: { kind: "log-normal", median: 20, p99: 10 } }] }),
      "services.shop.steps[0].time.p99",
      "below the median",
    ],
  ];

  it.each(invalid)("is rejected for %s, with the location and a fix", (_, graph, path, message) => {
    const problems = listMessages(graph);
    expect(problems).toHaveLength(1);
    expect(problems[0]).toContain(`${path}: `);
    expect(problems[0]).toContain(message);
  });

  it("gets the same errors as the equivalent file", () => {
    const buildYaml = (instances: string): string =>
      `{ name: Shop, duration: 1 s, sources: { users: { arrivals: poisson 50/s, calls: shop } },
  services: { shop: { instances: ${instances}, concurrency: 1, steps: [work: 1 ms] } } }`;
    for (const instances of ["100001", "0.5"]) {
      const [problem] = listMessages(makeGraph({ instances: Number(instances) }));
      expect(() => readServiceGraph(buildYaml(instances), "shop.yaml")).toThrow(problem);
    }
  });

  it("is rejected if its calls form a cycle, and the error shows the cycle", () => {
    const services = { stock: { steps: [callTo("prices")] }, prices: { steps: [work(1), callTo("shop")] } };
    expect(listMessages(makeGraph({ steps: [callTo("stock")] }, { services }))).toEqual([
      "services.prices.steps[1].call.to: Calls form a cycle: shop → stock → prices → shop. Remove one of these calls.",
    ]);
  });

  it("reports every problem at once and doesn't run", () => {
    const graph = makeGraph({ instances: 0, errorShare: 2 });
    expect(listMessages(graph)).toHaveLength(2);
    expect(() => simulateGraph(graph, 1)).toThrow(/instances.*\n.*errorShare/);
  });
});
