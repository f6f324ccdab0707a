import { hashText, keyedRandom, naturalLogarithm } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { flag, integer } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";
import { recordVisits } from "./record-cache.ts";
import type { Visit } from "./record-cache.ts";

/** Responses are cached under a key that identifies the page and, optionally, the customer. */
export const sharedCache: AnyExperiment = smallModel({
  id: "shared-cache",
  title: "A cache shared by many customers",
  summary:
    "For an hour, users from a thousand customers request 20 pages, by default at a total of five requests per second. " +
    "Each response is cached for a while and served to everyone who requests the same key.",
  leavesOut: "All customers and all pages are equally active.",
  parameters: {
    kept: integer("cache TTL", { unit: "s", min: 0, max: 600, default: 60 }, "After this, the page is regenerated."),
    named: flag(
      "include the customer in the key",
      false,
      "The cache key is the page and the customer, not just the page.",
    ),
    rate: integer("traffic", { unit: "requests/s", min: 1, max: 20, default: 5 }, "The total for all 20 pages."),
  },
  metrics: { wrong: { label: "responses with another customer's data", unit: "%", digits: 0 } },
  chart: { metric: "wrong", parameter: "kept", at: [0, 1, 5, 15, 30, 60, 120, 300, 600] },
  measure({ kept: ttl, named: keyHasCustomer, rate: perSecond }, seed, record) {
    const random = keyedRandom(seed);
    const customers = 1_000;
    const pages = 20;
    // The first hour is a warm-up and isn't counted, because the cache starts empty.
    const from = 3_600 * perSecond;
    const until = 7_200 * perSecond;
    const cache = new Map<number, { readonly owner: number; readonly lastServed: number }>();
    const visits: Visit[] = [];
    let leaks = 0;
    for (let request = 0; request < until; request += 1) {
      const customer = random.below(customers, 1, request);
      const page = random.below(pages, 2, request);
      const key = keyHasCustomer ? page * customers + customer : page;
      const entry = cache.get(key);
      const isMiss = entry === undefined || entry.lastServed < request;
      if (isMiss) cache.set(key, { owner: customer, lastServed: request + ttl * perSecond });
      else if (entry.owner !== customer && request >= from) {
        leaks += 1;
        record?.({ kind: "mark", at: request / perSecond, name: "leak" });
      }
      if (record && page === 0)
        visits.push({ at: request / perSecond, customer, owner: isMiss ? customer : entry.owner, isMiss });
    }
    if (record) recordVisits(record, visits, ttl, keyHasCustomer);
    return { wrong: (100 * leaks) / (until - from) };
  },
});

/** People's data is erased, and then a backup is restored. */
export const restoreAfterErasure: AnyExperiment = smallModel({
  id: "restored-people",
  title: "Restoring erased data",
  summary:
    "Five people a day ask for their data to be erased, and it is. A backup is taken every night. One day, the " +
    "data is restored from a backup that’s several nights old.",
  leavesOut: "Every erasure succeeds. Logs, files, and partners aren’t part of the backup.",
  parameters: {
    nights: integer("backup age", { unit: "nights", min: 0, max: 60, default: 7 }, "0 means last night’s backup."),
    replayed: flag(
      "replay erasures",
      false,
      "The erasure log is copied elsewhere every hour and replayed before anyone can read the restored data.",
    ),
  },
  metrics: { back: { label: "erased people whose data is back", unit: "", digits: 0 } },
  chart: { metric: "back", parameter: "nights", at: [0, 1, 3, 7, 14, 30, 60] },
  measure({ nights, replayed }, seed) {
    const random = keyedRandom(seed);
    // The restore happens at a random time of day.
    const days = nights + random.unit(1, 0);
    const sampleGapDays = (erasure: number): number => -naturalLogarithm(1 - random.unit(2, erasure)) / 5;
    const erasures: { readonly person: number; readonly day: number }[] = [];
    for (let day = sampleGapDays(0); day <= days; day += sampleGapDays(erasures.length))
      erasures.push({ person: erasures.length, day });
    // The backup was taken on day 0, so it still has everyone who was erased later.
    const restored = new Set(erasures.filter(({ day }) => day > 0).map(({ person }) => person));
    // Erasures since the last copy of the log are missing from it.
    const reapplied = replayed ? erasures.filter(({ day }) => day <= Math.floor(days * 24) / 24) : [];
    for (const { person } of reapplied) restored.delete(person);
    return { back: restored.size };
  },
});

