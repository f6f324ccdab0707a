import { execFileSync, execSync, spawn, spawnSync } from "node:child_process";
import cluster from "node:cluster";
import { pbkdf2, randomBytes, randomUUID } from "node:crypto";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { open } from "node:fs/promises";
import http2 from "node:http2";
import net from "node:net";
import { PassThrough } from "node:stream";
import { TLSSocket } from "node:tls";
import { promisify } from "node:util";
import { Worker } from "node:worker_threads";
import { gzip } from "node:zlib";
import fc from "fast-check";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { currentProcess, storage } from "./context.ts";
import { check, checkout, createProject, get, serve } from "./hosts.fixture.ts";
import { SimulationFailure } from "./index.ts";
import type { SimTest, SimulateOptions } from "./index.ts";
import { isSupportedNode } from "./internals/install.ts";
import { chapters } from "./report/text.ts";

describe("the search", () => {
  it("finds, draws, and replays a duplicate", async () => {
    const failure = (await check(checkout(1)).catch((error: unknown) => error)) as SimulationFailure;
    expect(failure).toBeInstanceOf(SimulationFailure);
    expect(failure.message).toMatch(
      /1 fault\. It replays byte for byte[^]*FAULT: delivered, and the connection is reset[^]*timeouts-retries/,
    );
    await expect(check(checkout(1), { replay: failure.replay })).rejects.toThrow(failure.message);
    expect((await check(checkout(2), { replay: failure.replay })).text).toContain("Nothing else was tried");
    await expect(check(() => {}, { replay: failure.replay })).rejects.toThrow("No verdict: the replay is stale");
  });

  it("reports what a pass covered, and what the budget left out", async () => {
    const { text, warnings } = await check(checkout(2), { seeds: 10 });
    expect(text).toContain("13 single faults at 3 messages, and with 10 random seeds");
    expect(warnings).toEqual([]);
    await expect(check(checkout(2), { budget: 1 })).rejects.toThrow("budget ran out");
    expect((await check(() => {}, { budget: 1000, seeds: 50_000 })).text).toMatch(
      /left out [\d,]+ seeds[^]*nowhere to inject/,
    );
  });

  it("shrinks a delay, and injects it after the last response", async () => {
    const test: SimTest = async (sim) => {
      await serve(sim, "mail", () => "sent");
      await serve(sim, "shop", () => void fetch("http://mail/", { signal: AbortSignal.timeout(1500) }));
      await get("http://shop/");
      await sim.settle();
    };
    await expect(check(test, { faults: ["delay"] })).rejects.toThrow(
      /shop died of an uncaught error[^]*delayed by 2 s/,
    );
  });

  it("injects no faults during setup, and has no verdict if that leaves none", async () => {
    const test: SimTest = (sim) => sim.setup(() => checkout(1)(sim));
    await expect(check(test, { seeds: 2 })).rejects.toThrow("No verdict: no fault was injected");
    expect((await check(test, { faults: [] })).messages).toBe(0);
  });

  it("fails a test that never finishes", () =>
    expect(check(() => new Promise(() => {}))).rejects.toThrow("never finished"));

  it("links to chapters that exist", () => {
    for (const chapter of Object.values(chapters)) {
      expect(readFileSync(new URL(`../../../../book/${chapter}.md`, import.meta.url), "utf8")).not.toBe("");
    }
  });
});

