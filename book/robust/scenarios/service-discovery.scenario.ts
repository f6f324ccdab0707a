import { keyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { flag, integer } from "@fieldbook/lab";
import { exponential } from "../../modeling/arrivals.ts";
import { smallModel } from "../../modeling/small-model.ts";
import { recordWave } from "../../modeling/rollout-events.ts";

/** A staged rollout of a change that breaks DNS, while caches keep responding. */
export const rolloutBehindCaches: AnyExperiment = smallModel({
  id: "rollout-behind-dns-caches",
  title: "A rollout that breaks DNS behind a cache",
  summary:
    "A change goes to 1, 10, 50, and then all 100 clusters, and breaks each cluster’s DNS server. Each cluster’s " +
    "cache refreshes every 30 s and serves its last response for a while if that fails. After each wave’s bake " +
    "time, a gate stops the rollout if any cluster is failing.",
  leavesOut: "New processes and rarely used names, which miss the cache and would fail sooner.",
  parameters: {
    bake: integer("bake time", { unit: "min", min: 1, max: 60, default: 5 }, "The wait after each wave."),
    stale: integer(
      "cache keeps serving for",
      { unit: "min", min: 0, max: 60, default: 20 },
      "Measured from its last successful refresh.",
    ),
    probe: flag("gate bypasses the cache", false, "The gate also queries each DNS server directly."),
  },
  metrics: { broken: { label: "clusters that get the change", unit: "", digits: 0 } },
  chart: { metric: "broken", parameter: "bake", at: [2, 5, 8, 12, 16, 20, 25] },
  measure({ bake, stale, probe }, seed, record) {
    const random = keyedRandom(seed);
    const cacheExpiries: number[] = [];
    let now = 0;
    for (const [index, wave] of [1, 10, 50, 100].entries()) {
      const earlier = cacheExpiries.length;
      while (cacheExpiries.length < wave) {
        const lastRefresh = now - random.unit(1, cacheExpiries.length) / 2;
        cacheExpiries.push(lastRefresh + stale);
      }
      now += bake;
      const resolves = (expiry: number): boolean => !probe && now < expiry;
      const passed = cacheExpiries.every(resolves);
      if (record) recordWave(record, { wave: index, start: now - bake, bake, passed }, cacheExpiries.slice(earlier));
      if (!passed) break;
    }
    return { broken: cacheExpiries.length };
  },
});

/** Resolvers that cache the absence of a record. */
export const negativeCaching: AnyExperiment = smallModel({
  id: "negative-caching",
  title: "A DNS record that’s deleted and restored",
  summary:
    "A hundred busy resolvers cache a record and fetch it again whenever it expires. The record is deleted and " +
    "later restored. A resolver that asks in between caches the negative response.",
  leavesOut: "Additional caches in operating systems and applications, and resolvers that cap TTLs.",
  parameters: {
    negativeTtl: integer(
      "negative TTL",
      { unit: "s", min: 5, max: 3_600, default: 900 },
      "How long a resolver caches “no such name.” The zone’s SOA record sets this.",
    ),
    ttl: integer("record TTL", { unit: "s", min: 5, max: 3_600, default: 60 }, "How long it caches the address."),
    missing: integer("record is missing for", { unit: "s", min: 5, max: 3_600, default: 120 }, "It’s then restored."),
  },
  metrics: { recovery: { label: "time from the fix until every resolver recovers", unit: "s", digits: 0 } },
  chart: { metric: "recovery", parameter: "negativeTtl", at: [30, 120, 300, 600, 900] },
  measure({ negativeTtl, ttl, missing: missingSeconds }, seed) {
    const random = keyedRandom(seed);
    let recovery = 0;
    for (let resolver = 0; resolver < 100; resolver += 1) {
      let nextQuery = random.unit(1, resolver) * ttl;
      while (nextQuery < missingSeconds) {
        nextQuery += negativeTtl;
        recovery = Math.max(recovery, nextQuery - missingSeconds);
      }
    }
    return { recovery };
  },
});

/** Clients of a registry that wrongly reports no backends. */
export const emptyRegistry: AnyExperiment = smallModel({
  id: "empty-registry",
  title: "A registry that returns an empty list",
  summary:
    "Fifty clients poll a registry every 30 s and each send a request every five seconds to a random backend from " +
    "their list. The registry starts returning an empty list. Meanwhile, the 20 backends are gradually replaced by " +
    "new ones at other addresses.",
  leavesOut: "Health checks and retries, which would route around the backends that are gone.",
  parameters: {
    keep: flag("keep the last list", false, "Clients ignore an empty response."),
    empty: integer("registry is empty for", { unit: "min", min: 1, max: 240, default: 5 }, "It then recovers."),
    lifetime: integer(
      "backend lifetime",
      { unit: "min", min: 5, max: 1_440, default: 240 },
      "The average time until a backend is replaced.",
    ),
  },
  metrics: { failed: { label: "failed requests during the outage", unit: "%", digits: 0 } },
  chart: { metric: "failed", parameter: "empty", at: [1, 5, 15, 30, 60, 120] },
  measure({ keep: keepsLastList, empty: emptyMinutes, lifetime }, seed) {
    const random = keyedRandom(seed);
    const stopTimes = Array.from({ length: 20 }, (_, backend) => exponential(random, lifetime * 60, 1, backend));
    let sent = 0;
    let failed = 0;
    for (let client = 0; client < 50; client += 1) {
      const firstPoll = random.unit(2, client) * 30;
      for (let now = random.unit(3, client) * 5; now < emptyMinutes * 60; now += 5) {
        const list = keepsLastList || now < firstPoll ? stopTimes : [];
        const stopsAt = list[Math.floor(random.unit(4, sent) * list.length)];
        sent += 1;
        if (stopsAt === undefined || stopsAt <= now) failed += 1;
      }
    }
    return { failed: (100 * failed) / sent };
  },
});
