import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import type { SupervisedProcess } from "@fieldbook/processes";
import { keyedRandom } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { Launcher } from "../launch/launcher.ts";
import { parseRequests } from "../requests/requests-file.ts";
import { ParallelSearch } from "../search/parallel-search.ts";
import { RunnerPool } from "../search/runner-pool.ts";
import { ProcessRunner } from "./backend.ts";
import type { Instance, ProxyPorts } from "./sandbox.ts";

const node = `"${process.execPath}" traps.mjs`;

class StallingLauncher extends Launcher {
  readonly #running: SupervisedProcess[] = [];

  override async startInstance(index: number, ports: ProxyPorts): Promise<Instance> {
    const instance = await super.startInstance(index, ports);
    this.#running[index] = instance.process;
    return instance;
  }

  /** Freezes an instance or the probe itself at random times, often for longer than the probe waits for late work. */
  async stall(signal: AbortSignal): Promise<number> {
    const random = keyedRandom(1);
    let count = 0;
    for (; !signal.aborted; count++) {
      const [victim, ms] = [this.#running[random.below(3, count, 0)], random.below(500, count, 1)];
      victim?.signalAll("SIGSTOP");
      if (victim) await setTimeout(ms);
      else Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
      victim?.signalAll("SIGCONT");
      await setTimeout(random.below(1000, count, 2));
    }
    return count;
  }
}

async function probe(
  request: string,
  {
    mode = "",
    instances = 2,
    hasWorker = false,
    settleMs = 200,
    stalls = false,
    budgetMs = Infinity,
    hangMs = 1500,
  } = {},
) {
  const workers = hasWorker ? [`MODE=worker ${node}`] : [];
  const cwd = join(import.meta.dirname, "testdata");
  const service = { cwd, workers, instances, command: node, env: { MODE: mode }, ignore: [] };
  const launcher = new StallingLauncher({ ...service, database: "postgres", redis: false, schema: "schema.sql" });
  const finished = new AbortController();
  try {
    await launcher.prepare();
    const stalled = stalls ? launcher.stall(finished.signal) : 0;
    const plan = {
      ...service,
      steps: parseRequests(request, "requests.http"),
      only: undefined,
      budgetMs,
      schemaHint: "",
    };
    const createRunner = () => new ProcessRunner(plan, launcher, { fakes: new Map(), settleMs, hangMs }, () => {});
    const pool = new RunnerPool(createRunner, 1);
    const result = await new ParallelSearch(plan, pool, () => {}).run(1);
    await pool.close();
    finished.abort();
    return {
      ...result,
      stalls: await stalled,
      keys: [...new Set(result.findings.map(({ formerKeys }) => formerKeys[0]))],
      unknown: [...result.unknown, ...result.coverage.flatMap(({ unknown }) => unknown)].join("\n"),
    };
  } finally {
    finished.abort();
    await launcher.close();
  }
}

const race = (request: string): string => `race ${request} with itself (seats)`;
const options = { timeout: 600_000, skip: process.platform !== "linux" };

describe("real processes", options, () => {
  it.concurrent.each(["POST /sleepy", "POST /one-statement", "POST /cached"])(
    "finds the race in %s",
    async (request) => {
      expect(await probe(request)).toMatchObject({ keys: [race(request)], unknown: "" });
    },
  );

  it.concurrent("resets a WebSocket", async () => {
    expect((await probe("# @read\nWEBSOCKET /feed\n\nhello", { instances: 1 })).keys).toEqual([
      "crash WEBSOCKET /feed",
    ]);
  });

  it.concurrent("ends a wait that would outlast the budget", async () => {
    // The other requests fail at once, and leave their budgets to the run as a whole.
    const requests = `GET /hang${"\n###\nGET /missing".repeat(20)}`;
    const { unknown } = await probe(requests, { instances: 1, budgetMs: 6000, hangMs: Infinity });
    expect(unknown).toMatch(/^the budget ran out (with|before)/);
  });

  it.concurrent("passes a rival that polls for a lock", async () => {
    expect(await probe("POST /spin")).toMatchObject({ keys: [], unknown: "" });
  });

  it.concurrent("needs the second instance if the server reads one request at a time", async () => {
    const [one, two] = await Promise.all(
      [1, 2].map((instances) => probe("POST /plain", { mode: "serial", instances })),
    );
    expect(one!.keys).toEqual([]);
    expect(one!.unknown).toContain("didn't overlap, because the server reads one request at a time");
    expect(two).toMatchObject({ keys: [race("POST /plain")], unknown: "" });
    expect(two!.findings[0]!.diagram).toMatch(/app1 -> db +insert.*\n.*FAULT: held back\n.*client -> app2/);
  });

  it.concurrent.each([
    ["POST /file-lock", "waits for something other than the database", {}],
    ["POST /impatient", "own timeouts fired", { instances: 1 }],
    ["POST /shared", "a poller sends the same call", { mode: "polling", instances: 1, settleMs: 700 }],
    ["POST /late-write", "raise --settle", { settleMs: 500 }],
  ])("has no verdict for %s", async (request, reason, settings) => {
    expect((await probe(request, settings)).unknown).toContain(reason);
  });

  it.concurrent.each([
    ["POST /late-retry", "duplicate POST /late-retry (seats)", {}],
    ["POST /job", "lost POST /job (seats)", { hasWorker: true }],
    ["POST /swept", "lost POST /swept (seats)", { mode: "sweeping", settleMs: 400 }],
    ["GET /hang", "hang GET /hang", {}],
    ["GET /stuck", "stuck GET /stuck (no recovery)", {}],
    ["GET /exit", "crash GET /exit", {}],
    ["GET /exit", "crash GET /exit", { mode: "forking" }],
  ])("probes %s, and reports %s with %o", async (request, key, settings) => {
    expect(await probe(request, { instances: 1, ...settings })).toMatchObject({ keys: [key], unknown: "" });
  });
});

// These freeze the test's own thread, so they run after the others.
describe("real processes with random stalls", options, () => {
  it.concurrent.each([
    ["POST /plain", [race("POST /plain")]],
    ["POST /locked", []],
  ])("keeps the verdict for %s", async (request, keys) => {
    const result = await probe(request, { stalls: true });
    expect(result).toMatchObject({ keys, unknown: "" });
    expect(result.stalls).toBeGreaterThan(0);
  });
});
