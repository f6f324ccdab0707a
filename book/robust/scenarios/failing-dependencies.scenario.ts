import type { AnyExperiment, Visualization } from "@fieldbook/lab";
import { controlSeries, decimal, defineExperiment, flag, integer } from "@fieldbook/lab";
import { milliseconds, seconds } from "@fieldbook/kernel";
import type { GraphRun, ServiceGraph } from "@fieldbook/load";
import { simulateGraph } from "@fieldbook/load";

/** Service graphs for the timeouts chapter: an optional dependency that hangs, and a store with failed shards. */

const rate = 100;
const slice = seconds(1);

/** Successful responses in each second of the run. */
const getSuccessSeries = (run: GraphRun): readonly number[] => [...run.sources["users"]!.series.successes];

/** The percentage of requests that succeeded between two times, given in seconds. */
function computeSuccessRate(run: GraphRun, from: number, to: number): number {
  const { successes, requests } = run.sources["users"]!.series;
  const sum = (values: Readonly<Float64Array>): number =>
    values.slice(from, to).reduce((total, value) => total + value, 0);
  return Math.min(100, (sum(successes) / sum(requests)) * 100);
}

interface ChartInput {
  readonly run: GraphRun;
  readonly baseline?: { readonly run: GraphRun; readonly name: string } | undefined;
  readonly span: { readonly from: number; readonly to: number; readonly label: string };
  readonly description: string;
}

const buildSuccessChart = ({ run, baseline, span, description }: ChartInput): Visualization => ({
  kind: "time-series",
  x: getSuccessSeries(run).map((_, second) => second),
  panels: [
    {
      title: "Responses",
      unit: "/s",
      series: [
        { label: "requests", role: "reference", values: getSuccessSeries(run).map(() => rate) },
        ...controlSeries(baseline, (control) => ({ values: getSuccessSeries(control.run) })),
        { label: "successful", role: "run", values: getSuccessSeries(run) },
      ],
    },
  ],
  spans: [span],
  description,
});

const hang = { from: 20, to: 80, label: "recommendations hang" } as const;

const buildShopGraph = (timeout: number): ServiceGraph => ({
  name: "A shop with recommendations",
  duration: seconds(hang.to),
  sources: {
    users: { arrivals: { kind: "poisson", rate }, calls: { to: "shop", timeout: seconds(2) } },
  },
  services: {
    shop: {
      instances: 4,
      concurrency: 16,
      queue: { bound: 50 },
      steps: [
        { kind: "work", time: { kind: "exponential", mean: milliseconds(10) } },
        { kind: "call", call: { to: "recommendations", timeout: seconds(timeout), optional: true } },
      ],
    },
    recommendations: {
      instances: 2,
      concurrency: 1_000,
      steps: [{ kind: "work", time: { kind: "exponential", mean: milliseconds(10) } }],
    },
  },
  incidents: [
    {
      kind: "slow",
      service: "recommendations",
      factor: 10_000,
      at: seconds(hang.from),
      until: seconds(hang.to),
      description: hang.label,
    },
  ],
});

/** A shop that could do without recommendations. */
export const hungRecommendations: AnyExperiment = defineExperiment({
  id: "hanging-extra",
  title: "An optional dependency that hangs",
  summary:
    "A shop serves 100 requests per second. For each one, it calls a recommendation service and continues without recommendations after a timeout. That service hangs for a minute.",
  leavesOut: "The shop has four servers with 16 threads each. Users time out after two seconds and don't retry.",
  parameters: {
    timeout: decimal(
      "recommendation timeout",
      { unit: "s", min: 0.05, max: 30, step: 0.05, default: 30 },
      "How long the shop waits for recommendations.",
    ),
  },
  properties: { serves: { description: "At least 95% of shoppers get a response while recommendations hang." } },
  metrics: { served: { label: "shoppers served while recommendations hang", unit: "%", digits: 0 } },
  graph: ({ timeout }) => buildShopGraph(timeout),
  run({ timeout }, seed) {
    const run = simulateGraph(buildShopGraph(timeout), seed, { slice });
    const served = computeSuccessRate(run, hang.from, hang.to);
    const message = `${served.toFixed(0)}% of shoppers get a response while recommendations hang.`;
    return {
      verdicts: { serves: { verdict: served >= 95 ? "holds" : "violated", message } },
      metrics: { served },
      traceHash: run.traceHash,
      events: run.handledEvents,
    };
  },
  picture({ timeout }, seed, baseline) {
    const run = simulateGraph(buildShopGraph(timeout), seed, { slice });
    const control = baseline && {
      run: simulateGraph(buildShopGraph(baseline.values.timeout), seed, { slice }),
      name: baseline.name,
    };
    const served = computeSuccessRate(run, hang.from, hang.to).toFixed(0);
    return buildSuccessChart({
      run,
      baseline: control,
      span: hang,
      description: `${served}% of shoppers get a response while recommendations hang.`,
    });
  },
});

const failure = { from: 10, to: 60, label: "shards fail" } as const;

const buildStoreGraph = ({ failing: failedShards, breaker }: { failing: number; breaker: boolean }): ServiceGraph => ({
  name: "A store with ten shards",
  duration: seconds(failure.to),
  sources: {
    users: { arrivals: { kind: "poisson", rate }, calls: { to: "shop" } },
  },
  services: {
    shop: {
      instances: 1,
      concurrency: 1_000,
      steps: [
        {
          kind: "call",
          call: {
            to: "store",
            balance: { kind: "random" },
            ...(breaker
              ? { breaker: { failureShare: 0.5, minimum: 20, window: seconds(10), openFor: seconds(5) } }
              : {}),
          },
        },
      ],
    },
    store: {
      instances: 10,
      concurrency: 8,
      steps: [{ kind: "work", time: { kind: "exponential", mean: milliseconds(10) } }],
    },
  },
  incidents:
    failedShards === 0
      ? []
      : [
          {
            kind: "errors",
            service: "store",
            share: 1,
            instances: failedShards,
            at: seconds(failure.from),
            until: seconds(failure.to),
            description: failure.label,
          },
        ],
});

/** One circuit breaker in front of a sharded store. */
export const breakerOverShards: AnyExperiment = defineExperiment({
  id: "breaker-and-parts",
  title: "One circuit breaker for ten shards",
  summary:
    "A store splits its customers across ten shards, some of which fail. One circuit breaker covers all calls to the store.",
  leavesOut:
    "Failed shards return errors immediately. If they hung instead, a breaker would also protect the caller's threads.",
  parameters: {
    failing: integer("failed shards", { min: 0, max: 10, default: 6 }, "Out of ten."),
    breaker: flag("circuit breaker", true, "Opens for 5 s when half the calls in the last 10 s have failed."),
  },
  metrics: { served: { label: "customers served", unit: "%", digits: 0 } },
  graph: buildStoreGraph,
  run(values, seed) {
    const run = simulateGraph(buildStoreGraph(values), seed, { slice });
    const served = computeSuccessRate(run, failure.from, failure.to);
    return { verdicts: {}, metrics: { served }, traceHash: run.traceHash, events: run.handledEvents };
  },
  picture(values, seed, baseline) {
    const run = simulateGraph(buildStoreGraph(values), seed, { slice });
    const control = baseline && {
      run: simulateGraph(buildStoreGraph(baseline.values), seed, { slice }),
      name: baseline.name,
    };
    const served = computeSuccessRate(run, failure.from, failure.to).toFixed(0);
    return buildSuccessChart({
      run,
      baseline: control,
      span: failure,
      description: `${served}% of customers are served.`,
    });
  },
});
