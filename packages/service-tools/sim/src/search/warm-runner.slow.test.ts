import { expect, it } from "vitest";
import { check, createProject, get, serve } from "../hosts.fixture.ts";
import type { SimTest, SimulationFailure } from "../index.ts";

/** Starts a shop whose handler is `code`, then allows `limit` charges per request. */
function createShop(code: string, limit: number) {
  const { start } = createProject({
    "main.cjs": `const pay = async () => (await fetch("http://pay/")).text(); let requests = 0;
      const handle = async () => { requests++; ${code} };
      require("http").createServer((_, response) => handle().catch(String).then(() => response.end())).listen(80);`,
  });
  const counts = { starts: 0, runs: 0 };
  const test: SimTest = async (sim) => {
    counts.starts++;
    await start(sim, "shop");
    return async () => {
      let charges = 0;
      counts.runs++;
      await serve(sim, "pay", () => ++charges);
      await get("http://shop/");
      await sim.settle();
      expect(charges).toBeLessThanOrEqual(limit);
    };
  };
  return { test, counts };
}

it("starts the hosts once for a whole search", async () => {
  const { test, counts } = createShop("await pay().catch(pay)", 2);
  const summary = await check(test, { seeds: 5, maxFaults: 1 });
  expect(summary).toMatchObject({ singleFaults: { tried: 13, total: 13 }, warmRuns: 17, warnings: [] });
  expect(counts.runs - counts.starts).toBe(17);
});

it("reuses a host whose pool rotates its connections", async () => {
  const echo = createProject({ "main.cjs": `require("net").createServer((socket) => socket.pipe(socket)).listen(7);` });
  const shop = createProject({
    "main.cjs": `const pool = [1, 2, 3].map(() => require("net").connect(7, "echo"));
      require("http").createServer((_, response) => {
        pool.push(pool.shift());
        pool[0].once("data", () => response.end()).write("hello");
      }).listen(80);`,
  });
  const test: SimTest = async (sim) => {
    await echo.start(sim, "echo");
    await shop.start(sim, "shop");
    return () => get("http://shop/");
  };
  const summary = await check(test, { faults: ["delay", "partition"] });
  expect(summary).toMatchObject({ singleFaults: { tried: 4, total: 4 }, warmRuns: 3, warnings: [] });
});

it("reports a failure from fresh hosts, so that it replays", async () => {
  const { test } = createShop("await pay().catch(pay)", 1);
  const failure = (await check(test).catch((error: unknown) => error)) as SimulationFailure;
  expect(failure.message).toContain("It replays byte for byte");
  await expect(check(test, { replay: failure.replay })).rejects.toThrow(failure.message);
});

it("finds a bug that a warm host's memory would hide", () =>
  expect(check(createShop("if (requests === 1) await pay().catch(pay)", 1).test)).rejects.toThrow("1 fault"));

it("doesn't report a failure that only a warm host has, and stops reusing that host", async () => {
  const { test } = createShop("await pay(); if (requests > 1) await pay()", 1);
  expect(await check(test, { faults: ["delay", "partition", "pause"] })).toMatchObject({
    singleFaults: { tried: 8 },
    warmRuns: 0,
    warnings: [expect.stringContaining("stopped reusing hosts")],
  });
});

it("doesn't reuse a fake, whose state is in the test's variables", async () => {
  const test: SimTest = async (sim) => {
    await serve(sim, "pay", () => "paid");
    return () => get("http://pay/");
  };
  const { warmRuns, text } = await check(test, { seeds: 8, faults: [] });
  expect([warmRuns, text]).toEqual([0, expect.stringContaining("pay is a function host")]);
});
