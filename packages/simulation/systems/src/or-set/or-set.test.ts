import type { Fault } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { listOutputs, runScript } from "../script.fixture.ts";
import type { Script, ScriptRun, Step } from "../script.fixture.ts";
import { correctSystem, listElements, orSet } from "./or-set.ts";
import type { OrSetRequest, OrSetState } from "./or-set.ts";

const add = (at: number, node: number, element: number): Step<OrSetRequest> => [at, node, { type: "add", element }];
const remove = (at: number, node: number, element: number): Step<OrSetRequest> => [
  at,
  node,
  { type: "remove", element },
];
const read = (at: number, node: number): Step<OrSetRequest> => [at, node, { type: "read" }];

/** The properties need the element, which the fixture omits from the history. */
function run(script: Script<OrSetRequest>): ScriptRun<OrSetState> {
  const result = runScript(orSet, correctSystem.config, script);
  const bodies = script.clients.map((steps) => steps.map(([, , body]) => body));
  const history = result.history.map((operation) => {
    const body = bodies[operation.client]![operation.k]!;
    return { ...operation, input: "element" in body ? body.element : null };
  });
  return { ...result, history };
}

const listSets = ({ nodes }: ScriptRun<OrSetState>): number[][] => nodes.map(({ state }) => listElements(state));

const partition: Fault = {
  kind: "partition",
  sides: [["n1"], ["n2", "n3"]],
  at: milliseconds(200),
  until: milliseconds(400),
};

describe("the observed-remove set (Shapiro et al. 2011, section 3.3.5)", () => {
  it("allows re-adding a removed element", () => {
    const clients = [[add(0, 1, 7), remove(150, 2, 7), add(300, 3, 7)]];
    expect(listSets(run({ clients }))).toEqual([[7], [7], [7]]);
  });

  it("keeps a removal that overtakes its addition", () => {
    // n1's state reaches n3 late, but n2's arrives on time.
    const script: Script<OrSetRequest> = {
      clients: [[add(0, 1, 7)], [remove(35, 2, 7)]],
      slow: [["n1", "n3", 150]],
      until: 200,
    };
    expect(listSets(run(script))[2]).toEqual([]);
  });

  it("accepts an acknowledgment that takes longer than the sync interval", () => {
    const slow = [["n1", "n2", 100] as const];
    const [n1] = run({ clients: [[add(0, 1, 7)]], slow }).nodes;
    expect([...n1!.state.known.keys()].toSorted()).toEqual(["n2", "n3"]);
  });

  it("resolves a concurrent add and remove in favor of the add", () => {
    const clients = [[add(0, 1, 7)], [remove(250, 1, 7)], [add(250, 2, 7)]];
    const script: Script<OrSetRequest> = { clients, faults: [partition] };
    expect(listSets(run(script))).toEqual([[7], [7], [7]]);
  });

  it("removes exactly the tags observed: specification 15", () => {
    const clients = [[add(0, 1, 7)], [add(0, 2, 7)], [remove(150, 3, 7)]];
    expect(listOutputs(run({ clients }))[2]).toEqual(["n1:1", "n2:1"]);
  });

  it("sends tombstones to a replica that was down", () => {
    const clients = [[add(0, 3, 7), remove(250, 2, 7), read(900, 3)]];
    const isolation: Fault = { kind: "isolation", node: "n3", at: milliseconds(200), until: milliseconds(500) };
    expect(listOutputs(run({ clients, faults: [isolation] }))[2]).toEqual([]);
  });

  it("never reuses a tag, even after a crash", () => {
    const clients = [[add(0, 1, 7), add(200, 1, 8)]];
    const crash: Fault = { kind: "crash", node: "n1", at: milliseconds(100), until: milliseconds(110) };
    expect(listOutputs(run({ clients, faults: [crash] }))).toEqual(["n1:1", "n1:2"]);
  });
});
