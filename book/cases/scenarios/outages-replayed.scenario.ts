import { keyedRandom, milliseconds, naturalLogarithm, seconds } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { defineGraphExperiment, flag, integer } from "@fieldbook/lab";
import type { GraphRun, Incident, ServiceGraph } from "@fieldbook/load";
import { smallModel } from "../../modeling/small-model.ts";
import { recordWave } from "../../modeling/rollout-events.ts";

/** The success rate between two times in a run, as a percentage of completed requests. */
function computeSuccessRate(run: GraphRun, from: number, to: number): number {
  const { successes, failures } = run.sources["people"]!.series;
  const first = Math.round(seconds(from) / run.slice);
  const last = Math.round(seconds(to) / run.slice);
  const sum = (values: Readonly<Float64Array>): number =>
    values.slice(first, last).reduce((total, value) => total + value, 0);
  return (100 * sum(successes)) / Math.max(1, sum(successes) + sum(failures));
}

const successMetric = { label: "successful requests", unit: "%", digits: 0 } as const;

const buildIndexGraph = (requested: number): ServiceGraph => ({
  name: "A command removes servers",
  duration: seconds(120),
  sources: {
    people: {
      arrivals: { kind: "poisson", rate: 240 },
      calls: {
        to: "index",
        timeout: seconds(1),
        balance: { kind: "choices", choices: 2 },
        retry: { attempts: 3, backoff: { kind: "full-jitter", base: milliseconds(100), cap: seconds(1) } },
      },
    },
  },
  services: {
    index: {
      instances: 40,
      concurrency: 1,
      queue: { bound: 50 },
      steps: [{ kind: "work", time: { kind: "exponential", mean: milliseconds(100) } }],
    },
  },
  incidents: [
    {
      kind: "down",
      service: "index",
      instances: requested,
      at: seconds(30),
      until: seconds(120),
      description: "servers removed",
    },
  ],
});

const indexServers = 40;

/** The number of servers the tool removes without pushing the rest above the utilization limit. */
const countRemovableServers = (requested: number, maxUtilization: number): number =>
  Math.max(0, Math.min(requested, indexServers - Math.ceil((indexServers * 60) / maxUtilization)));

/** Based on S3, 2017. */
export const removedServers: AnyExperiment = defineGraphExperiment({
  id: "removed-servers",
  title: "A command removes too many servers",
  summary:
    "An index runs on forty servers at 60% utilization. After half a minute, a command removes some of them. " +
    "Users time out after a second and make three attempts.",
  leavesOut: "The restart, which took Amazon hours. Here, the remaining servers keep running.",
  parameters: {
    taken: integer("servers to remove", { min: 1, max: 39, default: 20 }, "Out of forty."),
    busiest: integer(
      "maximum utilization the tool allows",
      { unit: "%", min: 60, max: 10_000, default: 10_000 },
      "The tool removes fewer servers if the rest would exceed this. 10,000% means no limit.",
    ),
  },
  properties: { serves: { description: "Nine requests in ten succeed after the servers are removed." } },
  metrics: { answered: successMetric, removed: { label: "removed servers", unit: "", digits: 0 } },
  graph: ({ taken: requested, busiest: maxUtilization }) =>
    buildIndexGraph(countRemovableServers(requested, maxUtilization)),
  findings({ taken: requested, busiest: maxUtilization }, run) {
    const successRate = computeSuccessRate(run, 60, 120);
    const removed = countRemovableServers(requested, maxUtilization);
    const message = `With ${removed} of forty servers removed, ${successRate.toFixed(0)}% of requests succeed.`;
    return {
      verdicts: { serves: { verdict: successRate >= 90 ? "holds" : "violated", message } },
      metrics: { answered: successRate, removed },
      description: message,
    };
  },
});

/** Based on GitLab, 2017. */
export const backupMethods: AnyExperiment = smallModel({
  id: "ways-to-restore",
  title: "Several kinds of backup",
  summary:
    "A thousand companies each have several kinds of backup. Each kind fails silently after a year on average, " +
    "and only a restore reveals it. One day in the third year, the data is lost.",
  leavesOut: "A single cause that breaks several kinds at once, which would make things worse.",
  parameters: {
    ways: integer("kinds of backup", { min: 1, max: 10, default: 5 }, "Each fails independently."),
    tried: flag("restore tested every month", false, "A broken backup is fixed at the next test."),
  },
  metrics: { nothing: { label: "companies that can’t restore anything", unit: "%", digits: 0 } },
  chart: { metric: "nothing", parameter: "ways", at: [1, 2, 3, 4, 5, 7, 10] },
  measure({ ways, tried: isTested }, seed) {
    const random = keyedRandom(seed);
    const companies = 1_000;
    let unrecoverable = 0;
    for (let company = 0; company < companies; company += 1) {
      const age = isTested ? random.unit(1, company) / 12 : 2 + random.unit(1, company);
      let workingMethods = 0;
      for (let method = 0; method < ways; method += 1)
        if (-naturalLogarithm(1 - random.unit(2, company, method)) > age) workingMethods += 1;
      if (workingMethods === 0) unrecoverable += 1;
    }
    return { nothing: (100 * unrecoverable) / companies };
  },
});

