/** Repeats failed and inconclusive experiments alone, because instances share CPUs and dependencies. */
import type { Config } from "../config/config.ts";
import type { Verdict } from "../finding.ts";
import { combineRuns } from "../verdicts/conditions.ts";
import type { JobResult } from "./job.ts";

export const needsRerun = ({ result, rerun }: Verdict): boolean => result === "failed" || rerun === true;

const hangsLongerThan =
  (limit: number) =>
  ({ check, result, facts }: Verdict): boolean =>
    (check === "timeout" || check === "slow-body") &&
    result === "failed" &&
    facts !== undefined &&
    (facts.responseMs ?? Infinity) > limit;

/**
 * Returns a job's final result.
 *
 * @param runAlone Runs the job with no other instance. Returns undefined if the service didn't start.
 */
export async function confirm(
  first: JobResult,
  config: Config,
  runAlone: (config: Config) => Promise<JobResult | undefined>,
): Promise<JobResult> {
  const suspects = first.verdicts.filter(needsRerun);
  if (suspects.length === 0) return first;
  const { wait, deadline = Infinity, hangWait = wait } = config;
  // Missing the deadline by a wide margin confirms a missing timeout, so a long wait isn't repeated.
  const briefWait = Math.min(hangWait, 2 * deadline + 2000);
  const isBrief = suspects.every(hangsLongerThan(briefWait));
  let second = await runAlone(isBrief ? { ...config, hangWait: briefWait } : config);
  if (isBrief && second?.verdicts.some(hangsLongerThan(briefWait)) === true) return first;
  // A stall can use up a brief wait's margin. The full wait leaves much more.
  const isBlurred = ({ check, result, rerun }: Verdict): boolean =>
    (check === "timeout" || check === "slow-body") && result === "unknown" && rerun === true;
  if ((isBrief ? briefWait : hangWait) < wait && second?.verdicts.some(isBlurred) === true)
    second = await runAlone({ ...config, hangWait: wait });
  return {
    verdicts: combineRuns(first.verdicts, second?.verdicts ?? []),
    timeline: second?.timeline ?? first.timeline,
  };
}
