import { findRenamedField } from "@fieldbook/kernel/internal";
import type { NodeDefinition } from "../nodes/node.ts";
import type { Promptness } from "./system-parts.ts";
import type { Mutant, NodeCounts, OperatorAction, SystemDefinition } from "./system.ts";
import type { Body } from "../network/message.ts";
import type { Workload } from "../clients/workload.ts";

type Definition = SystemDefinition<object, Body, Body, unknown>;
/** Lists every field of a type, so that a missing one is a compile error. */
type FieldSet<Type> = Readonly<Record<keyof Type, true>>;

const system: FieldSet<Definition> = {
  id: true,
  title: true,
  description: true,
  leavesOut: true,
  source: true,
  node: true,
  config: true,
  nodes: true,
  clients: true,
  operations: true,
  workload: true,
  latency: true,
  fifo: true,
  network: true,
  faultDuration: true,
  survives: true,
  limits: true,
  properties: true,
  recovers: true,
  prompt: true,
  operator: true,
  next: true,
  settings: true,
  measures: true,
  sometimes: true,
  mutants: true,
  counterexamples: true,
  outside: true,
};
const node: FieldSet<NodeDefinition<object, Body, Body, unknown>> = {
  name: true,
  durable: true,
  init: true,
  start: true,
  on: true,
  replies: true,
  timers: true,
  receive: true,
  wake: true,
  disk: true,
  operator: true,
  view: true,
  describe: true,
};
const nodes: FieldSet<NodeCounts> = {
  default: true,
  min: true,
  max: true,
  step: true,
  fewest: true,
  description: true,
};
const limits: FieldSet<NonNullable<Definition["limits"]>> = { down: true, offset: true, drift: true, delay: true };
const recovers: FieldSet<NonNullable<Definition["recovers"]>> = {
  within: true,
  core: true,
  always: true,
  settled: true,
};
const latency: FieldSet<NonNullable<Definition["latency"]>> = { calm: true, drawn: true, clients: true };
const prompt: FieldSet<Promptness> = { answers: true, settles: true };
const property = {
  id: true,
  formerly: true,
  kind: true,
  description: true,
  watch: true,
  formerWording: true,
  judge: true,
};
const mutant: FieldSet<Mutant<object, Body, Body, unknown>> = {
  id: true,
  description: true,
  seen: true,
  config: true,
  node: true,
};
const action: FieldSet<OperatorAction> = { command: true, draw: true };
const workload: FieldSet<Workload> = {
  clients: true,
  timeout: true,
  retry: true,
  servers: true,
  next: true,
  complete: true,
  refused: true,
  serves: true,
};

const renamed: Readonly<Record<string, string>> = {
  says: "description",
  chaos: "faultDuration",
  harm: "counterexamples",
};

/**
 * Finds unknown fields in a definition, which may not be type-checked. A typo would otherwise silently disable a check.
 *
 * @returns An error message, or undefined.
 */
export function findUnknownFieldProblem(definition: Definition): string | undefined {
  const { config, mutants = [] } = definition;
  const sections: readonly (readonly [name: string, value: object | undefined, knownFields: object])[] = [
    ["the system", definition, system],
    ["`node`", definition.node, node],
    ["`next`", definition.next, node],
    ["`nodes`", definition.nodes, nodes],
    ["`limits`", definition.limits, limits],
    ["`recovers`", definition.recovers, recovers],
    ["`latency`", definition.latency, latency],
    ["`prompt`", definition.prompt, prompt],
    ["`workload`", definition.workload({ ...definition, nodes: definition.nodes.default }), workload],
    ...definition.properties.map((part) => [`property "${part.id}"`, part, property] as const),
    ...mutants.map((part) => [`mutant "${part.id}"`, part, mutant] as const),
    ...mutants.map(
      (part) => [`\`config\` in mutant "${part.id}"`, part.config ?? {}, Object(config ?? {}) as object] as const,
    ),
    ...(definition.operator ?? []).map((part) => [`operator "${part.command}"`, part, action] as const),
  ];
  for (const [section, part = {}, known] of sections) {
    const unknownField = Object.keys(part).find((name) => !(name in known));
    if (unknownField === undefined) continue;
    const current = renamed[unknownField];
    if (current !== undefined && current in known)
      return `${section} ${findRenamedField(part, { [unknownField]: current })!}.`;
    return `\`${unknownField}\` isn't a known field of ${section}. Known fields: ${Object.keys(known).join(", ") || "none"}.`;
  }
  return undefined;
}
