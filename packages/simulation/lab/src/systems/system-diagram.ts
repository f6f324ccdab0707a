import { describeOperation, showValue } from "@fieldbook/check";
import type { Run, System, SystemRun, TimedOperation } from "@fieldbook/engine";
import { buildSpaceTimeDiagram } from "./space-time.ts";
import type { SpaceTimeDiagram } from "../visualization.ts";
import { removeIdleLanes } from "./idle-lanes.ts";
import { drawFaultBars } from "./system-faults.ts";

/**
 * Builds a system run's space-time diagram, with messages, operations, node states, and faults.
 *
 * @param result A run with `{ record: true }`.
 */
export function visualizeSystem(system: System, result: SystemRun): SpaceTimeDiagram {
  const { run, plan, verdict, operations } = result;
  const title = plan.mutant === undefined ? system.title : `${system.title}, mutant ${plan.mutant}`;
  const description =
    verdict === "violated"
      ? `${title}: ${result.message}`
      : `${title}: ${run.history.length} operations, ${run.events} events, every property holds.`;
  const diagram = buildSpaceTimeDiagram({
    run,
    nodes: plan.nodes,
    clocks: plan.clocks,
    describe: createOperationLabeler(run),
    conflicting: operations,
    // If no operations conflict, `description` explains the violation.
    ...(operations.length > 0 ? { contradiction: result.message } : {}),
    description,
  });
  const withFaultBars = { ...diagram, faults: drawFaultBars(run.faults, run.endedAt, diagram.lanes) };
  // Hide idle lanes in shrunk runs. Other runs keep them, so that they can be compared side by side.
  return plan.script === undefined ? withFaultBars : removeIdleLanes(withFaultBars);
}

/**
 * Labels operations for the diagram, such as "write 2" or "cas 7 to 33 failed". With several keys, labels include the
 * key: "write 2 at 0" or "read at 0 → 3".
 */
function createOperationLabeler({ history }: Run): (operation: TimedOperation) => string {
  const hasKeys = new Set(history.map(({ key }) => key)).size > 1;
  return ({ key, ...operation }) => {
    const description = describeOperation(operation);
    const name = operation.f === "cas" ? description.replace(/→(?! )/, " to ") : description;
    if (!hasKeys || key === undefined) return name;
    // Put the key before the result.
    return name.replace(/( → .*| failed)?$/, (outcome) => ` at ${showValue(key)}${outcome}`);
  };
}
