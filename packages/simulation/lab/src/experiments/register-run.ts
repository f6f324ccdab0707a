import type { Fault, NetworkModel, Plan, System } from "@fieldbook/engine";
import { constant, exponential, milliseconds, uniform } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import { registerClients } from "@fieldbook/systems";
import type { PreparedRun } from "../systems/define-system-experiment.ts";

/** The values of the parameters in `register-parameters.ts`. */
export interface RegisterValues {
  readonly nodes: number;
  readonly clients: number;
  readonly operations: number;
  readonly writes: number;
  readonly think: number;
  readonly clientLatency: number;
  readonly latencyMin: number;
  readonly latencyMean: number;
  readonly ordered: boolean;
  readonly loss?: number;
  readonly duplicates?: number;
  readonly reordered: number;
  readonly heldBack: number;
}

export interface RegisterRun extends Partial<Pick<Plan, "clocks" | "mutant">> {
  readonly config: Readonly<Record<string, number | boolean>>;
  readonly clients: Pick<Parameters<typeof registerClients>[0], "timeout" | "home" | "oneWriter" | "finalReadAt">;
  readonly network?: NetworkModel;
  readonly faults?: readonly Fault[];
  readonly until: Microseconds;
}

/** Configures a register system with the given clients, network, and scripted faults. */
export function prepareRegisterRun(system: System, values: RegisterValues, run: RegisterRun): PreparedRun {
  const { config, clients, network = buildNetwork(values), faults = [], clocks = [], mutant, until } = run;
  const { writes, think } = values;
  return {
    system: system.with({
      config,
      network,
      workload: (_defaults, size) =>
        registerClients({ ...size, ...clients, firstValue: 1, writes, maxThink: milliseconds(think) }),
    }),
    plan: {
      mutant,
      nodes: values.nodes,
      clients: values.clients,
      operations: values.operations,
      faults,
      clocks,
      calm: false,
      healedAt: until,
      recovers: false,
      core: [],
      until,
    },
  };
}

const toPartsPerMillion = (percent: number): number => Math.round(percent * 10_000);

/** Client latency is short and constant, because it would only obscure what happens between nodes. */
export function buildNetwork(values: RegisterValues): NetworkModel {
  const latency = constant(milliseconds(values.clientLatency));
  const generateNames = (prefix: string, count: number): string[] =>
    Array.from({ length: count }, (_, index) => `${prefix}${index + 1}`);
  const links = generateNames("c", values.clients).flatMap((client) =>
    generateNames("n", values.nodes).flatMap((node) => [
      { from: client, to: node, latency },
      { from: node, to: client, latency },
    ]),
  );
  return {
    links,
    latency: exponential(milliseconds(values.latencyMean), milliseconds(values.latencyMin)),
    loss: toPartsPerMillion(values.loss ?? 0),
    duplicate: toPartsPerMillion(values.duplicates ?? 0),
    ordered: values.ordered,
    reorder: toPartsPerMillion(values.reordered),
    reorderDelay: uniform(0, milliseconds(values.heldBack)),
  };
}

/** Returns an error message if the mean latency is below the minimum. */
export function validateLatency({
  latencyMin,
  latencyMean,
}: Pick<RegisterValues, "latencyMin" | "latencyMean">): string | undefined {
  if (latencyMean >= latencyMin) return undefined;
  return `The mean latency (latencyMean, ${latencyMean} ms) can't be below the minimum (latencyMin, ${latencyMin} ms).`;
}
