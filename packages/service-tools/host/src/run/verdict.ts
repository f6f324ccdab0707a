import { recoveryProperty } from "@fieldbook/engine";
import type { TimedOperation } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import type { RunResult } from "./harness.ts";

export interface TestVerdict {
  readonly verdict: "passed" | "failed" | "unknown";
  /** One sentence, using the engine's node names. */
  readonly message: string;
  /** The last lines of a program's log, if they're relevant. */
  readonly log: readonly string[];
  /** Whether a property was violated, so that the run can be shrunk and printed as a timeline. */
  readonly isViolation: boolean;
}

/** Counts all operations and the successful ones, by name. */
export function countOperations(history: readonly TimedOperation[]): ReadonlyMap<string, { all: number; ok: number }> {
  const counts = new Map<string, { all: number; ok: number }>();
  for (const { f, outcome } of history) {
    const count = counts.get(f) ?? { all: 0, ok: 0 };
    counts.set(f, { all: count.all + 1, ok: count.ok + (outcome === "ok" ? 1 : 0) });
  }
  return counts;
}

type CheckedRun = Pick<RunResult, "result" | "problem" | "failures" | "unresponsiveLog" | "stalls">;

interface CheckOptions {
  /** The fraction of requests that must succeed. Default: none. */
  readonly availability?: number | undefined;
  /** Whether the run was shrunk to a few requests, all of which a correct program might reject. */
  readonly isShrunk?: boolean;
}

/** A disruption may explain a failed request that was sent shortly before it, or while nodes were still recovering. */
const marginBefore = milliseconds(1_000);
const marginAfter = milliseconds(5_000);

const isDisrupted = (
  { calledAt }: TimedOperation,
  disruptions: readonly { readonly at: Microseconds; readonly until: Microseconds }[],
): boolean => disruptions.some(({ at, until }) => at - marginBefore < calledAt && calledAt < until + marginAfter);

const createVerdict = (verdict: TestVerdict["verdict"], message: string, log: readonly string[] = []): TestVerdict => ({
  verdict,
  message,
  log,
  isViolation: false,
});

/** Decides whether a run passed. */
export function checkRun(run: CheckedRun, { availability, isShrunk = false }: CheckOptions = {}): TestVerdict {
  const { result, problem, failures, unresponsiveLog } = run;
  if (problem !== undefined) {
    const { kind, message, log } = problem;
    if (kind === "needs-real-time") return createVerdict("unknown", `${message}. Test it with --clock real.`);
    return createVerdict(kind === "failed" ? "failed" : "unknown", message, log);
  }
  if (result === undefined) return createVerdict("unknown", "The test didn't run.");
  const { plan, verdict, message, property } = result;
  const { history } = result.run;
  if (verdict === "violated") {
    return {
      ...createVerdict("failed", message, property === recoveryProperty ? unresponsiveLog : []),
      isViolation: true,
    };
  }
  if (verdict === "unknown") return createVerdict("unknown", message);
  const counts = countOperations(history);
  const neverOk = [...counts].filter(([, { ok }]) => ok === 0).map(([f]) => f);
  const describeNoSuccess = (f: string): string => `0 of ${counts.get(f)!.all} “${f}” requests succeeded`;
  const unexcused = history.find(
    (operation) =>
      neverOk.includes(operation.f) &&
      !(isShrunk && operation.outcome === "fail") &&
      !isDisrupted(operation, plan.faults),
  );
  if (unexcused !== undefined) {
    const { message: reason, log } = failures.get(unexcused.f) ?? { message: "", log: [] };
    return createVerdict("failed", `${describeNoSuccess(unexcused.f)}. ${reason}`.trimEnd(), log);
  }
  if (neverOk[0] !== undefined) {
    const hint = "Use a longer --time-limit or a higher --rate.";
    return createVerdict("unknown", `${describeNoSuccess(neverOk[0])}, possibly because of faults. ${hint}`);
  }
  return checkAvailability(result, run, availability ?? 0) ?? createVerdict("passed", message);
}

function checkAvailability(
  { run, plan }: NonNullable<RunResult["result"]>,
  { stalls }: CheckedRun,
  required: number,
): TestVerdict | undefined {
  // Slow nodes make clients fall behind schedule, and the end of the test cuts off their last requests.
  const due = run.history.filter(({ outcome, calledAt }) => outcome === "ok" || calledAt < plan.healedAt);
  const failed = due.filter(({ outcome }) => outcome !== "ok");
  const computeSuccessRate = (failures: number): number =>
    due.length === 0 ? 1 : (due.length - failures) / due.length;
  if (computeSuccessRate(failed.length) >= required) return undefined;
  const formatPercentDown = (ratio: number): string => `${(Math.floor(1_000 * ratio + 1e-9) / 10).toFixed(1)}%`;
  const message = `${formatPercentDown(computeSuccessRate(failed.length))} of requests succeeded, but --availability requires ${formatPercentDown(required)}.`;
  // Nodes' own timeouts keep running while we're stalled.
  const disruptions = stalls.map(({ at }) => ({ at, until: at }));
  const unexcused = failed.filter((operation) => !isDisrupted(operation, disruptions));
  if (computeSuccessRate(unexcused.length) < required) return createVerdict("failed", message);
  return createVerdict(
    "unknown",
    `${message} Fieldbook's own delays may be the cause, so try again on a less busy machine.`,
  );
}
