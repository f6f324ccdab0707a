import type { Claim } from "@fieldbook/lab";
import { agrees, claim, dependencyAvailability, differs } from "@fieldbook/lab";
import { idAllocator } from "../scenarios/id-allocator.scenario.ts";
import { dependenciesScene } from "../scenes/ducks-in-a-row.scene.ts";

/** The availability of one replica of one dependency: 99.9%. */
const replicaAvailability = 0.999;
const dependencies = 20;
const percent = 100;

/** Each run covers ten years. */
const seeds = 400;

/** The maximum half-width of the mean's 99% confidence interval, in percentage points. */
const tolerance = 0.02;

/** The availability of `count` independent components in series. */
function computeSeriesAvailability(availability: number, count: number): number {
  let product = 1;
  for (let part = 0; part < count; part += 1) product *= availability;
  return product;
}

/**
 * The availability of two replicas when one is enough and a fraction `common` of each one's downtime has a shared
 * cause. The pair is up when the common cause is absent and they aren't both down independently.
 */
function withTwoReplicas(availability: number, common: number): number {
  const commonCauseAvailability = 1 - common * (1 - availability);
  const independentDowntime = 1 - availability / commonCauseAvailability;
  return commonCauseAvailability * (1 - independentDowntime * independentDowntime);
}

const allHard = percent * computeSeriesAvailability(replicaAvailability, dependencies);
const storePerfect = percent * computeSeriesAvailability(replicaAvailability, dependencies - 1);

/** The number of dependencies with a fallback in the soft dependencies claim. */
const soft = 10;
const halfSoft = percent * computeSeriesAvailability(replicaAvailability, dependencies - soft);

const commonCause = 10;
const replicated =
  percent * computeSeriesAvailability(withTwoReplicas(replicaAvailability, commonCause / percent), dependencies);

const lookupsWhenNearlyFull = { value: 50, formula: "1 / (2 × (1 − 0.99))", seeds: 30 } as const;

const littleWarning = claim({
  id: "a-full-table-gives-little-warning",
  description:
    "When 99% of a table's IDs are in use and rows are replaced at random, a write checks 50 IDs to find a free one.",
  experiment: idAllocator,
  parameters: { full: 99, oldestFirst: false },
  expect: agrees("lookups", { ...lookupsWhenNearlyFull, within: 1 }),
  label: "Rows are replaced at random",
  control: {
    label: "The oldest row goes first",
    description: "When IDs are freed in the order they were taken, the next one is always free.",
    parameters: { full: 99, oldestFirst: true },
    expect: differs("lookups", { ...lookupsWhenNearlyFull, by: 45 }),
  },
  figure: { kind: "sweep", parameter: "full", values: [10, 50, 80, 90, 95, 98, 99], metrics: ["lookups"], runs: 30 },
  sources: ["posthog-2025-persons"],
  breaksWhen: "The table keeps a list of its free IDs, or has so many IDs that it never fills.",
});

const twentyHardDependencies = claim({
  id: "twenty-hard-dependencies",
  description:
    "A service with twenty hard dependencies, each up 99.9% of the time, is up 98.0% of the time. That's 14.3 hours of downtime in a 30-day month.",
  experiment: dependencyAvailability,
  parameters: { dependencies },
  expect: agrees("availability", { value: allHard, formula: "0.999^20", within: tolerance, seeds }),
  inFigure: "with twenty dependencies",
  label: "Twenty dependencies",
  control: {
    inFigure: "with one dependency",
    label: "One dependency",
    description: "With one dependency, the service is as available as that dependency: 99.9%.",
    parameters: { dependencies: 1 },
    expect: differs("availability", { value: allHard, formula: "0.999^20", by: 1, seeds }),
  },
  knobs: ["dependencies", "availability", "repairHours"],
  scene: dependenciesScene,
  figure: {
    kind: "sweep",
    parameter: "dependencies",
    values: [1, 5, 10, 15, 20, 25, 30],
    metrics: ["hoursDown"],
    runs: 20,
  },
  sources: ["treynor-2017"],
  breaksWhen:
    "Failures are correlated, for example by a shared network or a bad config. Then the outages overlap and availability is higher, up to 99.9%. Or not every request needs every dependency.",
});

