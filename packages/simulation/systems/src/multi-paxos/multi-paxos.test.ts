import type { Fault } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import type { KeyValueRequest } from "../shared/key-value-clients.ts";
import { listOutputs, runScript } from "../script.fixture.ts";
import type { ScriptRun, Script, Step } from "../script.fixture.ts";
import { injectBug } from "../shared/known-bug.ts";
import { multiPaxosBugs } from "./multi-paxos-bugs.ts";
import type { State } from "./multi-paxos-state.ts";
import { correctSystem, multiPaxos } from "./multi-paxos.ts";

const read = (at: number, node: number): Step<KeyValueRequest> => [at, node, { type: "read", key: 0 }];
const write = (at: number, node: number, value: number): Step<KeyValueRequest> => [
  at,
  node,
  { type: "write", key: 0, value },
];

const run = (script: Script<KeyValueRequest>, bugId?: string): ScriptRun<State> => {
  const overrides = multiPaxosBugs.find(({ id }) => id === bugId)?.overrides;
  return runScript(
    overrides === undefined ? multiPaxos : injectBug(multiPaxos, overrides),
    correctSystem.config,
    script,
  );
};

/** The first leader in a fault-free run: the server whose timer fires first. */
const findLeader = ({ nodes }: ScriptRun<State>): number =>
  nodes.findIndex(({ state }) => state.leading?.active === true) + 1;
const leader = findLeader(run({ clients: [] }));
const [second, third] = [1, 2, 3].filter((node) => node !== leader) as [number, number];

const isolated = (node: number, from: number, until: number): Fault => ({
  kind: "isolation",
  node: `n${node}`,
  at: milliseconds(from),
  until: milliseconds(until),
});

describe("Multi-Paxos (“Paxos Made Simple”, section 3; “Paxos Made Moderately Complex”)", () => {
  it("elects one leader, then only runs phase 2 for each command", () => {
    const { history, nodes } = run({ clients: [[write(300, leader, 1), read(350, leader)]] });
    expect(listOutputs({ history })).toEqual([null, 1]);
    expect(nodes.filter(({ state }) => state.leading !== null)).toHaveLength(1);
    // The client's own round trip and one between the leader and a majority.
    expect(history[0]!.returnedAt - history[0]!.calledAt).toBe(milliseconds(20));
  });

  it("executes every command on every replica in slot order", () => {
    const { nodes } = run({
      clients: [
        [write(300, 1, 1), write(350, 2, 2)],
        [write(301, 3, 3), read(400, 1)],
      ],
    });
    expect(nodes.map(({ state }) => state.performed)).toEqual([4, 4, 4]);
    expect(new Set(nodes.map(({ state }) => JSON.stringify([...state.store]))).size).toBe(1);
  });

  it("fails over from a silent leader without losing decisions", () => {
    const script = {
      clients: [[write(300, leader, 1), read(800, second)]],
      faults: [isolated(leader, 400, 1_000)],
    };
    const { history, nodes } = run(script);
    expect(listOutputs({ history })).toEqual([null, 1]);
    expect(nodes[leader - 1]!.state.promised).toBeLessThan(nodes[second - 1]!.state.promised);
  });

  it("stops a deposed leader from deciding anything, even a read", () => {
    const faults = [isolated(leader, 400, 1_000)];
    const clients = [[write(300, leader, 1)], [write(800, second, 2)], [read(900, leader)]];
    const readResult = (mutant?: string): unknown =>
      run({ clients, faults, until: 1_000 }, mutant).history.find(({ f }) => f === "read")!.output;
    expect(readResult()).toBeUndefined();
    expect(readResult("leader-reads-alone")).toBe(1);
  });

  it("executes a command once even if it's decided in two slots", () => {
    const faults: readonly Fault[] = [
      { kind: "duplication", at: 0, until: milliseconds(1_000), from: ["c1"], rate: 1_000_000 },
    ];
    const runWithDuplicates = (mutant?: string): ScriptRun<State> =>
      run({ clients: [[write(300, leader, 1)]], faults }, mutant);
    expect(runWithDuplicates().nodes[leader - 1]!.state.performed).toBe(2);
    expect(runWithDuplicates().nodes[leader - 1]!.state.store.get(0)).toEqual({ value: 1, version: 1 });
    expect(runWithDuplicates("performs-twice").nodes[leader - 1]!.state.store.get(0)).toEqual({ value: 1, version: 2 });
  });

  it("catches up a replica that was down", () => {
    const faults = [isolated(third, 290, 330)];
    const { nodes, marks } = run({ clients: [[write(300, leader, 1)]], faults });
    expect(marks.has("a replica that had missed decisions asked for them")).toBe(true);
    expect(nodes[third - 1]!.state.store.get(0)?.value).toBe(1);
  });
});