/**
 * The rule reaches some servers at once, or goes to a canary first and to the rest half a minute later if the canary
 * is healthy.
 */
const buildEdgeGraph = (servers: number, useCanary: boolean): ServiceGraph => ({
  name: "A rule for all servers",
  duration: seconds(120),
  sources: { people: { arrivals: { kind: "poisson", rate: 300 }, calls: { to: "edge", timeout: seconds(1) } } },
  services: {
    edge: {
      instances: 50,
      concurrency: 1,
      queue: { bound: 10 },
      steps: [{ kind: "work", time: { kind: "exponential", mean: milliseconds(50) } }],
    },
  },
  rollouts: [
    {
      service: "edge",
      what: "configuration",
      at: seconds(30),
      waves: [(useCanary ? 1 : servers) / 50, 1].slice(servers === 50 && !useCanary ? 1 : 0),
      bake: seconds(useCanary ? 30 : 120),
      defect: { slowdown: 40, errorShare: 0.5 },
      ...(useCanary ? { gate: { errorShare: 0.1, minimum: 5, rollBack: true } } : {}),
    },
  ],
});

/** Based on Cloudflare, 2019. */
export const costlyRule: AnyExperiment = defineGraphExperiment({
  id: "costly-rule",
  title: "A rule that exhausts the CPU",
  summary:
    "Fifty servers inspect every request. After half a minute, a new rule makes that take forty times as long, " +
    "and half the inspections fail. The rule either reaches some servers at once or goes to one first.",
  leavesOut: "Slow servers aren’t removed from rotation, and clients don’t retry.",
  parameters: {
    servers: integer("servers with the rule", { min: 1, max: 50, default: 50 }, "Out of fifty."),
    first: flag(
      "one server first",
      false,
      "A check rolls the rule back if more than a tenth of that server’s requests fail. Otherwise, every server " +
        "gets it.",
    ),
  },
  properties: { serves: { description: "Nine requests in ten succeed with the rule in place." } },
  metrics: { answered: successMetric },
  graph: ({ servers, first }) => buildEdgeGraph(servers, first),
  findings(_, run) {
    const successRate = computeSuccessRate(run, 60, 120);
    const message = `After the rule is deployed, ${successRate.toFixed(0)}% of requests succeed.`;
    return {
      verdicts: { serves: { verdict: successRate >= 90 ? "holds" : "violated", message } },
      metrics: { answered: successRate },
      description: message,
    };
  },
});

const sites = 20;

/** Based on Facebook, 2021. */
export const dnsWithdrawal: AnyExperiment = smallModel({
  id: "self-doubt",
  title: "DNS servers that think they’re cut off",
  summary:
    "DNS servers at twenty sites resolve a service’s address. Each can handle the load of three sites. A site " +
    "that can’t reach the data centers withdraws from service, and users query another one.",
  leavesOut: "Cached DNS responses, and whether the service behind the address is up.",
  parameters: {
    cut: integer("sites cut off from the data centers", { min: 0, max: sites, default: sites }, "Out of twenty."),
    doubt: flag(
      "check three peers first",
      false,
      "A site stays in service if at least two of three peers can’t reach the data centers either.",
    ),
  },
  metrics: { named: { label: "users who get an address", unit: "%", digits: 0 } },
  chart: { metric: "named", parameter: "cut", at: [0, 5, 10, 12, 14, 16, 18, 20] },
  measure({ cut: partitionedSites, doubt: checksPeers }, seed) {
    const random = keyedRandom(seed);
    const allSites = Array.from({ length: sites }, (_, site) => site);
    const isPartitioned = (site: number): boolean => site < partitionedSites;
    /** Picks a random peer, possibly the same one twice. */
    const pickRandomPeer = (site: number, probe: number): number =>
      (site + 1 + random.below(sites - 1, 2, site, probe)) % sites;
    const arePeersFailing = (site: number): boolean =>
      [1, 2, 3].filter((probe) => isPartitioned(pickRandomPeer(site, probe))).length >= 2;
    const advertising = allSites.filter((site) => !isPartitioned(site) || (checksPeers && arePeersFailing(site)));
    const lookups = 10_000;
    const capacity = allSites.map(() => (3 * lookups) / sites);
    let resolved = 0;
    for (let lookup = 0; lookup < lookups && advertising.length > 0; lookup += 1) {
      const site = advertising[random.below(advertising.length, 1, lookup)]!;
      if (capacity[site] === 0) continue;
      capacity[site]! -= 1;
      resolved += 1;
    }
    return { named: (100 * resolved) / lookups };
  },
});

