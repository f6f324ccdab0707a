import type { ServiceGraph } from "@fieldbook/load";
import { readServiceGraph } from "@fieldbook/load";
import type { FaultJob, FaultResult } from "./fault-run.ts";
import type { SteadyJob, SteadyResult } from "./steady-run.ts";
import type { TimelineJob, TimelineResult } from "./timeline-run.ts";

/** A graph file and its parsed form. Every run uses a graph that was parsed from text, so that text is what's tested. */
export interface Version {
  readonly text: string;
  readonly graph: ServiceGraph;
  /** Whether its fault runs trace failures to their origins. */
  readonly isTraced?: boolean;
}

export const parseVersion = (text: string, fileName = "graph.yaml"): Version => ({
  text,
  graph: readServiceGraph(text, fileName),
});

export interface RunRequest {
  /** Requests with the same key share one run. */
  readonly key: string;
  readonly job: SteadyJob | FaultJob | TimelineJob;
}

export type RunValue = SteadyResult | FaultResult | TimelineResult;

/** A part of the search. It yields the runs that it needs next, and resumes with their results in the same order. */
export type Task<Result> = Generator<readonly RunRequest[], Result, readonly RunValue[]>;

export function* requestSteadyRun(
  { text, graph }: Version,
  options: Omit<SteadyJob, "kind" | "graph">,
): Task<SteadyResult> {
  const [result] = yield [{ key: JSON.stringify(options) + text, job: { kind: "steady", graph, ...options } }];
  return result as SteadyResult;
}

export function* requestFaultRun(
  { text, graph, isTraced }: Version,
  options: Omit<FaultJob, "kind" | "graph">,
): Task<FaultResult> {
  const key = `${options.fault.id} ${options.seed} ${options.depth} ${text}`;
  const [result] = yield [{ key, job: { kind: "fault", graph, isTraced, ...options } }];
  return result as FaultResult;
}

/** Runs tasks in lockstep, merging their requests into one batch per step. The order never depends on timing. */
export function* all<Result>(tasks: readonly Task<Result>[]): Task<Result[]> {
  let steps = tasks.map((task) => task.next());
  while (steps.some((step) => step.done !== true)) {
    const results = [...(yield steps.flatMap((step) => (step.done === true ? [] : step.value)))];
    steps = steps.map((step, index) =>
      step.done === true ? step : tasks[index]!.next(results.splice(0, step.value.length)),
    );
  }
  return steps.map(({ value }) => value as Result);
}

/** Like `all`, for two tasks with different result types. */
export const both = <A, B>(a: Task<A>, b: Task<B>): Task<[A, B]> => all<A | B>([a, b]) as Task<[A, B]>;