const minutesUntilForged = 20;

/** Hashes each entry together with the previous hash. */
function buildHashChain(entries: readonly string[]): readonly number[] {
  let previousHash = 0;
  return entries.map((entry) => (previousHash = hashText(`${previousHash} ${entry}`)));
}

/** An administrator tampers with an entry in a hash-chained log. */
export const forgedLog: AnyExperiment = smallModel({
  id: "forged-log",
  title: "A forged log with valid hashes",
  summary:
    "Each log entry includes the previous entry’s hash. A hundred times, an administrator changes a " +
    "20-minute-old entry and recomputes every later hash. The latest hash may be copied to somewhere " +
    "administrators can’t write.",
  leavesOut: "Someone actually compares the copies. An entry that was never written has no hash.",
  parameters: {
    every: integer(
      "copy the latest hash every",
      { unit: "min", min: 0, max: 240, default: 0, zero: "never" },
      "It goes somewhere the log’s administrators can’t write. 0 means never.",
    ),
  },
  metrics: { found: { label: "forgeries detected, out of 100", unit: "", digits: 0 } },
  chart: { metric: "found", parameter: "every", at: [1, 10, 20, 40, 60, 120, 240] },
  measure({ every: copyInterval }, seed) {
    const random = keyedRandom(seed);
    let detected = 0;
    for (let forgery = 0; forgery < 100; forgery += 1) {
      const entries = Array.from(
        { length: minutesUntilForged },
        (_, minute) => `${minute}: access by ${random.below(50, 1, forgery, minute)}`,
      );
      const original = buildHashChain(entries);
      const tampered = ["0: nothing to see", ...entries.slice(1)];
      const stored = buildHashChain(tampered);
      const isChainValid = buildHashChain(tampered).every((hash, entry) => hash === stored[entry]);
      const firstCopy = copyInterval === 0 ? Infinity : random.below(copyInterval, 2, forgery);
      const matchesCopy = firstCopy >= minutesUntilForged || original[firstCopy] === stored[firstCopy];
      if (!isChainValid || !matchesCopy) detected += 1;
    }
    return { found: detected };
  },
});

/** An auditor samples a year's changes, a few of which weren't reviewed. */
export const auditSample: AnyExperiment = smallModel({
  id: "audit-sample",
  title: "Auditing a sample",
  summary:
    "Out of 1,000 changes in a year, some went live without review. At each of a hundred companies, an auditor " +
    "picks a random sample of changes and asks for their reviews.",
  leavesOut: "Auditors also examine how the rule is enforced, and they focus where they expect trouble.",
  parameters: {
    drawn: integer("sample size", { min: 1, max: 1_000, default: 25 }, "Sampled at random, without replacement."),
    unreviewed: integer("unreviewed changes", { min: 0, max: 200, default: 20 }, "Out of 1,000."),
  },
  metrics: { clean: { label: "audits that find nothing, out of 100", unit: "", digits: 0 } },
  chart: { metric: "clean", parameter: "drawn", at: [1, 10, 25, 60, 100, 200, 1_000] },
  measure({ drawn: sampleSize, unreviewed }, seed) {
    const random = keyedRandom(seed);
    let clean = 0;
    for (let audit = 0; audit < 100; audit += 1) {
      let isClean = true;
      // Each clean draw leaves one fewer change in the pool but the same number of unreviewed ones.
      for (let draw = 0; draw < sampleSize && isClean; draw += 1)
        isClean = random.below(1_000 - draw, 1, audit, draw) >= unreviewed;
      if (isClean) clean += 1;
    }
    return { clean };
  },
});