const timeline = { stop: 20, start: 30, end: 240 } as const;

/** Admits this multiple of normal traffic between two times, given in seconds. */
const admit = (factor: number, from: number, to: number): Incident => ({
  kind: "traffic",
  source: "people",
  factor,
  at: seconds(from),
  until: seconds(to),
});

const buildRecoveryGraph = (isGradual: boolean): ServiceGraph => ({
  name: "Recovery",
  duration: seconds(timeline.end),
  sources: {
    people: {
      arrivals: { kind: "poisson", rate: 100 },
      keys: { count: 1_000, skew: 1 },
      calls: {
        to: "game",
        timeout: seconds(2),
        retry: { attempts: 3, backoff: { kind: "full-jitter", base: milliseconds(100), cap: seconds(1) } },
      },
    },
  },
  services: {
    game: {
      instances: 4,
      concurrency: 400,
      queue: { bound: 200 },
      steps: [
        {
          kind: "call",
          call: {
            to: "database",
            timeout: seconds(1),
            cache: { capacity: 1_000, timeToLive: seconds(600), warm: 1 },
          },
        },
      ],
    },
    database: {
      instances: 1,
      concurrency: 3,
      queue: { bound: 1_000 },
      steps: [{ kind: "work", time: { kind: "exponential", mean: milliseconds(100) } }],
    },
  },
  incidents: [
    {
      kind: "down",
      service: "game",
      at: seconds(timeline.stop),
      until: seconds(timeline.start),
      description: "total outage",
    },
    { kind: "cache-flush", service: "database", at: seconds(timeline.start), until: seconds(timeline.start) },
    ...(isGradual ? [admit(0.1, 30, 70), admit(0.3, 70, 110), admit(0.6, 110, 150)] : []),
  ],
});

/** Based on Roblox, 2021. */
export const coldStart: AnyExperiment = defineGraphExperiment({
  id: "return-with-empty-caches",
  title: "Everything is fixed, but the caches are cold",
  summary:
    "A database can serve a third of all requests. The rest are served by a cache, which is empty after a " +
    "restart. Users are admitted either all at once or in stages: a tenth, a third, two-thirds, and then " +
    "everyone.",
  leavesOut: "Users who give up, and the many other services that start at the same time.",
  parameters: { steps: flag("admit users gradually", false, "Each stage lasts forty seconds.") },
  properties: { serves: { description: "Nine requests in ten succeed in the last minute." } },
  metrics: { answered: successMetric },
  graph: ({ steps: isGradual }) => buildRecoveryGraph(isGradual),
  findings(_, run) {
    const successRate = computeSuccessRate(run, timeline.end - 60, timeline.end);
    const message = `In the last minute, ${successRate.toFixed(0)}% of requests succeed.`;
    return {
      verdicts: { serves: { verdict: successRate >= 90 ? "holds" : "violated", message } },
      metrics: { answered: successRate },
      description: message,
    };
  },
});

/** The number of edge sites in each wave. */
const waves = [2, 18, 80, 100];

/** Based on Azure Front Door, 2025. */
export const delayedCrash: AnyExperiment = smallModel({
  id: "delayed-crash",
  title: "A config that crashes servers minutes later",
  summary:
    "A config rolls out to 200 edge sites in waves of 2, 18, 80, and 100. Each site crashes some minutes after loading it, four to six by default. After each wave, the rollout waits and then stops if any site is down. A config that passes the last check becomes the last known good one.",
  leavesOut: "Recovery, and the extra load on the sites that are still up.",
  parameters: {
    bake: integer("bake time", { unit: "min", min: 1, max: 15, default: 1 }, "The wait after each wave."),
    delay: integer(
      "time to crash",
      { unit: "min", min: 1, max: 30, default: 5 },
      "Each site crashes within a minute of this time.",
    ),
  },
  metrics: {
    crashed: { label: "sites that crash", unit: "%", digits: 0 },
    promoted: { label: "rollouts that mark the bad config as good", unit: "%", digits: 0 },
  },
  chart: { metric: "crashed", parameter: "bake", at: [1, 2, 3, 4, 5, 6, 8, 10] },
  measure({ bake, delay }, seed, record) {
    const random = keyedRandom(seed);
    const crashTimes: number[] = [];
    let isHealthy = true;
    for (let wave = 0; wave < waves.length && isHealthy; wave += 1) {
      const start = wave * bake;
      for (let site = 0; site < waves[wave]!; site += 1)
        crashTimes.push(start + delay - 1 + 2 * random.unit(1, wave, site));
      isHealthy = crashTimes.every((time) => time >= start + bake);
      if (record) recordWave(record, { wave, start, bake, passed: isHealthy }, crashTimes.slice(-waves[wave]!));
    }
    const fleet = waves.reduce((sum, size) => sum + size);
    return { crashed: (100 * crashTimes.length) / fleet, promoted: isHealthy ? 100 : 0 };
  },
});
