import { runSystem } from "@fieldbook/engine";
import type { Observed, Property } from "@fieldbook/engine";
import { describe, expect, it } from "vitest";
import { correctSystem, raft } from "./raft.ts";
import type { Entry } from "./raft-log.ts";
import {
  electionSafety,
  hasConverged,
  leaderAppendOnly,
  leaderCompleteness,
  logMatching,
  stateMachineSafety,
} from "./raft-properties.ts";
import type { RaftState } from "./raft-state.ts";
import { raftSystem } from "./raft-bugs.ts";
import { noOp, write } from "./server.fixture.ts";

type Server = Observed<RaftState>;

/** Builds an observed server state. */
function server(name: string, change: Partial<RaftState>, term = 0, entries: Entry[] = []): Server {
  const state = raft.init({ ...correctSystem.config, spares: 0 }, name, ["n1", "n2", "n3"]);
  state.ballot.term = term;
  state.log.entries.push(...entries);
  return { name, up: true, state: Object.assign(state, change) };
}

/** Returns the property's verdict after observing these server states in order. Other servers keep their last state. */
function observe(property: Property<RaftState>, states: readonly Server[]): string | undefined {
  if (!("watch" in property)) throw new Error(`${property.id} has no watch function`);
  const watch = property.watch();
  const latest = new Map<string, Server>();
  for (const [time, observed] of states.entries()) {
    latest.set(observed.name, observed);
    const message = watch(observed, [...latest.values()], time);
    if (message !== undefined) return typeof message === "string" ? message : message.message;
  }
  return undefined;
}

const leader = { role: "leader" } as const;
const committed = (index: number): Partial<RaftState> => ({ commitIndex: index });
const applied = (index: number, value: number): Partial<RaftState> => ({
  commitIndex: index,
  lastApplied: index,
  machine: { store: new Map([[0, value]]), sessions: new Map() },
});

describe("the safety properties in figure 3", () => {
  it.each<[Property<RaftState>, readonly Server[], string]>([
    [electionSafety, [server("n1", leader, 3), server("n2", leader, 3)], "n1 and n2 are both leaders in term 3."],
    [
      leaderAppendOnly,
      [server("n1", leader, 1, [noOp(1), noOp(1)]), server("n1", leader, 1, [noOp(1)])],
      "n1 is the leader in term 1, but its log shrank to 1.",
    ],
    [
      logMatching,
      [server("n1", {}, 2, [noOp(1), noOp(2)]), server("n2", {}, 2, [write(1, 7), noOp(2)])],
      "Entry 1 is the no-op of term 1 in n1, but c1's “write key 0: 7” of term 1 in n2.",
    ],
    [
      leaderCompleteness,
      [server("n1", committed(1), 1, [noOp(1)]), server("n2", leader, 2, [noOp(2)])],
      "n2 is the leader in term 2 but is missing the no-op of term 1, which was committed at index 1.",
    ],
    [
      stateMachineSafety,
      [server("n1", committed(1), 1, [noOp(1)]), server("n2", committed(1), 2, [noOp(2)])],
      "n2 commits the no-op of term 2 as entry 1, where the no-op of term 1 was committed.",
    ],
    [
      stateMachineSafety,
      [server("n1", applied(1, 8), 1, [write(1, 7)])],
      "After entry 1, n1 has key 0: 8 instead of 7.",
    ],
    [stateMachineSafety, [server("n1", committed(2), 1, [noOp(1)])], "n1 has committed up to 2, its log ends at 1."],
  ])("%o can fail", (property, states, message) => {
    expect(observe(property, states)).toBe(message);
  });

  it("detect an entry that follows the wrong predecessor after a snapshot", () => {
    const { state } = server("n1", {}, 3, [noOp(1), noOp(3)]);
    const { log } = state;
    const installed = { snapshot: { ...log.snapshot, index: 1, term: 2 }, entries: log.entries.slice(1) };
    const withSnapshot: Server = { name: "n1", up: true, state: { ...state, log: installed } };
    expect(observe(logMatching, [{ name: "n1", up: true, state }, withSnapshot])).toBe(
      "Entry 2 of term 3 follows one of term 1 in n1, but one of term 2 in n1.",
    );
  });

  it("ignore removed servers when checking convergence", () => {
    const done = { ...leader, lastApplied: 1, members: ["n1", "n2"] };
    const first = server("n1", done, 2, [noOp(2)]);
    expect(hasConverged([first, server("n2", { lastApplied: 1 }, 2), server("n3", {}, 9)])).toBe(true);
    expect(hasConverged([first, server("n2", {}, 2), server("n3", {}, 9)])).toBe(false);
    expect(hasConverged([server("n1", {}), server("n2", {})])).toBe(false);
    // A removed leader still has to step down.
    expect(hasConverged([server("n1", { ...done, members: ["n2"] }, 2, [noOp(2)])])).toBe(false);
  });
});

describe("raft without faults", () => {
  it("responds to every operation", () => {
    const { run, verdict } = runSystem(raftSystem, { seed: 1, faults: "calm" });
    expect(verdict).toBe("holds");
    expect(run.history.filter(({ calledAt, outcome }) => calledAt > 200_000 && outcome === "open")).toEqual([]);
  });
});
