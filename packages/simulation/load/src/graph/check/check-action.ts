import type { Microseconds } from "@fieldbook/kernel";
import type { Action, Control } from "../action.ts";
import type { ServiceGraph } from "../declaration.ts";
import { checkGraph } from "./check-graph.ts";
import type { GraphProblem } from "./graph-error.ts";
import { GraphError } from "./graph-error.ts";

/**
 * @param otherActions The run's other actions.
 * @throws GraphError if the action doesn't match the graph or starts in the past.
 */
export function checkAction(
  action: Action,
  graph: ServiceGraph,
  otherActions: readonly Action[],
  now: Microseconds = 0,
): void {
  const problems = [...problemsOfAction(action, graph, otherActions)];
  if (action.at < now) {
    const message = `The action starts at ${action.at} µs, but the run is already at ${now} µs.`;
    problems.push({ path: "action.at", message, hint: "Start it now or later." });
  }
  if (problems.length > 0) throw new GraphError(problems);
}

/**
 * Returns the reasons that an action doesn't match the graph, if any.
 *
 * @param otherActions The run's other actions, which may add the instance that this one targets.
 */
export function problemsOfAction(
  action: Action,
  graph: ServiceGraph,
  otherActions: readonly Action[],
): readonly GraphProblem[] {
  const { incidents = [], rollouts = [] } = graph;
  // These add instances and field values that the action or a step may refer to.
  const additions = [...incidents, ...otherActions].filter(
    (other) => other.kind === "add-instances" || other.kind === "set-field",
  );
  switch (action.kind) {
    case "end-incident":
      return isEndable(incidents[action.incident]) ? [] : [createNotFoundProblem("incident", action.incident)];
    case "roll-back":
      return rollouts[action.rollout] === undefined ? [createNotFoundProblem("rollout", action.rollout)] : [];
    case "rollout": {
      const { kind: _, ...rollout } = action;
      const fieldChanges = additions.filter(({ kind }) => kind === "set-field");
      return toActionProblems(checkGraph({ ...graph, incidents: fieldChanges, rollouts: [rollout] }));
    }
    case "scale-on": {
      if (graph.services[action.service]?.autoscaling !== undefined) return [];
      const message = `There's no autoscaled service named "${action.service}".`;
      return [{ path: "action.service", message, hint: "Name a service that has autoscaling." }];
    }
    case "drain":
    case "shed":
    case "limit-retries": {
      // Validate the target by checking an equivalent `down` incident.
      const { at, service } = action;
      const instance = action.kind === "drain" && action.instance !== undefined ? { instance: action.instance } : {};
      const outage: Action = { kind: "down", at, until: at + 1, service, ...instance };
      return [...problemsOfAction(outage, graph, otherActions), ...findFractionProblems(action)];
    }
    default: {
      return toActionProblems(checkGraph({ ...graph, incidents: [action, ...additions], rollouts: [] }));
    }
  }
}

function findFractionProblems(action: Exclude<Control, { readonly kind: "scale-on" }>): readonly GraphProblem[] {
  if (action.kind === "drain") return [];
  const [key, fraction = 0] = action.kind === "shed" ? ["share", action.share] : ["budget", action.budget];
  if (fraction >= 0 && fraction <= 1) return [];
  return [{ path: `action.${key}`, message: `${fraction} isn't a fraction.`, hint: "Use a number from 0 to 1." }];
}

/** The action is first in its list. The others are checked separately. */
const toActionProblems = (problems: readonly GraphProblem[]): readonly GraphProblem[] =>
  problems
    .map((problem) => ({ ...problem, path: problem.path.replace(/^(incidents|rollouts)\[0\]/, "action") }))
    .filter(({ path }) => !path.startsWith("incidents["));

/** Traffic and speed are fixed before a run starts. */
const isEndable = (incident: NonNullable<ServiceGraph["incidents"]>[number] | undefined): boolean =>
  incident !== undefined && incident.kind !== "traffic" && incident.kind !== "speed";

const createNotFoundProblem = (kind: "incident" | "rollout", index: number): GraphProblem => ({
  path: `action.${kind}`,
  message: `An action can't end ${kind} ${index}.`,
  hint: "Traffic and speed incidents can't be ended. Use the zero-based index of another one.",
});
