import { milliseconds, seconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { Call, Service, Source } from "../declaration.ts";
import type { CallRecord, GraphRun } from "../graph-run.ts";
import { makeGraph, poisson, constantWork, work } from "../graph.fixture.ts";
import { simulateGraph } from "../simulate-graph.ts";
import { computeBackoffDelay } from "./backoff.ts";
import { Breaker } from "./breaker.ts";
import type { FailedAttempt } from "./custom-backoff.ts";
import { Throttle } from "./throttle.ts";

const arrivalsAt = (...at: readonly number[]): Source["arrivals"] => ({ kind: "trace", times: at.map(milliseconds) });
const getUsers = (run: GraphRun): GraphRun["sources"][string] => run.sources["users"]!;
const getCallRecord = (run: GraphRun): CallRecord => run.calls.find(({ from }) => from === "users")!;
const fixedBackoff = (delay: number): { readonly kind: "fixed"; readonly delay: number } => ({
  kind: "fixed",
  delay: milliseconds(delay),
});

const runOneRequest = (shop: Partial<Service>, calls: Partial<Call>, overrides: Partial<Source> = {}): GraphRun =>
  simulateGraph(makeGraph(shop, { calls, users: { arrivals: arrivalsAt(0), ...overrides } }), 1);

describe("timeouts and deadlines", () => {
  it("stop the caller from waiting, but the server still does the wasted work", () => {
    const run = runOneRequest({ steps: [constantWork(100)] }, { timeout: milliseconds(30) });
    expect(getUsers(run).totals.failures.timeout).toBe(1);
    expect(run.services["shop"]!.means.wasted).toBe(1);
  });

  it("propagate with the request, so no call is made after the deadline", () => {
    const services = { database: {} };
    const steps = [constantWork(50), { kind: "call", call: { to: "database" } }] as const;
    const graph = makeGraph({ steps }, { services, users: { arrivals: arrivalsAt(0), deadline: milliseconds(40) } });
    const run = simulateGraph(graph, 1);
    expect(getUsers(run).totals.failures.deadline).toBe(1);
    expect(run.services["database"]!.totals.requests).toBe(0);
  });

  it("let the service drop a request that expired in the queue", () => {
    const deadline = milliseconds(15);
    const graph = makeGraph(
      { steps: [constantWork(20)], dropsExpired: true },
      { users: { arrivals: arrivalsAt(0, 1), deadline } },
    );
    const { shop } = simulateGraph(graph, 1).services;
    expect(shop!.totals.failures.expired).toBe(1);
  });

  it("only reach a service if the caller cancels", () => {
    const runShop = (cancels: boolean) =>
      simulateGraph(
        makeGraph(
          { steps: [constantWork(20)], dropsExpired: true },
          { users: { arrivals: arrivalsAt(0, 1) }, calls: { timeout: milliseconds(15), cancels } },
        ),
        1,
      ).services["shop"]!;
    expect(runShop(true).totals).toMatchObject({ successes: 1, failures: { expired: 1 } });
    expect(runShop(false).totals).toMatchObject({ successes: 2, failures: { expired: 0 } });
  });
});

describe("retries", () => {
  it("happen after each failure, up to the attempt limit", () => {
    const run = runOneRequest({ errorShare: 1 }, { retry: { attempts: 4, backoff: fixedBackoff(10) } });
    expect(getCallRecord(run)).toMatchObject({ calls: 1, attempts: 4, retries: 3 });
    expect(getUsers(run).totals.failures.error).toBe(1);
  });

  it("multiply across layers", () => {
    const retry = { attempts: 3, backoff: fixedBackoff(1) };
    const services = {
      middle: { concurrency: 100, steps: [{ kind: "call", call: { to: "deep", retry } }] },
      deep: { concurrency: 100, errorShare: 1 },
    } as const;
    const graph = makeGraph(
      { concurrency: 100, steps: [{ kind: "call", call: { to: "middle", retry } }] },
      { services, calls: { retry }, users: { arrivals: arrivalsAt(0) } },
    );
    expect(simulateGraph(graph, 1).services["deep"]!.totals.requests).toBe(27);
  });

  it("can be decided by a custom backoff function that sees the failure", () => {
    const failedAttempts: FailedAttempt[] = [];
    const retry = { attempts: 10, backoff: fixedBackoff(1) };
    const graph = makeGraph(
      { errorShare: 1, steps: [constantWork(5)] },
      { calls: { retry }, users: { arrivals: arrivalsAt(2) } },
    );
    const chooseBackoff = (failed: FailedAttempt): number | undefined => {
      failedAttempts.push(failed);
      return failed.attempt < 3 ? milliseconds(20) : undefined;
    };
    const run = simulateGraph(graph, 1, { ownBackoff: chooseBackoff });
    expect(getCallRecord(run)).toMatchObject({ attempts: 3, retries: 2 });
    expect(failedAttempts.map(({ attempt, now }) => [attempt, now / 1_000])).toEqual([
      [1, 7],
      [2, 32],
      [3, 57],
    ]);
    expect(failedAttempts[0]).toMatchObject({ path: "sources.users.calls", failure: "error", dueAt: 2_000 });
    expect(() => simulateGraph(graph, 1, { ownBackoff: () => NaN })).toThrow("A backoff must be");
  });

  it("are limited by their budget to a percentage of requests", () => {
    const retry = { attempts: 4, backoff: fixedBackoff(1), budget: { share: 0.1, burst: 5 } };
    const run = simulateGraph(makeGraph({ errorShare: 1, concurrency: 100 }, { calls: { retry } }), 1);
    const { calls, retries, withoutBudget } = getCallRecord(run);
    // The bucket starts full, so the tokens that the first requests earn are discarded.
    expect(Math.abs(retries - 5 - calls * 0.1)).toBeLessThanOrEqual(2);
    // All except those still in progress at the end.
    expect(calls - withoutBudget).toBeLessThan(10);
  });

  it.each([
    ["fixed", { kind: "fixed", delay: 7 }, [7, 7, 7, 7]],
    ["exponential", { kind: "exponential", base: 10, cap: 50 }, [10, 20, 40, 50]],
    ["full-jitter", { kind: "full-jitter", base: 10, cap: 50 }, [5, 10, 20, 25]],
    ["decorrelated-jitter", { kind: "decorrelated-jitter", base: 10, cap: 50 }, [20, 35, 50, 50]],
  ] as const)("wait according to the %s backoff, using the midpoint of its random range", (_, backoff, delays) => {
    let last = 0;
    const actual = delays.map((_delay, index) => (last = computeBackoffDelay(backoff, index + 1, last, 0.5)));
    expect(actual).toEqual(delays);
  });
});

describe("a hedge", () => {
  it("is sent when the first attempt is slow, and the faster response wins", () => {
    // One of two instances is slow.
    const graph = makeGraph(
      { instances: 2, steps: [constantWork(10)] },
      {
        calls: { hedge: { after: milliseconds(20) } },
        users: { arrivals: arrivalsAt(0, 200, 400, 600) },
        incidents: [{ kind: "slow", service: "shop", instances: 1, factor: 9, at: 0, until: seconds(99) }],
      },
    );
    const run = simulateGraph(graph, 1);
    // With round robin, each request goes to the slow instance first and its hedge goes to the other.
    expect(getCallRecord(run).hedges).toBe(4);
    expect(getUsers(run).totals.latency.max).toBe(30_000);
  });

  it("is limited to the configured percentage of requests", () => {
    const hedge = { after: 0, limit: 0.05 };
    const run = simulateGraph(makeGraph({ instances: 10 }, { calls: { hedge } }), 1);
    const { calls, hedges } = getCallRecord(run);
    expect(hedges).toBe(Math.floor(calls * 0.05));
  });

  it("removes the slower attempt from its queue if it cancels", () => {
    const measureWaste = (cancels: boolean): number => {
      const hedge = { after: milliseconds(5), cancels };
      const run = simulateGraph(makeGraph({ instances: 2, steps: [work(30)] }, { calls: { hedge } }), 1);
      return run.services["shop"]!.means.wasted;
    };
    expect(measureWaste(true)).toBeLessThan(measureWaste(false) * 0.9);
  });
});

describe("a circuit breaker", () => {
  const config = { failureShare: 0.5, minimum: 4, window: seconds(10), openFor: seconds(5) };

  it("opens at its failure threshold, then closes or reopens after one probe", () => {
    const breaker = new Breaker(config);
    for (let failure = 0; failure < 3; failure += 1) expect(breaker.record(failure, false)).toBe(false);
    expect(breaker.record(4, false)).toBe(true);
    expect(breaker.allows(seconds(4))).toBe(false);
    expect(breaker.allows(seconds(6))).toBe(true);
    breaker.recordSend();
    expect(breaker.allows(seconds(6))).toBe(false);
    breaker.record(seconds(7), false);
    expect([breaker.state, breaker.allows(seconds(8))]).toEqual(["open", false]);
    expect(breaker.allows(seconds(12))).toBe(true);
    breaker.recordSend();
    breaker.record(seconds(12), true);
    expect([breaker.state, breaker.allows(seconds(12))]).toEqual(["closed", true]);
  });

  it("ignores results from before its window", () => {
    const breaker = new Breaker(config);
    for (let failure = 0; failure < 3; failure += 1) breaker.record(0, false);
    expect(breaker.record(seconds(11), false)).toBe(false);
  });

  it("keeps load off a service that's down, and restores it afterward", () => {
    const incidents = [{ kind: "errors", service: "shop", share: 1, at: seconds(20), until: seconds(40) }] as const;
    const countAttempts = (breaker?: Call["breaker"]): readonly number[] => {
      const calls = breaker === undefined ? {} : { breaker };
      const graph = makeGraph({ concurrency: 50 }, { calls, incidents });
      return [...simulateGraph(graph, 1, { slice: seconds(20) }).services["shop"]!.series.requests];
    };
    const [before, during, after] = countAttempts({ ...config, window: seconds(1) });
    const [, unprotected] = countAttempts();
    expect(during!).toBeLessThan(unprotected! / 10);
    expect(after!).toBeGreaterThan(before! * 0.7);
  });
});

describe("a client throttle", () => {
  it("rejects at the rate given by the SRE book's formula", () => {
    const throttle = new Throttle({ k: 2, window: seconds(100) });
    // 100 requests, 20 accepted: (100 − 2 × 20) / 101.
    for (let request = 0; request < 100; request += 1) throttle.shouldReject(0, 1);
    for (let accepted = 0; accepted < 20; accepted += 1) throttle.recordAccept(0);
    expect(throttle.shouldReject(0, 60 / 101 - 0.001)).toBe(true);
    expect(new Throttle({ k: 2, window: 10 }).shouldReject(0, 0)).toBe(false);
  });

  it("halves the work that an overloaded service spends on rejecting requests", () => {
    const throttle = { k: 1.1, window: seconds(10) };
    const countRejected = (calls: Partial<Call>): number => {
      const graph = makeGraph({ queue: { bound: 2 } }, { calls, users: { arrivals: poisson(300) } });
      return simulateGraph(graph, 1).services["shop"]!.totals.failures.rejected;
    };
    expect(countRejected({ throttle })).toBeLessThan(countRejected({}) / 4);
  });
});

describe("a connection pool", () => {
  it("limits concurrent calls to its size", () => {
    const run = simulateGraph(
      makeGraph(
        { concurrency: 10, steps: [constantWork(10)] },
        { calls: { pool: { size: 2 } }, users: { arrivals: arrivalsAt(0, 0, 0, 0) } },
      ),
      1,
    );
    expect(getUsers(run).totals.latency).toMatchObject({ count: 4, max: 20_000 });
    expect(run.services["shop"]!.totals.latency.max).toBe(10_000);
  });

  it("times out calls that wait too long for a connection", () => {
    const pool = { size: 1, wait: milliseconds(5) };
    const calls = { pool };
    const run = simulateGraph(
      makeGraph({ steps: [constantWork(10)] }, { calls, users: { arrivals: arrivalsAt(0, 1, 8) } }),
      1,
    );
    expect(getUsers(run).totals).toMatchObject({ successes: 2, failures: { "pool-timeout": 1 } });
  });
});

describe("balancing", () => {
  const countRequestsByInstance = (balance: Call["balance"], overrides: Partial<Source> = {}): readonly number[] => {
    const calls = balance === undefined ? {} : { balance };
    const graph = makeGraph(
      { instances: 8, concurrency: 1 },
      { calls, users: { arrivals: poisson(400), ...overrides } },
    );
    const { spans } = simulateGraph(graph, 1, { traceEvery: 1 });
    const counts = new Map<string, number>();
    for (const { kind, place: location } of spans)
      if (kind === "serve") counts.set(location, (counts.get(location) ?? 0) + 1);
    return [...counts.values()];
  };

  it("spreads requests evenly with round robin", () => {
    const counts = countRequestsByInstance({ kind: "round-robin" });
    expect(Math.max(...counts) - Math.min(...counts)).toBeLessThanOrEqual(1);
  });

  it.each([[{ kind: "random" }], [{ kind: "choices", choices: 2 }], [{ kind: "least-requests" }]] as const)(
    "spreads requests about evenly with %o",
    (balance) => {
      const counts = countRequestsByInstance(balance);
      expect(counts).toHaveLength(8);
      expect(Math.max(...counts) / Math.min(...counts)).toBeLessThan(1.2);
    },
  );

  it("shortens the wait with two random choices", () => {
    const wait = (balance: NonNullable<Call["balance"]>): number => {
      const graph = makeGraph({ instances: 20 }, { calls: { balance }, users: { arrivals: poisson(1_800) } });
      return simulateGraph(graph, 1).services["shop"]!.means.wait;
    };
    expect(wait({ kind: "choices", choices: 2 })).toBeLessThan(wait({ kind: "random" }) / 3);
  });

  it("sends a key to one instance with consistent hashing", () => {
    const graph = makeGraph(
      { instances: 10, concurrency: 50 },
      {
        calls: { balance: { kind: "consistent-hash", virtualNodes: 100 } },
        users: { keys: { count: 1, skew: 0 } },
      },
    );
    const instances = simulateGraph(graph, 1, { traceEvery: 1 }).spans.filter(({ kind }) => kind === "serve");
    expect(new Set(instances.map(({ place: location }) => location)).size).toBe(1);
  });

  it("confines a poison tenant's impact to its shard with shuffle sharding", () => {
    const graph = makeGraph(
      { instances: 8, concurrency: 100 },
      {
        calls: { balance: { kind: "shuffle-sharding", shard: 2 } },
        users: { tenants: 50, unusualTenants: [{ tenant: 0, poison: true }] },
      },
    );
    const failing = simulateGraph(graph, 1).events.filter(({ kind }) => kind === "failure");
    expect(new Set(failing.map(({ description }) => description)).size).toBe(2);
  });
});

describe("a cache", () => {
  const runWithCache = (
    cache: Partial<NonNullable<Call["cache"]>>,
    overrides: Parameters<typeof makeGraph>[1] = {},
  ): GraphRun =>
    simulateGraph(
      makeGraph(
        { concurrency: 1_000, steps: [constantWork(100)] },
        {
          calls: { cache: { capacity: 100, timeToLive: seconds(10), ...cache } },
          users: { arrivals: poisson(50), keys: { count: 1, skew: 0 } },
          ...overrides,
        },
      ),
      1,
    );

  it("serves an entry until it expires", () => {
    // One key over 100 s, fresh for 10 s after each 0.1 s fetch.
    const run = runWithCache({ singleFlight: true });
    expect(run.services["shop"]!.totals.requests).toBe(10);
    const { calls, cacheHits, cacheMisses, joined } = getCallRecord(run);
    expect(cacheHits + cacheMisses + joined).toBe(calls);
  });

  it("sends every concurrent miss to the service unless it uses single flight", () => {
    expect(getCallRecord(runWithCache({})).cacheMisses).toBeGreaterThan(
      getCallRecord(runWithCache({ singleFlight: true })).cacheMisses * 3,
    );
  });

  it("serves a stale entry while one call refreshes it", () => {
    const run = runWithCache({ staleWhileRevalidate: seconds(1) });
    expect(getCallRecord(run).staleHits).toBeGreaterThan(10);
    // Only the first requests wait for the service.
    expect(run.sources["users"]!.totals.latency.p99).toBe(0);
  });

  it("serves a stale entry when the service fails", () => {
    const incidents = [{ kind: "errors", service: "shop", share: 1, at: seconds(15), until: seconds(90) }] as const;
    expect(runWithCache({}, { incidents }).sources["users"]!.totals.failures.error).toBeGreaterThan(1_000);
    expect(runWithCache({ staleIfError: seconds(100) }, { incidents }).sources["users"]!.totals.failures.error).toBe(0);
  });

  it("can start warm and be flushed by an incident", () => {
    const keys = { count: 50, skew: 1 };
    const countRequests = (overrides: Parameters<typeof makeGraph>[1]): number =>
      runWithCache({ timeToLive: seconds(500), warm: 1 }, { users: { arrivals: poisson(50), keys }, ...overrides })
        .services["shop"]!.totals.requests;
    const flush = [{ kind: "cache-flush", service: "shop", at: seconds(5), until: seconds(5) }] as const;
    expect(countRequests({})).toBeLessThan(10);
    expect(countRequests({ incidents: flush })).toBeGreaterThan(50);
  });

  it("refreshes early at random, so that fewer requests find an expired entry", () => {
    const early = getCallRecord(runWithCache({ earlyExpiry: 3 }));
    expect(early.cacheMisses).toBeLessThan(getCallRecord(runWithCache({})).cacheMisses / 3);
  });
});
