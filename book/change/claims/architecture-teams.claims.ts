import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs } from "@fieldbook/lab";
import {
  releaseTrain,
  monolithVsServices,
  sharedPipeline,
  teamBoundaries,
} from "../scenarios/architecture-teams.scenario.ts";

const expectedWeeks = { value: 6.1, formula: "2 weeks / 0.8⁵", seeds: 200 } as const;

const releaseTrainDelay = claim({
  id: "five-teams-one-release",
  description:
    "Five teams that release together, each ready four times out of five, take six weeks to ship a change, even though there's a release date every two weeks.",
  experiment: releaseTrain,
  parameters: { teams: 5, ready: 80, freeze: false },
  expect: agrees("weeks", { ...expectedWeeks, within: 0.3 }),
  label: "One shared release",
  control: {
    label: "Independent releases",
    description: "A team that releases independently is late only one time in five.",
    parameters: { teams: 1, ready: 80, freeze: false },
    expect: differs("weeks", { ...expectedWeeks, by: 3 }),
  },
  figure: { kind: "sweep", parameter: "teams", values: [1, 2, 3, 4, 5, 6, 8], metrics: ["weeks"], runs: 200 },
  sources: ["noonan-2018"],
  leavesOut: "Teams that break each other’s code.",
  breaksWhen:
    "Finished components are frozen. Then it takes four weeks, but the teams that are ready have to stop and wait.",
});

const independentChangeRate = { value: 9.7, formula: "(3 × 0.8 × 0.2² + 0.2³) × (0.9 + 0.1 / 3)", seeds: 100 } as const;

const layerTeamsAreCoupled = claim({
  id: "a-team-for-each-layer",
  description:
    "Teams that own layers can make one change in ten on their own. Teams that own domains can make nine in ten.",
  experiment: teamBoundaries,
  parameters: { touches: 80, bySubject: false },
  expect: agrees("alone", { ...independentChangeRate, within: 1 }),
  label: "A team per layer",
  control: {
    label: "A team per domain",
    description: "Most changes involve one domain and stay within the team that owns it.",
    parameters: { touches: 80, bySubject: true },
    expect: differs("alone", { ...independentChangeRate, by: 70 }),
  },
  figure: { kind: "bars", metrics: ["alone"], runs: 20 },
  knobs: ["bySubject", "touches"],
  sources: ["parnas-1972", "conway-1968"],
  leavesOut: "Hiring and training. A team that owns a domain needs people who know UI, logic, and data.",
  breaksWhen: "Most changes stay within one layer, such as a redesign of every page.",
});

const expectedLatency = { value: 111, formula: "8 × 5 ms / (1 − 0.8²)", seeds: 30 } as const;

const servicesAddLatency = claim({
  id: "eight-services-on-the-same-machines",
  description: "The same work on the same machines takes 111 ms across eight services and 42 ms in a monolith.",
  experiment: monolithVsServices,
  parameters: { services: 8 },
  expect: agrees("latency", { ...expectedLatency, within: 5 }),
  label: "Eight services",
  control: {
    label: "One monolith",
    description: "All workers share one queue, so none is idle while a request waits.",
    parameters: { services: 1 },
    expect: differs("latency", { ...expectedLatency, by: 55 }),
  },
  figure: { kind: "sweep", parameter: "services", values: [1, 2, 4, 8], metrics: ["latency"], runs: 2 },
  sources: ["harchol-balter-2013"],
  breaksWhen: "The workers have plenty of headroom, so requests rarely queue either way.",
});

const expectedWait = { value: 54, formula: "0.9 / (2 × (1 − 0.9)) × 12 min", seeds: 60 } as const;

const sharedPipelineWait = claim({
  id: "the-ninth-team-at-the-pipeline",
  description: "Five teams wait six minutes for a shared pipeline. Nine teams wait 54.",
  experiment: sharedPipeline,
  parameters: { teams: 9, own: false },
  expect: agrees("waits", { ...expectedWait, within: 4 }),
  label: "One shared pipeline",
  control: {
    label: "A pipeline per team",
    description: "With its own pipeline, a team almost never waits.",
    parameters: { teams: 9, own: true },
    expect: differs("waits", { ...expectedWait, by: 45 }),
  },
  figure: { kind: "sweep", parameter: "teams", values: [1, 3, 5, 7, 8, 9], metrics: ["waits"], runs: 60 },
  sources: ["harchol-balter-2013"],
  breaksWhen: "The pipeline gets faster. With three-minute tests, nine teams barely wait.",
});

export const claims: readonly Claim[] = [
  releaseTrainDelay,
  layerTeamsAreCoupled,
  servicesAddLatency,
  sharedPipelineWait,
];
