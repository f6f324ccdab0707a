// Broken services and tests that prove nothing. None of them may pass.
import { EventEmitter } from "node:events";
import http from "node:http";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { check, checkout, createProject, get, serve } from "./hosts.fixture.ts";
import type { HostOptions, SimTest } from "./index.ts";

it("has no verdict if the budget leaves out a single fault, unless the test allows that", async () => {
  const readMs = performance.now.bind(performance);
  let skippedMs = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => readMs() + skippedMs);
  onTestFinished(() => clock.mockRestore());
  /** Uses up the budget in the fourth run, which has the second fault. */
  const createTest = (): SimTest => {
    let runs = 0;
    return (sim) => {
      if (++runs === 4) skippedMs += 100_000;
      return checkout(2)(sim);
    };
  };
  await expect(check(createTest(), { budget: 100_000 })).rejects.toThrow(
    /No verdict: the budget ran out after [12] of 13 single faults.*would take about \d{3,} s.*partial: true/,
  );
  expect((await check(createTest(), { budget: 100_000, partial: true })).text).toMatch(/[12] of 13 single faults/);
});

describe("replicas", () => {
  it.each([
    ["on first use", "", "(globalThis.state ??= { count: 0 })"],
    ["at startup", "await null; globalThis.state ??= { count: 0 }", "state"],
    ["on process", "", "(process.state ??= { count: 0 })"],
    ["by the test file's imports too", "", "(globalThis.imported ??= { count: 0 })"],
    [
      "by wrapping fetch",
      "const inner = fetch; globalThis.fetch = Object.assign((url) => inner(url), { state: { count: 0 } })",
      "fetch.state",
    ],
    [
      "with defineProperties",
      "global.state ?? Object.defineProperties(global, { state: { value: { count: 0 } } })",
      "state",
    ],
    [
      "with defineProperty",
      'const key = Symbol.for("state")',
      "(key in global || Object.defineProperty(global, key, { value: { count: 0 } }), global[key])",
    ],
  ])("don't share a global that's set %s", async (_when, startup, state) => {
    const { start } = createProject({
      "main.mjs": `import { createServer } from "node:http"; ${startup};
        createServer((_, response) => setImmediate(() => response.end(String(++${state}.count)))).listen(80);`,
    });
    vi.stubGlobal("imported", { count: 7 });
    onTestFinished(() => void vi.unstubAllGlobals());
    const test: SimTest = async (sim) => {
      await Promise.all([start(sim, "a"), start(sim, "b")]);
      expect([await get("http://a/"), await get("http://b/"), await get("http://a/")]).toEqual(["1", "1", "2"]);
      expect(globalThis).toHaveProperty("imported.count", 7);
    };
    expect((await check(test, { faults: [] })).warnings).toEqual([]);
    expect("state" in globalThis || "state" in process || Symbol.for("state") in globalThis).toBe(false);
    expect(globalThis).toHaveProperty("imported.count", 7);
  });

  it("get no verdict if they both use a global that the test added during the run", async () => {
    const { start } = createProject({ "main.mjs": "globalThis.client ??= {}" });
    const startAll =
      (...names: string[]): SimTest =>
      async (sim) => {
        Reflect.set(globalThis, "client", {});
        for (const name of names) await start(sim, name);
      };
    await check(startAll("a"));
    await expect(check(startAll("a", "b"))).rejects.toThrow(
      "No verdict: b used globalThis.client, which the test added",
    );
  });

  it("get no verdict if they're function hosts that share a global", async () => {
    const scope = globalThis as { simCache?: object };
    const test: SimTest = async (sim) => {
      for (const name of ["a", "b"]) await sim.host(name, () => (scope.simCache ??= {}));
    };
    await expect(check(test).finally(() => delete scope.simCache)).rejects.toThrow(
      "No verdict: b used globalThis.simCache",
    );
  });
});

