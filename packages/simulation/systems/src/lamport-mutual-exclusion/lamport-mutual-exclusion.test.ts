import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { correctSystem, lamportMutualExclusion } from "./lamport-mutual-exclusion.ts";
import type { EnterRequest, MutualExclusionState } from "./lamport-mutual-exclusion.ts";
import { listOutputs, runScript } from "../script.fixture.ts";
import type { Script, ScriptRun, Step } from "../script.fixture.ts";

type State = MutualExclusionState;

const enter = (at: number, node: number): Step<EnterRequest> => [at, node, { type: "enter" }];

const { config } = correctSystem;
const run = (script: Script<EnterRequest>): ScriptRun<State> => runScript(lamportMutualExclusion, config, script);

const twoClients: Script<EnterRequest> = { clients: [[enter(0, 1)], [enter(1, 2)]] };

describe("Lamport's mutual exclusion (1978)", () => {
  it("breaks timestamp ties by process: the relation “⇒”", () => {
    const { history, marks } = run(twoClients);
    expect(marks.get("two requests had the same timestamp")?.times).toBeGreaterThan(0);
    expect(history.map(({ output }) => output)).toEqual([1, 2]);
    expect(history[1]!.returnedAt).toBeGreaterThan(history[0]!.returnedAt + config.hold);
  });

  it("grants requests in the order they were made: condition II", () => {
    // The history lists them in invocation order: n2, n3, n1.
    expect(listOutputs(run({ clients: [[enter(30, 1)], [enter(0, 2)], [enter(15, 3)]] }))).toEqual([1, 2, 3]);
  });

  it("only enters after a later message from every other process: rule 5 (ii)", () => {
    const isolation = { kind: "isolation", node: "n3", at: 0, until: milliseconds(200) } as const;
    const { history } = run({ clients: [[enter(0, 1)]], faults: [isolation] });
    expect(history[0]!.outcome).toBe("ok");
    expect(history[0]!.returnedAt).toBeGreaterThan(milliseconds(200));
  });

  it("treats a crash in the critical section as a long pause", () => {
    const crash = { kind: "crash", node: "n1", at: milliseconds(15), until: milliseconds(150) } as const;
    const { history } = run({ clients: [[enter(0, 1)], [enter(30, 2)]], faults: [crash] });
    expect(history.map(({ output }) => output)).toEqual([1, 2]);
    expect(history[1]!.returnedAt).toBeGreaterThan(milliseconds(150));
  });

  it("ends with empty queues and every message acknowledged", () => {
    for (const { state } of run(twoClients).nodes) {
      expect(state.process.queue).toEqual([]);
      expect([...state.process.links.values()].flatMap(({ unheard }) => unheard)).toEqual([]);
    }
  });

  it("advances each clock past incoming timestamps: IR2", () => {
    const clocks = run(twoClients).nodes.map(({ state }) => state.process.clock);
    expect(Math.min(...clocks)).toBeGreaterThan(4);
  });
});
