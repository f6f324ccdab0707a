import type { GraphRun } from "@fieldbook/load";
import { ratio, sumOver } from "../numbers.ts";

/** A service's average metrics over part of a run. */
export interface Usage {
  readonly name: string;
  readonly utilization: number;
  /** Utilization without the workers that are blocked on a call. */
  readonly working: number;
  /** Requests per second. */
  readonly rate: number;
  readonly queued: number;
  /** The fraction of requests that were served after their caller gave up. */
  readonly wasted: number;
}

export const computeUsage = ({ services }: GraphRun, from: number, to: number): Usage[] =>
  Object.entries(services).map(([name, { use, series }]) => {
    const workers = sumOver(use.servers, from, to);
    const busy = sumOver(use.busy, from, to);
    const requests = sumOver(series.requests, from, to);
    return {
      name,
      utilization: ratio(busy, workers),
      working: ratio(busy - sumOver(use.calling, from, to), workers),
      rate: requests / (to - from),
      queued: sumOver(use.waiting, from, to) / (to - from),
      wasted: ratio(sumOver(use.wasted, from, to), requests),
    };
  });
