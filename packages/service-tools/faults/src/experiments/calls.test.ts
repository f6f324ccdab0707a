import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import type { ExperimentName } from "../catalog.ts";
import { indexResultsByCheck } from "../records.fixture.ts";
import type { Service, Setup } from "./trial.fixture.ts";
import {
  callInOrder,
  callOnce,
  crashesOnFailure,
  logsOutOnFailure,
  neverCalls,
  runExperiment,
} from "./trial.fixture.ts";

const getResults = async (...args: Parameters<typeof runExperiment>) =>
  indexResultsByCheck(await runExperiment(...args));

const writes: Setup = { conditions: { writes: true } };

const inBackground =
  (service: Service): Service =>
  (request) => {
    void service(request);
    return sleep(2, 200);
  };

/** Responds after the first attempt, and sends a failed call again later. */
const resendsAfter =
  (delay: number): Service =>
  async ({ link }) => {
    const { status } = await link.call({ timeout: 500 });
    if (status !== 200) void sleep(delay).then(() => link.call({ timeout: 500 }));
    return status;
  };

it.each<[string, Service, object]>([
  ["a timeout", callOnce({ timeout: 500 }), { timeout: "passed", "late-reply": "passed" }],
  ["no timeout", callOnce(), { timeout: "failed" }],
  ["a resend after the response", resendsAfter(1400), { timeout: "passed", "late-reply": "failed" }],
  [
    "a timeout in the background",
    inBackground(callOnce({ timeout: 4000 })),
    { timeout: "passed", "late-reply": "passed" },
  ],
  ["no timeout in the background", inBackground(callOnce()), { timeout: "failed" }],
  [
    "no timeout, and a start after the response",
    inBackground((request) => sleep(400).then(() => callOnce()(request))),
    { timeout: "failed" },
  ],
])("a hung call with %s", async (_, service, results) => {
  expect(await getResults("timeout", service, writes)).toEqual(results);
});

it.each<[string, Setup["edge"], string]>([
  ["the first route", {}, "passed"],
  ["the second route", { call: "GET /stock" }, "failed"],
  ["any route", { call: undefined }, "passed"],
])("hangs only the calls to %s", async (_, edge, result) => {
  const service: Service = async ({ link }) => {
    const { status } = await link.call({ timeout: 500 });
    return status === 200 ? (await link.call({ name: "GET /stock" })).status : status;
  };
  expect(await getResults("timeout", service, { edge })).toEqual({ timeout: result });
});

it.each([
  [1000, "passed"],
  [Infinity, "failed"],
])("a slow body with a deadline of %d ms is %s", async (timeout, result) => {
  expect(await getResults("slow-body", callOnce({ timeout }))).toEqual({ "slow-body": result });
});

it.each<ExperimentName>(["timeout", "slow-body", "retries", "budget", "lost-reply", "cancel", "outage", "half-open"])(
  "%s is unknown if the request never makes the call",
  async (name) => {
    const { result, hint } = (await runExperiment(name, neverCalls))[0]!;
    expect([result, hint]).toEqual(["unknown", expect.stringContaining("Disable any cache")]);
  },
);

const goodPolicy = { attempts: 3, backoff: 400, hasJitter: true, obeys: [429, 503], retries: [429, 503] };

function retryWith(changes: Partial<typeof goodPolicy>): Service {
  const { attempts, backoff, hasJitter, obeys, retries } = { ...goodPolicy, ...changes };
  let pauses = 0;
  return async ({ link }) => {
    for (let attempt = 1; ; attempt += 1) {
      const { status, retryAfterSeconds = 0 } = await link.call();
      if (!retries.includes(status) || attempt === attempts) return status;
      const pause = backoff * (hasJitter ? 0.5 + ((pauses++ * 0.618) % 0.5) : 1);
      await sleep(Math.max(pause, obeys.includes(status) ? 1000 * retryAfterSeconds : 0));
    }
  };
}

const goodResults = { retries: "noted", jitter: "passed", "retry-after": "passed", "bad-request": "passed" };

