import { createHash } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import type { Sim, SimTest } from "../api.ts";
import { abandon, active, currentProcess } from "../context.ts";
import { Lockstep } from "../databases/lockstep.ts";
import { NoVerdictError } from "../errors.ts";
import { snapshotGlobals } from "../internals/globals.ts";
import { assertUsable, resourceHook } from "../internals/install.ts";
import { drainTimers } from "../internals/timers.ts";
import type { Outcome, RunResult, SimProcess, TestCase, TraceEntry } from "../model.ts";
import type { Settings } from "../options.ts";
import { FaultSource } from "./fault-source.ts";
import { assertHostsRecover, settle, waitUntilQuiet } from "./recovery.ts";
import { Service } from "./service.ts";
import { SimWorld } from "./sim-world.ts";
import { startHost } from "./start-host.ts";

function fail(error: unknown): never {
  throw abandon(error);
}

const checkMs = (ms: number): number =>
  Number.isFinite(ms) && ms >= 0 && ms < 2 ** 31 - 2
    ? ms
    : fail(new NoVerdictError(`${ms} isn't a valid duration. Pass milliseconds, up to 24 days.`));

function createSim(world: SimWorld, test: SimProcess, seed: number, timeLimit: number): Sim {
  const checkWait = (ms: number): number =>
    checkMs(ms) < timeLimit
      ? ms
      : fail(new NoVerdictError(`a wait of ${ms} ms exceeds "timeLimit". Raise that option.`));
  const find = (name: string): Service =>
    world.services.get(name) ?? fail(new NoVerdictError(`"${name}" wasn't started with sim.host(). Check the name.`));
  const script = (kind: "crash" | "pause", name: string, ms: number): void => {
    world.note(find(name).host, kind === "crash" ? "crashes" : `pauses for ${ms} ms`);
    world.extendFaults(checkMs(ms));
    find(name)[kind](ms);
  };
  return {
    seed,
    host: (...args) => startHost(world, ...args).catch(fail),
    async attach(name, database) {
      if (!(database instanceof Lockstep))
        fail(new NoVerdictError("pass `await postgres()` or `await redis()` to sim.attach()."));
      await world.scheduler.external(test, name, () => database.attach(test, world.addHost(name))).catch(fail);
      world.databases.push(database);
      active.databaseMode = database.mode;
    },
    async setup<Value>(action: () => Value): Promise<Awaited<Value>> {
      world.starting++;
      try {
        return await action();
      } finally {
        world.starting--;
      }
    },
    sleep: (ms) => sleep(checkWait(ms)),
    settle: async (ms = 30_000) => settle(world, checkWait(ms)),
    crash: (name, ms = 1000) => script("crash", name, ms),
    pause: (name, ms) => script("pause", name, ms),
    note: (text: unknown) => world.note((currentProcess() ?? test).host, String(text)),
    logs: (name) => find(name).host.log,
    tempDir() {
      world.hasFiles = true;
      const directory = mkdtempSync(join(tmpdir(), "fieldbook-sim-"));
      world.defer(() => rmSync(directory, { recursive: true, force: true }));
      return directory;
    },
  };
}

function hashTrace(trace: readonly TraceEntry[], withContents: boolean): string {
  const hash = createHash("sha256");
  for (const entry of trace) {
    hash.update(
      `\n${entry.timeMicros} ${entry.from} ${"note" in entry ? "" : `${entry.to} ${entry.arrivedAtMicros} `}`,
    );
    if (withContents) hash.update("note" in entry ? entry.note : entry.segment);
  }
  return hash.digest("hex").slice(0, 16);
}

const listIdleHosts = ({ hosts, services }: SimWorld): string[] =>
  [...hosts.values()]
    .filter(({ name, usedPorts, hasTalked }) => !hasTalked && usedPorts.size > 0 && !services.get(name)?.isOptional)
    .map(({ name }) => name);

