import type { Microseconds } from "@fieldbook/kernel";
import type { Workload } from "../workload.ts";
import type { Counterexample, Listener } from "./explain.ts";
import type { Harness, RunResult } from "./harness.ts";
import { createNodeRenamer } from "./node-names.ts";
import type { TestVerdict } from "./verdict.ts";

/** The result of a test. All text uses the test's node names. */
export interface Report {
  readonly verdict: TestVerdict["verdict"];
  /** One sentence about `run`. */
  readonly message: string;
  /** The last lines of a program's log, if they're relevant. */
  readonly log: readonly string[];
  readonly warnings: readonly string[];
  /** The run that decided the verdict: the first that didn't pass, or else the last. */
  readonly run: RunResult;
  /** How many seeds were tested. */
  readonly runs: number;
  /** The reason the test fell back to real time, if it did. */
  readonly fallbackReason: string | undefined;
  /** How long each acknowledged element took to reach every node, sorted. Empty for most workloads. */
  readonly stableLatencies: readonly Microseconds[];
  /** The smallest failing run found, if a property was violated. Its `message` may cite different values than `run`. */
  readonly counterexample: (Counterexample & { readonly message: string }) | undefined;
}

/** The outcome of the runs, before a failure is explained. */
export interface Conclusion extends Pick<Report, "run" | "runs" | "fallbackReason"> {
  readonly harness: Harness;
  readonly checked: TestVerdict;
  /** Warnings that don't come from `run`. */
  readonly warnings: readonly string[];
}

/** A passing run only mentions stalls at least this long. */
const notableStall: Microseconds = 1_000_000;

export async function buildReport(
  workload: Workload,
  conclusion: Conclusion,
  shouldShrink: boolean,
  listener: Listener,
): Promise<Report> {
  const { harness, run, runs, fallbackReason } = conclusion;
  const { verdict, message, log, isViolation } = conclusion.checked;
  const { result, config } = run;
  const rename = createNodeRenamer(config.names);
  let counterexample: Report["counterexample"];
  if (isViolation && result !== undefined) {
    // This module takes longer to load than most tests take to run.
    const { explainFailure } = await import("./explain.ts");
    const explained = explainFailure(harness, { ...run, result }, shouldShrink, listener);
    counterexample = { ...explained, message: rename(explained.recording.result.message) };
  }
  const hasPassed = verdict === "passed";
  const warnings = [
    ...run.warnings.filter((warning) => !message.includes(warning)),
    ...(hasPassed || run.storm === undefined ? [] : [run.storm]),
    ...describeStalls(run, hasPassed ? notableStall : 0),
    ...conclusion.warnings,
    ...(hasPassed ? (workload.caveats?.(harness.settings) ?? []) : []),
  ];
  const detailed = await run.problem?.withExitStatus?.();
  return {
    verdict,
    message: rename(detailed === undefined ? message : message.replace(run.problem!.message, () => detailed)),
    log,
    warnings: warnings.map(rename),
    run,
    runs,
    fallbackReason,
    stableLatencies: hasPassed ? (workload.spread?.(result?.run.history ?? []) ?? []) : [],
    counterexample,
  };
}

function describeStalls({ stalls }: RunResult, threshold: Microseconds): readonly string[] {
  const longest = stalls.reduce((max, { duration }) => Math.max(max, duration), 0);
  if (longest <= threshold) return [];
  const times = stalls.length === 1 ? "once, for" : `${stalls.length} times, for up to`;
  return [
    `Fieldbook itself stalled ${times} ${Math.round(longest / 1_000)} ms, so nodes saw longer delays than --latency specifies. Client timeouts were paused during that time.`,
  ];
}
