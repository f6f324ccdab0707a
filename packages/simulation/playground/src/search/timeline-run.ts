import { microsecondsPerSecond } from "@fieldbook/kernel";
import type { ServiceGraph } from "@fieldbook/load";
import type { RequestCounts } from "../experiment/declared-timeline.ts";
import { countRequests, countWaiting, startTimeline } from "../experiment/declared-timeline.ts";
import { sum } from "../numbers.ts";
import { listUserSources } from "../topology.ts";
import type { Advance } from "./steady-run.ts";

export interface TimelineJob {
  readonly kind: "timeline";
  readonly graph: ServiceGraph;
  /** Periods to count separately, in seconds. */
  readonly windows: readonly { readonly from: number; readonly to: number }[];
}

interface WindowCounts extends RequestCounts {
  /** Whether at least half of the requests succeeded, counting those that were already waiting. */
  readonly isServing: boolean;
}

export interface TimelineResult extends RequestCounts {
  readonly waiting: number;
  readonly lagSeconds: number;
  /** One entry for each window and user source. */
  readonly windows: readonly WindowCounts[];
}

/** How many times a run pauses, so that it can stop when the budget runs out. */
const budgetChecks = 100;

export function runTimeline({ graph, windows }: TimelineJob, advance: Advance): TimelineResult {
  const live = startTimeline(graph);
  const duration = graph.duration / microsecondsPerSecond;
  const pauses = Array.from({ length: budgetChecks }, (_, index) =>
    Math.floor((duration * (index + 1)) / budgetChecks),
  );
  const stops = [...new Set([...pauses, ...windows.flatMap(({ from, to }) => [from, to])])].sort((a, b) => a - b);
  const readTotals = (second: number) => {
    const { sources } = advance(live, second);
    return listUserSources(graph).map((name) => {
      const { requests, successes, failures } = sources[name]!.totals;
      return { requests, successes, failed: sum(Object.values(failures)) };
    });
  };
  const totals = new Map(stops.map((second) => [second, readTotals(second)]));
  const counts = windows.flatMap(({ from, to }) =>
    totals.get(to)!.map((end, index) => {
      const start = totals.get(from)![index]!;
      const requests = end.requests - start.requests;
      const successes = end.successes - start.successes;
      const backlog = start.requests - start.successes - start.failed;
      // With a long timeout, old requests can still be failing while all of the new ones succeed.
      const unserved = Math.max(0, requests - successes);
      return {
        requests,
        failed: Math.min(end.failed - start.failed, unserved),
        isServing: 2 * successes >= backlog + requests,
      };
    }),
  );
  const run = live.finish();
  const lag = Math.max(0, ...(run.queues ?? []).map(({ maxLag }) => maxLag));
  return {
    ...countRequests(run),
    waiting: countWaiting(run),
    lagSeconds: Math.floor(lag / microsecondsPerSecond),
    windows: counts,
  };
}
