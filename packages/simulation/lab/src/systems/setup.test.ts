import { findSystem } from "@fieldbook/systems";
import { expect, it } from "vitest";
import { scenario } from "./scenario.ts";

const calls = { pause: 1_000, timeout: 100_000 };
const crash = { at: 0, until: 1_000, node: "n1" };

const run = (system: string, changes: object): unknown =>
  scenario({
    id: "mine",
    title: "",
    summary: "",
    system: findSystem(system),
    parameters: {},
    setup: () => ({ nodes: 3, clients: 1, calls, duration: 1_000, ...changes }),
  }).run({}, 1);

it.each([
  [{ measureFrom: 5 }, 'Scenario "mine": `setup` has no field "measureFrom". Use measuredFrom.'],
  [{ lasts: 5 }, "`setup` uses the old name `lasts`. Rename it to `duration`."],
  [{ lasting: 5 }, '`setup` has no field "lasting". Valid options: nodes, clients, calls, duration, measuredFrom, '],
  [{ calls: { ...calls, writs: 50 } }, '`calls` has no field "writs". Use writes.'],
  [{ calls: { pause: 1_000 } }, '`calls` needs the field "timeout".'],
  [{ faults: [{ kind: "crsh", ...crash }] }, 'Scenario "mine": Fault 0 (crsh): unknown fault kind. Use crash.'],
  [{ faults: [{ kind: "partition", at: 0, until: 1_000 }] }, 'Fault 0 (partition): "sides" must be a list of sides'],
  [{ absent: ["n12"] }, '`absent` names "n12".'],
  [{ calls: { ...calls, asks: "ledaer" } }, '`asks` names "ledaer". Use leader.'],
  [{ calls: { ...calls, asks: ["n1", "server"] } }, '`asks` names "server". Valid options: n1, n2, n3.'],
  [{ nodes: 9 }, '"nodes" must be an integer from 3 to 6; got 9. These are the limits of "chain-replication".'],
])("a scenario rejects %j", (invalid, message) => {
  expect(() => run("chain-replication", invalid)).toThrow(message);
});

it("a scenario rejects a node count that's between two allowed sizes", () => {
  expect(() => run("viewstamped-replication", { nodes: 4 })).toThrow("from 3 to 7 in steps of 2; got 4.");
});
