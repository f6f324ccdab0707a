import type { System } from "../system/define-system.ts";
import { UserError } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import type { Plan } from "./plan.ts";
import type { PlannedCall, Scene } from "./scene.ts";
import type { ScriptedCall } from "../simulation/run-input.ts";

/** The maximum number of operations to scan for one that matches a call. */
const maxSkipped = 10_000;
/** The maximum number of operation types to list in an error. */
const maxListed = 8;

/**
 * Builds the plan for a scene. Faults and calls are scripted, and only latencies are random.
 *
 * @throws UserError if no workload operation matches a call.
 */
export function planScene(system: System, scene: Scene, mutant?: string): Plan {
  const { nodes, absent = 0, calls, faults = [], until, settles, calm = false, answersAll } = scene;
  const clients = 1 + Math.max(0, ...calls.map(({ client = 0 }) => client));
  const names = Array.from({ length: nodes }, (_, index) => `n${index + 1}`);
  const plan: Plan = {
    mutant,
    nodes,
    clients,
    operations: calls.length,
    faults,
    clocks: [],
    calm,
    // Recovery probes start after the part of the run that is shown.
    healedAt: answersAll === true ? getLastChangeTime(scene) : until + 1_000,
    recovers: settles !== undefined,
    core: scene.core ?? names.slice(0, nodes - absent),
    until: settles ?? until,
    ...(answersAll === true ? { answersAll } : {}),
    ...(absent === 0 ? {} : { absent: names.slice(nodes - absent) }),
  };
  return { ...plan, script: buildScript(system, plan, scene) };
}

/** Returns when the last fault ends, or when it starts if it's permanent. */
const getLastChangeTime = ({ faults = [], until }: Scene): Microseconds =>
  Math.max(0, ...faults.map((fault) => (fault.until < until ? fault.until : fault.at)));

/** Matches each client's calls, in order, to numbered workload operations. */
function buildScript(system: System, plan: Plan, { seed = 1, calls }: Scene): ScriptedCall[] {
  const next = new Map<number, number>();
  return calls.map((call) => {
    const { client = 0, at } = call;
    const generated = new Set<string>();
    for (let k = next.get(client) ?? 0; k < maxSkipped; k += 1) {
      const invocation = system.invocation(plan, seed, client, k);
      if (invocation === undefined) break;
      if (!matches(call, invocation)) {
        generated.add(describe(invocation));
        continue;
      }
      next.set(client, k + 1);
      return { client, k, at };
    }
    const description = `${describe(call)}${call.fits === undefined ? "" : " with a matching input"}`;
    throw new UserError(
      `${system.title}: c${client + 1} has no ${description}, scripted at ${at / 1_000} ms; ${describeGenerated([...generated])}.`,
    );
  });
}

/** As in `"buy" for n1 with key 0`. */
function describe({ f, node, key }: Pick<PlannedCall, "f" | "node" | "key">): string {
  const operation = f === undefined ? "operation" : `"${f}"`;
  const target = node === undefined ? "" : ` for n${node + 1}`;
  return `${operation}${target}${key === undefined ? "" : ` with key ${JSON.stringify(key)}`}`;
}

function describeGenerated(generated: readonly string[]): string {
  if (generated.length === 0) return "the workload has no more operations for it";
  const others = generated.length > maxListed ? ` and ${generated.length - maxListed} others` : "";
  return `the workload generates ${generated.slice(0, maxListed).join(", ")}${others}`;
}

const matches = (
  { f, node, key, fits: acceptsInput }: PlannedCall,
  invocation: NonNullable<ReturnType<System["invocation"]>>,
): boolean =>
  (f === undefined || invocation.f === f) &&
  (node === undefined || invocation.node === node) &&
  (key === undefined || invocation.key === key) &&
  (acceptsInput === undefined || acceptsInput(invocation.input));
