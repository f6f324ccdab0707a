import { symbolicTargets } from "../faults/targets.ts";
import type { Fault } from "../faults/fault.ts";
import { listNodeNames } from "../faults/fault-problem.ts";
import { readDeliveryKey } from "../network/delivery-schedule.ts";
import type { Plan } from "../plans/plan.ts";
import { nodeNames } from "../plans/plan.ts";

/** Replaces a flapping or bridged partition with a plain one, and a complex crash with a plain crash. */
export function simplifyFault(fault: Fault): Fault | undefined {
  const { at, until } = fault;
  if (fault.kind === "flapping" || fault.kind === "bridge") return { kind: "partition", at, until, sides: fault.sides };
  const isComplexCrash = fault.kind === "wipe" || fault.kind === "torn-write" || fault.kind === "full-disk";
  return isComplexCrash ? { kind: "crash", at, until, node: fault.node } : undefined;
}

/** Returns the plan with fewer nodes, dropping anything that refers to the removed ones. */
export function withNodes(plan: Plan, nodes: number): Plan {
  const names = new Set(nodeNames(nodes));
  const exists = (name: string): boolean => names.has(name) || name.startsWith("c") || symbolicTargets.includes(name);
  const deliverySchedule = new Map(
    [...(plan.deliverySchedule ?? [])].filter(([key]) => {
      const { from, to } = readDeliveryKey(key);
      return exists(from) && exists(to);
    }),
  );
  return {
    ...plan,
    nodes,
    deliverySchedule,
    faults: plan.faults.flatMap((fault) => restrictFault(fault, exists)),
    clocks: plan.clocks.slice(0, nodes),
    core: plan.core.filter(exists),
    absent: plan.absent?.filter(exists),
  };
}

/** Grows the core to `size` with nodes that would have stayed down, since no system recovers with fewer. */
export function withCore(plan: Plan, size: number): Plan {
  const others = nodeNames(plan.nodes).filter((name) => !plan.core.includes(name));
  const joining = others.slice(0, Math.max(0, size - plan.core.length));
  const staysDown = (fault: Fault): boolean =>
    fault.kind === "crash" && fault.until > plan.until && joining.includes(fault.node);
  return { ...plan, core: [...plan.core, ...joining], faults: plan.faults.filter((fault) => !staysDown(fault)) };
}

/** Restricts a fault to the remaining nodes, or drops it if it only affected removed ones. */
function restrictFault(fault: Fault, exists: (name: string) => boolean): readonly Fault[] {
  switch (fault.kind) {
    case "partition":
    case "flapping":
    case "bridge": {
      const sides = fault.sides.map((side) => side.filter(exists)).filter((side) => side.length > 0);
      if (sides.length < 2) return [];
      return fault.kind === "bridge" && !exists(fault.bridge)
        ? [{ kind: "partition", at: fault.at, until: fault.until, sides }]
        : [{ ...fault, sides }];
    }
    case "one-way-partition": {
      const from = fault.from.filter(exists);
      const to = fault.to.filter(exists);
      return from.length === 0 || to.length === 0 ? [] : [{ ...fault, from, to }];
    }
    case "operator":
    case "upgrade": {
      const nodes = fault.nodes.filter(exists);
      return nodes.length === 0 ? [] : [{ ...fault, nodes }];
    }
    default:
      return listNodeNames(fault).every(exists) ? [fault] : [];
  }
}
