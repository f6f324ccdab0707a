import type { Fault } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { listOutputs, runScript } from "../script.fixture.ts";
import type { ScriptRun, Script, Step } from "../script.fixture.ts";
import { injectBug } from "../shared/known-bug.ts";
import { chainReplicationBugs } from "./chain-replication-bugs.ts";
import { chainReplication, correctSystem } from "./chain-replication.ts";
import type { ChainRequest, ChainState } from "./chain-replication.ts";

/** Runs the correct node, or the mutant with this ID. */
function run(script: Script<ChainRequest>, bugId?: string): ScriptRun<ChainState> {
  const overrides = chainReplicationBugs.find(({ id }) => id === bugId)?.overrides;
  const node = overrides === undefined ? chainReplication : injectBug(chainReplication, overrides);
  return runScript(node, correctSystem.config, { nodes: 4, ...script });
}

const write = (at: number, node: number, value: number): Step<ChainRequest> => [
  at,
  node,
  { type: "write", key: 0, value },
];
const read = (at: number, node: number): Step<ChainRequest> => [at, node, { type: "read", key: 0 }];
const crash = (node: string, from: number, until: number): Fault => ({
  kind: "crash",
  node,
  at: milliseconds(from),
  until: milliseconds(until),
});

describe("chain replication", () => {
  it("propagates an update from the head to the tail, which responds (section 2.2)", () => {
    const { nodes, history } = run({ clients: [[write(100, 2, 7), read(200, 4)]] });
    expect(listOutputs({ history })).toEqual([null, 7]);
    // Client to head, two links, tail to client: four times 5 ms.
    expect(history[0]!.returnedAt - history[0]!.calledAt).toBe(milliseconds(20));
    expect(nodes.slice(1).map(({ state }) => [state.replica.value, state.replica.sent.length])).toEqual([
      [7, 0],
      [7, 0],
      [7, 0],
    ]);
  });

  it("only accepts updates at the head and queries at the tail", () => {
    const { history } = run({ clients: [[write(100, 3, 7), read(200, 2), read(300, 3)]] });
    expect(history.map(({ outcome }) => outcome)).toEqual(["fail", "fail", "fail"]);
  });

  it("replaces a failed head with its successor (section 3.1)", () => {
    const { nodes, history } = run({ clients: [[write(500, 3, 7), read(700, 4)]], faults: [crash("n2", 50, 950)] });
    expect(nodes[0]!.state.chain).toEqual({ number: 2, servers: ["n3", "n4"] });
    expect(listOutputs({ history })).toEqual([null, 7]);
  });

  it("replaces a failed tail with its predecessor, which has all its updates (section 3.2)", () => {
    const { nodes, history } = run({
      clients: [[write(100, 2, 7), read(500, 3)]],
      faults: [crash("n4", 200, 950)],
    });
    expect(nodes[0]!.state.chain.servers).toEqual(["n2", "n3"]);
    expect(listOutputs({ history })).toEqual([null, 7]);
  });

  it("resends unacknowledged updates to a new successor (section 3.3)", () => {
    // n3 crashes before it can forward the update.
    const script = { clients: [[write(100, 2, 7)], [read(600, 4)]], faults: [crash("n3", 102, 950)] };
    expect(listOutputs(run(script))).toEqual([null, 7]);
    expect(run(script, "nothing-sent-again").history.map(({ outcome }) => outcome)).toEqual(["open", "ok"]);
  });

  it("stops a partitioned tail from serving reads once its lease expires", () => {
    const isolation: Fault = {
      kind: "isolation",
      at: milliseconds(50),
      until: milliseconds(900),
      node: "n4",
    };
    const script = { clients: [[write(400, 2, 7)], [read(600, 4)]], faults: [isolation] };
    expect(run(script).history.find(({ f }) => f === "read")?.outcome).toBe("fail");
    const stale = run(script, "no-lease").history;
    expect(stale.map(({ f, outcome, output }) => [f, outcome, output])).toEqual([
      ["write", "ok", null],
      ["read", "ok", null],
    ]);
  });
});
