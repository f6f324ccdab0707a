import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import { capacity } from "./queues-capacity.claims.ts";
import { littlesLaw, pooling, utilizationKnee, varianceTax } from "../scenarios/queueing.scenario.ts";
import { scalabilityCeiling } from "../scenarios/scalability.scenario.ts";
import { utilizationScene } from "../scenes/queues.scene.ts";

const leavesOut = "Long queues are rare, so it takes many runs to get an accurate average.";

/** Mean wait in an M/M/1 queue, in service times: ρ / (1 − ρ). */
const predictMeanWait = (load: number): number => load / (1 - load);

/** Probability of waiting in an M/M/c queue (Erlang C), computed from the Erlang B recurrence. */
function erlangC(servers: number, load: number): number {
  let blocked = 1;
  for (let server = 1; server <= servers; server += 1) blocked = (load * blocked) / (server + load * blocked);
  return (servers * blocked) / (servers - load * (1 - blocked));
}

const tenServers = erlangC(10, 8) / (10 - 8);

const queueingKnee = claim({
  id: "ninety-percent-busy-waits-nine",
  scene: utilizationScene,
  description: "At 90% utilization, the average wait is nine times the service time.",
  experiment: utilizationKnee,
  parameters: { load: 90 },
  expect: agrees("wait", { value: predictMeanWait(0.9), formula: "ρ / (1 − ρ)", within: 0.4, seeds: 200 }),
  inFigure: "at 90%",
  label: "90% utilization",
  control: {
    inFigure: "at 80%",
    label: "80% utilization",
    description: "At 80% utilization, the wait is less than half as long.",
    parameters: { load: 80 },
    expect: differs("wait", { value: predictMeanWait(0.9), formula: "ρ / (1 − ρ) at 90%", by: 4, seeds: 60 }),
  },
  figure: { kind: "sweep", parameter: "load", values: [50, 60, 70, 80, 85, 90, 95], metrics: ["wait"], runs: 200 },
  sources: ["harchol-balter-2013"],
  leavesOut,
  breaksWhen:
    "Requests arrive more regularly or take about the same time, which shortens the wait. Bursty arrivals lengthen it.",
});

const pooledServers = claim({
  id: "one-queue-for-ten",
  description:
    "With ten servers at 80% load, the wait is 0.2 times the service time with a shared queue, and 4 times with a queue per server.",
  experiment: pooling,
  parameters: { servers: 10, pooled: true, load: 80 },
  expect: agrees("wait", { value: tenServers, formula: "Erlang C: C(10, 8) / (10 − 8)", within: 0.01, seeds: 30 }),
  inFigure: "shared queue",
  label: "One shared queue",
  control: {
    inFigure: "queue per server",
    label: "A queue per server",
    description: "Some queues are long while other servers sit idle.",
    parameters: { servers: 10, pooled: false, load: 80 },
    expect: differs("wait", { value: tenServers, formula: "Erlang C", by: 3.5, seeds: 30 }),
  },
  knobs: ["pooled", "servers", "load"],
  figure: { kind: "bars", metrics: ["wait"] },
  sources: ["harchol-balter-2013"],
  leavesOut: `${leavesOut} Pulling from the shared queue is free.`,
  breaksWhen: "The shared queue is itself a bottleneck, or one type of request can block all the others.",
});

const constantServiceHalvesWait = claim({
  id: "steady-work-halves-the-wait",
  description:
    "Constant service times halve the wait compared with exponential ones: at 80% load, it's twice the service time.",
  experiment: varianceTax,
  parameters: { work: "constant", load: 80 },
  expect: agrees("wait", {
    value: predictMeanWait(0.8) / 2,
    formula: "Pollaczek–Khinchine: ρ (1 + c²) / 2(1 − ρ) with c² = 0",
    within: 0.05,
    seeds: 100,
  }),
  inFigure: "constant",
  label: "Constant service time",
  control: {
    inFigure: "a few long ones",
    label: "A few long ones",
    description: "If one request in ten is very long and the mean stays the same, the wait is five times as long.",
    parameters: { work: "hyperexponential", load: 80 },
    expect: differs("wait", { value: predictMeanWait(0.8) / 2, formula: "with c² = 0", by: 6, seeds: 100 }),
  },
  figure: { kind: "bars", metrics: ["wait"], runs: 3 },
  sources: ["harchol-balter-2013"],
  leavesOut,
  breaksWhen: "Long and short requests have separate queues, so long ones only delay each other.",
});

const littlesLawHolds = claim({
  id: "littles-law-holds",
  description:
    "In any run that ends with an empty queue, overloaded or not, the average number of requests in the system equals their rate times their average time in it.",
  experiment: littlesLaw,
  parameters: { load: 130, drained: true },
  expect: holds("identity", { seeds: 100 }),
  whatever: ["load", "requests"],
  inFigure: "drained",
  label: "Run until drained",
  control: {
    inFigure: "stopped early",
    label: "Stop midway",
    description: "If you stop midway, requests still in the system count toward the number but not toward the times.",
    parameters: { load: 130, drained: false },
    expect: violated("identity", { seeds: 100, atLeast: 100 }),
  },
  figure: { kind: "bars", metrics: ["ratio"] },
  sources: ["little-1961"],
  leavesOut:
    "Nothing. In a run that starts and ends empty, both sides measure the same area, so they have to match. They're checked to one part in a billion.",
  breaksWhen:
    "You count and time different things, such as requests at two different points or over two different periods.",
});

const tooManyNodes = claim({
  id: "more-nodes-less-done",
  description:
    "If 3% of the work is serial and coordination costs 0.05% per pair of nodes, 100 nodes have higher throughput than 200.",
  experiment: scalabilityCeiling,
  parameters: { nodes: 100 },
  expect: violated("grows", { seeds: 1 }),
  inFigure: "with coordination",
  label: "Nodes coordinate",
  control: {
    inFigure: "without coordination",
    label: "No coordination",
    description: "Serial work alone caps throughput, but adding nodes never makes it worse.",
    parameters: { nodes: 100, coherence: 0 },
    expect: holds("grows", { seeds: 1 }),
    whatever: ["nodes"],
  },
  figure: { kind: "picture" },
  sources: ["gunther-2008"],
  leavesOut: "Randomness, so one run is enough. All nodes work in lockstep rounds.",
  breaksWhen: "Nodes don't coordinate, or only with a few peers. Then adding nodes always helps.",
});

export const claims: readonly Claim[] = [
  queueingKnee,
  pooledServers,
  constantServiceHalvesWait,
  littlesLawHolds,
  tooManyNodes,
  ...capacity,
];
