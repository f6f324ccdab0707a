/** The released way to test a program step by step, on top of `Harness`. */
import { shrink, SimulationError } from "@fieldbook/engine";
import type { Plan, ShrinkResult, System, SystemRun, SystemRunOptions } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import type { Problem as CurrentProblem } from "../process/problem.ts";
import type { WorkDir } from "../process/work-dir.ts";
import type { Clock, TestConfig } from "../run/config.ts";
import { Harness } from "../run/harness.ts";
import type { RunResult } from "../run/harness.ts";
import { planIsolatedRun } from "../run/isolate.ts";
import { checkRun } from "../run/verdict.ts";
import type { Workload } from "../workload.ts";

/** @deprecated Use the `Report` from `runTest`. */
export interface Problem extends Pick<CurrentProblem, "says" | "log"> {
  readonly kind: "wrong" | "error" | "real-time";
}

/** @deprecated Use the `Report` from `runTest`. */
export interface Tested
  extends
    Pick<RunResult, "result" | "warnings" | "failures" | "betweenNodes" | "trace">,
    Partial<Pick<RunResult, "stalls">> {
  readonly problem: Problem | undefined;
  readonly lastWords: readonly string[];
}

/** @deprecated Use the `Report` from `runTest`. */
export interface TestVerdict {
  readonly verdict: "right" | "wrong" | "unknown";
  readonly says: string;
  readonly log: readonly string[];
  readonly hasStory: boolean;
}

const releasedKinds = { failed: "wrong", error: "error", "needs-real-time": "real-time" } as const;
const currentKinds = { wrong: "failed", error: "error", "real-time": "needs-real-time" } as const;
const releasedVerdicts = { passed: "right", failed: "wrong", unknown: "unknown" } as const;

/** @deprecated Use `runTest`. */
export function judgeTest(
  { result, problem, failures, lastWords, stalls = [] }: Tested,
  { availability, isShortened }: { readonly availability?: number | undefined; readonly isShortened?: boolean } = {},
): TestVerdict {
  const { verdict, says, log, isViolation } = checkRun(
    {
      result,
      failures,
      stalls,
      unresponsiveLog: lastWords,
      problem: problem && { ...problem, kind: currentKinds[problem.kind] },
    },
    { availability, isShrunk: isShortened },
  );
  return { verdict: releasedVerdicts[verdict], says, log, hasStory: isViolation };
}

/** @deprecated Use `runTest`. */
export class ProgramTest {
  readonly system: System;
  readonly request: TestConfig;
  readonly clock: Clock;
  readonly begins: Microseconds;
  readonly #harness: Harness;
  readonly #withRequest: (request: TestConfig) => ProgramTest;
  #logs: RunResult["logs"] = [];

  constructor(workload: Workload, request: TestConfig, clock: Clock, dir: WorkDir, timeout?: Microseconds) {
    this.#harness = new Harness(workload, request, clock, { dir, timeout, keepLogs: true });
    this.#withRequest = (other) => new ProgramTest(workload, other, clock, dir);
    this.request = request;
    this.clock = clock;
    this.begins = this.#harness.clientsStart;
    this.system = {
      ...this.#harness.system,
      run: (plan, seed, options) => {
        const { result, problem } = this.runPlan(plan, seed, options);
        if (result === undefined) throw new SimulationError(problem?.says ?? "The test didn't run.");
        return result;
      },
    };
  }

  /** The nodes' logs from the last run. */
  get logs(): RunResult["logs"] {
    return this.#logs;
  }

  run(seed: number, options?: SystemRunOptions): Tested {
    return this.#record(this.#harness.run(seed, options));
  }

  runPlan(plan: Plan, seed: number, options?: SystemRunOptions): Tested {
    return this.#record(this.#harness.runPlan(plan, seed, options));
  }

  /** Returns a test of only the operations that caused the failure, if they can be isolated. */
  alone(failing: SystemRun): { readonly test: ProgramTest; readonly plan: Plan } | undefined {
    const isolated = planIsolatedRun(this.#harness, failing);
    return isolated && { test: this.#withRequest(isolated.harness.config), plan: isolated.plan };
  }

  shrink(failing: SystemRun, isOver: () => boolean): ShrinkResult {
    return shrink(this.system, failing, { budget: Infinity, eventBudget: Infinity, programs: true, isOver });
  }

  #record({ problem, unresponsiveLog, logs, ...run }: RunResult): Tested {
    this.#logs = logs;
    return {
      ...run,
      lastWords: unresponsiveLog,
      problem: problem && { ...problem, kind: releasedKinds[problem.kind] },
    };
  }
}
