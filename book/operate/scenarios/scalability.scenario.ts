import { seconds } from "@fieldbook/kernel";
import type { GraphRun, ServiceGraph, Step } from "@fieldbook/load";
import { simulateGraph } from "@fieldbook/load";
import { controlSeries, decimal, defineExperiment, integer, pointsOf, threeDigits } from "@fieldbook/lab";
import type { ValuesOf } from "@fieldbook/lab";

/** The time one node takes to do one unit of work. */
const unit = seconds(1);
const rounds = 20;

const parameters = {
  nodes: integer("nodes", { min: 1, max: 150, default: 40 }, "Number of nodes that work in parallel."),
  contention: decimal(
    "serial fraction",
    { unit: "%", min: 0, max: 50, step: 1, default: 3 },
    "The percentage of work that only one node can do at a time, for example under a lock.",
  ),
  coherence: decimal(
    "coordination cost",
    { unit: "% per pair", min: 0, max: 2, step: 0.01, default: 0.05 },
    "The time each pair of nodes spends keeping their state consistent.",
  ),
} as const;

type Values = ValuesOf<typeof parameters>;

/** In each round, all nodes do their parallel work, then the serial work, then the pairwise exchanges in sequence. */
function buildGraph({ nodes, contention, coherence }: Values): ServiceGraph {
  const work = (fraction: number): readonly Step[] => [
    { kind: "work", time: { kind: "constant", value: Math.round(unit * fraction) } },
  ];
  const fanOut = (to: string, count: number): readonly Step[] =>
    count === 0 ? [] : [{ kind: "fan-out", call: { to }, count }];
  const serial = contention / 100;
  return {
    name: "Nodes that coordinate",
    duration: seconds(100_000),
    sources: {
      rounds: { arrivals: { kind: "trace", times: Array.from({ length: rounds }, () => 0) }, calls: { to: "round" } },
    },
    services: {
      round: {
        instances: 1,
        concurrency: 1,
        steps: [...fanOut("nodes", nodes), ...fanOut("lock", nodes), ...fanOut("exchange", nodes * (nodes - 1))],
      },
      nodes: { instances: 1, concurrency: 1_000, steps: work(1 - serial) },
      lock: { instances: 1, concurrency: 1, steps: work(serial) },
      exchange: { instances: 1, concurrency: 1, steps: work(coherence / 100) },
    },
  };
}

/** Throughput relative to a single node. */
const computeRelativeThroughput = ({ nodes }: Values, run: GraphRun): number =>
  (nodes * rounds * unit) / run.sources["rounds"]!.totals.latency.max;

/** The Universal Scalability Law: N / (1 + σ(N − 1) + κN(N − 1)); Gunther 1993. */
const universalScalabilityLaw = ({ contention, coherence }: Values, nodes: number): number =>
  nodes / (1 + (contention / 100) * (nodes - 1) + (coherence / 100) * nodes * (nodes - 1));

/** Past a peak, adding nodes lowers throughput. */
export const scalabilityCeiling = defineExperiment({
  id: "scalability-ceiling",
  title: "The limits of scaling",
  summary:
    "Nodes work in rounds. Some of the work can only be done by one node at a time, and every pair of nodes has to coordinate once per round.",
  leavesOut:
    "All nodes start each round together and every step takes constant time, so the law holds exactly. With random times, throughput differs slightly. Real coordination costs don't always grow with the number of pairs.",
  parameters,
  properties: { grows: { description: "Doubling the nodes increases throughput." } },
  metrics: { throughput: { label: "throughput", unit: "× one node", digits: 2 } },
  graph: buildGraph,
  run(values, seed) {
    const run = simulateGraph(buildGraph(values), seed);
    const throughput = computeRelativeThroughput(values, run);
    const doubled = { ...values, nodes: values.nodes * 2 };
    const doubledThroughput = computeRelativeThroughput(doubled, simulateGraph(buildGraph(doubled), seed));
    const message = `${values.nodes} nodes do ${threeDigits(throughput)} times the work of one, and ${doubled.nodes} nodes do ${threeDigits(doubledThroughput)} times.`;
    return {
      verdicts: { grows: { verdict: doubledThroughput > throughput ? "holds" : "violated", message } },
      metrics: { throughput },
      traceHash: run.traceHash,
      events: run.handledEvents,
    };
  },
  picture(values, seed, comparison) {
    const measureThroughput = (runValues: Values): number =>
      computeRelativeThroughput(runValues, simulateGraph(buildGraph(runValues), seed));
    const maxNodes = Math.max(20, values.nodes * 2);
    const peakNodes = Math.sqrt((1 - values.contention / 100) / (values.coherence / 100));
    const throughput = measureThroughput(values);
    const peak = Number.isFinite(peakNodes)
      ? ` According to the law, throughput peaks at ${threeDigits(peakNodes)} nodes.`
      : "";
    return {
      kind: "curve",
      title: "Throughput by number of nodes",
      x: { label: "nodes", unit: "" },
      y: { label: "throughput", unit: "× one node", scale: "linear" },
      series: [
        {
          label: "the law",
          role: "reference",
          points: pointsOf(1, maxNodes, (nodes) => universalScalabilityLaw(values, nodes)),
        },
        ...controlSeries(comparison, (control) => ({
          points: [{ x: control.values.nodes, y: measureThroughput(control.values) }],
        })),
        { label: "this run", role: "run", points: [{ x: values.nodes, y: throughput }] },
      ],
      here: values.nodes,
      description: `${values.nodes} nodes do ${threeDigits(throughput)} times the work of one.${peak}`,
    };
  },
});
