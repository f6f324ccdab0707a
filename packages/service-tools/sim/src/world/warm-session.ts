// Runs many test cases against hosts that start once. The databases are rolled back in between, but memory isn't.
import type { SimTest } from "../api.ts";
import { abandon } from "../context.ts";
import type { RunResult, TestCase } from "../model.ts";
import type { Settings } from "../options.ts";
import { waitUntilQuiet } from "./recovery.ts";
import { describeRun, runOnce } from "./run.ts";
import type { CaseLoop } from "./run.ts";
import type { SimWorld } from "./sim-world.ts";

/** Returns the reason that the state so far can't be restored for each case, if there is one. */
function findUnsavedState({ services, sites, hasFiles }: SimWorld): string | undefined {
  const fake = [...services].find(([name, { proc }]) => name !== "test" && !proc.isIsolated);
  if (fake !== undefined) return `${fake[0]} is a function host. Start it in the function that the test returns`;
  if (sites.length > 0) return "hosts talk before the test returns its function. Wrap that part in sim.setup()";
  return hasFiles ? "files in sim.tempDir() can't be rolled back" : undefined;
}

/** One start of a test that returns a function. Its first case is an ordinary fresh run. */
export class WarmSession {
  /** Why the session ended before it was closed, if no run failed. */
  endReason: string | undefined;
  readonly #start: (testCase: TestCase) => Promise<RunResult>;
  #ended: Promise<RunResult> | undefined;
  #report: (result: RunResult) => void = () => {};
  /** Set while the session waits between cases. */
  #resume: ((next: TestCase | undefined) => void) | undefined;
  /** Whether a case is running on reused hosts. */
  #isInCase = false;

  readonly #isSelfManaged: boolean;

  /**
   * @param messages The number of messages that random faults can hit in the fault-free run.
   * @param isSelfManaged Whether each case resets its own fakes, waits for its own work, and doesn't rely on message IDs.
   */
  constructor(test: SimTest, settings: Settings, messages: number, isSelfManaged = false) {
    this.#isSelfManaged = isSelfManaged;
    this.#start = (first) => runOnce(test, settings, first, messages, (...args) => this.#loop(first, ...args));
  }

  /** Returns `undefined` if the hosts can't be reused. The session is then over, as it is after any failure. */
  async run(testCase: TestCase): Promise<RunResult | undefined> {
    const reported = new Promise<RunResult>((resolve) => (this.#report = resolve));
    if (this.#ended === undefined) return Promise.race([reported, (this.#ended = this.#start(testCase))]);
    this.#resume?.(testCase);
    const ended = this.#ended.then((result) =>
      this.#isInCase ? { ...result, seed: testCase.seed, isWarm: true } : undefined,
    );
    return Promise.race([reported, ended]).finally(() => (this.#isInCase = false));
  }

  /** Stops the hosts. No other run can start before this. */
  async close(): Promise<void> {
    this.#resume?.(undefined);
    await this.#ended;
  }

  async #loop(first: TestCase, ...[world, runCase, connections]: Parameters<CaseLoop>): Promise<void> {
    this.endReason = this.#isSelfManaged ? undefined : findUnsavedState(world);
    if (this.endReason !== undefined) return runCase(first);
    const { scheduler, services, databases } = world;
    const test = services.get("test")!.proc;
    /** The first case has to keep the timing of a run outside a session, so this takes no virtual time. */
    const withTimeStopped = <Value>(work: () => Promise<Value>): Promise<Value> =>
      scheduler.external(test, "a warm run", work, 0).catch((error: unknown) => Promise.reject(abandon(error)));
    const rollbacks = await withTimeStopped(() => Promise.all(databases.map((database) => database.save())));
    const kept = new Map([...services].map(([name, { proc }]) => [name, proc]));
    const reset = async (): Promise<string | undefined> => {
      for (const name of services.keys()) if (!kept.has(name)) world.removeService(name);
      const open = this.#isSelfManaged ? connections : await waitUntilQuiet(world);
      if ([...kept].some(([name, proc]) => services.get(name)!.proc !== proc)) return "a host restarted";
      if (databases.length > rollbacks.length) return "a database is attached in the function that the test returns";
      if (open.join() !== connections.join()) {
        return "the hosts keep new connections open. Send a request in sim.setup() to open them first";
      }
      const results = await withTimeStopped(() => Promise.all(rollbacks.map((rollBack) => rollBack())));
      return results.includes(false) ? "a database had a schema change, a lock, or a waiting client" : undefined;
    };
    for (let next: TestCase | undefined = first; ;) {
      await runCase(next);
      // Waiting for an event lets Node report any unhandled rejection first.
      await withTimeStopped(async () => {});
      if (world.listUnreachable().length > 0) return;
      const result: RunResult = { ...describeRun(world, next.seed, { kind: "pass" }), isWarm: this.#isInCase };
      next = await withTimeStopped(() => this.#waitForCase(result));
      if (next === undefined) return;
      this.endReason = await reset();
      if (this.endReason !== undefined) return;
      world.clearTrace();
      this.#isInCase = true;
    }
  }

  #waitForCase(result: RunResult): Promise<TestCase | undefined> {
    return new Promise<TestCase | undefined>((resolve) => {
      this.#resume = resolve;
      this.#report(result);
    });
  }
}
