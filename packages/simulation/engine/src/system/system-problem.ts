import { findUnknownFieldProblem } from "./unknown-fields.ts";
import { faultKinds } from "../faults/fault.ts";
import { outageKinds } from "../faults/swarm.ts";
import type { Body } from "../network/message.ts";
import { getFaultFreeLatency } from "../plans/plan.ts";
import { validateMetrics } from "./system-metric.ts";
import type { SystemDefinition } from "./system.ts";

const requiredFields = ["id", "node", "nodes", "clients", "operations", "workload", "survives", "properties"] as const;
const requiredNodeFields = ["name", "durable", "init", "on"] as const;

/** Validates a definition, which may not be type-checked. Returns an error message, or undefined. */
export function findSystemProblem<State extends object, Requests extends Body, Replies extends Body, Config>(
  definition: SystemDefinition<State, Requests, Replies, Config>,
): string | undefined {
  const missing = requiredFields.find((field) => definition[field] === undefined);
  if (missing !== undefined) return `it's missing \`${missing}\`.`;
  const unknownField = findUnknownFieldProblem(definition as unknown as Parameters<typeof findUnknownFieldProblem>[0]);
  if (unknownField !== undefined) return unknownField;
  const { node, nodes, mutants = [], properties } = definition;
  const missingInNode = requiredNodeFields.find((field) => node[field] === undefined);
  if (missingInNode !== undefined) return `its node is missing \`${missingInNode}\`.`;
  const kebab = /^[a-z0-9]+(-[a-z0-9]+)*$/;
  const ids = [definition.id, ...mutants.map(({ id }) => id), ...properties.map(({ id }) => id)];
  const invalidId = ids.find((id) => !kebab.test(id));
  if (invalidId !== undefined) return `"${invalidId}" isn't a valid ID. Use lowercase words joined by hyphens.`;
  for (const list of [mutants, properties]) {
    const duplicate = list.find(({ id }, index) => list.findIndex((other) => other.id === id) !== index);
    if (duplicate !== undefined) return `"${duplicate.id}" is declared twice.`;
  }
  // Fault generation supports up to 30 nodes. External processes supply their own faults.
  const maxNodes = definition.outside === undefined ? 30 : 1_000;
  if (!(1 <= nodes.min && nodes.min <= nodes.default && nodes.default <= nodes.max && nodes.max <= maxNodes)) {
    return `\`nodes\` must satisfy 1 ≤ min ≤ default ≤ max ≤ ${maxNodes}; got ${JSON.stringify(nodes)}.`;
  }
  if ((nodes.default - nodes.min) % (nodes.step ?? 1) !== 0) {
    return `nodes: the default of ${nodes.default} isn't a whole number of steps from ${nodes.min}.`;
  }
  const empty = properties.find((property) => !["watch", "judge"].some((field) => field in property));
  if (empty !== undefined) return `its property "${empty.id}" checks nothing. Give it \`watch\` or \`judge\`.`;
  if (properties.length === 0 && definition.recovers === undefined) return "it has no property that could be violated.";
  if (!Number.isSafeInteger(getFaultFreeLatency(definition)) || getFaultFreeLatency(definition) < 0) {
    return "`latency.calm` must be a whole number of µs, such as 5_000.";
  }
  const { clients, timeout } = definition.workload({ ...definition, nodes: nodes.default });
  if (clients > 0 && !Number.isSafeInteger(timeout)) return "its workload needs an integer `timeout`, in µs.";
  if (clients > 0 && timeout < 2 * getFaultFreeLatency(definition)) {
    return `its clients time out after ${timeout} µs, before a reply can arrive. Give \`timeout\` in µs.`;
  }
  if (
    clients > 0 &&
    definition.prompt !== undefined &&
    definition.prompt.answers < 2 * getFaultFreeLatency(definition)
  ) {
    const roundTrip = String(2 * getFaultFreeLatency(definition));
    return `no reply can arrive within \`prompt.answers\`, ${definition.prompt.answers} µs: a round trip takes ${roundTrip} µs.`;
  }
  const metricProblem = validateMetrics(definition.measures?.metrics);
  if (metricProblem !== undefined) return metricProblem;
  const unknownMutant = Object.keys(definition.counterexamples ?? {}).find(
    (id) => !mutants.some((mutant) => mutant.id === id),
  );
  if (unknownMutant !== undefined)
    return `\`counterexamples\` refers to mutant "${unknownMutant}", which doesn't exist.`;
  const noOpMutant = mutants.find(({ config, node: other }) => config === undefined && other === undefined);
  return noOpMutant === undefined
    ? findFaultsProblem(definition)
    : `mutant "${noOpMutant.id}" changes nothing: give it a config or a node.`;
}

/** Rejects fault kinds that can't be generated, since any system would trivially survive them. */
function findFaultsProblem<State extends object, Requests extends Body, Replies extends Body, Config>({
  survives,
  next,
  operator = [],
  limits = {},
  nodes,
}: SystemDefinition<State, Requests, Replies, Config>): string | undefined {
  const validKinds = Object.values(faultKinds).flat();
  const unknown = survives.find((kind) => !validKinds.includes(kind));
  if (unknown !== undefined)
    return `\`survives\` lists "${unknown}", which isn't a fault kind. Known kinds: ${validKinds.join(", ")}.`;
  if (survives.includes("poison-message")) {
    return `\`survives\` lists "poison-message", which can't be generated at random. Add one to a run's faults instead.`;
  }
  if (survives.includes("upgrade") && next === undefined)
    return '`survives` lists "upgrade", but there is no `next` version of the node.';
  if (survives.includes("operator") && operator.length === 0) {
    return '`survives` lists "operator", but `operator` defines no commands.';
  }
  const outageKind = survives.find((kind) => outageKinds.has(kind));
  if (outageKind !== undefined && limits.down === undefined && nodes.max < 3) {
    return `"${outageKind}" only affects a minority by default, but a ${nodes.max}-node cluster has none. Set \`limits.down\` to the number of nodes that can be down at once.`;
  }
  return undefined;
}