it.each<[Partial<typeof goodPolicy>, object]>([
  [{}, goodResults],
  [{ attempts: 1 }, { retries: "noted" }],
  [{ hasJitter: false }, { ...goodResults, jitter: "failed" }],
  [{ obeys: [503] }, { ...goodResults, "retry-after": "failed" }],
  [{ obeys: [429] }, { ...goodResults, "retry-after": "failed" }],
  [
    { attempts: 2, backoff: 2400, hasJitter: false, obeys: [] },
    { ...goodResults, jitter: "failed", "retry-after": "failed" },
  ],
  [{ retries: [400, 429, 503] }, { ...goodResults, "bad-request": "failed" }],
  [
    { attempts: 100, backoff: 0 },
    { ...goodResults, jitter: "failed" },
  ],
  [
    { attempts: Infinity, backoff: 0 },
    { ...goodResults, retries: "failed", jitter: "failed" },
  ],
  [{ attempts: Infinity }, { retries: "unknown" }],
])("the retry policy %o gets %j", async (changes, results) => {
  expect(await getResults("retries", retryWith(changes))).toEqual(results);
});

it("logs in again after each failure, so that the next fault still reaches the call", async () => {
  expect(await getResults("retries", logsOutOnFailure(retryWith({})))).toEqual(goodResults);
  expect(await getResults("cancel", logsOutOnFailure(callOnce({ timeout: 300 })))).toEqual({ cancel: "noted" });
});

it("finds jitter that only starts with the second retry", async () => {
  const retry = retryWith({ attempts: 2 });
  const service: Service = async (request) => {
    const { status } = await request.link.call();
    return status === 503 ? sleep(400).then(() => retry(request)) : status;
  };
  expect((await getResults("retries", service))["jitter"]).toBe("passed");
});

it.each([
  [400, 12],
  [20, 24],
])("with pauses of up to %i ms, it takes %i samples to decide or give up", async (backoff, count) => {
  const [, jitter] = await runExperiment("retries", retryWith({ backoff }));
  expect(jitter!.facts?.pausesMs).toHaveLength(count);
});

it("doesn't pass a client whose circuit breaker keeps the later faults from reaching it", async () => {
  const retry = retryWith({});
  let isOpen = false;
  const service: Service = async (request) => {
    const status = isOpen ? 503 : await retry(request);
    isOpen = status !== 200;
    return status;
  };
  const unknown = { jitter: "unknown", "retry-after": "unknown", "bad-request": "unknown" };
  expect(await getResults("retries", service)).toEqual({ retries: "noted", ...unknown });
});

function retriesEveryThird(): Service {
  let failures = 0;
  return async ({ link }) => {
    const { status } = await link.call();
    return status !== 200 && (failures += 1) % 3 === 0 ? (await link.call()).status : status;
  };
}

const fallsBackToRoute: Service = async ({ link }) => {
  const { status } = await link.call();
  return status === 200 ? status : (await link.call({ name: "GET /old-prices" })).status;
};

it("counts a fallback to another route along with the retries", async () => {
  expect((await runExperiment("retries", fallsBackToRoute))[0]!.summary).toContain("causes 1 extra call");
});

it.each<[string, Service, string]>([
  ["no retries", callOnce(), "passed"],
  ["a retry for every third request", retriesEveryThird(), "passed"],
  ["one retry per request", retryWith({ attempts: 2 }), "failed"],
  ["a retry after the response", resendsAfter(1000), "failed"],
  ["a fallback to another route", fallsBackToRoute, "noted"],
])("a retry budget with %s", async (_, service, budget) => {
  expect(await getResults("budget", service)).toEqual({ budget });
});

/** Returns a service that retries once. `getKey` gets the caller's key, and a number that's unique to the attempt. */
const retryWithKey =
  (getKey: (id: string, attempt: number) => string | undefined): Service =>
  async ({ link, id }) => {
    const send = async () => (await link.call({ key: getKey(id, link.calls.length) })).status;
    return (await send()) === 200 ? 200 : send();
  };

it.each<[string, Service, Record<string, string>, object]>([
  ["no retry", callOnce(), {}, { "lost-reply": "passed" }],
  ["a retry after the response", resendsAfter(1400), {}, { "lost-reply": "failed" }],
  ["a new key for each attempt", retryWithKey((_, attempt) => `${attempt}`), {}, { "lost-reply": "failed" }],
  ["a fixed key from the caller", callOnce(), { "Idempotency-Key": "1", "X-Id": "{id}" }, { "lost-reply": "passed" }],
  [
    "the caller's key",
    retryWithKey((id) => id),
    { "Idempotency-Key": "{id}", Accept: "*/*" },
    { "lost-reply": "passed", repeat: "passed" },
  ],
  ["a key that's ignored", callOnce(), { "Idempotency-Key": "{id}" }, { "lost-reply": "passed", repeat: "failed" }],
])("a lost response with %s", async (_, service, headers, results) => {
  expect(await getResults("lost-reply", service, { ...writes, sample: { headers } })).toEqual(results);
});

