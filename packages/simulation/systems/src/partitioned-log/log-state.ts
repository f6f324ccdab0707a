import type { ApplicationState } from "./application.ts";
import type { ControllerState } from "./controller.ts";
import type { BrokerState, Replica } from "./replica.ts";

/** A node's state depends on its role. */
export type LogState = ControllerState | BrokerState | ApplicationState;

type Role = LogState["role"];
type StateOf<R extends Role> = Extract<LogState, { readonly role: R }>;

const hasRole = <R extends Role>(role: R, state: LogState): state is StateOf<R> => state.role === role;

/** Restricts a handler to one role. Other nodes ignore the event. */
export const forRole =
  <R extends Role, Rest extends readonly unknown[]>(role: R, handle: (state: StateOf<R>, ...rest: Rest) => void) =>
  (state: LogState, ...rest: Rest): void => {
    if (hasRole(role, state)) handle(state, ...rest);
  };

interface NamedNode {
  readonly name: string;
  readonly state: LogState;
}

/** The controller's state. */
export function getController(nodes: readonly NamedNode[]): ControllerState {
  for (const { state } of nodes) if (state.role === "controller") return state;
  throw new RangeError("There is no controller.");
}

/** Returns a broker's replica of a partition, or undefined for other nodes. */
export function findReplica(nodes: readonly NamedNode[], broker: string, partition: number): Replica | undefined {
  const state = nodes.find(({ name }) => name === broker)?.state;
  return state?.role === "broker" ? state.replicas.get(partition) : undefined;
}
