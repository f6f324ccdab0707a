/** Deterministic simulation tests for ordinary Node.js services. See docs/guides/sim.md. */
import type { Database, PostgresDatabase, PostgresOptions, SimTest, SimulateOptions, Summary } from "./api.ts";
import { active, currentProcess, outside, unsupported } from "./context.ts";
import { startPostgres } from "./databases/postgres-setup.ts";
import { startRedis } from "./databases/redis-setup.ts";
import { asNoVerdict, NoVerdictError, SimulationFailure } from "./errors.ts";
import { assertUsable } from "./internals/install.ts";
import { interceptExit } from "./internals/process.ts";
import { watchForStalls } from "./internals/stall-watchdog.ts";
import { findCurrentTest } from "./internals/test-runner.ts";
import type { CurrentTest } from "./internals/test-runner.ts";
import { readSettings } from "./options.ts";
import type { Settings } from "./options.ts";
import { formatMode } from "./report/text.ts";
import { emptySummary, replay, search } from "./search/search.ts";
import { WarmRunner } from "./search/warm-runner.ts";
import { assignment, serve } from "./search/worker.ts";

export type * from "./api.ts";
export { NoVerdictError, SimulationFailure } from "./errors.ts";

/** Simulations in one process run one at a time. */
let queue: Promise<unknown> = Promise.resolve();

async function execute(test: SimTest, settings: Settings, current: CurrentTest): Promise<Summary> {
  interceptExit();
  active.databaseMode = undefined;
  const stopWatching = watchForStalls(settings.stallLimit);
  try {
    if (assignment !== null)
      return await serve(assignment.path, new WarmRunner(test, settings, assignment.messages).run);
    const summary = await (settings.replay === undefined ? search(test, settings, current) : replay(test, settings));
    if (!settings.quiet) console.log(summary.text);
    return summary;
  } catch (error) {
    if (error instanceof SimulationFailure) throw error;
    const reason = asNoVerdict(error);
    reason.message += formatMode(active.databaseMode);
    throw reason;
  } finally {
    stopWatching();
  }
}

/**
 * Runs a test many times in virtual time: with no faults, with each single fault at each message, and with random seeds.
 *
 * @throws SimulationFailure if a run fails, or NoVerdictError if the test does something that can't be simulated.
 */
export async function simulate(test: SimTest, options: SimulateOptions = {}): Promise<Summary> {
  if (currentProcess() !== undefined) throw unsupported("called simulate() during a run. Move it to its own test.");
  if (typeof test !== "function")
    throw new NoVerdictError("the first argument must be the test: simulate(async (sim) => {}, options).");
  assertUsable();
  const current = findCurrentTest();
  const settings = readSettings(options, current.timeoutMs);
  // A worker skips ahead to the call that it was started for. Its test results are never reported.
  if (assignment !== null && assignment.id !== current.id) return emptySummary;
  const result = queue.then(() => outside(() => execute(test, settings, current)));
  queue = Promise.allSettled([result]);
  return result;
}

/** Starts a real PostgreSQL server for `sim.attach`. Every run gets a fresh copy of the migrated database. */
export async function postgres(options: PostgresOptions = {}): Promise<PostgresDatabase> {
  return startPostgres(options);
}

/** Starts a real Redis server for `sim.attach`. It's empty at the start of every run. */
export async function redis(): Promise<Database> {
  return startRedis();
}
