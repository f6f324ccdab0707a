import type { AnyExperiment } from "@fieldbook/lab";
import { flag, integer } from "@fieldbook/lab";
import type { KeyedRandom } from "@fieldbook/kernel";
import { keyedRandom, naturalLogarithm } from "@fieldbook/kernel";
import { smallModel } from "../../modeling/small-model.ts";

const exponential = (random: KeyedRandom, mean: number, stream: number, a: number, b = 0): number =>
  -naturalLogarithm(1 - random.unit(stream, a, b)) * mean;

const mean = (count: number, value: (index: number) => number): number => {
  let total = 0;
  for (let index = 0; index < count; index += 1) total += value(index);
  return total / count;
};

const weeksBetweenReleases = 2;

/** Teams that release either together or independently. */
export const releaseTrain: AnyExperiment = smallModel({
  id: "release-train",
  title: "One release for all teams",
  summary:
    "There's a release date every two weeks. Each team is ready for a given date with a fixed probability. The release goes out when every team is ready on the same date.",
  leavesOut: "Teams are ready independently, and no one pulls a component from the release.",
  parameters: {
    teams: integer(
      "teams that release together",
      { min: 1, max: 10, default: 5 },
      "1 if each team releases on its own.",
    ),
    ready: integer("probability that a team is ready", { unit: "%", min: 60, max: 100, step: 5, default: 80 }, ""),
    freeze: flag(
      "freeze finished components",
      false,
      "A team that's ready makes no changes until the others are ready.",
    ),
  },
  metrics: { weeks: { label: "time until a change is released", unit: "weeks", digits: 1 } },
  chart: { metric: "weeks", parameter: "teams", at: [1, 2, 3, 4, 5, 6, 8] },
  measure({ teams, ready: readyPercent, freeze }, seed) {
    const random = keyedRandom(seed);
    const dates = mean(100, (release) => {
      const done = new Set<number>();
      for (let date = 1; ; date += 1) {
        if (!freeze) done.clear();
        for (let team = 0; team < teams; team += 1)
          if (random.unit(release, date, team) < readyPercent / 100) done.add(team);
        if (done.size === teams) return date;
      }
    });
    return { weeks: dates * weeksBetweenReleases };
  },
});

const layers = 3;
const domains = 4;

/** The same changes, made by teams that own either layers or domains. */
export const teamBoundaries: AnyExperiment = smallModel({
  id: "where-to-cut",
  title: "Layers or domains",
  summary:
    "A product has four domains: sites, billing, firmware, and reports. Each has UI, logic, and data. A change involves one domain and touches each of its three layers with a given probability. One change in ten also touches a second domain.",
  leavesOut: "All changes are the same size, and every team has the skills it needs.",
  parameters: {
    touches: integer(
      "probability that a change touches a layer",
      { unit: "%", min: 10, max: 100, step: 5, default: 80 },
      "",
    ),
    bySubject: flag("teams own domains", false, "Off: there's one team each for UI, logic, and data."),
  },
  metrics: { alone: { label: "changes one team can make on its own", unit: "%", digits: 0 } },
  chart: { metric: "alone", parameter: "touches", at: [10, 30, 50, 80, 100] },
  measure({ touches: touchPercent, bySubject: ownsDomains }, seed) {
    const random = keyedRandom(seed);
    const independent = mean(1_000, (change) => {
      const domain = random.below(domains, 1, change);
      const parts: (readonly [domain: number, layer: number])[] = [];
      for (let layer = 0; layer < layers; layer += 1)
        if (random.unit(2, change, layer) < touchPercent / 100) parts.push([domain, layer]);
      if (parts.length === 0) parts.push([domain, 0]);
      if (random.unit(3, change) < 0.1)
        parts.push([(domain + 1 + random.below(domains - 1, 4, change)) % domains, random.below(layers, 5, change)]);
      return new Set(parts.map(([partDomain, layer]) => (ownsDomains ? partDomain : layer))).size === 1 ? 1 : 0;
    });
    return { alone: 100 * independent };
  },
});

const steps = 8;
const stepTime = 5;
const workersPerStep = 2;
const requests = 10_000;

/** The same work on the same machines, as a monolith or as several services. */
export const monolithVsServices: AnyExperiment = smallModel({
  id: "same-machines",
  title: "A monolith or eight services",
  summary:
    "A request takes eight steps that average 5 ms each. Sixteen workers process 320 requests per second, which is 80% utilization. The steps run either in a monolith or in separate services with their own workers.",
  leavesOut: "Network latency and failures. Both would make the services look worse.",
  parameters: {
    services: integer("services", { min: 1, max: steps, default: 8 }, "Each gets an equal share of the workers."),
  },
  metrics: { latency: { label: "mean response time", unit: "ms", digits: 0 } },
  chart: { metric: "latency", parameter: "services", at: [1, 2, 4, 8] },
  measure({ services }, seed) {
    const random = keyedRandom(seed);
    let now = 0;
    const arrivals = Array.from(
      { length: requests },
      (_, request) => (now += exponential(random, 1_000 / 320, 1, request)),
    );
    let order = arrivals.map((at, request) => ({ request, at }));
    for (let service = 0; service < services; service += 1) {
      const first = Math.round((service * steps) / services);
      const last = Math.round(((service + 1) * steps) / services);
      const freeAt = Array.from({ length: (last - first) * workersPerStep }, () => 0);
      order = order
        .map(({ request, at }) => {
          const earliest = Math.min(...freeAt);
          let done = Math.max(at, earliest);
          for (let step = first; step < last; step += 1) done += exponential(random, stepTime, 2, request, step);
          freeAt[freeAt.indexOf(earliest)] = done;
          return { request, at: done };
        })
        .toSorted((a, b) => a.at - b.at);
    }
    return { latency: mean(requests, (index) => order[index]!.at - arrivals[order[index]!.request]!) };
  },
});

const minutesPerChange = 12;

/** Changes queue for the pipeline that tests and releases them. */
export const sharedPipeline: AnyExperiment = smallModel({
  id: "shared-pipeline",
  title: "One pipeline for all teams",
  summary:
    "Each team merges a change every two hours on average. A pipeline tests and releases changes one at a time, taking twelve minutes each. The teams either share one pipeline or each have their own.",
  leavesOut: "Work continues day and night. In practice, the queue is empty every morning and long every afternoon.",
  parameters: {
    teams: integer("teams", { min: 1, max: 9, default: 9 }, "Ten teams would saturate a shared pipeline."),
    own: flag("a pipeline per team", false, "This requires components that can be tested separately."),
  },
  metrics: { waits: { label: "mean wait for the pipeline", unit: "min", digits: 0 } },
  chart: { metric: "waits", parameter: "teams", at: [1, 3, 5, 7, 8, 9] },
  measure({ teams, own: hasOwnPipeline }, seed) {
    const random = keyedRandom(seed);
    const meanGap = 120 / (hasOwnPipeline ? 1 : teams);
    let wait = 0;
    return {
      waits: mean(
        20_000,
        (change) => (wait = Math.max(0, wait + minutesPerChange - exponential(random, meanGap, 1, change))),
      ),
    };
  },
});
