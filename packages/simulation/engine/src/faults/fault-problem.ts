import { validateTargets, symbolicTargets, hasSymbolicTarget } from "./targets.ts";
import { faultFormProblem } from "./fault-schema.ts";
import type { Fault } from "./fault.ts";

/** Returns the endpoints that a fault refers to. */
export function listNodeNames(fault: Fault): readonly string[] {
  switch (fault.kind) {
    case "partition":
    case "flapping":
      return fault.sides.flat();
    case "bridge":
      return [fault.bridge, ...fault.sides.flat()];
    case "one-way-partition":
      return [...fault.from, ...fault.to];
    case "loss":
    case "duplication":
    case "delay":
    case "reordering":
    case "clogging":
    case "bandwidth":
      return [...(fault.from ?? []), ...(fault.to ?? [])];
    case "leap-second":
    case "poison-message":
      return [];
    case "operator":
    case "upgrade":
      return fault.nodes;
    default:
      return [fault.node];
  }
}

const linkFaultKinds = new Set<Fault["kind"]>([
  "partition",
  "one-way-partition",
  "flapping",
  "loss",
  "duplication",
  "delay",
  "reordering",
  "clogging",
  "bandwidth",
]);

/** Whether a fault affects links rather than nodes. */
const affectsLinks = (fault: Fault): boolean => linkFaultKinds.has(fault.kind);

/**
 * Validates a fault against a system: field types, time range, and endpoint names. Returns a one-sentence error
 * message, or undefined if it's valid.
 */
export function validateFault(
  fault: Fault,
  nodes: readonly string[],
  endpoints: readonly string[],
  hasLeader = false,
): string | undefined {
  const fieldProblem = faultFormProblem(fault);
  if (fieldProblem !== undefined) return fieldProblem;
  if (!(fault.until >= fault.at)) {
    return `it runs from ${fault.at} to ${fault.until} µs; it can't end before it starts.`;
  }
  const validTargets = affectsLinks(fault) ? endpoints : nodes;
  if (hasSymbolicTarget(fault)) {
    if (!hasLeader) return "it targets the leader, but the system doesn't define `measures.leads`.";
    const problem = validateTargets(fault, nodes.length);
    if (problem !== undefined) return problem;
  }
  const unknown = listNodeNames(fault).find((name) => !validTargets.includes(name) && !symbolicTargets.includes(name));
  return unknown === undefined
    ? undefined
    : `it refers to "${unknown}", but the system only has ${validTargets.join(", ")}.`;
}
