import type { Property } from "@fieldbook/engine";
import { AcceptanceTracker } from "../single-decree-paxos/acceptances.ts";
import type { Command, State, Proposal } from "./multi-paxos-state.ts";

export const majority = ({ nodes }: { readonly nodes: readonly unknown[] }): number => Math.floor(nodes.length / 2) + 1;

const describeCommand = (command: Command): string =>
  command === null ? "a no-op" : `${command.src}'s request ${command.body.msg_id}`;

export const chosenIsStable: Property<State> = {
  id: "chosen-stays",
  kind: "step",
  description: "Once a command is chosen for a slot, every proposal of a higher ballot for that slot has that command.",
  watch() {
    const slots = new Map<number, AcceptanceTracker>();
    const checkedProposals = new Map<string, Map<number, Proposal>>();
    return ({ name, state }, nodes) => {
      const last = checkedProposals.get(name) ?? new Map<number, Proposal>();
      checkedProposals.set(name, last);
      for (const [slot, proposal] of state.accepted) {
        if (last.get(slot) === proposal) continue;
        last.set(slot, proposal);
        const acceptances = slots.get(slot) ?? new AcceptanceTracker();
        slots.set(slot, acceptances);
        const command = describeCommand(proposal.command);
        const violation = acceptances.record(name, proposal.ballot, command, majority({ nodes }));
        if (violation !== undefined) return `Slot ${slot}: ${violation}`;
      }
      return undefined;
    };
  },
};

export const oneDecisionPerSlot: Property<State> = {
  id: "one-decision-a-slot",
  kind: "step",
  description: "No two replicas decide different commands for a slot (invariant R1).",
  watch() {
    const decisions = new Map<number, { readonly node: string; readonly command: string }>();
    const counts = new Map<string, number>();
    return ({ name, state: { decided } }) => {
      if (counts.get(name) === decided.size) return undefined;
      counts.set(name, decided.size);
      for (const [slot, value] of decided) {
        const command = describeCommand(value);
        const first = decisions.get(slot) ?? { node: name, command };
        decisions.set(slot, first);
        if (first.command === command) continue;
        return `Slot ${slot} is ${first.command} at ${first.node} and ${command} at ${name}.`;
      }
      return undefined;
    };
  },
};

export const sameState: Property<State> = {
  id: "same-slot-same-state",
  kind: "step",
  description: "All replicas that have executed the commands up to a slot are in the same state (invariant R3).",
  watch() {
    const states = new Map<number, { readonly node: string; readonly contents: string }>();
    const performed = new Map<string, number>();
    return ({ name, state }) => {
      if (performed.get(name) === state.performed) return undefined;
      performed.set(name, state.performed);
      const sorted = [...state.store].toSorted(([a], [b]) => a - b);
      const contents = sorted.map(([key, { value }]) => `${key}: ${value}`).join(", ") || "nothing";
      const first = states.get(state.performed) ?? { node: name, contents };
      states.set(state.performed, first);
      if (first.contents === contents) return undefined;
      return `After slot ${state.performed} ${first.node} holds ${first.contents} and ${name} holds ${contents}.`;
    };
  },
};
