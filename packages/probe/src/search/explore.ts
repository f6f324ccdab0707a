// Tries each request with faults and with rivals. docs/contributing/architecture.md has an overview.
import type { Backend } from "../backend.ts";
import type { ProgressListener, Result, SearchPlan } from "../types.ts";
import { Agenda } from "./agenda.ts";
import { LocalLane } from "./local-lane.ts";
import { Scheduler } from "./scheduler.ts";

/** Runs the whole search in one lane. */
export function explore(plan: SearchPlan, backend: Backend, onProgress: ProgressListener): Promise<Result> {
  const scheduler = new Scheduler(new Agenda(plan, backend.hasVirtualTime), onProgress);
  scheduler.add(new LocalLane(plan, backend));
  return scheduler.finish();
}
