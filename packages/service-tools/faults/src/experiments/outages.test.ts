import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import type { ExperimentName } from "../catalog.ts";
import type { Sample } from "../config/config.ts";
import { indexResultsByCheck } from "../records.fixture.ts";
import type { Service, Setup } from "./trial.fixture.ts";
import { callOnce, crashesOnFailure, logsOutOnFailure, neverCalls, runExperiment } from "./trial.fixture.ts";

const getResults = async (...args: Parameters<typeof runExperiment>) =>
  indexResultsByCheck(await runExperiment(...args));

/** Returns a service that stops calling for `pause` after a failure, and responds with `status` meanwhile. */
function pauseAfterFailure(pause: number, status: number): Service {
  let resumeAt = 0;
  return async ({ link }) => {
    if (performance.now() < resumeAt) return status;
    if ((await link.call({ timeout: 500 })).status === 200) return 200;
    resumeAt = performance.now() + pause;
    return status;
  };
}

/** Returns a function that makes services share a pool of workers. */
function createPool(size: number): (service: Service) => Service {
  let idle = size;
  const waiting: (() => void)[] = [];
  return (service) => async (request) => {
    if (idle-- <= 0) await new Promise<void>((resolve) => waiting.push(resolve));
    const outcome = await service(request);
    idle += 1;
    waiting.shift()?.();
    return outcome;
  };
}

/** Returns a service that rejects requests while it's handling `limit` others. */
function shedAbove(limit: number, service: Service): Service {
  let active = 0;
  return async (request) => {
    if (active >= limit) return 503;
    active += 1;
    return service(request).finally(() => (active -= 1));
  };
}

/** Returns a service that fails only its first request. */
function failFirst(service: Service): Service {
  let count = 0;
  return (request) => (count++ === 0 ? sleep(1, 500) : service(request));
}

it.each<[string, Service, Service | undefined, object]>([
  ["reconnects", callOnce(), undefined, { fallback: "noted", reconnect: "passed" }],
  ["reconnects in time", pauseAfterFailure(9000, 503), undefined, { fallback: "noted", reconnect: "passed" }],
  ["reconnects too late", pauseAfterFailure(11_000, 503), undefined, { fallback: "noted", reconnect: "failed" }],
  ["stays on its fallback", pauseAfterFailure(Infinity, 200), undefined, { fallback: "noted", reconnect: "failed" }],
  ["crashes", crashesOnFailure(callOnce()), undefined, { reconnect: "failed" }],
  ["stays live", callOnce(), neverCalls, { fallback: "noted", reconnect: "passed", liveness: "passed" }],
  [
    "calls it to check liveness",
    callOnce(),
    callOnce(),
    { fallback: "noted", reconnect: "passed", liveness: "failed" },
  ],
  ["fails a liveness check beforehand", callOnce(), failFirst(neverCalls), { reconnect: "unknown" }],
])("an outage of a service that %s", async (_, service, bystander, results) => {
  expect(await getResults("outage", service, { bystander })).toEqual(results);
});

it("passes a service that reconnects after a logout", async () => {
  const config = { login: [{ name: "POST /login" } as Sample] };
  const { result, summary } = (await runExperiment("outage", logsOutOnFailure(callOnce()), { config }))[1]!;
  expect([result, summary]).toEqual(["passed", expect.stringContaining("logged in again")]);
});

const keepConnections =
  (count: number, service: Service): Service =>
  (request) => {
    request.link.idleConnections = count;
    return service(request);
  };

const hangs = (): Service => keepConnections(1, createPool(1)(callOnce()));

it.each<[string, Service, Setup["config"], string, string]>([
  ["has none", callOnce(), {}, "passed", "no idle connections"],
  ["times them out", keepConnections(2, callOnce({ timeout: 500 })), {}, "passed", "calls resume"],
  ["leaves requests hanging", keepConnections(2, callOnce()), {}, "noted", "calls resume"],
  ["hangs for good", hangs(), { deadline: 2000 }, "failed", "doesn't recover"],
  ["hangs past a brief wait", hangs(), { deadline: 2000, hangWait: 4000 }, "failed", "every request hangs"],
  ["hangs, with no deadline to go by", hangs(), { hangWait: 4000 }, "failed", "doesn't recover"],
])("silent connections in a service that %s", async (_, service, config, result, summary) => {
  const [verdict] = await runExperiment("half-open", service, { config });
  expect([verdict!.result, verdict!.summary]).toEqual([result, expect.stringContaining(summary)]);
});

const retriesOnTimeout: Service = async ({ link }) => {
  for (let attempt = 0; attempt < 3; attempt += 1) if ((await link.call({ timeout: 500 })).status === 200) return 200;
  return 504;
};

it.each<[string, Service, "http" | "tcp", string]>([
  ["doesn't retry", callOnce({ timeout: 500 }), "http", "passed"],
  ["retries every timeout", retriesOnTimeout, "http", "failed"],
  ["retries a database, which has no simulated queue", retriesOnTimeout, "tcp", "passed"],
])("a freeze under a service that %s", async (_, service, protocol, recovery) => {
  expect(await getResults("recovery", service, { edge: { protocol } })).toEqual({ recovery });
});

