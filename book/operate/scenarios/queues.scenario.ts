import type { AnyExperiment, Visualization } from "@fieldbook/lab";
import { choice, controlSeries, defineExperiment, integer } from "@fieldbook/lab";
import { hashPlain } from "@fieldbook/kernel";
import { smallModel } from "../../modeling/small-model.ts";

/** Normal requests per second, one server's capacity, and the autoscaler's interval in seconds. */
const baselineRate = 90;
const serverCapacity = 10;
const step = 15;
const minServers = 2;
const minute = 60 / step;

interface Disturbance {
  /** In autoscaler steps, like all times in this file. */
  readonly length: number;
  readonly from: number;
  readonly to: number;
  readonly label: string;
  /** Requests per second during the event, and the fraction the database serves. */
  readonly requestRate: number;
  readonly servedFraction: number;
}

interface Autoscaler {
  /** What it measures. The default is CPU. */
  readonly signal?: "cpu" | "threads" | "requests";
  /** Target utilization, in percent. */
  readonly target: number;
  /** Server startup time and the scale-down stabilization window, in minutes. */
  readonly start: number;
  readonly hold: number;
}

interface Sample {
  readonly asked: number;
  readonly answered: number;
  readonly servers: number;
}

/** The Kubernetes HorizontalPodAutoscaler algorithm: servers × current utilization / target utilization. */
function autoscale(disturbance: Disturbance, { signal = "cpu", target, start, hold }: Autoscaler): readonly Sample[] {
  let ready = Math.ceil(baselineRate / serverCapacity / (target / 100));
  let starting: { readonly count: number; readonly at: number }[] = [];
  const desired: number[] = Array.from({ length: Math.max(1, hold * minute) }, () => ready);
  return Array.from({ length: disturbance.length }, (_, now) => {
    for (const { count, at } of starting) if (at === now) ready += count;
    starting = starting.filter(({ at }) => at > now);
    const isActive = now >= disturbance.from && now < disturbance.to;
    const offered = isActive ? disturbance.requestRate : baselineRate;
    // A request that times out waiting for the database uses no CPU.
    const work = offered * (isActive ? disturbance.servedFraction : 1);
    const served = Math.min(work, ready * serverCapacity);
    const sample = { asked: offered, answered: served, servers: ready };

    const total = ready + starting.reduce((sum, { count }) => sum + count, 0);
    // The slower the database, the longer each request holds its thread.
    const threads = Math.min(offered / (isActive ? disturbance.servedFraction : 1), ready * serverCapacity);
    const measured = { cpu: served, threads, requests: offered }[signal];
    const ratio = measured / (ready * serverCapacity) / (target / 100);
    desired.push(Math.abs(ratio - 1) <= 0.1 ? total : Math.max(minServers, Math.ceil(ready * ratio - 1e-9)));
    desired.shift();
    const latest = desired.at(-1)!;
    if (latest > total) starting.push({ count: latest - total, at: now + 1 + start * minute });
    else if (starting.length === 0) ready = Math.min(ready, Math.max(...desired));
    return sample;
  });
}

/** The minutes after `since` in which some requests failed, and the percentage that failed during them. */
function measureShortfall(samples: readonly Sample[], since: number): { readonly late: number; readonly lost: number } {
  const after = samples.slice(since);
  const overloaded = after.filter(({ asked: offered, answered: served }) => served < offered - 0.001);
  const sum = (key: "asked" | "answered"): number => overloaded.reduce((total, sample) => total + sample[key], 0);
  return {
    late: overloaded.length / minute,
    lost: overloaded.length === 0 ? 0 : 100 * (1 - sum("answered") / sum("asked")),
  };
}

interface ChartInput {
  readonly disturbance: Disturbance;
  readonly samples: readonly Sample[];
  readonly baseline?: { readonly name: string; readonly samples: readonly Sample[] } | undefined;
  readonly description: string;
}

