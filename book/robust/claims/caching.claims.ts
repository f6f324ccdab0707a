import type { Claim } from "@fieldbook/lab";
import { agrees, claim, differs } from "@fieldbook/lab";
import { cacheChain, deletedEntry, expiredEntry, originOutage } from "../scenarios/caching.scenario.ts";
import { stampedeScene } from "../scenes/caching.scene.ts";

const noSuccesses = { value: 0, formula: "no page is built within two seconds", seeds: 30 } as const;

const stampede = claim({
  id: "one-expired-page-takes-the-site-down",
  scene: stampedeScene,
  description:
    "When a popular page expires and the database accepts 100 concurrent queries, the stampede keeps it so busy that the page is never cached again. With 20, it is.",
  experiment: expiredEntry,
  parameters: { connections: 100, together: false },
  expect: agrees("answered", { ...noSuccesses, within: 0.1 }),
  label: "100 connections",
  control: {
    label: "20 connections",
    description: "The database builds at most 20 pages at once, each in a second, and the first one fills the cache.",
    parameters: { connections: 20, together: false },
    expect: differs("answered", { ...noSuccesses, by: 95 }),
  },
  figure: {
    kind: "sweep",
    parameter: "readers",
    values: [10, 30, 50, 70, 100, 150, 200, 300],
    metrics: ["answered"],
    runs: 10,
  },
  sources: ["facebook-2010", "nishtala-2013"],
  leavesOut: "A page that finishes after its client has left isn't cached. If it were, 97% of visitors would get it.",
  breaksWhen:
    "Few enough queries run at once for the first page to finish in time. Here, that's about 40 connections, or fewer than about 50 requests per second.",
});

const staleRefillRate = { value: 80, formula: "40/s ÷ (40/s + 1 ÷ 0.1 s)", seeds: 30 } as const;

const invalidationRace = claim({
  id: "a-deleted-entry-comes-back-old",
  description:
    "If the cache is filled from a replica, the old value comes back after four out of five updates, even though the entry was deleted.",
  experiment: deletedEntry,
  parameters: { again: false },
  expect: agrees("old", { ...staleRefillRate, within: 1.5 }),
  label: "Delete once",
  control: {
    label: "Delete again after 5 s",
    description: "By then, the replica has the new price, so the old one is served for five seconds at most.",
    parameters: { again: true },
    expect: differs("old", { ...staleRefillRate, by: 75 }),
  },
  figure: { kind: "sweep", parameter: "reads", values: [1, 5, 10, 20, 40, 100, 200], metrics: ["old"], runs: 30 },
  sources: ["nishtala-2013"],
  leavesOut: "A replica that's minutes behind. Then even the second delete comes too early.",
  breaksWhen: "The cache is filled from the primary, or it rejects values older than the last delete.",
});

const stillFresh = { value: 7.83, formula: "60 s ÷ (60 s + 16.7 s) × 30 s ÷ 300 s", seeds: 60 } as const;

const serveStale = claim({
  id: "old-answers-hide-an-outage",
  description:
    "A cache that can serve stale entries gets its clients through a five-minute database outage. One that can't fails almost all their reads.",
  experiment: originOutage,
  parameters: { old: false },
  expect: agrees("answered", { ...stillFresh, within: 0.3 }),
  label: "Fresh entries only",
  control: {
    label: "Serve stale",
    description: "The cache keeps serving what it has until it can get something newer.",
    parameters: { old: true },
    expect: differs("answered", { ...stillFresh, by: 90 }),
  },
  figure: {
    kind: "sweep",
    parameter: "lifetime",
    values: [5, 30, 60, 120, 300, 600, 900],
    metrics: ["answered"],
    runs: 5,
  },
  sources: ["rfc-5861"],
  breaksWhen: "Stale data is worse than none, as with a list of blocked devices.",
});

const noneTooOld = { value: 0, formula: "each cache keeps a page for five minutes", seeds: 60 } as const;

const ttlsAddUp = claim({
  id: "ages-of-caches-add-up",
  description:
    "Behind three caches that each have a five-minute TTL, more than a third of visitors see a page older than five minutes.",
  experiment: cacheChain,
  parameters: { age: false },
  expect: differs("older", { ...noneTooOld, by: 25 }),
  label: "Each counts from zero",
  control: {
    label: "Honor the Age header",
    description: "Each cache counts the time the page has already spent in the others.",
    parameters: { age: true },
    expect: agrees("older", { ...noneTooOld, within: 0.1 }),
  },
  figure: { kind: "sweep", parameter: "caches", values: [1, 2, 3, 4, 5, 6], metrics: ["older"], runs: 60 },
  sources: ["mdn-age"],
  leavesOut: "Caches that refresh an entry before it expires.",
  breaksWhen: "There's only one cache, or they all honor the Age header.",
});

export const claims: readonly Claim[] = [stampede, invalidationRace, serveStale, ttlsAddUp];