describe("a run", () => {
  it("is deterministic with randomness, files, crypto, and compression", async () => {
    const { warnings } = await check(
      async (sim) => {
        await serve(sim, "app", async () => {
          const file = await open(import.meta.filename);
          const jobs = [
            promisify(pbkdf2)(randomBytes(8), "", 9, 8, "sha1"),
            promisify(gzip)(randomUUID()),
            file.readFile(),
          ];
          const sizes: number[] = [];
          await Promise.all(jobs.map(async (job) => sizes.push((await job).length)));
          await file.close();
          return [sizes, Math.random(), new Date().toISOString(), performance.now()];
        });
        expect(await get("http://app/")).toContain("2033-05-18");
      },
      { faults: [] },
    );
    expect(warnings).toEqual([]);
  });

  it("fires timers in order, at their virtual times", () =>
    fc.assert(
      fc.asyncProperty(fc.array(fc.integer({ min: 1, max: 800_000 })), async (delays) => {
        await check(async (sim) => {
          const [start, fired] = [Date.now(), [] as number[]];
          await Promise.all(delays.map((ms) => sim.sleep(ms).then(() => fired.push(Date.now() - start))));
          expect(fired).toEqual(delays.toSorted((a, b) => a - b));
        });
      }),
      { seed: 1, numRuns: 10 },
    ));

  it("delivers a prefix of a stream under any faults", async () => {
    const lengths = new Set<number>();
    await check(
      async (sim) => {
        let received = "";
        const read = (socket: net.Socket) =>
          socket.on("error", () => {}).on("data", (data) => (received += String(data)));
        await sim.host("sink", () => net.createServer(read).listen(1));
        await sim.host("source", () => {
          const socket = net.connect(1, "sink").on("error", () => {});
          for (const [index, text] of ["abcd", "efgh", "ijkl"].entries())
            setTimeout(() => socket.write(text), 10 + index);
        });
        await sim.settle();
        expect(received).toBe("abcdefghijkl".slice(0, received.length));
        lengths.add(received.length);
      },
      { seeds: 40, faults: ["reset"] },
    );
    expect([...lengths]).toEqual(expect.arrayContaining([0, 4, 8, 12]));
    expect([...lengths].some((length) => length % 4 !== 0)).toBe(true);
  });

  it("allows the unused TLS socket that got 14 creates on import", () =>
    check((sim) => sim.host("app", () => new TLSSocket(new PassThrough()))));

  it("supports HTTP/2", () =>
    check(async (sim) => {
      await sim.host("app", () => http2.createSecureServer({}, (_request, response) => response.end("h2")).listen(443));
      expect(String(await once(http2.connect("https://app").request().end(), "data"))).toBe("h2");
    }));
});

describe("an uncaught-error handler", () => {
  const exit = (): never => process.exit(1);
  const throwWith =
    (handler: () => unknown, later = (): unknown => undefined): SimTest =>
    async (sim) => {
      await sim.host("app", () => {
        process.on("uncaughtException", handler);
        setTimeout(() => void JSON.parse("{"), 100);
        setTimeout(later, 200);
      });
      await sim.sleep(1000);
    };

  it.each([
    ["at once", exit],
    ["after a promise", () => Promise.resolve().then(exit)],
    ["after flushing its log", () => process.stdout.write("fatal", exit)],
    ["after a timer", () => setTimeout(exit, 500)],
  ])("fails the test if it exits %s", (_when, handler) =>
    expect(check(throwWith(handler))).rejects.toThrow(/^app died of an uncaught error: .*JSON/),
  );

  it("isn't blamed for an unrelated exit, which gets a warning", async () => {
    const test: SimTest = (sim) => {
      let starts = 0;
      return throwWith(
        () => {},
        () => starts++ === 0 && exit(),
      )(sim);
    };
    const { warnings } = await check(test);
    expect(warnings).toContain("app exited with code 1 in at least one run.");
  });
});

