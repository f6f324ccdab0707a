import { resolveAliases } from "@fieldbook/kernel/internal";
import type { Aliased } from "@fieldbook/kernel/internal";
import type { Microseconds } from "@fieldbook/kernel";
import type { Body } from "../network/message.ts";
import type { Scene } from "../plans/scene.ts";
import type { FinishedRun, Mutant, NodeCounts, Property, PropertyResult, SystemDefinition } from "./system.ts";

type Described<Shape extends { readonly says: string }> = Aliased<Shape, "says", "description">;

type FinalCheck<State> = Extract<Property<State>, { judge: unknown }>;

/** A property as its author writes it: with a `description`, and with a `message` in each result. */
export type PropertyInput<State> = Described<
  | Exclude<Property<State>, { judge: unknown }>
  | (Omit<FinalCheck<State>, "judge"> & {
      judge(outcome: FinishedRun<State>, explain: boolean): Aliased<PropertyResult, "says", "message">;
    })
>;

/** A system as its author writes it. The older names in `SystemDefinition` work too. */
export interface SystemInput<State extends object, Requests extends Body, Replies extends Body, Config> extends Omit<
  SystemDefinition<State, Requests, Replies, Config>,
  "says" | "nodes" | "properties" | "mutants"
> {
  /** The system in one sentence. Default: its title. */
  readonly description?: string;
  /** The older name for `description`. */
  readonly says?: string;
  readonly nodes: NodeCounts & { readonly description?: string };
  readonly properties: readonly PropertyInput<NoInfer<State>>[];
  /** Known bugs. Default: none. */
  readonly mutants?: readonly Described<Mutant<State, Requests, Replies, Config>>[];
  /** How long faults are injected for. Default: 1 s. */
  readonly faultDuration?: Microseconds;
  /** Scripted runs that cause a violation, keyed by mutant ID, for bugs that random faults rarely trigger. */
  readonly counterexamples?: Readonly<Record<string, Scene>>;
}

const described = { description: "says" };
const resultAliases = { message: "says" };
export const systemAliases = { ...described, faultDuration: "chaos", counterexamples: "harm" };

/** Defines a property outside a system, so that several systems or workloads can share it. */
export function defineProperty<State>(input: PropertyInput<State>): Property<State> {
  const property = resolveAliases(input, described) as Property<State>;
  if (!("judge" in property)) return property;
  return {
    ...property,
    judge: (outcome, explain) => resolveAliases(property.judge(outcome, explain), resultAliases) as PropertyResult,
  };
}

/** Resolves a system's aliases. The input may not be type-checked, so a missing field is left for validation. */
export function toSystemDefinition<State extends object, Requests extends Body, Replies extends Body, Config>(
  input: Partial<SystemInput<State, Requests, Replies, Config>>,
): SystemDefinition<State, Requests, Replies, Config> {
  const system = {
    says: input.title,
    ...input,
    nodes: resolveAliases(input.nodes, described),
    properties: input.properties?.map((property) => defineProperty<State>(property)),
    mutants: input.mutants?.map((mutant) => resolveAliases(mutant, described)),
  };
  return resolveAliases(system, systemAliases) as SystemDefinition<State, Requests, Replies, Config>;
}