it("loses only the first response", async () => {
  const [verdict] = await runExperiment("lost-reply", retryWith({ retries: [502] }), writes);
  expect(verdict!.facts?.attempts).toBe(2);
});

it.each<[string, Service, string]>([
  ["cancels its call", async ({ link, disconnected }) => (await link.call({ cancel: disconnected })).status, "passed"],
  ["keeps waiting", callOnce(), "noted"],
  [
    "cancels only one of its calls",
    ({ link, disconnected }) => Promise.all([link.call({ cancel: disconnected }), link.call()]).then(() => 200),
    "noted",
  ],
  ["only has a short timeout", callOnce({ timeout: 300 }), "noted"],
])("after a disconnect, a service that %s", async (_, service, cancel) => {
  expect(await getResults("cancel", service)).toEqual({ cancel });
});

const withDeadline =
  (service: Service): Service =>
  (request) =>
    Promise.race([service(request), sleep(2500, 504)]);

const queries = (count: number, timeout = Infinity): Service => callInOrder(...Array<number>(count).fill(timeout));

// The first round adds 900 ms to each round trip. The second spreads 3,900 ms over all of them.
it.each<[string, Service, number, string, number]>([
  ["three queries", queries(3), 3, "noted", 900],
  ["four queries", queries(4), 4, "failed", 900],
  ["a deadline on the request", withDeadline(queries(4)), 4, "passed", 900],
  ["a deadline on ten queries", withDeadline(queries(10)), 10, "passed", 390],
  ["only a timeout on each of ten queries", queries(10, 500), 10, "failed", 390],
  ["ten queries and no timeout", queries(10), 10, "failed", 900],
  [
    "a fallback that hides a timeout on each",
    async (request) => (await queries(10, 500)(request), 200),
    10,
    "failed",
    390,
  ],
])("slow round trips with %s", async (_, service, times, result, delay) => {
  const setup: Setup = { edge: { protocol: "tcp", times }, config: { deadline: 3000 } };
  const [verdict] = await runExperiment("slow-query", service, setup);
  expect([verdict!.result, verdict!.summary]).toEqual([result, expect.stringContaining(`takes ${delay} ms longer`)]);
});

it.each<[string, Service, Setup]>([
  ["its worker was killed", queries(10, 500), { killsWorker: true }],
  ["it succeeded in time", queries(2), {}],
  ["it crashed", crashesOnFailure(queries(10, 500)), {}],
])("doesn't try shorter delays on a request if %s", async (_, service, setup) => {
  const [verdict] = await runExperiment("slow-query", service, {
    edge: { times: 10 },
    config: { deadline: 3000 },
    ...setup,
  });
  expect(verdict!.summary).toContain("takes 900 ms longer");
});

it("delays the parts of a pipelined write once, and only counts replies that the request got", async () => {
  const service: Service = async ({ link }) => {
    await Promise.all([1, 1, 1, 2].map((connection) => link.call({ connection })));
    await link.call({ connection: 1 });
    void link.call({ connection: 1, timeout: 0 });
    void link.call({ connection: 2 });
    return sleep(850, 200);
  };
  const [verdict] = await runExperiment("slow-query", service, { config: { deadline: 3000 } });
  expect(verdict!.summary).toContain("(3 round trips)");
});

const commitsAgainAfter =
  (delay: number): Service =>
  ({ link }) => {
    if (!link.commit()) void sleep(delay).then(() => link.commit());
    return sleep(10, 500);
  };

it.each<[string, Service, number, string]>([
  ["reports the error", ({ link }) => Promise.resolve(link.commit() ? 200 : 500), 1, "passed"],
  ["makes two transactions", ({ link }) => sleep(1, link.commit() && link.commit() ? 200 : 500), 2, "passed"],
  ["commits again", commitsAgainAfter(1), 1, "noted"],
  ["commits again after responding", commitsAgainAfter(1400), 1, "noted"],
  ["never commits", neverCalls, 1, "unknown"],
])("after a lost COMMIT reply, a service that %s", async (_, service, commits, result) => {
  expect(await getResults("lost-commit", service, { edge: { commits } })).toEqual({ "lost-commit": result });
});
