// The back end for `probe --run`, which runs the user's own command behind proxies.
import { NoVerdict } from "../backend.ts";
import type { Summary } from "../backend.ts";
import { Normalizer } from "../data/normalizer.ts";
import type { Failure, PooledRunner, FirstPassSummary } from "../search/runner-pool.ts";
import type { CaseJob, Outcome } from "../search/runner.ts";
import { LocalRunner } from "../search/local-runner.ts";
import type { ProgressListener, SearchPlan } from "../types.ts";
import { Crash } from "./service-processes.ts";
import { Testbed } from "./testbed.ts";
import type { ProcessOptions } from "./testbed.ts";
import type { Sandbox } from "./sandbox.ts";
import { ProcessSession } from "./session.ts";
import { runFirstPass } from "./first-pass.ts";

function summarize({ sandbox, stubs, lateMs, hangMs }: Testbed): Summary {
  const [{ notes, unknown }, { stubbed }] = [sandbox.summarize(), stubs.services];
  return {
    unknown,
    notes: [
      ...notes,
      ...(stubbed.size > 0 ? [`Stubbed with 200 {}: ${[...stubbed].join(", ")}`] : []),
      ...(sandbox.stores.length > 1 ? ["Not compared: Redis keys that expire within 10 minutes"] : []),
      "Not tried: slow replies, outages, a rival that retries during an overlap, and faults in queries that only a new process or connection sends",
      `Waited ${lateMs / 1000} s of idle time for missing work, and up to ${(2 * hangMs) / 1000} s for a Retry-After. To outlast a longer lease, sweeper, or TTL, shorten it or raise --settle.`,
      `Not seen: work that starts after ${lateMs / 1000} s of idle time, or on a timer after an error response`,
    ],
  };
}

/** Probes the service in a sandbox. */
export class ProcessRunner implements PooledRunner {
  readonly #plan: SearchPlan;
  readonly #testbed: Testbed;
  readonly #onProgress: ProgressListener;
  /** The first pass sets it. */
  #runner!: LocalRunner;

  constructor(plan: SearchPlan, sandbox: Sandbox, options: ProcessOptions, onProgress: ProgressListener) {
    this.#plan = plan;
    this.#testbed = new Testbed(sandbox, options);
    this.#onProgress = onProgress;
  }

  start(): Promise<Failure | undefined> {
    this.#onProgress("Starting the service");
    return this.#setUp(() => this.#testbed.startAll().then(() => undefined));
  }

  runFirstPass(isBrief: boolean): Promise<Failure | FirstPassSummary> {
    const [testbed, plan] = [this.#testbed, this.#plan];
    const { issuedIds, hosts } = testbed.stubs.services;
    const hints = { issuedIds, outsideHosts: hosts, keyColumns: new Map<string, string[]>() };
    const normalizer = new Normalizer(plan.ignore, hints);
    return this.#setUp(async () => {
      if (testbed.lastFailure !== undefined) throw testbed.lastFailure;
      const firstPass = await runFirstPass(testbed, plan, normalizer, this.#onProgress, isBrief);
      for (const store of testbed.sandbox.stores)
        for (const [table, columns] of await store.readKeyColumns()) hints.keyColumns.set(table, columns);
      const catalog = await testbed.sandbox.stores.find(({ kind }) => kind !== "redis")?.readCatalog?.();
      this.#runner = new LocalRunner(plan, {
        hints: { ...hints, catalog },
        hasVirtualTime: false,
        open: (earlier) => new ProcessSession(testbed, firstPass, plan.steps, earlier),
        summarize: () => summarize(testbed),
      });
      const tables = firstPass.runs.map(({ effect }) => normalizer.listTouchedTables(effect).sort());
      return { tables, isQuiet: firstPass.isQuiet };
    });
  }

  list: PooledRunner["list"] = (job) => this.#runner.list(job);
  leave: PooledRunner["leave"] = (request) => this.#runner.leave(request);

  async run(job: CaseJob): Promise<Outcome | undefined> {
    const outcome = await this.#runner.run(job);
    if (outcome === undefined) return undefined;
    const summary = `gets no response while the service is idle for ${this.#testbed.hangMs / 1000} s`;
    return {
      ...outcome,
      findings: outcome.findings.map((item) => (item.check === "hang" ? { ...item, summary } : item)),
    };
  }

  async summarize(): Promise<Summary> {
    return { ...(await this.#runner.summarize()), logs: this.#testbed.sandbox.quoteLogs() };
  }

  /** Stops the service, but not the sandbox's servers. */
  async close(): Promise<void> {
    await this.#testbed.processes.close();
    this.#testbed.wire.release();
  }

  async #setUp<Value>(work: () => Promise<Value>): Promise<Value | Failure> {
    const { sandbox } = this.#testbed;
    try {
      return await this.#testbed.supervise(work);
    } catch (error) {
      if (!(error instanceof NoVerdict || error instanceof Crash)) throw error;
      const { notes, unknown } = sandbox.summarize();
      const reason = error instanceof Crash ? `with no faults, ${error.message}` : error.message;
      return {
        failure: {
          findings: [],
          coverage: [],
          notes: [...notes, ...sandbox.quoteLogs()],
          unknown: [reason, ...unknown],
        },
      };
    }
  }
}
