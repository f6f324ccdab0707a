import { formatCount, rankBy, ratio } from "../numbers.ts";
import type { Assessment, Context } from "./assess.ts";
import type { SideEffect } from "./report.ts";
import type { Task, Version } from "./task.ts";
import { all, requestFaultRun } from "./task.ts";

/**
 * Reruns every fault that affects the services or calls a fix changed. Returns the faults that got worse.
 *
 * @param originals The unchanged graph's result for each fault.
 */
export function* findSideEffects(
  context: Context,
  fixed: Version,
  scope: readonly string[],
  originals: readonly Assessment[],
): Task<SideEffect[]> {
  const isExhaustive = context.screening === "full";
  const relevant = originals.filter(({ disturbed }) => isExhaustive || scope.some((part) => disturbed.includes(part)));
  return (yield* all(relevant.map((original) => compare(context, fixed, original)))).flat();
}

function* compare({ version, window, screening }: Context, fixed: Version, original: Assessment): Task<SideEffect[]> {
  const { fault } = original;
  const { outcome: screened } = yield* requestFaultRun(fixed, { fault, seed: 1, depth: screening, window });
  const looksWorse = screened.sources.some(({ failed, requests, recoverySeconds }, index) => {
    const before = original.outcome.sources[index]!;
    if (before.recoverySeconds === Infinity) return false;
    const errorRate = ratio(before.failed, before.requests);
    return recoverySeconds > before.recoverySeconds + 5 || ratio(failed, requests) > 1.1 * errorRate + 0.005;
  });
  if (!looksWorse) return [];
  const runs = yield* all(
    [version, fixed].map((item) => requestFaultRun(item, { fault, seed: 1, depth: "full", window })),
  );
  const changes = runs[0]!.outcome.sources.map(({ name, failed, requests }, index) => {
    const failedAfter = runs[1]!.outcome.sources[index]!.failed;
    return {
      name,
      failedBefore: failed,
      failedAfter,
      excess: failedAfter - 1.2 * failed - Math.max(10, 0.01 * requests),
    };
  });
  const { name, failedBefore, failedAfter, excess } = rankBy(changes, (change) => change.excess)[0]!;
  if (excess <= 0) return [];
  const summary = `${fault.label}: ${describeChange(changes.length > 1 ? name : undefined, failedBefore, failedAfter)}`;
  return [{ fault, failedBefore, failedAfter, summary }];
}

export function describeChange(source: string | undefined, before: number, after: number): string {
  const from = source === undefined ? "" : ` from ${source}`;
  return `${formatCount(after)} ${after === 1 ? `request${from} fails` : `requests${from} fail`} instead of ${formatCount(before)}.`;
}
