/** Test helpers for systems: scripted clients, fault-free runs, and property checks on handcrafted states. */
import { calmNetwork, simulate } from "@fieldbook/engine";
import type {
  Body,
  ClockError,
  Fault,
  NetworkModel,
  NodeDefinition,
  Observed,
  FinishedRun,
  Property,
  Run,
  TimedOperation,
  Workload,
} from "@fieldbook/engine";
import type { Value } from "@fieldbook/check";
import { milliseconds } from "@fieldbook/kernel";

/** One scripted request: its time in ms, its node (1 for "n1"), and its body. */
export type Step<Requests extends Body> = readonly [at: number, node: number, body: Requests];

/** Scripted client requests, and the other settings of a fault-free run. */
export interface Script<Requests extends Body> {
  readonly clients: readonly (readonly Step<Requests>[])[];
  readonly nodes?: number;
  readonly faults?: readonly Fault[];
  readonly clocks?: readonly ClockError[];
  /** In ms. */
  readonly until?: number;
  /** Per-link latencies in ms, overriding the default of 5. */
  readonly slow?: readonly (readonly [from: string, to: string, latencyMs: number])[];
}

/** A finished run with typed node states. */
export type ScriptRun<State> = Omit<Run, "nodes"> & FinishedRun<State>;

/** Runs a script against nodes, with in-order delivery and 5 ms latency. */
export function runScript<State extends object, Requests extends Body, Replies extends Body, Config>(
  node: NodeDefinition<State, Requests, Replies, Config>,
  config: Config,
  script: Script<Requests>,
): ScriptRun<State> {
  const links = (script.slow ?? []).map(([from, to, latencyMs]) => ({
    from,
    to,
    latency: { kind: "constant", value: milliseconds(latencyMs) } as const,
  }));
  const network: NetworkModel = { ...calmNetwork(milliseconds(5)), links };
  const run = simulate(
    {
      node,
      config,
      nodes: script.nodes ?? 3,
      network,
      faults: script.faults ?? [],
      clocks: script.clocks,
      workload: createScriptedWorkload<Requests, Replies>(script.clients),
      until: milliseconds(script.until ?? 1_000),
      outliveClients: true,
    },
    1,
  );
  return { ...run, nodes: run.nodes as readonly Observed<State>[] };
}

/** Builds a workload that sends each client's scripted requests in order. */
function createScriptedWorkload<Requests extends Body, Replies extends Body>(
  clients: readonly (readonly Step<Requests>[])[],
): Workload<Requests, Replies> {
  return {
    clients: clients.length,
    timeout: milliseconds(1_000),
    next(client, k) {
      const step = clients[client]?.[k];
      if (step === undefined) return undefined;
      const [at, node, body] = step;
      const input = "value" in body ? (body.value as Value) : null;
      return { f: body.type, key: node - 1, input, body, node: node - 1, think: 0, notBefore: milliseconds(at) };
    },
    complete: (_invocation, reply) => ({ outcome: "ok", output: toOutput(reply) }),
  };
}

/** Returns a response's only field, all its fields in order, or null. */
function toOutput(reply: Body): Value {
  const fields = Object.entries(reply)
    .filter(([name]) => name !== "type" && name !== "msg_id" && name !== "in_reply_to")
    .map(([, value]) => value as Value);
  return fields.length === 0 ? null : fields.length === 1 ? fields[0]! : fields;
}

export const listOutputs = ({ history }: { readonly history: readonly TimedOperation[] }): readonly unknown[] =>
  history.map(({ output }) => output);

/** Returns an invariant's verdict over a series of views. In each view, the first node has just handled an event. */
export function checkInvariant<State>(
  property: Property<State>,
  ...views: readonly (readonly Observed<State>[])[]
): string {
  if (!("watch" in property)) throw new TypeError(`${property.id} has no watch function.`);
  const watch = property.watch();
  // A node keeps its state object until it restarts.
  const state = {} as State;
  let violation = "";
  for (const [time, [first, ...others]] of views.entries()) {
    const node = { ...first!, state: Object.assign(state as object, first!.state) as State };
    const found = watch(node, [node, ...others], milliseconds(time)) ?? "";
    violation ||= typeof found === "string" ? found : found.message;
  }
  return violation;
}

/** Returns an end-of-run property's violation message, or "" if it holds. */
export function checkFinishedRun<State>(property: Property<State>, outcome: FinishedRun<State>): string {
  if (!("judge" in property)) throw new TypeError(`${property.id} has no judge function.`);
  const finding = property.judge(outcome, true);
  return finding.verdict === "violated" ? finding.message : "";
}

/** Returns a copy of the run with one node's state changed. */
export function withState<State>(
  outcome: FinishedRun<State>,
  index: number,
  change: Partial<State>,
): FinishedRun<State> {
  const nodes = outcome.nodes.map((node, position) =>
    position === index ? { name: node.name, up: node.up, state: { ...node.state, ...change } } : node,
  );
  return { ...outcome, nodes };
}

/** Builds running nodes "n1", "n2", … by applying changes to a run's first state. */
export const createFakeNodes = <State>(
  base: State,
  ...changes: readonly Partial<State>[]
): readonly Observed<State>[] =>
  changes.map((change, index) => ({ name: `n${index + 1}`, up: true, state: { ...base, ...change } }));
