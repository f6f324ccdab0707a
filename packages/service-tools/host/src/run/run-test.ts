import { planIn } from "@fieldbook/engine";
import type { Plan } from "@fieldbook/engine";
import { findVirtualTimeBlocker } from "@fieldbook/processes";
import type { Microseconds } from "@fieldbook/kernel";
import { capitalize } from "@fieldbook/kernel/internal";
import { WorkDir } from "../process/work-dir.ts";
import type { Workload } from "../workload.ts";
import { checkConcurrentHandlers } from "./concurrency.ts";
import type { Clock, TestConfig } from "./config.ts";
import type { Listener } from "./explain.ts";
import { Harness } from "./harness.ts";
import type { RunResult } from "./harness.ts";
import { createNodeRenamer } from "./node-names.ts";
import { recheckAfterStall } from "./recheck-stall.ts";
import { buildReport } from "./report.ts";
import type { Conclusion, Report } from "./report.ts";
import type { SavedTest } from "./saved-test.ts";
import { checkRun } from "./verdict.ts";

export interface TestRequest {
  readonly workload: Workload;
  readonly config: TestConfig;
  /** `auto` uses virtual time if both the machine and the program allow it. Default: `auto`. */
  readonly clock?: Clock | "auto" | undefined;
  /** The first seed. Default: 1. */
  readonly seed?: number;
  /** How many seeds to test, stopping at the first run that doesn't pass. Default: 1. */
  readonly runs?: number;
  /** The fraction of requests that must succeed. Default: none. */
  readonly availability?: number | undefined;
  /** How much wall-clock time a run in virtual time may take. Default: 2 minutes with `auto`, otherwise no limit. */
  readonly timeout?: Microseconds | undefined;
  /** Replays this saved run instead of generating runs from seeds. */
  readonly replay?: { readonly saved: SavedTest; readonly edit?: ((plan: Plan) => Plan) | undefined };
  /** Whether to minimize a failure. Default: `true`. */
  readonly shrink?: boolean | undefined;
  /** Whether the report includes the programs' stderr. Default: `false`. */
  readonly keepLogs?: boolean;
  readonly listener?: Listener;
}

/** Thousands of requests to a heavy runtime can take many minutes in virtual time, while real time ends on schedule. */
const defaultTimeout: Microseconds = 120_000_000;

/** A shrunk run ends right after its failure, but a changed program or another clock may need longer to respond. */
const replayGrace: Microseconds = 30_000_000;

const silent: Listener = { progress() {}, notice() {} };

/**
 * Tests a program: picks a clock, runs each seed, and minimizes and explains the first failure.
 *
 * @example
 * const report = await runTest({ workload: broadcast, config, runs: 20 });
 * if (report.verdict === "failed") console.log(report.message, report.counterexample?.timeline);
 */
export async function runTest(request: TestRequest): Promise<Report> {
  const { workload, replay, shrink = true, listener = silent } = request;
  const dir = new WorkDir();
  try {
    const runner = new Runner(request, dir, listener);
    const conclusion = replay === undefined ? runner.runSeeds() : runner.replay(replay);
    return await buildReport(workload, conclusion, shrink, listener);
  } finally {
    dir.remove();
  }
}

class Runner {
  readonly #request: TestRequest;
  readonly #listener: Listener;
  readonly #canFallBack: boolean;
  #harness: Harness;
  #fallbackReason: string | undefined;

