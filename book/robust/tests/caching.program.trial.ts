import { trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { pathToFileURL } from "node:url";

interface Cache<Value> {
  get(key: string): Promise<Value>;
  invalidate(key: string): void;
}
type CreateCache = <Value>(
  fetch: (key: string) => Promise<Value>,
  ttlSeconds: number,
  maxEntries?: number,
) => Cache<Value>;

/** A fake clock, so the test can skip ahead. */
const clockSource = `export const performance = { time: 0, now: () => performance.time };\n`;
interface Clock {
  time: number;
}

const load = async <Module>(dir: string, file: string): Promise<Module> =>
  (await import(pathToFileURL(join(dir, file)).href)) as Module;

/** Creates a database with one price and 50 ms reads. */
function createSlowDatabase(price: number | undefined): {
  price: number | undefined;
  reads: number;
  read(): Promise<number | undefined>;
} {
  return {
    price,
    reads: 0,
    async read() {
      this.reads += 1;
      const result = this.price;
      await wait(50);
      return result;
    },
  };
}

async function concurrentMisses(createCache: CreateCache): Promise<string> {
  const database = createSlowDatabase(10);
  const cache = createCache(() => database.read(), 60);
  const prices = await Promise.all(Array.from({ length: 1_000 }, () => cache.get("a")));
  assert.ok(prices.every((price) => price === 10));
  assert.equal(database.reads, 1, `the database gets ${database.reads} reads`);
  return "the database gets one read";
}

async function invalidateDuringFetch(createCache: CreateCache): Promise<string> {
  const database = createSlowDatabase(10);
  const cache = createCache(() => database.read(), 60);
  const pending = cache.get("a");
  database.price = 12;
  cache.invalidate("a");
  assert.equal(await pending, 10);
  const next = await cache.get("a");
  assert.equal(next, 12, `the next caller gets the old price, ${next}`);
  return "the next caller gets the new price";
}

async function missingKey(createCache: CreateCache, clock: Clock, missing?: null): Promise<string> {
  const database = createSlowDatabase(undefined);
  const cache = createCache(async () => (await database.read()) ?? missing, 60);
  await cache.get("b");
  clock.time += 5_000;
  await cache.get("b");
  assert.equal(database.reads, 1, "the database is queried again within five seconds");
  clock.time += 2_000;
  await cache.get("b");
  assert.equal(database.reads, 2, "the database isn't queried again after a tenth of the TTL");
  return "the database is queried again after a tenth of the TTL";
}

async function slowMissingKey(createCache: CreateCache, clock: Clock): Promise<string> {
  let fetches = 0;
  const cache = createCache(async () => {
    fetches += 1;
    clock.time += 1_000;
  }, 5);
  for (let caller = 0; caller < 3; caller += 1) await cache.get("b");
  assert.equal(fetches, 1, "the result has expired by the time it arrives");
  return "the result is still cached";
}

async function failsOnce(createCache: CreateCache, clock: Clock): Promise<string> {
  let attempts = 0;
  const cache = createCache(async () => {
    attempts += 1;
    if (attempts === 1) throw new Error("down");
    return "the price";
  }, 60);
  for (let caller = 0; caller < 100; caller += 1) await assert.rejects(cache.get("c"));
  clock.time += 1_000;
  assert.equal(await cache.get("c"), "the price", "the error is cached for more than a second");
  return "100 callers share the error, and a second later the next one gets the price";
}

async function hangsOnce(createCache: CreateCache, clock: Clock): Promise<string> {
  let fetches = 0;
  const cache = createCache(async () => (++fetches === 1 ? new Promise(() => {}) : "the price"), 5);
  void cache.get("d");
  clock.time += 6_000;
  const next = cache.get("d");
  assert.equal(fetches, 2, "every later caller waits for the hung fetch");
  assert.equal(await next, "the price");
  return "after the TTL, the next caller starts a new one";
}

async function syncFetch(createCache: CreateCache, clock: Clock): Promise<string> {
  let price = 10;
  const cache = createCache(() => price as unknown as Promise<number>, 5);
  assert.equal(await cache.get("e"), 10);
  price = 12;
  clock.time += 6_000;
  assert.equal(await cache.get("e"), 12);
  return "its result is cached and expires as usual";
}

async function cachedTogether(createCache: CreateCache, clock: Clock): Promise<string> {
  let fetches = 0;
  const cache = createCache(async (key) => {
    fetches += 1;
    return key;
  }, 60);
  const readAll = (): Promise<readonly string[]> =>
    Promise.all(Array.from({ length: 1_000 }, (_, key) => cache.get(String(key))));
  await readAll();
  fetches = 0;
  clock.time += 60_000;
  await readAll();
  assert.ok(fetches > 300 && fetches < 700, `after 60 s, ${fetches} of them have expired`);
  return "about half have expired after the mean TTL";
}

async function evictsOldest(createCache: CreateCache): Promise<string> {
  let fetches = 0;
  const cache = createCache(
    async (key) => {
      fetches += 1;
      return key;
    },
    60,
    100,
  );
  for (let key = 0; key < 1_000; key += 1) await cache.get(String(key));
  fetches = 0;
  for (let key = 999; key >= 900; key -= 1) await cache.get(String(key));
  assert.equal(fetches, 0, "some of the last 100 are gone");
  await cache.get("0");
  assert.equal(fetches, 1, "the oldest is still there");
  return "the newest 100 of 1,000 are still cached";
}

async function run({ dir, blocks: { "cache.mjs": text = "" }, testCase, control }: TrialContext): Promise<void> {
  writeFileSync(join(dir, "clock.mjs"), clockSource);
  const { performance: clock } = await load<{ readonly performance: Clock }>(dir, "clock.mjs");
  const loadVariant = async (file: string, program: string): Promise<CreateCache> => {
    writeFileSync(join(dir, file), `import { performance } from "./clock.mjs";\n${program}`);
    return (await load<{ readonly createCache: CreateCache }>(dir, file)).createCache;
  };
  const createCache = await loadVariant("original.mjs", text);
  await testCase("1,000 callers request an uncached entry", () => concurrentMisses(createCache));
  await testCase("a price changes while it's being read", () => invalidateDuringFetch(createCache));
  await testCase("the product doesn't exist", () => missingKey(createCache, clock));
  await testCase("the database driver returns null for a missing product", () => missingKey(createCache, clock, null));
  await testCase("looking up a missing product takes a second", () => slowMissingKey(createCache, clock));
  await testCase("the TTL comes from an unset environment variable", () => {
    assert.throws(() => createCache(async (key) => key, Number.NaN), /TTL and maxEntries must be positive/u);
    return "the service fails at startup instead of running without a cache";
  });
  await testCase("the size limit comes from an unset environment variable", () => {
    assert.throws(() => createCache(async (key) => key, 5, Number.NaN), /maxEntries/u);
    return "the service fails at startup instead of running out of memory";
  });
  await testCase("the database fails once", () => failsOnce(createCache, clock));
  await testCase("a fetch never finishes", () => hangsOnce(createCache, clock));
  await testCase("the fetch function isn't async", () => syncFetch(createCache, clock));
  await testCase("1,000 entries were cached together", () => cachedTogether(createCache, clock));
  await testCase("the cache holds only 100 entries", () => evictsOldest(createCache));

  const storesLate = text.replace("entries.set(key, entry);", "void entry.value.then(() => entries.set(key, entry));");
  const createLateCache = await loadVariant("late.mjs", storesLate);
  await control("storing an entry only after its fetch completes", () => concurrentMisses(createLateCache));
  const createNoJitterCache = await loadVariant("no-jitter.mjs", text.replace("0.9 + 0.2 * Math.random()", "1"));
  await control("without jitter", () => cachedTogether(createNoJitterCache, clock));
}

export default trial({ tools: ["node"], run });
