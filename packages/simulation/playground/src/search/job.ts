import { GraphError } from "@fieldbook/load";
import type { FaultJob, FaultResult } from "./fault-run.ts";
import { runFault } from "./fault-run.ts";
import type { Advance, SteadyJob, SteadyResult } from "./steady-run.ts";
import { advanceTo, runSteady } from "./steady-run.ts";
import type { TimelineJob, TimelineResult } from "./timeline-run.ts";
import { runTimeline } from "./timeline-run.ts";

/** One independent run, as plain data that can be posted to a worker. */
export type Job = (SteadyJob | FaultJob | TimelineJob) & { readonly maxEvents: number };

export interface JobResult {
  readonly events: number;
  /** Undefined if the run reached its event limit or the simulator's limit on requests in progress. */
  readonly value: SteadyResult | FaultResult | TimelineResult | undefined;
}

class EventLimitReached extends Error {}

function dispatch(job: Job, advance: Advance): JobResult["value"] {
  if (job.kind === "timeline") return runTimeline(job, advance);
  return job.kind === "steady" ? runSteady(job, advance) : runFault(job, advance);
}

/** Runs one job of a weak-spot search. The result depends only on the job. */
export function runJob(job: Job): JobResult {
  let events = 0;
  const advance: Advance = (live, second) => {
    const run = advanceTo(live, second);
    events = run.handledEvents;
    if (events > job.maxEvents) throw new EventLimitReached();
    return run;
  };
  try {
    const value = dispatch(job, advance);
    return { events, value };
  } catch (error) {
    if (error instanceof EventLimitReached || error instanceof GraphError) return { events, value: undefined };
    throw error;
  }
}
