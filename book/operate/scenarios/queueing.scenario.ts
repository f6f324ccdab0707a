import { milliseconds, seconds } from "@fieldbook/kernel";
import type { DurationDistribution, GraphRun, ServiceGraph } from "@fieldbook/load";
import { choice, decimal, defineGraphExperiment, flag, integer, threeDigits } from "@fieldbook/lab";
import { markOnce, toAttemptEvent } from "@fieldbook/lab/internal";

/** The mean service time for every experiment in this file. */
const serviceMs = 10;
const serviceTime = milliseconds(serviceMs);

const leavesOut =
  "Requests are independent of each other and of the load. Clients never time out, nothing fails, and there's no network delay.";

const loadParameter = decimal(
  "offered load",
  { unit: "%", min: 5, max: 120, step: 5, default: 80 },
  "Request rate as a percentage of the servers' capacity. Above 100%, the queue grows without bound.",
);

const runLength = integer(
  "run length",
  { unit: "s", min: 20, max: 2_000, step: 20, default: 200 },
  "Simulated time. The first tenth is excluded from the results.",
);

const exponential: DurationDistribution = { kind: "exponential", mean: serviceTime };

interface StationOptions {
  readonly name: string;
  readonly servers: number;
  readonly instances?: number;
  readonly load: number;
  readonly runSeconds: number;
  /** The parts of one request's work, in order. */
  readonly work: DurationDistribution | readonly DurationDistribution[];
}

/** One service at a given percentage of its capacity. */
function buildStationGraph({ name, servers, instances = 1, load, runSeconds, work }: StationOptions): ServiceGraph {
  const capacity = (servers * instances * 1_000) / serviceMs;
  return {
    name,
    duration: seconds(runSeconds),
    warmUp: seconds(runSeconds / 10),
    sources: {
      customers: {
        arrivals: { kind: "poisson", rate: (capacity * load) / 100 },
        calls: { to: "service", balance: { kind: "random" } },
      },
    },
    services: {
      service: { instances, concurrency: servers, steps: [work].flat().map((time) => ({ kind: "work", time })) },
    },
  };
}

/** Splits the service time into an exponential part, whose mean is `percent` of it, and a constant rest. */
function splitWork(percent: number): DurationDistribution[] {
  const mean = (serviceTime * percent) / 100;
  return [
    ...(percent > 0 ? [{ kind: "exponential", mean } as const] : []),
    ...(percent < 100 ? [{ kind: "constant", value: serviceTime - mean } as const] : []),
  ];
}

const computeMeanWait = (run: GraphRun): number => run.services["service"]!.means.wait / serviceTime;

const wait = { label: "wait", unit: "service times", digits: 2 } as const;

const describeWait = (run: GraphRun): string => {
  const { means } = run.services["service"]!;
  const warning = run.warnings.length === 0 ? "" : " There's no steady state: the wait keeps growing.";
  return `Requests wait ${threeDigits(computeMeanWait(run))} service times on average, and utilization is ${(means.utilisation * 100).toFixed(1)}%.${warning}`;
};

/** Wait time as a function of load. */
export const utilizationKnee = defineGraphExperiment({
  id: "utilisation-knee",
  title: "The utilization knee",
  summary: `Requests arrive at random at one server, which takes ${serviceMs} ms per request on average, exponentially distributed by default.`,
  leavesOut,
  parameters: {
    load: loadParameter,
    seconds: runLength,
    variation: integer(
      "variation in service time",
      { unit: "%", min: 0, max: 100, step: 25, default: 100 },
      "The standard deviation as a percentage of the mean. At 0%, every request takes the same time.",
    ),
  },
  metrics: { wait },
  graph: ({ load, seconds: runSeconds, variation }) =>
    buildStationGraph({ name: "One server", servers: 1, load, runSeconds, work: splitWork(variation) }),
  findings: (_, run) => ({ metrics: { wait: computeMeanWait(run) }, description: describeWait(run) }),
  record({ seconds: runSeconds }, simulate, record) {
    const mark = markOnce(record);
    let hasBacklog = false;
    return simulate({
      onServed(attempt) {
        const event = toAttemptEvent(attempt);
        const { at, start = at } = event;
        record(event);
        if (attempt.arrivedAt < seconds(runSeconds / 10)) return;
        hasBacklog ||= start - at > 3 * serviceMs;
        if (hasBacklog) mark(start === at ? "idle" : "clump", at);
        if (start - at > 15 * serviceMs) mark("backlog", start);
      },
    });
  },
});

