import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, naturalExponential, violated } from "@fieldbook/lab";
import { staleQueueLengths, failFastServer, restarts } from "../scenarios/tail-latency.scenario.ts";
import { fanOutTail, hedging, twoChoices } from "../scenarios/balance.scenario.ts";
import { fanOutScene } from "../scenes/tail-latency.scene.ts";

/**
 * Mean response time in the supermarket model with d = 2 and many M/M/1 servers: Σ λ^(2^i − 2) (Mitzenmacher 2001).
 */
function computeTwoChoicesTime(load: number): number {
  let sum = 0;
  let term = 1;
  // λ^0, λ^2, λ^6, λ^14, …: each term is the previous one squared, times λ².
  while (term > 1e-12) {
    sum += term;
    term = term * term * load * load;
  }
  return sum;
}

/** The probability, in percent, that at least one leaf responds slowly. */
function anySlowProbability(leaves: number, slow: number): number {
  let fast = 1;
  for (let leaf = 0; leaf < leaves; leaf += 1) fast *= 1 - slow;
  return (1 - fast) * 100;
}

/** The fraction of responses slower than `ms` with no queueing: 98% have a mean of 10 ms, and 2% a mean of 500 ms. */
const fractionSlowerThan = (ms: number): number =>
  0.98 * naturalExponential(-ms / 10) + 0.02 * naturalExponential(-ms / 500);

/** The p99.9 in ms when a hedge is sent after `hedgeDelay` ms. */
function computeHedgedTail(hedgeDelay: number): number {
  let low = hedgeDelay;
  let high = 10_000;
  while (high - low > 0.001) {
    const middle = (low + high) / 2;
    if (fractionSlowerThan(middle) * fractionSlowerThan(middle - hedgeDelay) > 0.001) low = middle;
    else high = middle;
  }
  return high;
}

const powerOfTwoChoices = claim({
  id: "look-at-two",
  description:
    "At 90% load, joining the shorter of two random queues gives a response time of 2.6 times the service time. Joining a random queue gives ten times.",
  experiment: twoChoices,
  parameters: { choices: 2, load: 90 },
  expect: agrees("sojourn", {
    value: computeTwoChoicesTime(0.9),
    formula: "Σ λ^(2^i − 2), for very many servers",
    within: 0.05,
    seeds: 30,
  }),
  inFigure: "shorter of two",
  label: "Best of two",
  control: {
    inFigure: "random queue",
    label: "Random",
    description: "With random assignment, many queues are long while others are empty.",
    // Long queues build up slowly, so a short run would flatter random assignment.
    parameters: { choices: 1, load: 90, seconds: 16 },
    expect: differs("sojourn", { value: computeTwoChoicesTime(0.9), formula: "with two choices", by: 6.5, seeds: 30 }),
  },
  knobs: ["choices", "load", "servers"],
  figure: { kind: "bars", metrics: ["sojourn"] },
  sources: ["mitzenmacher-2001"],
  breaksWhen: "Queue lengths are stale, or requests vary so much that a short queue means little.",
});

const slowestOfHundred = claim({
  id: "slowest-of-a-hundred",
  scene: fanOutScene,
  description: "If 1% of responses are slow, 63% of pages that need a hundred responses are slow.",
  experiment: fanOutTail,
  parameters: { leaves: 100, slowPercent: 1, needed: 100 },
  expect: agrees("slowShare", { value: anySlowProbability(100, 0.01), formula: "1 − 0.99¹⁰⁰", within: 0.6, seeds: 60 }),
  inFigure: "all 100",
  label: "Wait for all",
  control: {
    inFigure: "fastest 95",
    label: "Skip the slowest five",
    description: "A page that skips its five slowest responses is almost always fast.",
    parameters: { leaves: 100, slowPercent: 1, needed: 95 },
    expect: differs("slowShare", { value: anySlowProbability(100, 0.01), formula: "1 − 0.99¹⁰⁰", by: 60, seeds: 30 }),
  },
  figure: { kind: "sweep", parameter: "leaves", values: [1, 20, 50, 100, 150, 200], metrics: ["slowShare"] },
  sources: ["dean-2013"],
  breaksWhen:
    "Servers tend to be slow at the same time. Then fewer pages are slow, but skipping a few responses doesn't help.",
});

