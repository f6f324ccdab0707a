import { capitalize } from "@fieldbook/kernel/internal";
import type { Call, FigureChange, GraphRun, RequestsRecord, ServiceGraph, Step } from "@fieldbook/load";
import { whatChanged } from "@fieldbook/load";
import { controlSeries } from "./curve-figure.ts";
import type { Series, ServiceDashboard, TimeSeriesChart } from "../visualization.ts";
import type { DiagramCall, DiagramService, HeatMapChart, ServiceGraphDiagram } from "../service-visualization.ts";

const second = 1_000_000;
/** More points than this can't be distinguished. */
const maxPoints = 200;

interface MainRun {
  readonly graph: ServiceGraph;
  readonly run: GraphRun;
  readonly description: string;
}

interface Control {
  readonly run: GraphRun;
  readonly name: string;
  readonly description: string;
}

/** Draws a service graph run: topology, utilization, time series, latencies, and changes. */
export function buildServiceDashboard(main: MainRun, control?: Control): ServiceDashboard {
  const { graph, run } = main;
  const controlSummary = control === undefined ? "" : ` ${capitalize(control.name)}: ${control.description}`;
  return {
    kind: "service",
    graph: drawTopology(graph, run),
    series: drawSeries(graph, run, control),
    latency: drawHeatMap(graph, run),
    changes: control === undefined ? undefined : { name: control.name, rows: buildChangeRows(run, control.run) },
    description: main.description + controlSummary,
  };
}

/** Formats a duration with three significant digits, such as "12.8 ms". */
export function timeText(microseconds: number): string {
  if (!Number.isFinite(microseconds)) return "–";
  if (microseconds < 1_000) return `${threeDigits(microseconds)} µs`;
  return microseconds < second ? `${threeDigits(microseconds / 1_000)} ms` : `${threeDigits(microseconds / second)} s`;
}

export function threeDigits(value: number): string {
  const size = Math.abs(value);
  return value.toFixed(size >= 100 || size === 0 ? 0 : size >= 10 ? 1 : size >= 1 ? 2 : 3);
}

const formatPercent = (fraction: number): string =>
  `${(fraction * 100).toFixed(fraction > 0.995 && fraction < 1 ? 2 : 0)}%`;

const countCompleted = ({ totals }: RequestsRecord): number =>
  totals.successes + Object.values(totals.failures).reduce((sum, count) => sum + count, 0);

function drawTopology(graph: ServiceGraph, run: GraphRun): ServiceGraphDiagram {
  const measuredSeconds = (run.duration - run.warmUp) / second;
  const sources = Object.entries(run.sources).map(([name, record]): DiagramService => ({
    id: `source ${name}`,
    label: name,
    role: "source",
    facts: [
      `${threeDigits(record.totals.requests / measuredSeconds)} requests/s`,
      `p99 ${timeText(record.totals.latency.p99)}`,
    ],
    health: getHealth(record, 0),
  }));
  const services = Object.entries(run.services).map(([name, record]): DiagramService => {
    const { instances, concurrency } = graph.services[name]!;
    const servers = concurrency === "processor-sharing" ? "shared" : `× ${concurrency}`;
    return {
      id: `service ${name}`,
      label: name,
      role: "service",
      facts: [`${instances} ${servers}`, `p99 ${timeText(record.totals.latency.p99)}`],
      utilisation: Math.min(1, record.means.utilisation),
      health: getHealth(record, record.means.utilisation),
    };
  });
  const all = [...sources, ...services];
  return {
    kind: "service-graph",
    services: all,
    calls: buildCallEdges(graph, run, measuredSeconds),
    description: describeGraph(all),
  };
}

/** A service is failing if its error rate is above 1%, and strained if its utilization is above 80%. */
function getHealth(record: RequestsRecord, utilization: number): DiagramService["health"] {
  const all = countCompleted(record);
  if (all > 0 && record.totals.successes / all < 0.99) return "failing";
  return utilization > 0.8 ? "strained" : "well";
}

const listCalls = (step: Step): readonly Call[] =>
  step.kind === "work" ? [] : "calls" in step ? step.calls : [step.call];

