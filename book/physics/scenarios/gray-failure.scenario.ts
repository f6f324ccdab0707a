import type { AnyExperiment, RunResult, ValuesOf } from "@fieldbook/lab";
import { choice, controlSeries, defineExperiment, integer } from "@fieldbook/lab";
import { toAttemptEvent } from "@fieldbook/lab/internal";
import type { Recorder } from "@fieldbook/lab/internal";
import { keyedRandom, milliseconds, RunningHash, seconds } from "@fieldbook/kernel";
import type { GraphRun, ServiceGraph } from "@fieldbook/load";
import { simulateGraph } from "@fieldbook/load";

const ppmPerPercent = 10_000;

const checkParameters = {
  fails: integer("failed requests", { unit: "%", default: 10, min: 2, max: 100 }, "On the faulty server."),
  watches: choice(
    "removed after",
    { checks: "three consecutive failed health checks", errors: "five errors in the last 100 requests" },
    "checks",
    "Kubernetes defaults to a check every 10 s and three consecutive failures.",
  ),
  requests: integer("user requests", { unit: "/s", default: 50, min: 1, max: 500 }, "Sent to this server."),
} as const;
type CheckValues = ValuesOf<typeof checkParameters>;

const checkInterval = 10;
const unhealthyThreshold = 3;
const window = 100;
const errorThreshold = 5;

/** Returns the number of requests or checks until the rule marks the server unhealthy. */
function countAttemptsUntilEjected({ fails: errorPercent, watches: rule }: CheckValues, seed: number): number {
  const draws = keyedRandom(seed).series(1, 0);
  const isFailure = (k: number): boolean => draws.chance(errorPercent * ppmPerPercent, k);
  if (rule === "checks") {
    let streak = 0;
    for (let k = 0; ; k += 1) {
      streak = isFailure(k) ? streak + 1 : 0;
      if (streak === unhealthyThreshold) return k + 1;
    }
  }
  let errors = 0;
  for (let k = 0; ; k += 1) {
    if (isFailure(k)) errors += 1;
    if (k >= window && isFailure(k - window)) errors -= 1;
    if (errors === errorThreshold) return k + 1;
  }
}

/** Compares how quickly health checks and user errors detect a gray failure. */
export const grayFailure: AnyExperiment = defineExperiment({
  id: "half-sick",
  title: "A server that fails intermittently",
  summary:
    "One server fails a percentage of all requests, including health checks. It stays in service until a rule " +
    "removes it.",
  leavesOut:
    "Failures are independent. A removed server would return as soon as a check passes, which isn’t counted here.",
  parameters: checkParameters,
  metrics: {
    minutes: { label: "time to removal", unit: "min", digits: 0 },
    failed: { label: "failed requests before removal", unit: "", digits: 0 },
  },
  run(values, seed) {
    const attempts = countAttemptsUntilEjected(values, seed);
    const time = values.watches === "checks" ? attempts * checkInterval : attempts / values.requests;
    const hash = new RunningHash();
    hash.add(attempts);
    return {
      verdicts: {},
      metrics: { minutes: time / 60, failed: (time * values.requests * values.fails) / 100 },
      traceHash: hash.digest(),
      events: attempts,
    };
  },
  picture(values) {
    const points = Array.from({ length: 49 }, (_, index) => {
      const errorFraction = (index + 2) / 100;
      const streak = errorFraction ** unhealthyThreshold;
      return { x: index + 2, y: ((1 - streak) / (streak * (1 - errorFraction))) * (checkInterval / 60) };
    });
    return {
      kind: "curve",
      title: "How long health checks leave a faulty server in service",
      x: { label: "failed requests", unit: "%" },
      y: { label: "mean time", unit: "min", scale: "logarithmic" },
      series: [{ label: "three in a row", role: "reference", points }],
      here: values.fails,
      description: "The lower the error rate, the longer it takes for three consecutive checks to fail.",
    };
  },
});