const hedgeCutsTail = claim({
  id: "hedge-cuts-the-tail",
  description: "Hedging at the p95 costs 5% more requests and cuts the p99.9 from 1.5 s to 68 ms.",
  experiment: hedging,
  parameters: { hedged: true, load: 30 },
  expect: agrees("p999", {
    value: computeHedgedTail(35),
    formula: "G(t) G(t − 35 ms) = 0.001, where G is the tail of one response with no queueing",
    within: 2,
    seeds: 30,
  }),
  inFigure: "with hedges",
  label: "Hedge after 35 ms",
  control: {
    inFigure: "without hedges",
    label: "No hedging",
    description: "Without hedging, one request in a thousand waits for a slow response to finish.",
    parameters: { hedged: false, load: 30 },
    expect: differs("p999", { value: computeHedgedTail(35), formula: "with hedges", by: 1_000, seeds: 30 }),
  },
  knobs: ["hedged", "afterMs", "load"],
  figure: { kind: "bars", metrics: ["p999"] },
  sources: ["dean-2013"],
  breaksWhen: "The servers have no capacity for the extra attempts. See the next claim.",
});

const hedgeUnderLoad = claim({
  id: "hedge-under-load",
  description:
    "At 70% load, the same hedging takes the service down if the slower attempt isn't canceled: the p99.9 is 18 s.",
  experiment: hedging,
  parameters: { hedged: true, cancels: false, load: 70 },
  expect: differs("p999", { value: 1_500, formula: "without hedges", by: 10_000, seeds: 30 }),
  inFigure: "hedged, not canceled",
  label: "Hedge after 35 ms",
  control: {
    inFigure: "without hedges",
    label: "No hedging",
    description: "Without hedging, the slowest requests are no worse at this load.",
    parameters: { hedged: false, cancels: false, load: 70 },
    expect: agrees("p999", { value: 1_500, formula: "measured here", within: 30, seeds: 30 }),
  },
  knobs: ["cancels", "limit", "load"],
  figure: { kind: "bars", metrics: ["p999"] },
  sources: ["dean-2013"],
  breaksWhen: "The slower attempt is canceled, or hedges are capped at a small fraction of requests.",
});

const staleQueues = claim({
  id: "old-news-is-worse-than-none",
  description:
    "Joining the shortest of 101 queues, based on lengths up to 100 ms old, is slower than joining a random queue.",
  experiment: staleQueueLengths,
  parameters: { looks: 101, age: 100 },
  expect: violated("helps", { seeds: 20, atLeast: 20 }),
  label: "Compare all queues",
  control: {
    label: "Compare two queues",
    description: "Comparing two random queues helps, even though the information is just as stale.",
    parameters: { looks: 2, age: 100 },
    expect: holds("helps", { seeds: 20 }),
  },
  figure: { kind: "sweep", parameter: "looks", values: [1, 2, 3, 5, 10, 30, 60, 101], metrics: ["time"], runs: 20 },
  sources: ["mitzenmacher-2000"],
  leavesOut: "Multiple load balancers. If each sees different queue lengths, the herds are smaller.",
  breaksWhen: "Queue lengths are refreshed in less time than it takes to serve a request.",
});

const fastErrors = claim({
  id: "the-quickest-server-is-broken",
  description:
    "At 700 requests/s with least-connections balancing, one broken server out of ten fails three out of four requests.",
  experiment: failFastServer,
  parameters: { counts: 1, rate: 700 },
  expect: violated("contained", { seeds: 20, atLeast: 20 }),
  label: "Least connections",
  control: {
    label: "Count errors as load",
    description: "If an error counts as a second of work, the broken server gets almost no requests.",
    parameters: { counts: 1_000, rate: 700 },
    expect: holds("contained", { seeds: 20 }),
  },
  figure: {
    kind: "sweep",
    parameter: "rate",
    values: [20, 100, 200, 300, 500, 700, 900],
    metrics: ["failed"],
    runs: 20,
  },
  sources: ["sre-book-balancing"],
  leavesOut: "Retries. Most would land on the same server.",
  breaksWhen:
    "Errors take as long as successes, you use round robin, or load is so light that several servers are idle. At 20 requests per second, one in eight fails.",
});

const unevenConnections = claim({
  id: "the-last-server-has-no-devices",
  description: "After a rolling restart, the last server has no connections and the first has nearly twice its share.",
  experiment: restarts,
  parameters: { renewed: 0 },
  expect: agrees("last", {
    value: 0,
    formula: "no connection drops after the last restart",
    within: 0.5,
    seeds: 30,
  }),
  label: "Connections stay open",
  control: {
    label: "Connections are recycled",
    description: "Once every device has reconnected, all servers have about the same number.",
    parameters: { renewed: 100 },
    expect: differs("last", {
      value: 0,
      formula: "no connection drops after the last restart",
      by: 900,
      seeds: 30,
    }),
  },
  figure: { kind: "bars", metrics: ["last", "first"] },
  sources: ["grpc-connections"],
  leavesOut: "Connections that drop for other reasons. They slowly even out the load.",
  breaksWhen: "Connections are short-lived, or the load balancer picks a server per request.",
});

export const claims: readonly Claim[] = [
  powerOfTwoChoices,
  staleQueues,
  slowestOfHundred,
  hedgeCutsTail,
  hedgeUnderLoad,
  fastErrors,
  unevenConnections,
];