describe("an entry file", () => {
  it("gets its own packages, globals, environment, and directory", async () => {
    const { start } = createProject({
      "main.ts": `import { createServer } from "node:http"; import { next } from "@/next"; enum Port { Http = 80 }
        globalThis.label ??= process.env.NAME + require("fs").readFileSync("mark");
        setTimeout(() => createServer((_, response) => response.end(label + next())).listen(Port.Http), 500);`,
      "tsconfig.json": '{ "compilerOptions": { "paths": { "@/*": ["./lib/*"] } } }',
      "lib/next.ts": 'export { next } from "counter";',
      "node_modules/counter/index.js": "let count = 0; exports.next = () => ++count;",
      mark: ":",
    });
    await check(
      async (sim) => {
        for (const name of ["a", "b"]) await start(sim, name);
        expect([await get("http://a/"), await get("http://a/"), await get("http://b/")]).toEqual(["a:1", "a:2", "b:1"]);
        sim.crash("a");
        await sim.settle();
        expect(await get("http://a/")).toBe("a:1");
      },
      { faults: [] },
    );
    expect(globalThis).not.toHaveProperty("label");
  });

  it("evaluates ES modules as Node does", async () => {
    const { cwd, entry, start } = createProject({
      "main.mjs": `console.log("main", { count }, ((count) => count)(7))
        import first, { count, bump, self, "a b" as spaced } from "./a.mjs"
        import * as all from "./all.mjs"
        import json from "./data.json" with { type: "json" }
        bump()
        class Fields { value = count; static { console.log(count) } }
        console.log(first(), self(), spaced, all.count, all.script, all.b.default, json, new Fields(), \`\${count}\`)
        console.log((await all.load()).default, import.meta.url.endsWith("main.mjs"))
        await import("./missing.mjs").catch(({ code }) => console.log(code))`,
      "a.mjs": `import "./b.mjs"; export let count = 0, { x: y } = { x: 3 }; export { y as "a b" };
        export const bump = () => count++; export function self() { return typeof this }
        export default function () { return "hoisted" }`,
      "b.mjs": 'import first from "./a.mjs"; console.log(first()); export default (1, await 2)',
      "all.mjs": 'export * from "./a.mjs"; export * from "./c.cjs"; export * as b from "./b.mjs";',
      "c.cjs": 'exports.script = require("./d.mjs").d; exports.load = () => import("./b.mjs");',
      "d.mjs": "export const d = 4; export default class {}",
      "data.json": "[1]",
    });
    const expected = execFileSync(process.execPath, [entry], { cwd, encoding: "utf8", env: {} });
    await check(async (sim) => {
      await start(sim);
      expect(sim.logs("app")).toBe(expected);
    });
  });

  it.each([
    'import { nope } from "node:http"',
    'import { nope } from "./all.mjs"',
    'import nope from "./all.mjs"',
    'export { nope } from "./c.cjs"',
    'import { dynamic } from "./c.cjs"',
  ])("rejects %s as Node does, before anything runs", async (line) => {
    const { start } = createProject({
      "main.mjs": 'await import("./app.mjs").catch((error) => console.log(error.name, error.message))',
      "app.mjs": 'import { known } from "./all.mjs"; import "./bad.mjs"',
      "bad.mjs": line,
      "all.mjs": 'export * from "./c.cjs"; console.log("ran")',
      "c.cjs": 'exports.known = 1; exports["dyn" + "amic"] = 2',
    });
    await check(async (sim) => {
      await start(sim);
      expect(sim.logs("app")).toMatch(/^SyntaxError .* does not provide an export named/);
    });
  });

  it("rejects a name that two star exports declare, but not one that they share", async () => {
    const { start } = createProject({
      "main.mjs": 'import { shared, twice } from "./all.mjs"',
      "all.mjs": 'export * from "./a.mjs"; export * from "./b.mjs"',
      "a.mjs": "export const shared = 1, twice = 1",
      "b.mjs": 'import { shared } from "./a.mjs"; export { shared }; export const twice = 2',
    });
    await expect(check(start)).rejects.toThrow("conflicting star exports for name 'twice'");
  });

  it.each([
    ['console.error("No PORT"); process.exit(2)', /exited with code 2 during startup[^]*No PORT/],
    ["process.abort()", /exited with code 134/],
    ['require("not-installed")', /failed to start: Cannot find module/],
    ["let let", /main.js can't be compiled/],
    ['require("./driver.node")', /can open real sockets/],
  ])("gets no verdict for %s", (code, message) =>
    expect(check(createProject({ "main.js": code, "driver.node": "\0connect\0" }).start)).rejects.toThrow(message),
  );
});

describe("no verdict", () => {
  it.each<[string, SimTest]>([
    ["child process", () => spawn(process.execPath, ["--version"])],
    ["child process", () => spawnSync("true")],
    ["child process", () => execSync("true")],
    ["child process", () => execFileSync("true")],
    ["cluster mode", () => cluster.fork()],
    ["worker thread", () => new Worker("", { eval: true })],
    ["TLS handshake", (sim) => sim.host("mail", () => {}).then(() => new TLSSocket(net.connect(25, "mail")))],
    ["TLS handshake", () => new TLSSocket(new PassThrough(), { isServer: true })],
    ["UDP", () => createSocket("udp4").bind(0, "127.0.0.1")],
    [
      "busy-waiting",
      () => {
        for (const end = Date.now() + 1; Date.now() < end;);
      },
    ],
    ["can't be a host name", (sim) => sim.host("My Shop", () => {})],
    ["can't find the file", (sim) => sim.host("app", "missing.js")],
    ["exceeds", (sim) => sim.sleep(3_600_000)],
    ["wasn't ready", (sim) => sim.host("app", () => {}, { ready: 80 })],
    ["bug in Fieldbook", () => currentProcess()!.world.defer(() => JSON.parse("{"))],
    ["bug in Fieldbook", () => Reflect.set(currentProcess()!, "random", undefined) && Math.random()],
  ])("is the result even if the error is caught: %s", (message, test) =>
    expect(check((sim) => (async () => test(sim))().catch(() => {}))).rejects.toThrow(
      new RegExp(`^No verdict: [^]*${message}`),
    ),
  );

  it("is the result of an endless loop, and the next test still runs", async () => {
    const spin: SimTest = (sim) =>
      sim.host("app", () =>
        setTimeout(() => {
          for (;;);
        }, 0),
      );
    await expect(check(spin, { stallLimit: 1000 })).rejects.toThrow(
      /No verdict: app ran for 1000 ms[^]*index.nightly.test.ts/,
    );
    await check(checkout(2), { faults: [] });
  });

  it.for<[string, (callback: () => void) => void]>([
    ["promises", (task) => void Promise.resolve().then(task)],
    ["microtasks", (callback) => queueMicrotask(callback)],
    ["ticks", (callback) => process.nextTick(callback)],
  ])("is the result of an endless chain of %s, wherever it's interrupted", async ([, schedule]) => {
    const spin = (): void => schedule(spin);
    for (let attempt = 0; attempt < 4; attempt++) {
      await expect(check(() => new Promise(spin), { stallLimit: 500 })).rejects.toThrow("without yielding");
    }
    await check(checkout(2), { faults: [] });
  });

  it("is the result of reaching for a real listener, which gets nothing", async () => {
    const seen: string[] = [];
    const server = net.createServer((socket) => {
      seen.push("connection");
      socket.on("data", (data) => socket.end(`${seen.push(String(data))}`));
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void server.close());
    const connect = (host = "127.0.0.1") =>
      net.connect((server.address() as net.AddressInfo).port, host).on("error", () => {});
    const [early, last] = [connect(), connect()];
    await Promise.all([once(early, "connect"), once(last, "connect")]);
    await expect(check(() => connect())).rejects.toThrow("where it never listened");
    await expect(check(() => connect("::ffff:127.0.0.1"))).rejects.toThrow("isn't a simulated host");
    await expect(check((sim) => storage.run(undefined, connect) && sim.sleep(1))).rejects.toThrow(
      "on the real network",
    );
    const startup: SimTest = (sim) => sim.host("app", () => once(connect("::ffff:127.0.0.1"), "connect"));
    await expect(check(startup)).rejects.toThrow(/isn't a simulated host[^]*failed to start/);
    await expect(check(() => early.write("leak"))).rejects.toThrow("wrote to a real connection");
    await once(last.end("done"), "data");
    early.destroy();
    expect(seen).toEqual(["connection", "connection", "done"]);
  });

  it.each([2, 5])("is the result of state that breaks run %i", (limit) => {
    let runs = 0;
    return expect(check(() => expect(++runs).toBeLessThan(limit), { seeds: 9 })).rejects.toThrow("outlives a run");
  });

  it("is the result of fake timers", async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    await expect(check(() => {})).rejects.toThrow("fake timers are on");
  });

  it.each([{ seed: 1 }, { seeds: -1 }, { faults: ["drop"] }, { replay: "0 x" }, { partial: "yes" }])(
    "is the result of %o",
    (options) => expect(check(() => {}, options as SimulateOptions)).rejects.toThrow(Object.keys(options)[0]),
  );

  it("is the result of an untested Node version", () => {
    expect(["20.20.0", "22.14.0", "22.15.0", "23.0.0", "24.0.0", "25.0.0", "26.0.0"].filter(isSupportedNode)).toEqual([
      "22.15.0",
      "24.0.0",
      "26.0.0",
    ]);
  });
});