  constructor(request: TestRequest, dir: WorkDir, listener: Listener) {
    const { workload, config, clock = "auto", keepLogs } = request;
    this.#request = request;
    this.#listener = listener;
    this.#canFallBack = clock === "auto";
    const timeout = request.timeout ?? (this.#canFallBack ? defaultTimeout : undefined);
    this.#harness = new Harness(workload, config, clock === "real" ? "real" : "virtual", { dir, timeout, keepLogs });
  }

  runSeeds(): Conclusion {
    const { seed: first = 1, runs: maxRuns = 1, availability } = this.#request;
    let inconclusiveRace: string | undefined;
    let earlierWarnings: readonly string[] = [];
    for (let runs = 1; ; runs += 1) {
      const seed = first + runs - 1;
      const attempt = (): Pick<Conclusion, "run" | "checked"> => {
        const result = this.#run(seed, (harness) => harness.run(seed));
        return { run: result, checked: checkRun(result, { availability }) };
      };
      const { run, checked } = recheckAfterStall(attempt(), attempt);
      const common = { runs, fallbackReason: this.#fallbackReason };
      if (checked.verdict === "passed" && run.clock === "virtual" && run.hadConcurrentMessages && !inconclusiveRace) {
        this.#listener.progress(`Seed ${seed}, with concurrent handlers...`);
        const race = checkConcurrentHandlers(this.#harness, seed);
        if (race.outcome === "inconclusive") inconclusiveRace = race.reason;
        if (race.outcome === "failed") {
          const warning =
            "The test passed when each message was handled on its own, but failed when concurrent messages arrived together. It failed in real time too. Look for a race between handlers.";
          return { ...common, harness: race.harness, run: race.run, checked: checkRun(race.run), warnings: [warning] };
        }
      }
      if (checked.verdict !== "passed" || runs >= maxRuns) {
        const warnings = run.warnings.length > 0 ? [] : earlierWarnings;
        if (checked.verdict === "passed" && inconclusiveRace !== undefined) {
          const unknown = { ...checked, verdict: "unknown", message: inconclusiveRace } as const;
          return { ...common, harness: this.#harness, run, checked: unknown, warnings };
        }
        return { ...common, harness: this.#harness, run, checked, warnings };
      }
      if (earlierWarnings.length === 0) earlierWarnings = run.warnings.map((warning) => `Seed ${seed}: ${warning}`);
    }
  }

  replay({ saved, edit = (plan) => plan }: NonNullable<TestRequest["replay"]>): Conclusion {
    const { seed } = saved.decisions;
    const plan = edit(planIn(saved.decisions));
    const until = plan.script === undefined || plan.recovers ? plan.until : plan.until + replayGrace;
    const attempt = (): Conclusion => {
      const run = this.#run(seed, (harness) => harness.runPlan({ ...plan, until }, seed));
      return {
        harness: this.#harness,
        run,
        runs: 1,
        fallbackReason: this.#fallbackReason,
        checked: checkReplay(saved, run),
        warnings: [],
      };
    };
    return recheckAfterStall(attempt(), attempt);
  }

  /** Runs with the current clock, and again in real time if virtual time turns out not to work. */
  #run(seed: number, start: (harness: Harness) => RunResult): RunResult {
    const harness = this.#harness;
    let reason = harness.clock === "virtual" ? findVirtualTimeBlocker() : undefined;
    if (reason !== undefined && !this.#canFallBack) {
      return harness.skip({ kind: "needs-real-time", message: capitalize(reason), log: [] });
    }
    if (reason === undefined) {
      this.#listener.progress(`Seed ${seed}, in ${harness.clock} time...`);
      const run = start(harness);
      if (run.problem?.kind !== "needs-real-time" || !this.#canFallBack) return run;
      reason = createNodeRenamer(harness.config.names)(run.problem.message);
    }
    this.#fallbackReason = reason;
    this.#listener.notice(`Using real time, because ${reason}.`);
    this.#harness = harness.withConfig(harness.config, "real");
    return this.#run(seed, start);
  }
}

function checkReplay(saved: SavedTest, run: RunResult): Conclusion["checked"] {
  const isShrunk = saved.verdict === "violated";
  const result = checkRun(run, { isShrunk });
  const hasResponse = run.result?.run.history.some(({ outcome }) => outcome !== "open") === true;
  // A shrunk run is too short to pass every property, but it can show that the saved failure is gone.
  const isResolved = isShrunk && result.verdict !== "failed" && run.problem === undefined && hasResponse;
  if (!isResolved) return result;
  // A shrunk run often depends on sub-millisecond timing, which real time can't reproduce.
  if (run.clock === "real") {
    const message =
      "The saved failure didn't recur. Timing differs in real time, so the bug may still be there. Run the full test again to check.";
    return { ...result, verdict: "unknown", message };
  }
  const message = result.verdict === "passed" ? result.message : `It no longer fails: “${saved.message}”`;
  return { ...result, verdict: "passed", message };
}
