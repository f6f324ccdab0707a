import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { checkFinishedRun, listOutputs, runScript, withState } from "../script.fixture.ts";
import type { Script, ScriptRun, Step } from "../script.fixture.ts";
import { chandyLamportSnapshot, correctSystem, moneyIsConserved } from "./chandy-lamport-snapshot.ts";
import type { BankRequest, SnapshotState } from "./snapshot-state.ts";

const transfer = (at: number, from: number, to: number, amount: number): Step<BankRequest> => [
  at,
  from,
  { type: "transfer", to: `n${to}`, amount },
];
const snapshot = (at: number, node: number): Step<BankRequest> => [at, node, { type: "snapshot" }];

/** The fixture omits each transfer's recipient and amount. */
function run(script: Script<BankRequest>): ScriptRun<SnapshotState> {
  const result = runScript(chandyLamportSnapshot, correctSystem.config, script);
  const history = result.history.map((operation) => {
    const body = script.clients[operation.client]![operation.k]![2];
    return body.type === "transfer" ? { ...operation, input: [body.to, body.amount] } : operation;
  });
  return { ...result, history };
}

/** n1 sends 30 to n2, and n2 starts a snapshot while the money is in transit. */
const inTransit: Script<BankRequest> = { clients: [[transfer(0, 1, 2, 30)], [snapshot(2, 2)]] };

describe("Chandy-Lamport snapshots (1985)", () => {
  it("record three balances and empty channels when there are no transfers", () => {
    expect(listOutputs(run({ clients: [[snapshot(0, 1)]] }))).toEqual([[300, 0]]);
  });

  it("record messages that arrive between the local snapshot and the marker as channel state", () => {
    expect(listOutputs(run(inTransit))[1]).toEqual([270, 30]);
  });

  it("don't record messages that arrive after a channel's marker", () => {
    // n2 sends money after its marker. It reaches n1, which is still waiting for n3's marker.
    const transferAfterMarker: Script<BankRequest> = {
      clients: [[snapshot(0, 1)], [transfer(12, 2, 1, 40)]],
      slow: [["n3", "n1", 60]],
    };
    expect(listOutputs(run(transferAfterMarker))[0]).toEqual([300, 0]);
  });

  it("send the marker before any further message", () => {
    const transferAfterSnapshot: Script<BankRequest> = { clients: [[snapshot(0, 1)], [transfer(2, 1, 2, 25)]] };
    expect(listOutputs(run(transferAfterSnapshot))[0]).toEqual([300, 0]);
  });

  it("are all consistent when several run concurrently", () => {
    const { history, marks } = run({
      clients: [[snapshot(0, 1)], [snapshot(2, 2)], [transfer(1, 3, 1, 10), transfer(20, 1, 2, 60)]],
    });
    expect(marks.get("two snapshots were under way at once")?.times).toBeGreaterThan(0);
    for (const { f, output } of history) {
      if (f === "snapshot") expect((output as number[]).reduce((sum, part) => sum + part)).toBe(300);
    }
  });

  it("wait for a crashed process to restart, without losing money", () => {
    const crash = { kind: "crash", node: "n3", at: milliseconds(1), until: milliseconds(120) } as const;
    const { history, nodes } = run({ ...inTransit, faults: [crash] });
    expect(history[1]!.output).toEqual([270, 30]);
    expect(history[1]!.returnedAt).toBeGreaterThan(milliseconds(120));
    expect(nodes.map(({ state }) => state.process.balance)).toEqual([70, 130, 100]);
  });

  it("aren't affected by a transfer that exceeds the balance", () => {
    const { history, nodes } = run({ clients: [[transfer(0, 1, 2, 101)]] });
    expect(history[0]!.outcome).toBe("fail");
    expect(nodes.map(({ state }) => state.process.balance)).toEqual([100, 100, 100]);
  });
});

describe("the snapshot properties detect", () => {
  const outcome = run(inTransit);
  const { process } = outcome.nodes[0]!.state;

  it("lost money", () => {
    expect(checkFinishedRun(moneyIsConserved, outcome)).toBe("");
    const missingMoney = withState(outcome, 0, { process: { ...process, balance: 69 } });
    expect(checkFinishedRun(moneyIsConserved, missingMoney)).toBe("The accounts hold 299 of 300.");
  });
});