it("fails a service whose other requests wait for the same workers", async () => {
  const share = createPool(10);
  const verdicts = await runExperiment("bulkhead", share(callOnce()), { bystander: share(neverCalls) });
  expect(verdicts).toMatchObject([{ facts: { connections: 10 } }, { result: "failed" }]);
});

it.each<[string, Service, Service | undefined, string]>([
  ["sheds load", shedAbove(10, callOnce()), neverCalls, "passed"],
  ["holds every request", callOnce(), neverCalls, "noted"],
  ["has no other request", shedAbove(10, callOnce()), undefined, "unknown"],
])("a burst of hung calls in a service that %s", async (_, service, bystander, bulkhead) => {
  expect(await getResults("bulkhead", service, { bystander })).toEqual({ concurrency: "noted", bulkhead });
});

it("has no verdict on a burst that times out without a fault", async () => {
  let active = 0;
  const service: Service = async (request) => {
    if ((active += 1) === 100) await request.disconnected;
    return callOnce()(request).finally(() => (active -= 1));
  };
  const [verdict] = await runExperiment("bulkhead", service, { bystander: neverCalls });
  expect([verdict!.result, verdict!.summary]).toEqual(["unknown", expect.stringContaining("fail in a burst")]);
});

it.each([
  ["tcp", 1, 10],
  ["tcp", 250, undefined],
  ["http", 250, 10],
] as const)(
  "over %s, with rejections that take %i ms, finds the connection limit %s",
  async (protocol, time, limit) => {
    const shed = shedAbove(10, callOnce());
    const service: Service = async (request) => ((await shed(request)) === 200 ? 200 : sleep(time, 503));
    expect((await runExperiment("bulkhead", service, { edge: { protocol } }))[0]!.facts?.connections).toBe(limit);
  },
);

const exitsAfter =
  (delay: number): Service =>
  (request) => {
    const exited = request.instance.signaled.then(async () => {
      await sleep(delay);
      request.instance.exit = "code 0";
      return "closed" as const;
    });
    return Promise.race([callOnce()(request), exited]);
  };

/** Returns a service that takes 500 ms to start the first request of a burst, and 50 ms longer for each other one. */
function startSlowly(service: Service): Service {
  let count = 0;
  return (request) => sleep(500 + 50 * (count++ % 20)).then(() => service(request));
}

it("doesn't count a request that was rejected before the signal", async () => {
  const service = exitsAfter(1000);
  let count = 0;
  // The control sends the first 20.
  const rejectsOne: Service = (request) => ((count += 1) === 21 ? Promise.resolve(503) : service(request));
  expect((await runExperiment("shutdown", rejectsOne))[0]!.summary).toContain("finishes 19 requests");
});

it.each<[string, Service, string, string]>([
  ["drains its requests", exitsAfter(1000), "passed", "finishes 20 requests"],
  ["exits right away", exitsAfter(10), "failed", "20 of 20"],
  ["is slow to start its calls, and drains them", startSlowly(exitsAfter(300)), "passed", "finishes 20 requests"],
  ["never exits", callOnce(), "noted", "still running"],
  ["only takes five at once", shedAbove(5, exitsAfter(1000)), "passed", "finishes 5 requests"],
  ["can't wait for a held call", callOnce({ timeout: 100 }), "unknown", "Even without a fault"],
  ["doesn't wait for its calls", neverCalls, "unknown", "No request was waiting"],
])("a shutdown of a service that %s", async (_, service, result, summary) => {
  const [verdict] = await runExperiment("shutdown", service);
  expect([verdict!.result, verdict!.summary]).toEqual([result, expect.stringContaining(summary)]);
});

/** Returns a service that handles one request at a time. */
const takes = (time: number): Service => createPool(1)((request) => sleep(time).then(() => callOnce()(request)));

it.each([
  [10, 50],
  [23, 25],
  [100, 6],
  [190, undefined],
])("a service that takes %i ms per request is tested at %s per second", async (time, perSecond) => {
  expect((await runExperiment("budget", takes(time)))[0]!.facts?.perSecond).toBe(perSecond);
});

it.each<[ExperimentName, number, string]>([
  ["budget", 429, "rate limit"],
  ["recovery", 401, "login or token"],
  ["bulkhead", 500, "quieter machine"],
  ["outage", 500, "quieter machine"],
])("%s is unknown if requests get a %i without a fault", async (name, status, hint) => {
  let count = 0;
  const service: Service = async (request) => (count++ % 5 === 0 ? status : callOnce()(request));
  const [verdict] = await runExperiment(name, service);
  expect([verdict!.result, verdict!.hint]).toEqual(["unknown", expect.stringContaining(hint)]);
});

it("doesn't count the control's goodbye messages as requests in flight", async () => {
  const service: Service = async ({ link, instance }) => {
    if (link.calls.length >= 20) return instance.signaled.then(() => sleep(1, 200));
    void sleep(400).then(() => link.call());
    return (await link.call()).status;
  };
  expect((await runExperiment("shutdown", service))[0]!.summary).toContain("No request was waiting");
});
