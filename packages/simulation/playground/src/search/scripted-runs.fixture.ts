import type { Fault } from "../experiment/fault.ts";
import type { Impact } from "../experiment/outcome.ts";
import type { Context } from "./assess.ts";
import type { FaultJob, FaultResult } from "./fault-run.ts";
import type { Task } from "./task.ts";
import { parseVersion } from "./task.ts";

export const buildVersion = (instances: number) =>
  parseVersion(`name: Test
duration: 1 min
sources:
  users: { arrivals: poisson 10/s, calls: api }
services:
  api: { instances: ${instances}, concurrency: 4, steps: [{ work: 10 ms }] }
`);

/** A context with only the fields that verdicts read. The graph can take twice its load. */
export const createContext = (sources = 1, instances = 3): Context =>
  ({
    version: buildVersion(instances),
    normal: { sources: Array.from({ length: sources }, () => ({})) },
    maxLoad: 2,
    window: 5,
    screening: "screen",
  }) as unknown as Context;

export const createFault = (kind: Fault["kind"], changes: Partial<Fault> = {}): Fault => ({
  id: `${kind}:api`,
  kind,
  target: "api",
  label: "The fault",
  incidents: [{ kind: "down", service: "api", at: 10_000_000, until: 40_000_000 }],
  ...changes,
});

/** Builds a run's result. By default, a source sends 1,000 requests and none fail. */
export function createResult(...impacts: readonly Partial<Impact>[]): FaultResult {
  const sources = impacts.map((impact, index) => ({
    name: `source${index}`,
    requests: 1_000,
    failed: 0,
    recoverySeconds: 0,
    ...impact,
  }));
  const sumOf = (key: keyof Impact): number => sources.reduce((sum, source) => sum + source[key], 0);
  const outcome = {
    requests: sumOf("requests"),
    failed: sumOf("failed"),
    recoverySeconds: Math.max(...sources.map(({ recoverySeconds }) => recoverySeconds)),
    sources,
    isDraining: false,
    isFaultFree: false,
    offered: [],
    goodput: [],
  };
  return { outcome, usage: [], calls: {}, origins: [], refused: [], stalled: [], inProgress: {}, disturbed: ["api"] };
}

/** Runs a task on scripted results instead of simulations. */
export function runTask<Result>(task: Task<Result>, respond: (job: FaultJob) => FaultResult): Result {
  let step = task.next();
  while (step.done !== true) step = task.next(step.value.map(({ job }) => respond(job as FaultJob)));
  return step.value;
}