const blackHoleParameters = {
  balance: choice(
    "load balancing",
    { "least-requests": "least requests", "round-robin": "round robin" },
    "least-requests",
    "How the load balancer picks one of the ten servers.",
  ),
  answers: integer(
    "broken server’s response time",
    { unit: "ms", default: 2, min: 1, max: 200 },
    "It returns an error for every request.",
  ),
  rate: integer(
    "load",
    { unit: "requests/s", default: 500, min: 20, max: 1_000, step: 20 },
    "The total for all ten servers.",
  ),
} as const;
type BlackHoleValues = ValuesOf<typeof blackHoleParameters>;

const breaksAt = 5;
const duration = 17;
const normalLatency = 100;

const buildGraph = ({ balance, answers: errorLatency, rate }: BlackHoleValues): ServiceGraph => ({
  name: "A server that fails fast",
  duration: seconds(duration),
  warmUp: seconds(breaksAt + 1),
  sources: {
    users: {
      arrivals: { kind: "poisson", rate },
      calls: { to: "shop", balance: { kind: balance as "round-robin" } },
    },
  },
  services: {
    shop: {
      instances: 10,
      concurrency: 100,
      steps: [{ kind: "work", time: { kind: "exponential", mean: milliseconds(normalLatency) } }],
    },
  },
  incidents: [
    { kind: "errors", service: "shop", share: 1, instances: 1, at: seconds(breaksAt), until: seconds(duration) },
    {
      kind: "slow",
      service: "shop",
      factor: errorLatency / normalLatency,
      instances: 1,
      at: seconds(breaksAt),
      until: seconds(duration),
    },
  ],
});

/** The percentage of user requests that have failed since the server broke. */
const computeErrorRate = (run: GraphRun): number => {
  const { requests, successes } = run.sources["users"]!.totals;
  return 100 * (1 - successes / requests);
};

function runBlackHole(values: BlackHoleValues, seed: number, record?: Recorder): RunResult {
  record?.({ kind: "mark", at: breaksAt * 1_000, name: "broken", of: "0", label: `fails in ${values.answers} ms` });
  record?.({ kind: "mark", at: (breaksAt + 1) * 1_000, name: "measuring" });
  const run = simulateGraph(
    buildGraph(values),
    seed,
    record && { onServed: (attempt) => record(toAttemptEvent(attempt)) },
  );
  return {
    verdicts: {},
    metrics: { failed: computeErrorRate(run) },
    traceHash: run.traceHash,
    events: run.handledEvents,
  };
}

/** One server out of ten returns errors, and does so faster than the others return results. */
export const blackHole: AnyExperiment = defineExperiment({
  id: "black-hole",
  title: "A server that fails fast",
  summary:
    "Ten servers share the load, 500 requests per second by default, and each request takes 100 ms. After 5 s, " +
    "one server starts returning an immediate error for every request.",
  leavesOut: "No one removes the broken server, and users don’t retry.",
  parameters: blackHoleParameters,
  metrics: { failed: { label: "failed requests", unit: "%", digits: 0 } },
  graph: buildGraph,
  run: (values, seed) => runBlackHole(values, seed),
  record: runBlackHole,
  picture(values, seed, comparison) {
    const run = simulateGraph(buildGraph(values), seed);
    const getFailureSeries = (graphRun: GraphRun) => [...graphRun.sources["users"]!.series.failures];
    return {
      kind: "time-series",
      x: getFailureSeries(run).map((_, index) => (index * duration) / getFailureSeries(run).length),
      panels: [
        {
          title: "Failed requests",
          unit: "/s",
          series: [
            ...controlSeries(comparison, (control) => ({
              values: getFailureSeries(simulateGraph(buildGraph(control.values), seed)),
            })),
            { label: "failed", role: "run", values: getFailureSeries(run) },
          ],
        },
      ],
      spans: [{ from: breaksAt, to: duration, label: "one server is broken" }],
      description: `${computeErrorRate(run).toFixed(0)}% of all requests fail.`,
    };
  },
});