function buildAutoscalerChart({ disturbance, samples, baseline, description }: ChartInput): Visualization {
  const buildPanel = (title: string, unit: string, key: "answered" | "servers"): Panel => ({
    title,
    unit,
    series: [
      ...(key === "answered"
        ? [{ label: "requests", role: "reference" as const, values: samples.map(({ asked: offered }) => offered) }]
        : []),
      ...controlSeries(baseline, (control) => ({ values: control.samples.map((sample) => sample[key]) })),
      { label: title.toLowerCase(), role: "run", values: samples.map((sample) => sample[key]) },
    ],
  });
  return {
    kind: "time-series",
    x: samples.map((_, index) => index * step),
    panels: [buildPanel("Responses", "/s", "answered"), buildPanel("Servers", "", "servers")],
    spans: [{ from: disturbance.from * step, to: disturbance.to * step, label: disturbance.label }],
    description,
  };
}
type Panel = Extract<Visualization, { kind: "time-series" }>["panels"][number];

const startMinutes = integer(
  "server startup time",
  { unit: "min", min: 0, max: 15, default: 3 },
  "Time to provision, start, and warm up a new server.",
);

const createDatabaseSlowdown = (slowMinutes: number): Disturbance => ({
  length: (slowMinutes + 50) * minute,
  from: 10 * minute,
  to: (10 + slowMinutes) * minute,
  label: "database slow",
  requestRate: baselineRate,
  servedFraction: 0.1,
});

/** CPUs look idle because every request is waiting. */
export const scaledDown: AnyExperiment = defineExperiment({
  id: "scaled-down-while-waiting",
  title: "Autoscaling with a slow database",
  summary:
    "90 requests per second keep 15 web servers at 60% utilization. The database slows down, and nine out of ten requests time out waiting for it. The autoscaler scales on CPU, using the Kubernetes algorithm.",
  leavesOut: "Clients don't retry, and an overloaded server still serves as much as it can.",
  parameters: {
    hold: integer(
      "scale-down delay",
      { unit: "min", min: 0, max: 60, step: 5, default: 5 },
      "How long demand must stay low before servers are removed. The Kubernetes default is five minutes, and the maximum is an hour.",
    ),
    slow: integer("slowdown duration", { unit: "min", min: 1, max: 45, default: 20 }, "How long the database is slow."),
    start: startMinutes,
  },
  properties: { returns: { description: "The site recovers along with the database." } },
  metrics: {
    servers: { label: "remaining servers", unit: "", digits: 0 },
    late: { label: "downtime after the database recovers", unit: "min", digits: 0 },
  },
  run({ hold, slow: slowMinutes, start }) {
    const disturbance = createDatabaseSlowdown(slowMinutes);
    const samples = autoscale(disturbance, { target: 60, start, hold });
    const { late } = measureShortfall(samples, disturbance.to);
    const servers = Math.min(...samples.map((sample) => sample.servers));
    const message = `${servers} servers are left, and the site stays down for ${late.toFixed(0)} minutes after the database recovers.`;
    const hashToHex = (value: unknown): string => (hashPlain(value) >>> 0).toString(16).padStart(8, "0");
    return {
      verdicts: { returns: { verdict: late < 1 ? "holds" : "violated", message } },
      metrics: { servers, late },
      traceHash: hashToHex(samples) + hashToHex([servers, late]),
      events: samples.length,
    };
  },
  picture({ hold, slow: slowMinutes, start }, _seed, baseline) {
    const disturbance = createDatabaseSlowdown(slowMinutes);
    const samples = autoscale(disturbance, { target: 60, start, hold });
    const control = baseline && {
      name: baseline.name,
      samples: autoscale(disturbance, { target: 60, start: baseline.values.start, hold: baseline.values.hold }),
    };
    const description = `The site stays down for ${measureShortfall(samples, disturbance.to).late.toFixed(0)} minutes after the database recovers.`;
    return buildAutoscalerChart({ disturbance, samples, baseline: control, description });
  },
});

const connectionsPerServer = 10;

