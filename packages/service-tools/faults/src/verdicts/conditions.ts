import type { CheckName } from "../catalog.ts";
import type { Verdict } from "../finding.ts";
import { formatTime } from "../format.ts";

/** The settings and circumstances of one experiment. Times are in milliseconds. */
export interface Conditions {
  /** How long the experiment waited for a timeout or a recovery. */
  readonly wait: number;
  /** How long the service's real callers wait, if configured. */
  readonly deadline: number | undefined;
  /** How long the experiment's callers wait under load. */
  readonly callerTimeout: number;
  /** The longest time that Fieldbook itself wasn't scheduled. The service may have stalled just as long. */
  readonly stall: number;
  /** The p90 delay of Fieldbook's timers. */
  readonly lag: number;
  /** The median latency without a fault. */
  readonly baseline: number;
  /** How the service exited, if it did. */
  readonly exit: string | undefined;
  /** Whether attempts can be counted: it's an HTTP call that a request makes once. */
  readonly countable: boolean;
  readonly protocol: "http" | "tcp";
  /** Whether the call has side effects, so that a duplicate matters. */
  readonly writes: boolean;
  /** Whether the user declared the dependency optional. */
  readonly optional: boolean;
}

export const busyHint = "Run it again on a quieter machine.";

/** Returns an unknown verdict for a result that a busy machine could explain. */
export const createInconclusiveVerdict = (check: CheckName, summary: string, hint = busyHint): Verdict => ({
  check,
  result: "unknown",
  summary,
  hint,
  rerun: true,
});

/** Replaces a verdict with "unknown" if the machine stalled for more than `limit`. */
export function discardIfStalled(verdict: Verdict, { stall }: Conditions, limit: number): Verdict {
  if (stall <= limit || verdict.result === "unknown") return verdict;
  return createInconclusiveVerdict(
    verdict.check,
    `This machine stalled for ${formatTime(stall)}, which could explain the result.`,
  );
}

export const createCrashVerdict = (check: CheckName, when: string, exit: string): Verdict => ({
  check,
  result: "failed",
  summary: `${when}, the service exits (${exit}).`,
  hint: "Handle the error instead of letting it end the process.",
});

/** The fraction of an experiment that a thread may spend waiting for a CPU. */
const maxCpuWait = 0.2;

/** The results that slowness alone can cause. It can't cause a duplicate write or an early retry. */
const causedBySlowness: Partial<Record<Verdict["result"], readonly CheckName[]>> = {
  failed: [
    "timeout",
    "slow-body",
    "retries",
    "fallback",
    "reconnect",
    "liveness",
    "half-open",
    "bulkhead",
    "recovery",
    "shutdown",
  ],
  passed: ["jitter", "budget"],
};

/** Replaces a verdict with "unknown" if the service's own wait for a CPU could explain it. */
export function discardIfStarved(verdict: Verdict, cpuWait: number): Verdict {
  const isUncertainPass = (verdict.result === "passed" || verdict.result === "noted") && verdict.rerun === true;
  const isSuspect = isUncertainPass || causedBySlowness[verdict.result]?.includes(verdict.check) === true;
  if (cpuWait <= maxCpuWait || !isSuspect) return verdict;
  // Slowness can cut retries short, but it doesn't explain hundreds of requests without a single one.
  if (verdict.facts?.callsPerRequest === 1) return verdict;
  const summary = `The service waited for a CPU ${Math.round(100 * cpuWait)}% of the time, which could explain the result.`;
  return createInconclusiveVerdict(verdict.check, summary);
}

function combineVerdicts(first: Verdict | undefined, alone: Verdict | undefined): Verdict {
  const markUnconfirmed = ({ check, summary }: Verdict, note: string): Verdict =>
    createInconclusiveVerdict(check, `${summary} ${note}`, `Repeat it with --only ${check} --instances 1.`);
  if (first?.result === "failed") {
    if (alone?.result === "failed") return alone;
    return markUnconfirmed(
      first,
      `Running it alone didn't confirm that${alone === undefined ? "." : `: ${alone.summary}`}`,
    );
  }
  if (alone === undefined) return first!;
  const wasDefinite = first !== undefined && first.result !== "unknown" && first.rerun === undefined;
  if (alone.result === "failed" && (wasDefinite || alone.rerun === true))
    return markUnconfirmed(alone, "That happened in only one of two runs.");
  return alone.result === "unknown" && wasDefinite ? first : alone;
}

/** Combines an experiment's first run with its rerun. A failure only counts if it happens with no other instance running. */
export function combineRuns(first: readonly Verdict[], alone: readonly Verdict[]): Verdict[] {
  const names = new Set([...first, ...alone].map(({ check }) => check));
  return [...names].map((name) =>
    combineVerdicts(
      first.find(({ check }) => check === name),
      alone.find(({ check }) => check === name),
    ),
  );
}
