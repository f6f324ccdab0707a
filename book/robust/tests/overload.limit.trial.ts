import { trial } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { join } from "node:path";
import { mock } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { pathToFileURL } from "node:url";

type Limit = <T>(priority: number, work: () => Promise<T>) => Promise<T>;
type CreateLimiter = (concurrency: number, queue: number, maxWaitMs?: number) => Limit;

const concurrency = 5;
const turns = 500;

/** A service that finishes two requests per event loop turn, while one login and several statistics requests arrive. */
async function serve(limit: Limit, statistics: number, statisticsPriority: number) {
  const running: (() => void)[] = [];
  let peak = 0;
  const work = async (): Promise<void> => {
    const done = new Promise<void>((resolve) => running.push(resolve));
    peak = Math.max(peak, running.length);
    await done;
  };
  const served = { logins: 0, statistics: 0 };
  const send = (kind: keyof typeof served, priority: number): void => {
    limit(priority, work).then(
      () => (served[kind] += 1),
      (error: unknown) => assert.equal((error as { readonly status: number }).status, 503),
    );
  };
  for (let now = 0; now < turns; now += 1) {
    for (let sent = 0; sent < statistics; sent += 1) send("statistics", statisticsPriority);
    send("logins", 0);
    await nextTurn();
    for (const complete of running.splice(0, 2)) complete();
    await nextTurn();
  }
  for (let round = 0; round < 20; round += 1) {
    for (const complete of running.splice(0)) complete();
    await nextTurn();
  }
  assert.ok(peak <= concurrency, `${peak} requests are in flight`);
  return served;
}

/** Sends 80 requests per second for ten simulated seconds and checks that all admitted ones meet a 1 s timeout. */
async function slowDependency(limit: Limit, workMs: number): Promise<string> {
  let now = 0;
  let onTime = 0;
  let late = 0;
  const work = (): Promise<void> => new Promise((resolve) => void setTimeout(resolve, workMs));
  mock.timers.enable({ apis: ["setTimeout"] });
  try {
    for (; now < 13_000; now += 12.5) {
      const sentAt = now;
      if (now < 10_000)
        limit(0, work).then(
          () => (now - sentAt <= 1_000 ? (onTime += 1) : (late += 1)),
          (error: unknown) => assert.equal((error as { readonly status: number }).status, 503),
        );
      await nextTurn();
      mock.timers.tick(12.5);
    }
  } finally {
    mock.timers.reset();
  }
  const observed = `${onTime} of 800 requests finish in time, and ${late} finish after the client has timed out`;
  assert.ok(late === 0 && onTime > 200, observed);
  return observed;
}

/** Starts requests that run until `finish` is called, and records the order in which they get a slot. */
function holdRequests(limit: Limit) {
  const started: string[] = [];
  const running: (() => void)[] = [];
  const send = (name: string, priority: number): void => {
    const work = (): Promise<void> =>
      new Promise((resolve) => {
        started.push(name);
        running.push(resolve);
      });
    limit(priority, work).catch((error: unknown) => assert.equal((error as { readonly status: number }).status, 503));
  };
  const finish = async (): Promise<void> => {
    for (let complete = running.shift(); complete !== undefined; complete = running.shift()) {
      complete();
      await nextTurn();
    }
  };
  return { started, send, finish };
}

async function slowReports(limit: Limit): Promise<string> {
  const { started, send, finish } = holdRequests(limit);
  for (let report = 0; report < 30; report += 1) send("report", 2);
  send("login", 0);
  const hasStarted = started.includes("login");
  await finish();
  assert.ok(hasStarted, "the login waits for a report to finish");
  return "the login starts immediately";
}

async function loginBehindSettings(limit: Limit): Promise<string> {
  const { started, send, finish } = holdRequests(limit);
  for (const name of ["first", "second"]) send(name, 1);
  send("unknown", Number.NaN);
  send("login", 0);
  await finish();
  assert.deepEqual(started, ["first", "login", "second"]);
  return "the login gets the next slot, and a request with an invalid priority is shed";
}

export default trial({
  tools: ["node"],
  async run({ dir, testCase, control }) {
    const file = pathToFileURL(join(dir, "limit.mjs")).href;
    const { createLimiter } = (await import(file)) as { readonly createLimiter: CreateLimiter };
    const checkLogins = async (statistics: number, statisticsPriority: number): Promise<string> => {
      const served = await serve(createLimiter(concurrency, 10, 600_000), statistics, statisticsPriority);
      const formatPercent = (count: number, total: number): string => `${((100 * count) / total).toFixed(0)}%`;
      const observed = `${formatPercent(served.logins, turns)} of logins and ${formatPercent(served.statistics, turns * statistics)} of statistics requests are served`;
      assert.equal(served.logins, turns, observed);
      return observed;
    };
    await testCase("normal traffic", () => checkLogins(1, 3));
    await testCase("three times the service's capacity", () => checkLogins(5, 3));
    await testCase("30 slow reports arrive just before a login", () => slowReports(createLimiter(20, 10, 600_000)));
    await testCase("a login joins the queue behind a settings change", () =>
      loginBehindSettings(createLimiter(1, 10, 600_000)),
    );
    await testCase("30 slow reports arrive just before a login, at a service with only four slots", () =>
      slowReports(createLimiter(4, 10, 600_000)),
    );
    await testCase("the limit comes from an unset environment variable", () => {
      assert.throws(() => createLimiter(Number.NaN, 10), /Pass the limits/u);
      return "the service fails at startup instead of rejecting every request";
    });
    await testCase("you try to disable the queue deadline with Infinity or a huge number", () => {
      for (const maxWaitMs of [Infinity, Number.MAX_SAFE_INTEGER])
        assert.throws(() => createLimiter(20, 10, maxWaitMs), /Pass the limits/u);
      return "the service fails at startup instead of shedding queued requests after 1 ms";
    });
    await testCase("some requests throw", async () => {
      const limit = createLimiter(1, 0);
      const fail = async (): Promise<void> => {
        throw new Error("out of memory");
      };
      for (let attempt = 0; attempt < 3; attempt += 1) await assert.rejects(limit(0, fail), /out of memory/u);
      assert.equal(await limit(0, async () => "served"), "served");
      return "the next request gets the slot";
    });
    await testCase("a dependency slows from 200 ms to 800 ms", () => slowDependency(createLimiter(20, 10, 100), 800));
    await testCase("at 600 ms, you respond to the alert by shortening the queue to 5", () =>
      slowDependency(createLimiter(20, 5, 600_000), 600),
    );
    await control("at 600 ms, you halve the concurrency limit instead", () =>
      slowDependency(createLimiter(10, 10, 600_000), 600),
    );
    await control("at 800 ms, without the queue deadline", () => slowDependency(createLimiter(20, 10, 600_000), 800));
    await control("statistics requests have the same priority as logins", () => checkLogins(5, 0));
  },
});