function buildCallEdges(graph: ServiceGraph, run: GraphRun, measuredSeconds: number): readonly DiagramCall[] {
  const formatRate = (from: string, to: string): string => {
    const attempts = run.calls.reduce(
      (sum, call) => sum + (call.from === from && call.to === to ? call.attempts : 0),
      0,
    );
    return `${threeDigits(attempts / measuredSeconds)}/s`;
  };
  const edges = new Map<string, DiagramCall>();
  const add = (kind: "source" | "service", from: string, { to, optional = false }: Call): void => {
    const call = { from: `${kind} ${from}`, to: `service ${to}`, label: formatRate(from, to), soft: optional };
    edges.set(`${call.from} ${call.to}`, call);
  };
  for (const [name, { calls }] of Object.entries(graph.sources)) add("source", name, calls);
  for (const [name, { steps }] of Object.entries(graph.services)) {
    for (const step of steps) for (const call of listCalls(step)) add("service", name, call);
  }
  return [...edges.values()];
}

const describeGraph = (services: readonly DiagramService[]): string =>
  services
    .map(({ label, facts, utilisation: utilization, health }) => {
      const utilizationText = utilization === undefined ? "" : `, ${formatPercent(utilization)} utilization`;
      return `${label}: ${facts.join(", ")}${utilizationText}${health === "well" ? "" : `, ${health}`}`;
    })
    .join("; ")
    .concat(".");

/** Downsamples to at most 200 slices, summing counts and averaging other values. */
function downsample(values: ArrayLike<number>, factor: number, aggregate: "sum" | "mean" | "max"): (number | null)[] {
  const result: (number | null)[] = [];
  for (let position = 0; position < values.length; position += factor) {
    let sum = 0;
    let max = -Infinity;
    let count = 0;
    for (let index = position; index < Math.min(values.length, position + factor); index += 1) {
      const value = values[index]!;
      if (Number.isNaN(value)) continue;
      sum += value;
      max = Math.max(max, value);
      count += 1;
    }
    result.push(count === 0 ? null : aggregate === "sum" ? sum : aggregate === "max" ? max : sum / count);
  }
  return result;
}

const downsampleFactor = (run: GraphRun): number => Math.max(1, Math.ceil(run.slices / maxPoints));

const listSampleTimes = (run: GraphRun): readonly number[] =>
  Array.from(
    { length: Math.ceil(run.slices / downsampleFactor(run)) },
    (_, index) => (index * downsampleFactor(run) * run.slice) / second,
  );

function drawSeries(graph: ServiceGraph, run: GraphRun, control: Control | undefined): TimeSeriesChart {
  const factor = downsampleFactor(run);
  const perSecond = second / (run.slice * factor);
  const buildPanel = (
    title: string,
    unit: string,
    label: string,
    read: (graphRun: GraphRun) => (number | null)[],
    reference?: Series,
  ): TimeSeriesChart["panels"][number] => ({
    title,
    unit,
    series: [
      ...controlSeries(control, (other) => ({ values: read(other.run) })),
      ...(reference === undefined ? [] : [reference]),
      { label, role: "run", values: read(run) },
    ],
  });
  const toRate = (values: ArrayLike<number>): (number | null)[] =>
    downsample(values, factor, "sum").map((value) => (value === null ? null : value * perSecond));
  // Use the first source. A control may have different sources and services.
  const getFirstSource = (graphRun: GraphRun): RequestsRecord => Object.values(graphRun.sources)[0]!;
  const toMs = (values: (number | null)[]): (number | null)[] =>
    values.map((value) => (value === null ? null : value / 1_000));
  const offered: Series = { label: "requests", role: "reference", values: toRate(getFirstSource(run).series.requests) };
  const { name, gauge } = findBottleneck(run);
  return {
    kind: "time-series",
    x: listSampleTimes(run),
    panels: [
      buildPanel(
        "Successful requests",
        "requests/s",
        "successful",
        (graphRun) => toRate(getFirstSource(graphRun).series.successes),
        offered,
      ),
      buildPanel("p99", "ms", "p99", (graphRun) =>
        toMs(downsample(getFirstSource(graphRun).series.latency.p99, factor, "max")),
      ),
      buildPanel(
        gauge === "waiting" ? `Waiting at ${name}` : `Busy at ${name}`,
        gauge === "waiting" ? "requests" : "servers",
        gauge,
        (graphRun) =>
          downsample(graphRun.services[name]?.use[gauge] ?? new Float64Array(graphRun.slices), factor, "mean"),
      ),
    ],
    spans: buildIncidentSpans(graph, run),
    description: "",
  };
}

