import { runSystem } from "@fieldbook/engine";
import type { Fault } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { runScript } from "../script.fixture.ts";
import type { Script, ScriptRun, Step } from "../script.fixture.ts";
import { getText } from "./replicated-list.ts";
import { sequenceCrdtSystem } from "./sequence-crdt-bugs.ts";
import { correctSystem, sequenceCrdt } from "./sequence-crdt.ts";
import type { SequenceRequest, SequenceState } from "./sequence-state.ts";

const insert = (at: number, node: number, position: number, value: number): Step<SequenceRequest> => [
  at,
  node,
  { type: "insert", position, value },
];
const remove = (at: number, node: number, position: number): Step<SequenceRequest> => [
  at,
  node,
  { type: "delete", position },
];

const run = (script: Script<SequenceRequest>): ScriptRun<SequenceState> =>
  runScript(sequenceCrdt, correctSystem.config, script);

const listTexts = ({ nodes }: ScriptRun<SequenceState>): string[] => nodes.map(({ state }) => getText(state).join(" "));

/** "1 2 3" is written at n1 and fully replicated by 100 ms. */
const inserts = [insert(0, 1, 0, 1), insert(15, 1, 1, 2), insert(30, 1, 2, 3)];

describe("the replicated growable array (Roh et al. 2011, section 5)", () => {
  it("converges on concurrent insertions at one position, with the later identifier first", () => {
    const clients = [[...inserts], [insert(200, 2, 1, 8)], [insert(200, 3, 1, 9)]];
    expect(listTexts(run({ clients }))).toEqual(["1 9 8 2 3", "1 9 8 2 3", "1 9 8 2 3"]);
  });

  it("keeps an insertion after its left neighbor when the neighbor is deleted concurrently", () => {
    const clients = [[...inserts], [remove(200, 2, 1)], [insert(200, 3, 2, 9)]];
    expect(listTexts(run({ clients }))).toEqual(["1 9 3", "1 9 3", "1 9 3"]);
  });

  it("buffers an element that arrives before its left neighbor", () => {
    // n2 inserts 2 after 1, and n3 receives 2 first.
    const clients = [[insert(0, 1, 0, 1)], [insert(20, 2, 1, 2)]];
    const slow = [["n1", "n3", 60]] as const;
    expect(listTexts(run({ clients, slow, until: 36 }))).toEqual(["1 2", "1 2", ""]);
    expect(listTexts(run({ clients, slow }))).toEqual(["1 2", "1 2", "1 2"]);
  });

  it("remembers a deletion that arrives before its element", () => {
    const clients = [[insert(0, 1, 0, 1)], [remove(20, 2, 0)]];
    const slow = [["n1", "n3", 60]] as const;
    expect(listTexts(run({ clients, slow }))).toEqual(["", "", ""]);
    // Stop before n1 resends the deletion to n3.
    expect(listTexts(run({ clients, slow, until: 90 }))[2]).toBe("");
  });

  it("logs a no-op deletion, so a duplicate request deletes nothing", () => {
    const script: Script<SequenceRequest> = { clients: [[remove(0, 1, 0)], [insert(50, 1, 0, 1)]] };
    const { state } = run(script).nodes[0]!;
    expect(state.log).toMatchObject([{ kind: "delete", id: null, request: "c1:0" }, { kind: "insert" }]);
    expect(getText(state)).toEqual([1]);
    expect(runSystem(sequenceCrdtSystem, { seed: 5_553 }).message).toBe("All properties hold.");
  });

  it("ignores tombstones when counting positions", () => {
    const clients = [[...inserts, remove(60, 1, 0), insert(80, 1, 1, 9), remove(90, 1, 2)]];
    expect(listTexts(run({ clients }))[0]).toBe("2 9");
  });

  it("never reuses an identifier, even after a crash", () => {
    const crash: Fault = { kind: "crash", node: "n1", at: milliseconds(100), until: milliseconds(110) };
    const clients = [[insert(0, 1, 0, 1), insert(200, 1, 0, 2)]];
    expect(listTexts(run({ clients, faults: [crash] }))).toEqual(["2 1", "2 1", "2 1"]);
  });
});