const perfectStore = claim({
  id: "perfect-store",
  description:
    "If one of the twenty dependencies, the data store, never fails, the service is up 98.1% of the time instead of 98.0%. The other nineteen dominate.",
  experiment: dependencyAvailability,
  parameters: { dependencies, perfectStore: true },
  expect: agrees("availability", { value: storePerfect, formula: "0.999^19", within: tolerance, seeds }),
  inFigure: "with a perfect store",
  label: "A store that never fails",
  control: {
    inFigure: "with fallbacks",
    label: "Fallbacks for the others",
    description:
      "Leave the store at 99.9% and give the other nineteen a fallback, and the service is up 99.9% of the time.",
    parameters: { dependencies, soft: dependencies - 1 },
    expect: differs("availability", { value: storePerfect, formula: "0.999^19", by: 1, seeds }),
  },
  knobs: ["perfectStore", "dependencies", "availability"],
  figure: { kind: "bars", metrics: ["hoursDown"], runs: 40 },
  sources: ["treynor-2017"],
  leavesOut: "A store that loses or corrupts data is a different problem from one that's down.",
  breaksWhen:
    "There are few other dependencies, or the store is far less reliable than they are. Then it does dominate.",
});

const softDependencies = claim({
  id: "soft-dependencies",
  description:
    "Fallbacks for ten of the twenty dependencies cut downtime in half: the service is up 99.0% of the time and down for 7.2 hours a month.",
  experiment: dependencyAvailability,
  parameters: { dependencies, soft },
  expect: agrees("availability", { value: halfSoft, formula: "0.999^10", within: tolerance, seeds }),
  inFigure: "with fallbacks",
  label: "Fallbacks for ten",
  control: {
    inFigure: "without fallbacks",
    label: "No fallbacks",
    description: "Without fallbacks, it's up 98.0% of the time and down for 14.3 hours a month.",
    parameters: { dependencies, soft: 0 },
    expect: differs("availability", { value: halfSoft, formula: "0.999^10", by: 0.5, seeds }),
  },
  knobs: ["soft", "dependencies", "availability"],
  figure: { kind: "sweep", parameter: "soft", values: [0, 5, 10, 15, 20], metrics: ["hoursDown"], runs: 20 },
  sources: ["treynor-2017", "maurer-2015"],
  leavesOut: "In reality, an untested fallback often doesn't work.",
  breaksWhen:
    "The fallback fails along with the thing it replaces, such as an empty cache or a default that's read from the same place.",
});

const correlatedReplicas = claim({
  id: "copies-share-causes",
  description:
    "With two replicas of every dependency, the service is up 99.80% of the time instead of 98.0%, if 10% of each replica's downtime has a cause that takes down both.",
  experiment: dependencyAvailability,
  parameters: { dependencies, copies: 2, commonCause },
  expect: agrees("availability", {
    value: replicated,
    formula: "(c · (1 − (1 − 0.999/c)²))^20 with c = 1 − 0.1 · 0.001",
    within: tolerance,
    seeds,
  }),
  inFigure: "with shared causes",
  label: "10% of failures hit both",
  control: {
    inFigure: "nothing shared",
    label: "Nothing is shared",
    description:
      "If the replicas shared nothing at all, availability would be 99.998%, or less than a minute of downtime a month.",
    parameters: { dependencies, copies: 2, commonCause: 0 },
    expect: differs("availability", {
      value: replicated,
      formula: "(c · (1 − (1 − 0.999/c)²))^20 with c = 1 − 0.1 · 0.001",
      by: 0.1,
      seeds,
    }),
  },
  knobs: ["commonCause", "copies", "availability"],
  figure: {
    kind: "sweep",
    parameter: "commonCause",
    values: [0, 10, 20, 30, 40, 50],
    metrics: ["hoursDown"],
    runs: 20,
  },
  sources: ["gunawi-2016"],
  leavesOut: "Failover to the other replica is instant and always works.",
  breaksWhen: "The replicas really are independent, with different hardware, networks, config, releases, and people.",
});

export const claims: readonly Claim[] = [
  littleWarning,
  twentyHardDependencies,
  perfectStore,
  softDependencies,
  correlatedReplicas,
];