/** The service with the longest queue, or if there is none, the busiest one. */
function findBottleneck(run: GraphRun): { readonly name: string; readonly gauge: "waiting" | "busy" } {
  const services = Object.entries(run.services);
  const findBusiest = (gauge: "waiting" | "busy"): readonly [string, GraphRun["services"][string]] =>
    services.toSorted(([, a], [, b]) => b.means[gauge] - a.means[gauge])[0]!;
  const [name, record] = findBusiest("waiting");
  return record.means.waiting > 0.01 ? { name, gauge: "waiting" } : { name: findBusiest("busy")[0], gauge: "busy" };
}

function drawHeatMap(graph: ServiceGraph, run: GraphRun): HeatMapChart {
  const [name, record] = Object.entries(run.sources)[0]!;
  const factor = Math.max(1, Math.ceil(run.slices / 60));
  const rows = run.heatRows.length;
  const columns = Math.ceil(run.slices / factor);
  const { heat, p50, p99 } = record.series.latency;
  const counts = Array.from({ length: columns }, (_, column) =>
    Array.from({ length: rows }, (_row, row) => {
      let sum = 0;
      for (let slice = column * factor; slice < Math.min(run.slices, (column + 1) * factor); slice += 1)
        sum += heat[slice * rows + row]!;
      return sum;
    }),
  );
  const used = run.heatRows.map((_, row) => counts.some((column) => column[row]! > 0));
  const first = Math.max(0, used.indexOf(true));
  const last = Math.max(first, used.lastIndexOf(true));
  const buildLine = (label: string, values: ArrayLike<number>): HeatMapChart["lines"][number] => ({
    label,
    values: downsample(values, factor, "mean").map((value) => (value === null ? null : value / 1_000)),
  });
  const { latency } = record.totals;
  return {
    kind: "heat-map",
    title: `Latency of ${name}`,
    x: Array.from({ length: columns }, (_, column) => (column * factor * run.slice) / second),
    y: run.heatRows.slice(first, last + 1).map((bound) => (bound === Infinity ? 1e12 : bound / 1_000)),
    counts: counts.map((column) => column.slice(first, last + 1)),
    lines: [buildLine("p50", p50), buildLine("p99", p99)],
    spans: buildIncidentSpans(graph, run),
    description: `p50 ${timeText(latency.p50)}, p99 ${timeText(latency.p99)}, p99.9 ${timeText(latency.p999)}.`,
  };
}

const buildIncidentSpans = (graph: ServiceGraph, run: GraphRun): HeatMapChart["spans"] =>
  (graph.incidents ?? []).flatMap(({ at, until, description, kind }) =>
    until > at ? [{ from: at / second, to: Math.min(until, run.duration) / second, label: description ?? kind }] : [],
  );

const formatChange = (value: number, unit: FigureChange["unit"]): string => {
  if (unit === "µs") return timeText(value);
  if (Number.isNaN(value)) return "–";
  return unit === "share" ? `${(value * 100).toFixed(2)}%` : threeDigits(value);
};

/** Formats the metrics that differ most between the run and its control. */
function buildChangeRows(run: GraphRun, control: GraphRun): NonNullable<ServiceDashboard["changes"]>["rows"] {
  return whatChanged(run, control, 0.02)
    .filter(({ id }) => id !== "p50" && id !== "mean")
    .slice(0, 12)
    .map(({ about: subject, label, unit, before, after, better }) => ({
      what: `${subject.replace(/^(source|service) /, "")}, ${label}`,
      control: formatChange(before, unit),
      run: formatChange(after, unit),
      better: better === "neither" ? "neither" : after > before === (better === "more") ? "run" : "control",
    }));
}
