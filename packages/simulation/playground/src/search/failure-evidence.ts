import type { FailureOrigin, GraphRun } from "@fieldbook/load";
import { ratio, sum } from "../numbers.ts";

/** Where requests failed and waited during part of a run. */
export interface FailureEvidence {
  readonly origins: readonly FailureOrigin[];
  /** The mean number of calls in progress, by path. */
  readonly inProgress: Readonly<Record<string, number>>;
}

/** Collects the evidence between two seconds, from snapshots of a run that are keyed by second. */
export function collectEvidence(snapshots: ReadonlyMap<number, GraphRun>, from: number, to: number): FailureEvidence {
  const all = [...snapshots];
  const earlier = all.findLast(([second]) => second <= from)![1].failureOrigins ?? [];
  const last = all.find(([second]) => second >= to)!;
  const during = all.filter(([second]) => second > from && second <= last[0]);
  const { failureOrigins = [], calls } = last[1];
  const countPending = ({ calls: begun, successes, failures }: GraphRun["calls"][number]): number =>
    begun - successes - sum(Object.values(failures));
  return {
    origins: failureOrigins
      .map((origin, index) => ({ ...origin, count: origin.count - (earlier[index]?.count ?? 0) }))
      .filter(({ count }) => count > 0),
    inProgress: Object.fromEntries(
      calls.map(({ path }, index) => [
        path,
        ratio(sum(during.map(([, run]) => countPending(run.calls[index]!))), during.length),
      ]),
    ),
  };
}
