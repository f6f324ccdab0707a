import { errorProperty, recoveryProperty } from "../system/define-system.ts";
import type { System, SystemRun } from "../system/define-system.ts";
import type { SystemSettings } from "../plans/plan.ts";
import { planScene } from "../plans/plan-scene.ts";
import { promptProperty } from "../properties/timeliness.ts";
import { withEventTimes, eventTimeOptions, addTargetedFaults } from "./targeted-faults.ts";
import type { TimedRun } from "./targeted-faults.ts";

/** Whether a property is a protocol rule rather than a user-visible outcome. */
export const isStepProperty = (system: System, property: string): boolean =>
  system.properties.some(({ id, kind }) => id === property && kind === "step");

const maxSeverity = 3;

/** Ranks a violation. A wrong result ranks above a missing one, which ranks above a late one. */
function getSeverity(system: System, { property }: SystemRun): number {
  if (isStepProperty(system, property)) return 0;
  if (property === promptProperty) return 1;
  return property === recoveryProperty || property === errorProperty ? 2 : maxSeverity;
}

/** The maximum number of runs to keep as bases for adding faults. */
const maxStarts = 30;

/** Whether the correct system also fails this plan, in which case the failure says nothing about the mutant. */
function failsWithoutMutant(system: System, { plan: { mutant, ...plan }, seed }: SystemRun): boolean {
  return mutant !== undefined && system.run(plan, seed).verdict === "violated";
}

/** Returns the mutant's scripted run, if the settings allow it and it still causes a violation. */
export function findScriptedViolation(
  system: System,
  { mutant, nodes, faults, ...rest }: SystemSettings,
): SystemRun | undefined {
  const scene = system.counterexamples[mutant ?? ""];
  const { clients: _clients, operations: _operations, ...others } = rest;
  const allowsAnyFaults = faults === undefined || faults === "swarm";
  if (scene === undefined || !allowsAnyFaults || (nodes ?? system.nodes.default) !== system.nodes.default)
    return undefined;
  if (Object.values(others).some((setting) => setting !== undefined)) return undefined;
  const result = system.run({ ...planScene(system, scene, mutant), pastSteps: true }, scene.seed ?? 1);
  return result.verdict === "violated" && !isStepProperty(system, result.property) ? result : undefined;
}

export interface ViolationSearch {
  /** The run with the most severe violation, or `first` if none was worse. */
  readonly worstRun: SystemRun;
  readonly runs: number;
  readonly events: number;
}

/**
 * Searches for a user-visible violation when `first` only deviates from the protocol or leaves a client waiting. It
 * tries runs with few nodes and many clients, which hit bugs more often, and quiet runs with faults added one by one,
 * each right after an event.
 *
 * @param budget The maximum number of events to simulate.
 */
export function searchForViolation(
  system: System,
  settings: SystemSettings,
  first: SystemRun,
  budget: number,
): ViolationSearch {
  const highContention = { nodes: system.nodes.min, clients: 2 * system.clients };
  const quiet = { nodes: system.nodes.min, faults: [], schedule: "latencies" } as const;
  const starts: TimedRun[] = [];
  let worst = first;
  let runs = 0;
  let events = 0;
  while (getSeverity(system, worst) < maxSeverity && events < budget) {
    runs += 1;
    const seed = first.seed + runs;
    const isTargeted = runs % 2 === 1;
    if (isTargeted && (starts.length === 0 || runs % 16 === 1)) {
      const baseRun = system.run(system.plan({ ...quiet, ...settings }, seed), seed, eventTimeOptions);
      events += baseRun.run.events;
      starts.push(withEventTimes(baseRun));
    }
    // Some bugs need the default cluster size.
    const scope = runs % 4 === 0 ? {} : highContention;
    const start = isTargeted ? starts[seed % starts.length]! : undefined;
    const plan =
      start === undefined
        ? system.plan({ ...scope, ...settings }, seed)
        : addTargetedFaults(system, settings, start, seed);
    const result = system.run(plan, start?.result.seed ?? seed, isTargeted ? eventTimeOptions : {});
    events += result.run.events;
    if (isTargeted && result.step !== undefined) {
      starts.push(withEventTimes(result));
      if (starts.length > maxStarts) starts.shift();
    }
    if (result.verdict !== "violated" || getSeverity(system, result) <= getSeverity(system, worst)) continue;
    if (!isTargeted || !failsWithoutMutant(system, result)) worst = result;
  }
  return { worstRun: worst, runs, events };
}
