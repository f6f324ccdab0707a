import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs, holds, violated } from "@fieldbook/lab";
import { scaledDown, scaledUp, trafficSpike, spareServers } from "../scenarios/queues.scenario.ts";

const expectedSpares = {
  value: 77,
  formula: "the smallest number for which Erlang C, the probability of waiting, is at most 1%",
  seeds: 30,
} as const;

const headroomGrowsSlowly = claim({
  id: "spare-servers-grow-slowly",
  description: "A hundred times the load needs only about nine times as many spare servers.",
  experiment: spareServers,
  parameters: { busy: 1_000, waiting: 1 },
  expect: agrees("spare", { ...expectedSpares, within: 0.5 }),
  label: "1,000 busy servers",
  control: {
    label: "10 busy servers",
    description: "A small service needs almost as many spare servers as busy ones.",
    parameters: { busy: 10, waiting: 1 },
    expect: differs("spare", { ...expectedSpares, by: 60 }),
  },
  figure: { kind: "sweep", parameter: "busy", values: [10, 100, 250, 500, 750, 1_000], metrics: ["spare"] },
  knobs: ["waiting", "busy"],
  sources: ["janssen-2015"],
  leavesOut:
    "Growth, traffic spikes, and zone failures. Those need extra headroom, which does grow in proportion to load. The result comes from Erlang’s formula, not a simulation.",
  breaksWhen: "Each server has its own queue, or requests all arrive at once. Then scale doesn't help.",
});

const catchUpMinutes = { value: 13, formula: "10 → 12 → 14 → 16 → 18 servers, at 3¼ min per step", seeds: 30 } as const;

const saturationHidesDemand = claim({
  id: "a-full-server-hides-the-demand",
  description:
    "When demand doubles, an autoscaler targeting 90% utilization takes 13 minutes to catch up, even though a server starts in three.",
  experiment: trafficSpike,
  parameters: { target: 90 },
  expect: agrees("late", { ...catchUpMinutes, within: 0.1 }),
  label: "Target 90% utilization",
  control: {
    label: "Target 50% utilization",
    description: "Servers at 50% utilization can absorb twice the traffic.",
    parameters: { target: 50 },
    expect: differs("late", { ...catchUpMinutes, by: 10 }),
  },
  figure: { kind: "sweep", parameter: "target", values: [40, 50, 60, 70, 80, 90], metrics: ["late"] },
  sources: ["kubernetes-hpa"],
  leavesOut: "This model has no randomness, so one run is enough.",
  breaksWhen: "The autoscaler scales on request rate instead of utilization.",
});

const scaleDownDuringSlowdown = claim({
  id: "idle-because-it-waits",
  description:
    "During a 20-minute database slowdown, the autoscaler removes 13 of 15 web servers. When the database recovers, the site is still down.",
  experiment: scaledDown,
  parameters: { hold: 5, slow: 20 },
  expect: violated("returns", { seeds: 1 }),
  label: "Scale down after 5 minutes",
  control: {
    label: "Scale down after 30 minutes",
    description: "An autoscaler with a 30-minute stabilization window keeps the servers.",
    parameters: { hold: 30, slow: 20 },
    expect: holds("returns", { seeds: 1 }),
  },
  figure: {
    kind: "time",
    panel: "Responses",
    run: "responses per second",
    reference: "requests",
    span: "database slow",
    loss: "below",
  },
  sources: ["nolan-2021", "kubernetes-hpa"],
  leavesOut: "This model has no randomness, so one run is enough.",
  breaksWhen: "The autoscaler scales on request rate, which doesn't drop when requests wait.",
});

const inflatedFleet = { value: 150, formula: "15 servers × 10 times the requests in flight", seeds: 30 } as const;

const scaleUpDuringSlowdown = claim({
  id: "busy-because-it-waits",
  description:
    "When the database gets ten times slower, an autoscaler that watches busy threads grows 15 web servers to 150, although traffic hasn't changed.",
  experiment: scaledUp,
  parameters: { signal: "threads", slower: 10 },
  expect: agrees("servers", { ...inflatedFleet, within: 0.5 }),
  label: "Scale on busy threads",
  control: {
    label: "Scale on request rate",
    description: "Traffic hasn't changed, so an autoscaler that watches the request rate keeps 15 servers.",
    parameters: { signal: "requests", slower: 10 },
    expect: differs("servers", { ...inflatedFleet, by: 100 }),
  },
  figure: { kind: "sweep", parameter: "slower", values: [1, 2, 4, 6, 8, 10], metrics: ["servers"] },
  knobs: ["signal"],
  sources: ["nolan-2021", "kubernetes-hpa"],
  leavesOut: "This model has no randomness, so one run is enough.",
  breaksWhen: "The autoscaler has a maximum, or the servers drop requests that wait too long.",
});

/** Claims that apply queueing theory to capacity planning. */
export const capacity: readonly Claim[] = [
  headroomGrowsSlowly,
  saturationHidesDemand,
  scaleDownDuringSlowdown,
  scaleUpDuringSlowdown,
];