/** Threads look busy because every request is waiting. */
export const scaledUp: AnyExperiment = smallModel({
  id: "scaled-up-while-waiting",
  title: "Three autoscaling signals and a slow database",
  summary:
    "90 requests per second keep 15 web servers at 60% of their CPU and their threads. For 20 minutes, the database is slow, so each request holds its thread longer. Each server opens ten database connections.",
  leavesOut: "Every requested server is available, clients don't retry, and more connections don't slow the database.",
  parameters: {
    signal: choice(
      "autoscaling signal",
      { threads: "busy threads", cpu: "CPU", requests: "requests per second" },
      "threads",
      "The target is 60% of what a server can handle.",
    ),
    slower: integer("database slowdown", { unit: "×", min: 1, max: 20, default: 10 }, ""),
    start: startMinutes,
  },
  metrics: {
    servers: { label: "servers when the database recovers", unit: "", digits: 0 },
    connections: { label: "database connections", unit: "", digits: 0 },
  },
  chart: { metric: "servers", parameter: "slower", at: [1, 2, 4, 6, 8, 10] },
  measure({ signal, slower, start }) {
    const slowdown = { ...createDatabaseSlowdown(20), servedFraction: 1 / slower };
    const { servers } = autoscale(slowdown, { signal, target: 60, start, hold: 5 })[slowdown.to - 1]!;
    return { servers, connections: servers * connectionsPerServer };
  },
});

/** Requests lost while the autoscaler catches up. */
export const trafficSpike: AnyExperiment = smallModel({
  id: "sharp-rise",
  title: "A sudden traffic spike",
  summary:
    "Traffic jumps from 90 requests per second and stays high for an hour. An autoscaler checks every 15 seconds and adds servers using the Kubernetes algorithm.",
  leavesOut: "Every requested server is available, and clients don't retry.",
  parameters: {
    target: integer("normal CPU utilization", { unit: "%", min: 20, max: 95, step: 5, default: 60 }, ""),
    more: integer("traffic after the spike", { unit: "% of normal", min: 100, max: 400, step: 10, default: 200 }, ""),
    start: startMinutes,
  },
  metrics: {
    late: { label: "time until all requests are served again", unit: "min", digits: 0 },
    lost: { label: "failed requests until then", unit: "%", digits: 0 },
  },
  chart: { metric: "late", parameter: "target", at: [30, 40, 50, 60, 70, 80, 90] },
  measure({ target, more: spikePercent, start }) {
    const spike = {
      length: 70 * minute,
      from: minute,
      to: 70 * minute,
      label: "",
      requestRate: (baselineRate * spikePercent) / 100,
    };
    return measureShortfall(autoscale({ ...spike, servedFraction: 1 }, { target, start, hold: 5 }), minute);
  },
});

/** The probability of waiting with `servers` servers and the given offered load (Erlang C). */
function erlangC(servers: number, offeredLoad: number): number {
  let blocked = 1;
  for (let server = 1; server <= servers; server += 1)
    blocked = (offeredLoad * blocked) / (server + offeredLoad * blocked);
  return (servers * blocked) / (servers - offeredLoad * (1 - blocked));
}

/** The number of spare servers needed on top of the busy ones. */
export const spareServers: AnyExperiment = smallModel({
  id: "spare-servers",
  title: "Spare servers",
  summary: "Requests arrive at random. How many spare servers does it take for requests to rarely wait?",
  leavesOut: "All servers share one queue. Nothing fails, and the load is constant.",
  parameters: {
    busy: integer(
      "busy servers on average",
      { min: 1, max: 2_000, default: 1_000 },
      "Requests per second × seconds per request.",
    ),
    waiting: integer("requests allowed to wait", { unit: "%", min: 1, max: 50, default: 1 }, ""),
  },
  metrics: { spare: { label: "spare servers", unit: "", digits: 0 } },
  chart: { metric: "spare", parameter: "busy", at: [1, 10, 50, 100, 250, 500, 1_000] },
  measure({ busy, waiting }) {
    let servers = busy + 1;
    while (erlangC(servers, busy) > waiting / 100) servers += 1;
    return { spare: servers - busy };
  },
});