describe("a test that proves nothing", () => {
  const shop =
    (status: number, body: string, calls: readonly string[], options?: HostOptions): SimTest =>
    async (sim) => {
      await serve(sim, "auth", () => "ok");
      await sim.host("pay", () => http.createServer((_request, response) => response.end()).listen(80), options);
      const respond = async (response: http.ServerResponse): Promise<void> => {
        for (const host of calls) await get(`http://${host}/`).catch(String);
        response.writeHead(status).end(body);
      };
      await sim.host("shop", () => http.createServer((_request, response) => void respond(response)).listen(80));
      await get("http://shop/");
    };
  const faults = ["partition"] as const;

  it.each([
    [500, ""],
    [200, '{"data":null,"errors":[{"message":"denied"}]}'],
    [200, '{"ok":false}'],
  ])("has no verdict if every response is a %i %s", async (status, body) => {
    const test = shop(status, body, ["auth", "pay"]);
    await expect(check(test, { faults })).rejects.toThrow("No verdict: every request from the test failed");
    await check(test, { faults, expectErrors: true });
  });

  /** Starts a shop that calls `auth` and then `respond`, and runs `act`. */
  const withShop =
    (respond: http.RequestListener, act: SimTest): SimTest =>
    async (sim) => {
      await serve(sim, "auth", () => "ok");
      const handle: http.RequestListener = (...args) =>
        void get("http://auth/")
          .finally(() => respond(...args))
          .catch(String);
      await sim.host("shop", () => http.createServer(handle).listen(80));
      await act(sim);
    };
  const post = () => fetch("http://shop/", { method: "POST", signal: AbortSignal.timeout(100_000) }).catch(String);
  const failWrites: http.RequestListener = ({ method }, response) =>
    response.writeHead(method === "GET" ? 200 : 500).end();

  it.each<[string, SimTest]>([
    ["request from the test", withShop(({ socket }) => socket.destroy(), post)],
    ["request from the test", withShop(() => {}, post)],
    ["write request from the test", withShop(failWrites, () => get("http://shop/").then(post))],
    [
      "HTTP request between hosts",
      async (sim) => {
        await sim.host("shop", () => http.createServer(failWrites).listen(80));
        await sim.host("job", () => setTimeout(() => void post(), 100));
        await sim.settle();
      },
    ],
  ])("has no verdict if every %s fails, in case %#", (name, test) =>
    expect(check(test, { faults })).rejects.toThrow(`No verdict: every ${name} failed`),
  );

  it("accepts a response that arrives during settle", () => {
    const respond: http.RequestListener = (_request, response) => setTimeout(() => response.end(), 5000);
    return check(
      withShop(respond, (sim) => Promise.all([post(), sim.settle()])),
      { faults },
    );
  });

  it("has no verdict if a dependency is only checked at startup and read at the end", async () => {
    const test: SimTest = async (sim) => {
      await serve(sim, "pay", () => "0 charges");
      await sim.host("ping", () => get("http://pay/health"));
      await withShop((_request, response) => response.end(), post)(sim);
      await sim.settle();
      await get("http://pay/charges");
    };
    await expect(check(test, { faults })).rejects.toThrow("No verdict: nothing connected to pay");
  });

  it.each<[string, SimTest]>([
    ["the test", () => get("http://pay/seed")],
    ["a wrong port", (sim) => sim.host("job", () => setTimeout(() => void get("http://pay:81/").catch(String), 100))],
  ])("has no verdict if a dependency is only reached by %s", async (_how, reach) => {
    const test: SimTest = async (sim) => {
      await serve(sim, "pay", () => "ok");
      await reach(sim);
      await withShop((_request, response) => response.end(), post)(sim);
      await sim.settle();
    };
    await expect(check(test, { faults })).rejects.toThrow("No verdict: nothing connected to pay");
  });

  it("has no verdict if its faults can't hit any host", async () => {
    const test: SimTest = async (sim) => {
      const options = { stable: true };
      await sim.host("pay", () => http.createServer((_request, response) => response.end()).listen(80), options);
      await sim.host("job", () => setTimeout(() => void get("http://pay/"), 100), options);
      await sim.settle();
    };
    await expect(check(test, { faults: ["crash"] })).rejects.toThrow("No verdict: no fault was injected");
  });

  it("has no verdict if it never reaches a dependency", async () => {
    await expect(check(shop(200, "", []), { faults })).rejects.toThrow("No verdict: no fault was injected");
    await expect(check(shop(200, "", ["auth"]), { faults })).rejects.toThrow("No verdict: nothing connected to pay");
    await check(shop(200, "", ["auth"], { optional: true }), { faults });
  });
});

describe("a crashed host", () => {
  /** Runs `fail` instead of listening in the first `failures` restarts. */
  const restarting =
    (fail: () => unknown, failures: number): SimTest =>
    async (sim) => {
      let starts = 0;
      await sim.host("app", () => (starts++ > 0 && starts <= failures + 1 ? fail() : http.createServer().listen(80)));
      sim.crash("app");
      await sim.settle(100);
    };

  it.each<[string, () => unknown]>([
    ["JSON", () => JSON.parse("{") as unknown],
    ["exited with code 1", () => setTimeout(() => process.exit(1), 300)],
    ["exited with code 0", () => process.exit(0)],
    ["never listened again", () => {}],
  ])("fails the test if it can't restart: %s", (reason, fail) =>
    expect(check(restarting(fail, Infinity))).rejects.toThrow(
      new RegExp(`^app crashed and couldn't restart: .*${reason}`),
    ),
  );

  it("fails the test if it's a worker that keeps giving up after a wait", async () => {
    const test: SimTest = async (sim) => {
      let starts = 0;
      await sim.host("app", () => starts++ > 0 && setTimeout(() => process.exit(1), 10_000));
      sim.crash("app");
      await sim.settle(100);
    };
    await expect(check(test)).rejects.toThrow("app crashed and couldn't restart");
  });

  it("has no verdict if only its metrics port comes back, unless it's optional", async () => {
    const test =
      (optional: boolean): SimTest =>
      async (sim) => {
        let starts = 0;
        const main = () => (starts++ === 0 ? [9090, 80] : [9090]).map((port) => http.createServer().listen(port));
        await sim.host("app", main, { optional });
        sim.crash("app");
      };
    await expect(check(test(false))).rejects.toThrow(/^No verdict: app .* never reopened port 80/);
    await check(test(true));
  });

  it("may take a few attempts to restart", () => check(restarting(() => process.exit(1), 3)));

  const dying =
    (options: HostOptions): SimTest =>
    async (sim) => {
      class Client extends EventEmitter {}
      let starts = 0;
      const main = () => starts++ === 0 && setTimeout(() => new Client().emit("error", new Error("lost")), 100);
      await sim.host("app", main, options);
      await sim.settle();
      expect(starts).toBe(2);
    };

  it("is reported with its unhandled error event", () =>
    expect(check(dying({}))).rejects.toThrow(/uncaught error: lost\nCause: an unhandled "error" event on a Client/));

  it("is restarted with a warning if the test allows that", async () => {
    expect((await check(dying({ restart: true }))).text).toContain("app died of an uncaught error in at least one run");
  });
});
