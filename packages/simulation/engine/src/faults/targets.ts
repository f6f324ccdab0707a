import type { Observed } from "../simulation/observed.ts";
import type { Fault } from "./fault.ts";

/** Symbolic targets: the leader when the fault starts, all other nodes, or a numbered follower. */
const leaderTarget = "leader";
const othersTarget = "others";
/** Enough follower names for the largest system. */
const followers = Array.from({ length: 29 }, (_, index) => `follower-${index + 1}`);

export const symbolicTargets: readonly string[] = [leaderTarget, othersTarget, ...followers];

/** Whether the fault's targets are resolved only when it starts. */
export function hasSymbolicTarget(fault: Fault): boolean {
  return listTargetGroups(fault).some((names) => names.some((name) => symbolicTargets.includes(name)));
}

/** Validates a fault's symbolic targets. Returns an error message, or undefined. */
export function validateTargets(fault: Fault, nodes: number): string | undefined {
  const { node, bridge } = fault as Partial<Names>;
  const missing = listTargetGroups(fault)
    .flat()
    .find((name) => followers.indexOf(name) >= nodes - 1);
  if (missing !== undefined) return `there's no "${missing}" among ${nodes} nodes, one of which is the leader.`;
  return node === othersTarget || bridge === othersTarget
    ? `"${othersTarget}" refers to several nodes, but this fault needs one, such as "${leaderTarget}".`
    : undefined;
}

function listTargetGroups(fault: Fault): readonly (readonly string[])[] {
  const { node, bridge, nodes = [], from = [], to = [], sides = [] } = fault as Partial<Names>;
  return [[node, bridge].filter((name) => name !== undefined), nodes, from, to, ...sides];
}

/** The fault fields that hold endpoint names. */
interface Names {
  readonly node: string;
  readonly bridge: string;
  readonly nodes: readonly string[];
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly sides: readonly (readonly string[])[];
}

/** Returns the fault with its symbolic targets resolved to node names. */
export function resolveTargets(fault: Fault, leader: string, nodes: readonly string[]): Fault {
  const others = nodes.filter((other) => other !== leader);
  const resolve = (name: string): string =>
    name === leaderTarget ? leader : (others[followers.indexOf(name)] ?? name);
  const resolveAll = (names: readonly string[]): readonly string[] =>
    names.flatMap((name) => (name === othersTarget ? others : [resolve(name)]));
  const { node, bridge, nodes: nodeNames, from, to, sides } = fault as Partial<Names>;
  return {
    ...fault,
    ...(node === undefined ? {} : { node: resolve(node) }),
    ...(bridge === undefined ? {} : { bridge: resolve(bridge) }),
    ...(nodeNames === undefined ? {} : { nodes: resolveAll(nodeNames) }),
    ...(from === undefined ? {} : { from: resolveAll(from) }),
    ...(to === undefined ? {} : { to: resolveAll(to) }),
    ...(sides === undefined ? {} : { sides: sides.map(resolveAll) }),
  };
}

/** Returns the leader's name. If several nodes claim to lead, the one with the highest term wins. */
export function findLeader<State>(
  nodes: readonly Observed<State>[],
  leads: (state: Readonly<State>, name: string) => number,
): string | undefined {
  let highestTerm = 0;
  let leader: string | undefined;
  for (const { up, name, state } of nodes) {
    const term = up ? leads(state, name) : 0;
    if (term <= highestTerm) continue;
    highestTerm = term;
    leader = name;
  }
  return leader;
}
