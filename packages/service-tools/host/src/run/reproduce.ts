import { shrink, SimulationError, untilTheEnd } from "@fieldbook/engine";
import type { Fault, Plan, Run, System, SystemRun } from "@fieldbook/engine";
import type { Harness, Recording, RunResult } from "./harness.ts";

/** The number of runs with and without each fault. A perfect 3–3 split happens by chance only 5% of the time. */
const rounds = 3;

/** Whether a run violated the same property in the same way. */
export const hasSameViolation = (run: RunResult, { property, kind }: SystemRun): run is Recording =>
  run.result?.verdict === "violated" && run.result.property === property && run.result.kind === kind;

/** Adapts a harness for engine functions that run plans. They treat a `SimulationError` as a plan that can't run. */
export function asSystem(failing: Recording, runPlan: (plan: Plan, seed: number) => RunResult): System {
  return {
    ...failing.system,
    run(plan, seed) {
      const { result, problem } = runPlan(plan, seed);
      if (result === undefined) throw new SimulationError(problem?.message ?? "The test didn't run.");
      return result;
    },
  };
}

/**
 * Returns the smallest run found that fails like `failing`. The result is always a run that actually failed, even if
 * the program is nondeterministic.
 *
 * @param isOver Called before each attempt.
 */
export function shrinkFailure(harness: Harness, failing: Recording, isOver: () => boolean): Recording {
  const failures = new WeakMap<Run, Recording>([[failing.result.run, failing]]);
  let smallest = failing;
  const system = asSystem(failing, (plan, seed) => {
    if (plan === failing.result.plan) return failing;
    const run = harness.runPlan(plan, seed);
    if (!hasSameViolation(run, failing.result)) return run;
    failures.set(run.result.run, run);
    if (run.result.run.events <= smallest.result.run.events) smallest = run;
    return run;
  });
  try {
    const { result } = shrink(system, failing.result, {
      budget: Infinity,
      eventBudget: Infinity,
      programs: true,
      isOver,
    });
    // The shrinker assumes determinism, so it may have replaced its best run with a rerun that passed.
    const recording = failures.get(result.run);
    return recording === undefined ? smallest : { ...recording, result };
  } catch (error) {
    if (error instanceof SimulationError) return smallest;
    throw error;
  }
}

export interface Reproduction {
  readonly replays: number;
  /** How many replays failed the same way. */
  readonly reproduced: number;
  /** Whether the replays all failed and were identical. */
  readonly isDeterministic: boolean;
  /** Faults that the reruns show are needed for the failure. */
  readonly neededFaults: readonly Fault[];
}

/**
 * Replays a failure, alternating with runs that each leave out one fault. A fault is only blamed if every replay fails
 * and no run without it does, because one passing run proves nothing about a race.
 *
 * @param isOver Called before each round after the first.
 */
export function reproduce(harness: Harness, failing: Recording, isOver: () => boolean): Reproduction {
  const { plan, seed } = failing.result;
  // Without a fault, the same failure may just happen later than the shrunk run ends.
  const extended = plan.recovers ? plan : untilTheEnd(plan);
  const passesWithout = (fault: Fault): boolean => {
    const run = harness.runPlan({ ...extended, faults: plan.faults.filter((other) => other !== fault) }, seed);
    return run.result !== undefined && run.result.verdict !== "violated";
  };
  const traces: string[] = [];
  let suspects = plan.faults;
  let reproduced = 0;
  // Real-time runs are slow, so they're only repeated to test a fault.
  const isWorthRunning = (): boolean => harness.clock === "virtual" || suspects.length > 0;
  while (traces.length < rounds && isWorthRunning() && (traces.length === 0 || !isOver())) {
    const replay = harness.runPlan(plan, seed);
    traces.push(replay.trace);
    if (hasSameViolation(replay, failing.result)) reproduced += 1;
    suspects = reproduced === traces.length ? suspects.filter(passesWithout) : [];
  }
  const replays = traces.length;
  const expected = replays === 1 ? failing.trace : traces[0];
  const isDeterministic =
    harness.clock === "virtual" && reproduced === replays && traces.every((trace) => trace === expected);
  return { replays, reproduced, isDeterministic, neededFaults: isDeterministic || replays === rounds ? suspects : [] };
}