/** Compares a shared queue with a queue per server. */
export const pooling = defineGraphExperiment({
  id: "pooling",
  title: "One queue or many",
  summary: "The same servers either share one queue or each have their own, with requests assigned at random.",
  leavesOut: `${leavesOut} Separate queues have advantages that aren't shown: they need less coordination, and failures stay local.`,
  parameters: {
    servers: integer("servers", { min: 1, max: 50, default: 10 }, "Total number of servers."),
    pooled: flag("shared queue", true, "Off: each server has its own queue."),
    load: loadParameter,
    seconds: runLength,
  },
  metrics: { wait: { ...wait, digits: 4 } },
  graph: ({ servers, pooled, load, seconds: runSeconds }) =>
    pooled
      ? buildStationGraph({ name: "One queue", servers, load, runSeconds, work: exponential })
      : buildStationGraph({
          name: "Separate queues",
          servers: 1,
          instances: servers,
          load,
          runSeconds,
          work: exponential,
        }),
  findings: (_, run) => ({ metrics: { wait: computeMeanWait(run) }, description: describeWait(run) }),
});

const serviceTimes = {
  constant: { kind: "constant", value: serviceTime },
  erlang: { kind: "erlang", mean: serviceTime, stages: 4 },
  exponential,
  // Balanced means: each branch accounts for half the work. The squared coefficient of variation is 4.
  hyperexponential: {
    kind: "hyperexponential",
    means: [Math.round(serviceTime / 1.774_596_669), Math.round(serviceTime / 0.225_403_331)],
    shares: [0.887_298_334_6, 0.112_701_665_4],
  },
} as const satisfies Record<string, DurationDistribution>;

/** The same mean service time with different distributions. */
export const varianceTax = defineGraphExperiment({
  id: "variance-tax",
  title: "The cost of variance",
  summary:
    "One server with different service time distributions. The mean service time and the load are the same in every case.",
  leavesOut,
  parameters: {
    work: choice(
      "service time",
      {
        constant: "constant",
        erlang: "low variance (1/4)",
        exponential: "exponential (1)",
        hyperexponential: "high variance (4)",
      },
      "exponential",
      "The service time distribution. The number in parentheses is the variance divided by the squared mean.",
    ),
    load: loadParameter,
    seconds: runLength,
  },
  metrics: { wait },
  graph: ({ work, load, seconds: runSeconds }) =>
    buildStationGraph({ name: "One server", servers: 1, load, runSeconds, work: serviceTimes[work] }),
  findings: (_, run) => ({ metrics: { wait: computeMeanWait(run) }, description: describeWait(run) }),
});

/** Checks L = λW using three independent measurements. */
export const littlesLaw = defineGraphExperiment({
  id: "littles-law",
  title: "Checking Little's law",
  summary:
    "For one server, the mean number of requests in the system, the arrival rate, and the mean response time are measured independently. The run either continues until the queue drains or stops early.",
  leavesOut,
  parameters: {
    load: { ...loadParameter, default: 130, max: 200 },
    drained: flag(
      "run until all requests are done",
      true,
      "Off: the run stops while requests are still in flight, and their time isn't counted.",
    ),
    requests: integer(
      "requests",
      { min: 10, max: 5_000, step: 10, default: 500 },
      "Total number of requests, evenly spaced.",
    ),
  },
  properties: {
    identity: {
      description:
        "L = λW: the mean number in the system equals the arrival rate times the mean response time, to one part in 10⁹.",
    },
  },
  metrics: { ratio: { label: "L / (λW)", unit: "", digits: 3 } },
  graph: ({ load, drained, requests }) => {
    const gap = (serviceTime * 100) / load;
    const times = Array.from({ length: requests }, (_, index) => Math.round(gap * index));
    // Long enough for every request to finish, even if each takes many times its mean.
    const until = drained ? times.at(-1)! + requests * serviceTime * 3 + seconds(2) : times.at(-1)! + 1;
    return {
      name: "Little's law",
      duration: until,
      sources: { customers: { arrivals: { kind: "trace", times }, calls: { to: "service" } } },
      services: { service: { instances: 1, concurrency: 1, steps: [{ kind: "work", time: exponential }] } },
    };
  },
  findings: (_, run) => {
    const { means, totals } = run.services["service"]!;
    const rate = totals.successes / run.duration;
    const ratio = means.inside / (rate * means.sojourn);
    const holds = Math.abs(ratio - 1) < 1e-9;
    const summary = `L is ${threeDigits(means.inside)}, λW is ${threeDigits(rate * means.sojourn)}; ${totals.requests - totals.successes} were still in progress at the end.`;
    return {
      verdicts: { identity: { verdict: holds ? "holds" : "violated", message: summary } },
      metrics: { ratio },
      description: summary,
    };
  },
});
