import { setTimeout as sleep } from "node:timers/promises";
import { messageOf, NoVerdictError } from "../errors.ts";
import type { CurrentTest } from "../internals/test-runner.ts";
import type { RunResult, TestCase } from "../model.ts";
import { countOpenSites } from "../world/fault-source.ts";
import type { Runner } from "./confirm.ts";
import { toReport, Worker } from "./worker.ts";
import type { RunReport } from "./worker.ts";

export interface PoolOptions {
  readonly run: Runner;
  readonly cases: readonly TestCase[];
  readonly baseline: RunResult;
  readonly test: CurrentTest;
  readonly size: number;
  readonly deadlineMs: number;
}

/** A worker takes seconds to start, so a shorter search is faster without any. */
const minParallelMs = 4000;

/** Runs test cases in order, here and in worker processes, until one doesn't pass or time runs out. */
export class Pool {
  /** By the index of the test case. */
  readonly reports = new Map<number, RunReport>();
  readonly warnings = new Set<string>();
  /** The first case that didn't pass, with its result if it ran in this process. */
  failure: { readonly index: number; readonly result?: RunResult } | undefined;
  processes = 1;
  readonly #options: PoolOptions;
  /** The cases that haven't started, last first. */
  readonly #remaining: number[];
  readonly #workers = new Set<Worker>();
  readonly #slots = new Set<Promise<unknown>>();
  #running = 0;
  #isClosed = false;

  constructor(options: PoolOptions) {
    this.#options = options;
    this.#remaining = [...options.cases.keys()].toReversed();
  }

  get #hasWork(): boolean {
    return (
      !this.#isClosed && !this.failure && this.#remaining.length > 0 && performance.now() < this.#options.deadlineMs
    );
  }

  async search(): Promise<void> {
    try {
      await this.#searchHere();
      if (this.#hasWork) this.#addWorkers(this.#options.size - this.#slots.size);
      while (this.#running > 0 || (this.#hasWork && this.#slots.size > 0)) await sleep(10);
      if (!this.#hasWork) return;
      const advice = "Call simulate() directly from a Vitest or node:test test, so that it can use fresh processes.";
      throw new NoVerdictError(
        [`the hosts leak memory, and this process is full. ${advice}`, ...this.warnings].join("\n"),
      );
    } finally {
      this.#isClosed = true;
      await Promise.all([...[...this.#workers].map((worker) => worker.close()), ...this.#slots]);
    }
  }

  /** Returns once there's no more work, or this process is full. */
  async #searchHere(): Promise<void> {
    const { run, cases, size, deadlineMs } = this.#options;
    const startedAtMs = performance.now();
    for (let isParallel = false; this.#hasWork || this.#running > 0;) {
      if (!this.#hasWork) {
        // A worker that dies returns its case.
        await sleep(10);
        continue;
      }
      const index = this.#remaining.pop()!;
      const result = await run(cases[index]!);
      if (this.#record(index, toReport(result), result).isFull) return;
      const now = performance.now();
      const expectedMs = Math.min(deadlineMs - now, ((now - startedAtMs) / this.reports.size) * this.#remaining.length);
      if (isParallel || !this.#hasWork || now - startedAtMs < 500 || expectedMs < minParallelMs) continue;
      isParallel = true;
      this.#addWorkers(size - 1);
    }
  }

  #record(index: number, report: RunReport, result?: RunResult): RunReport {
    this.reports.set(index, report);
    for (const warning of report.warnings) this.warnings.add(warning);
    if (!report.passed && index < (this.failure?.index ?? Infinity)) this.failure = { index, result };
    return report;
  }

  #addWorkers(count: number): void {
    if (this.#options.test.args === undefined || process.platform === "win32") return;
    for (let added = 0; added < count; added++) {
      const slot: Promise<unknown> = this.#keepWorkerRunning()
        .catch(
          (error) =>
            this.#isClosed || this.warnings.add(`The search went on without a worker process: ${messageOf(error)}`),
        )
        .finally(() => this.#slots.delete(slot));
      this.#slots.add(slot);
    }
  }

  async #keepWorkerRunning(): Promise<void> {
    const { test, baseline } = this.#options;
    while (this.#hasWork) {
      const worker = new Worker(test, countOpenSites(baseline));
      this.#workers.add(worker);
      try {
        const matches = async (): Promise<boolean> => {
          const { passed, timingHash } = await worker.run({ seed: 0, faults: [] });
          return passed && timingHash === baseline.timingHash;
        };
        // The first run also fills caches, so it's allowed to differ.
        if (!(await matches()) && !(await matches())) throw new Error("its fault-free run was different.");
        if (this.#hasWork) this.processes++;
        for (let isFull = false; !isFull && this.#hasWork;) isFull = (await this.#runNext(worker)).isFull;
      } finally {
        this.#workers.delete(worker);
        await worker.close();
      }
    }
  }

  async #runNext(worker: Worker): Promise<RunReport> {
    const index = this.#remaining.pop()!;
    this.#running++;
    try {
      return this.#record(index, await worker.run(this.#options.cases[index]!));
    } catch (error) {
      this.#remaining.push(index);
      throw error;
    } finally {
      this.#running--;
    }
  }
}
