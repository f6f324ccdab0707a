import type { Fault } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { runScript } from "../script.fixture.ts";
import type { Script, ScriptRun, Step } from "../script.fixture.ts";
import { correctSystem, isLater, lwwRegister } from "./lww-register.ts";
import type { LwwRequest, LwwState, Timestamp } from "./lww-register.ts";

const write = (at: number, node: number, value: number): Step<LwwRequest> => [
  at,
  node,
  { type: "write", key: 0, value },
];
const read = (at: number, node: number): Step<LwwRequest> => [at, node, { type: "read", key: 0 }];

/** The fixture records the node as the key, so this sets register 0. */
function run(script: Script<LwwRequest>): ScriptRun<LwwState> {
  const result = runScript(lwwRegister, correctSystem.config, script);
  const history = result.history.map((operation) => {
    const output =
      operation.f === "write" && Array.isArray(operation.output) ? [null, operation.output] : operation.output;
    return { ...operation, key: 0, output };
  });
  return { ...result, history };
}

const listStoredValues = ({ nodes }: ScriptRun<LwwState>): (number | undefined)[] =>
  nodes.map(({ state }) => state.record.registers.get(0)?.value);

/** n2's clock is behind by a second. */
const slowClock = {
  clocks: [
    { offset: 0, drift: 0 },
    { offset: -1_000_000, drift: 0 },
    { offset: 0, drift: 0 },
  ],
};

describe("the last-writer-wins register (Shapiro et al. 2011, section 3.2.1)", () => {
  it("orders timestamps by time, then counter, then replica", () => {
    const ascending: Timestamp[] = [
      [1, 9, "n9"],
      [2, 0, "n1"],
      [2, 0, "n2"],
      [2, 1, "n1"],
    ];
    expect(ascending.map((a) => ascending.map((b) => Number(isLater(a, b))).join(""))).toEqual([
      "0000",
      "1000",
      "1100",
      "1110",
    ]);
  });

  it("keeps the later of two writes at all replicas", () => {
    expect(listStoredValues(run({ clients: [[write(0, 1, 1)], [write(30, 2, 2)]] }))).toEqual([2, 2, 2]);
  });

  it("breaks ties between simultaneous writes by replica name", () => {
    const clients = [[write(0, 1, 1)], [write(0, 2, 2)]];
    expect(listStoredValues(run({ clients }))).toEqual([2, 2, 2]);
  });

  it("orders a write after the one it follows, even if the wall clock is behind", () => {
    const clients = [[write(20, 1, 1)], [read(200, 2), write(300, 2, 2)]];
    expect(listStoredValues(run({ clients, ...slowClock }))).toEqual([2, 2, 2]);
  });

  it("keeps timestamps increasing after a restart with the clock set back", () => {
    const faults: Fault[] = [
      { kind: "crash", node: "n1", at: milliseconds(50), until: milliseconds(60) },
      { kind: "clock-step", node: "n1", by: -milliseconds(900), at: milliseconds(50), until: milliseconds(1_000) },
    ];
    const clients = [[write(30, 1, 1), write(100, 1, 2)]];
    expect(listStoredValues(run({ clients, faults }))).toEqual([2, 2, 2]);
  });
});