function reportUnreachable(world: SimWorld): void {
  const { scheduler } = world;
  const problems = world.listUnreachable();
  if (problems.length === 0) return;
  // This replaces an earlier "no verdict" too, because a missing host is the likely reason that a service didn't start.
  const earlier = scheduler.outcome?.kind === "no-verdict" ? scheduler.outcome.error : undefined;
  const error = new NoVerdictError([...problems, ...(earlier ? [earlier.message] : [])].join("\n"), earlier);
  scheduler.outcome = { kind: "no-verdict", error };
}

async function cleanUp(world: SimWorld, restoreGlobals: () => void): Promise<void> {
  const services = [...world.services.values()];
  for (const { proc } of services) proc.alive = false;
  const steps = [
    ...world.globals.map((globals) => () => globals.close()),
    () => reportUnreachable(world),
    assertUsable,
    drainTimers,
    nextTurn,
    ...world.cleanups.splice(0),
    drainTimers,
  ];
  // Shared modules only load once, so their changes to globals have to stay.
  if (services.some(({ proc }) => proc.isIsolated)) steps.push(restoreGlobals);
  for (const step of steps) {
    try {
      await step();
    } catch (error) {
      abandon(error);
    }
  }
}

export function describeRun(world: SimWorld, seed: number, outcome: Outcome): RunResult {
  const trace = [...world.trace];
  return {
    seed,
    trace,
    outcome,
    http2Exchanges: [...world.http2Exchanges],
    sites: [...world.sites],
    faults: world.faults.injected,
    logs: new Map([...world.hosts].map(([name, { log }]) => [name, log])),
    warnings: [...world.warnings],
    idleHosts: listIdleHosts(world),
    databaseMode: (world.databases.find(({ mode }) => mode === "portable") ?? world.databases[0])?.mode,
    isWarm: false,
    traceHash: hashTrace(trace, true),
    timingHash: hashTrace(trace, false),
  };
}

/** Runs the function that a test returned, as one test case. */
export type CaseRunner = (testCase: TestCase) => Promise<void>;

/** Decides which test cases run, once a test has returned a function. It runs as part of the test. */
export type CaseLoop = (world: SimWorld, runCase: CaseRunner, connections: readonly string[]) => Promise<void>;

/** Runs the test once. `messages` is the number of fault sites in the fault-free run. */
export async function runOnce(
  test: SimTest,
  settings: Settings,
  testCase: TestCase,
  messages: number,
  loop: CaseLoop = (_world, runCase) => runCase(testCase),
): Promise<RunResult> {
  const { seed } = testCase;
  const world = new SimWorld(settings, testCase, messages);
  const { scheduler } = world;
  const main = async (proc: SimProcess): Promise<void> => {
    try {
      const sim = createSim(world, proc, seed, settings.timeLimit);
      const rest = await test(sim);
      if (typeof rest === "function") {
        const runCase: CaseRunner = async (next) => {
          Object.assign(sim, { seed: next.seed });
          world.beginCase(new FaultSource(settings, next, messages));
          await (rest as () => unknown)();
          await assertHostsRecover(world, settings.maxFaultDuration);
        };
        await loop(world, runCase, await waitUntilQuiet(world));
      } else await assertHostsRecover(world, settings.maxFaultDuration);
    } catch (error) {
      // A failed assertion must not go to an `uncaughtException` listener.
      proc.events.removeAllListeners();
      throw error;
    }
    // Waiting for an event lets Node report any unhandled rejection first.
    scheduler.after(0, undefined, () => scheduler.end({ kind: "pass" }));
  };
  const { env, argv } = process;
  const service = new Service(world, world.addHost("test"), { env, argv, cwd: process.cwd(), isIsolated: false, main });
  service.hasStarted = true;
  world.services.set("test", service);
  scheduler.after(0, undefined, () => service.start());
  const [restoreGlobals, { exitCode }] = [snapshotGlobals(), process];
  active.world = world;
  resourceHook.enable();
  try {
    await scheduler.run();
    await cleanUp(world, restoreGlobals);
  } finally {
    resourceHook.disable();
    active.world = undefined;
    process.exitCode = exitCode;
  }
  return describeRun(world, seed, scheduler.outcome!);
}
