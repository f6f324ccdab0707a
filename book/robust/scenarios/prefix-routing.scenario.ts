import { milliseconds, seconds } from "@fieldbook/kernel";
import type { AnyExperiment, ValuesOf } from "@fieldbook/lab";
import { flag, integer } from "@fieldbook/lab";
import type { ServiceGraph } from "@fieldbook/load";
import { simulateGraph } from "@fieldbook/load";
import { smallModel } from "../../modeling/small-model.ts";

const parameters = {
  servers: integer("servers", { min: 1, max: 16, default: 8 }, "Each caches 60 conversations."),
  sticky: flag("route by conversation", false, "Uses consistent hashing instead of the least busy server."),
} as const;

const buildGraph = ({ servers, sticky }: ValuesOf<typeof parameters>): ServiceGraph => ({
  name: "Prefix caches behind a load balancer",
  duration: seconds(480),
  warmUp: seconds(300),
  sources: {
    turns: {
      arrivals: { kind: "poisson", rate: 8 },
      keys: { count: 400, skew: 0 },
      calls: {
        to: "model",
        balance: sticky ? { kind: "consistent-hash", virtualNodes: 100 } : { kind: "least-requests" },
      },
    },
  },
  services: {
    model: {
      instances: servers,
      concurrency: 40,
      steps: [
        {
          kind: "call",
          call: { to: "prefill", cache: { capacity: 60, timeToLive: seconds(3_600), perInstance: true } },
        },
        { kind: "work", time: { kind: "exponential", mean: seconds(2) } },
      ],
    },
    // A step of the model server's own work. It's a service here so that the cache can skip it.
    prefill: {
      instances: 1,
      concurrency: 1_000,
      steps: [{ kind: "work", time: { kind: "exponential", mean: milliseconds(600) } }],
    },
  },
});

/** Conversations spread over servers that each have their own prefix cache. */
export const prefixRouting: AnyExperiment = smallModel({
  id: "prefix-routing",
  title: "Routing to prefix caches",
  summary:
    "Eight turns arrive per second, from 400 conversations. Each server caches the 60 that it served most " +
    "recently. The caches warm up for five minutes, and the next three are measured.",
  leavesOut: "New conversations, and partial hits. A server that cached any earlier turn counts as a full hit.",
  parameters,
  metrics: { hits: { label: "turns that hit the cache", unit: "%", digits: 0 } },
  chart: { metric: "hits", parameter: "servers", at: [1, 2, 4, 8, 12] },
  graph: buildGraph,
  measure(values, seed) {
    const { cacheHits, calls } = simulateGraph(buildGraph(values), seed).calls.find(({ to }) => to === "prefill")!;
    return { hits: (100 * cacheHits) / calls };
  },
});
