import type { Fault } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { injectBug } from "../shared/known-bug.ts";
import { listOutputs, runScript } from "../script.fixture.ts";
import type { ScriptRun, Script, Step } from "../script.fixture.ts";
import { singleDecreePaxosBugs } from "./single-decree-paxos-bugs.ts";
import { defaultConfig, getMinAcceptable, singleDecreePaxos } from "./single-decree-paxos.ts";
import type { PaxosState, ProposeRequest } from "./single-decree-paxos.ts";

const propose = (at: number, node: number, value: number): Step<ProposeRequest> => [
  at,
  node,
  { type: "propose", value },
];

const run = (script: Script<ProposeRequest>, mutant?: string): ScriptRun<PaxosState> => {
  const { overrides = () => ({}) } = singleDecreePaxosBugs.find(({ id }) => id === mutant) ?? {};
  return runScript(injectBug(singleDecreePaxos, overrides), defaultConfig, script);
};

const isolated = (node: string, from: number, until: number): Fault => ({
  kind: "isolation",
  node,
  at: milliseconds(from),
  until: milliseconds(until),
});

describe("single-decree Paxos (“Paxos Made Simple”, section 2)", () => {
  it("chooses a value when only one is proposed: the requirement that leads to P1", () => {
    const { history, nodes } = run({ clients: [[propose(0, 1, 7)]] });
    expect(listOutputs({ history })).toEqual([7]);
    // One round trip per phase, plus the client's.
    expect(history[0]!.returnedAt).toBe(milliseconds(30));
    expect(nodes.map(({ state }) => state.accepted?.value)).toEqual([7, 7, 7]);
  });

  it("gives every later proposal the chosen value: P2b", () => {
    const { history, nodes } = run({ clients: [[propose(0, 1, 7), propose(50, 2, 8), propose(100, 3, 9)]] });
    expect(listOutputs({ history })).toEqual([7, 7, 7]);
    expect(nodes.map(({ state }) => state.accepted?.number)).toEqual([11, 11, 11]);
  });

  it("adopts the highest-numbered value reported in the promises: phase 2 (a)", () => {
    // Only n1 accepts its value, and n2 and n3 choose 8. After healing, n1 learns of 8, whose number is higher than
    // 7's.
    const script = { clients: [[propose(0, 1, 7)], [propose(20, 2, 8)]], faults: [isolated("n1", 16, 300)] };
    expect(listOutputs(run(script))).toEqual([8, 8]);
    expect(listOutputs(run(script, "adopts-first-promise"))).toEqual([7, 8]);
  });

  it("ignores a proposal numbered below the acceptor's promise: phase 2 (b)", () => {
    // n3 promises n2's higher number while n1's proposal is in flight.
    const script = { clients: [[propose(0, 1, 7)], [propose(7, 2, 8)]], slow: [["n1", "n2", 12] as const] };
    expect(listOutputs(run(script))).toEqual([8, 8]);
    expect(listOutputs(run(script, "accepts-below-promise"))).toEqual([7, 8]);
  });

  it("keeps promises and acceptances across a crash: section 2.5, stable storage", () => {
    const crashes = ["n1", "n2", "n3"].map((node): Fault => ({
      kind: "crash",
      node,
      at: milliseconds(100),
      until: milliseconds(120),
    }));
    const script = { clients: [[propose(0, 1, 7), propose(150, 3, 9)]], faults: crashes };
    expect(listOutputs(run(script))).toEqual([7, 7]);
    const forgetful = runScript({ ...singleDecreePaxos, durable: [] }, defaultConfig, script);
    expect(listOutputs(forgetful)).toEqual([7, 9]);
  });

  it("chooses nothing without a majority and resumes once it has one", () => {
    const faults = [isolated("n1", 0, 300)];
    const { history } = run({ clients: [[propose(0, 1, 7)]], faults });
    expect(history[0]!.outcome).toBe("ok");
    expect(history[0]!.returnedAt).toBeGreaterThan(milliseconds(300));
  });

  it("gives each proposer distinct proposal numbers: section 2.5", () => {
    const { nodes } = run({ clients: [[propose(0, 1, 7)], [propose(0, 2, 8)], [propose(0, 3, 9)]], until: 5 });
    expect(nodes.map(({ state }) => getMinAcceptable(state) % 3)).toEqual([0, 1, 2]);
  });
});
