import type { Fault } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { checkFinishedRun, createFakeNodes, listOutputs, runScript, checkInvariant } from "../script.fixture.ts";
import type { ScriptRun, Script, Step } from "../script.fixture.ts";
import {
  computeBalance,
  correctSystem,
  inDoubt,
  noOverdraft,
  responseMatchesDecision,
  twoPhaseCommit,
} from "./two-phase-commit.ts";
import type { TransferRequest } from "./transfer-clients.ts";
import type { TwoPhaseCommitState } from "./two-phase-commit.ts";

type State = TwoPhaseCommitState;

const transfer = (at: number, amount: number): Step<TransferRequest> => [
  at,
  1,
  { type: "transfer", from: 0, to: 1, amount },
];

const run = (script: Script<TransferRequest>): ScriptRun<State> =>
  runScript(twoPhaseCommit, correctSystem.config, script);

const crash = (node: string, from: number, until: number): Fault => ({
  kind: "crash",
  node,
  at: milliseconds(from),
  until: milliseconds(until),
});

const listBalances = ({ nodes }: ScriptRun<State>): readonly number[] =>
  nodes.slice(1).map(({ state }) => computeBalance(state));

describe("two-phase commit", () => {
  it("commits when all participants vote yes", () => {
    const result = run({ clients: [[transfer(0, 4)]] });
    expect(listOutputs(result)).toEqual(["commit"]);
    expect(listBalances(result)).toEqual([6, 14]);
  });

  it("aborts when one votes no", () => {
    const result = run({ clients: [[transfer(0, 11)]] });
    expect(listOutputs(result)).toEqual(["abort"]);
    expect(listBalances(result)).toEqual([10, 10]);
  });

  it("aborts when a vote times out", () => {
    const result = run({ clients: [[transfer(0, 4)]], faults: [crash("n3", 0, 500)] });
    expect(listOutputs(result)).toEqual(["abort"]);
    expect(listBalances(result)).toEqual([10, 10]);
  });

  it("blocks an in-doubt participant while the coordinator is down", () => {
    // The votes arrive at 15 ms. The coordinator crashes before then and restarts at 600 ms.
    const script = { clients: [[transfer(0, 4)]], faults: [crash("n1", 12, 600)] };
    const before = run({ ...script, until: 590 });
    expect(before.nodes.slice(1).map(({ state }) => inDoubt(state))).toEqual([["c1/0"], ["c1/0"]]);
    const after = run(script);
    expect(after.nodes.slice(1).map(({ state }) => state.outcomes.get("c1/0"))).toEqual(["abort", "abort"]);
  });

  it("recovers a commit decision from its log after a crash", () => {
    const faults: readonly Fault[] = [
      { kind: "one-way-partition", at: milliseconds(12), until: milliseconds(100), from: ["n1"], to: ["n2", "n3"] },
      crash("n1", 20, 200),
    ];
    const result = run({ clients: [[transfer(0, 4)]], faults });
    expect(listBalances(result)).toEqual([6, 14]);
    const forgetful = runScript(
      { ...twoPhaseCommit, durable: ["begun", "prepared", "outcomes"] },
      correctSystem.config,
      {
        clients: [[transfer(0, 4)]],
        faults,
      },
    );
    expect(listBalances(forgetful)).toEqual([10, 10]);
    expect(checkFinishedRun(responseMatchesDecision, forgetful)).toBe(
      "The client of c1/0 was told commit, and the coordinator has no commit of it in its log.",
    );
  });

  it("doesn't spend in-doubt funds", () => {
    const faults = [crash("n1", 12, 30)];
    const result = run({ clients: [[transfer(0, 6)], [transfer(20, 6), transfer(40, 6)]], faults });
    expect(Math.min(...listBalances(result))).toBeGreaterThanOrEqual(0);
    expect(checkFinishedRun(responseMatchesDecision, result)).toBe("");
  });
});

describe("the two-phase commit properties detect", () => {
  const base = run({ clients: [] }).nodes[0]!.state;
  const withOutcomes = (outcomes: readonly (readonly [string, "commit" | "abort"])[]): Partial<State> => ({
    outcomes: new Map(outcomes),
  });

  it("an overdrawn account", () => {
    const overdrawn = { prepared: new Map([["t", -11]]), ...withOutcomes([["t", "commit"]]) };
    expect(checkInvariant(noOverdraft, createFakeNodes(base, overdrawn))).toBe("n1's balance is -1.");
  });
});
