import { runSystem } from "@fieldbook/engine";
import type { Fault, Observed } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { listOutputs, runScript, checkInvariant } from "../script.fixture.ts";
import type { Script, ScriptRun, Step } from "../script.fixture.ts";
import { injectBug } from "../shared/known-bug.ts";
import { consistentHashingBugs, consistentHashingSystem } from "./consistent-hashing-bugs.ts";
import { correctSystem, minimalMovement } from "./consistent-hashing-system.ts";
import { consistentHashing } from "./consistent-hashing.ts";
import type { HashingRequest, HashingState } from "./consistent-hashing.ts";
import { mergeMembers, listCurrentMembers } from "./membership.ts";
import type { Members } from "./membership.ts";
import { walkRing } from "./ring.ts";

const put = (at: number, node: number, item: number): Step<HashingRequest> => [at, node, { type: "put", key: 0, item }];
const get = (at: number, node: number): Step<HashingRequest> => [at, node, { type: "get", key: 0 }];

/** Four members, with n5 as a spare. The fixture records the node as the key and omits the item, so this sets key 0. */
function run(script: Script<HashingRequest>, bugId?: string): ScriptRun<HashingState> {
  const overrides = consistentHashingBugs.find(({ id }) => id === bugId)?.overrides;
  const node = overrides === undefined ? consistentHashing : injectBug(consistentHashing, overrides);
  const result = runScript(node, correctSystem.config, { nodes: 5, ...script });
  const bodies = script.clients.map((steps) => steps.map(([, , body]) => body));
  const history = result.history.map((operation) => {
    const body = bodies[operation.client]![operation.k]!;
    return { ...operation, key: 0, input: "item" in body ? body.item : null };
  });
  return { ...result, history };
}

const listHolders = ({ nodes }: ScriptRun<HashingState>, item: number): string[] =>
  nodes.filter(({ state }) => state.carts.get(0)?.includes(item)).map(({ name }) => name);

const owners = walkRing(["n1", "n2", "n3", "n4"], 0).slice(0, 3);
const [first, second, third] = owners as [string, string, string];
const fallback = walkRing(["n1", "n2", "n3", "n4"], 0)[3]!;
const parseNodeNumber = (node: string): number => Number(node.slice(1));

describe("the ring (Karger et al. 1997; Dynamo, section 4.2)", () => {
  const keys = Array.from({ length: 500 }, (_, key) => key);
  const members = ["n1", "n2", "n3", "n4", "n5"];

  it("gives every node some keys, unevenly if there are few virtual nodes", () => {
    const keyCounts = members.map((node) => keys.filter((key) => walkRing(members, key)[0] === node).length);
    expect(Math.min(...keyCounts)).toBeGreaterThan(0);
    expect(keyCounts.reduce((sum, count) => sum + count)).toBe(500);
  });

  it("only moves the keys of a departing node", () => {
    const remaining = members.filter((node) => node !== "n3");
    for (const key of keys) {
      const before = walkRing(members, key);
      expect(walkRing(remaining, key)).toEqual(before.filter((node) => node !== "n3"));
    }
  });
});

describe("membership (Dynamo, section 4.8.1)", () => {
  it("merges to the same view in any order, keeping each node's latest change", () => {
    const changes = [["n1", 1, false] as const, ["n1", 2, true] as const, ["n5", 1, true] as const];
    const views = [changes, changes.toReversed()].map((order) => {
      const members: Members = new Map([["n1", { version: 0, present: true }]]);
      for (const change of order) mergeMembers(members, [change]);
      return listCurrentMembers(members);
    });
    expect(views).toEqual([
      ["n1", "n5"],
      ["n1", "n5"],
    ]);
  });
});

describe("Dynamo (DeCandia et al. 2007)", () => {
  it("stores a key on its first N nodes: section 4.3", () => {
    expect(listHolders(run({ clients: [[put(0, 5, 7)]] }), 7)).toEqual(owners.toSorted());
  });

  it("writes to fallback nodes while owners are down, then hands off: section 4.6", () => {
    const crashes = [second, third].map((node): Fault => ({ kind: "crash", node, at: 0, until: milliseconds(400) }));
    const script: Script<HashingRequest> = { clients: [[put(10, parseNodeNumber(first), 7)]], faults: crashes };
    const early = run({ ...script, until: 300 });
    expect(listOutputs(early)).toEqual([[null, [first, fallback]]]);
    expect(listHolders(early, 7)).toEqual([first, fallback].toSorted());
    expect(listHolders(run(script), 7)).toEqual(owners.toSorted());
  });

  it("reads its writes through overlapping quorums: section 4.5", () => {
    const { history } = run({ clients: [[put(0, 1, 7), put(50, 2, 8), get(100, 3)]] });
    expect(history[2]!.output).toMatchObject([expect.any(Number), [7, 8]]);
  });

  it("moves all of a removed node's keys to their new owners: section 4.9", () => {
    const remove = { kind: "operator", command: "remove", nodes: ["n5"], data: first } as const;
    const faults: Fault[] = [{ ...remove, at: milliseconds(100), until: milliseconds(100) }];
    const clients = [[put(0, 1, 7)]];
    expect(listHolders(run({ clients, faults }), 7)).toEqual([second, third, fallback].toSorted());
    expect(listHolders(run({ clients, faults }, "removed-node-keeps-its-keys"), 7)).toContain(first);
  });

  it("replicates a write to all owners, even if the coordinator becomes an owner mid-write", () => {
    const walk = walkRing(["n1", "n2", "n3", "n4", "n5", "n6", "n7"], 0);
    const coordinator = walk[5]!;
    const faults = walk.slice(0, 3).flatMap((node): Fault[] => [
      { kind: "crash", node, at: 0, until: milliseconds(400) },
      {
        kind: "operator",
        command: "remove",
        nodes: [coordinator],
        data: node,
        at: milliseconds(10),
        until: milliseconds(10),
      },
    ]);
    const clients = [[put(0, parseNodeNumber(coordinator), 7)]];
    expect(listHolders(run({ nodes: 8, clients, faults }), 7)).toEqual(walk.slice(3, 6).toSorted());
  });

  it("restores a node that lost its disk: section 4.7", () => {
    const faults: Fault[] = [{ kind: "wipe", node: first, at: milliseconds(300), until: milliseconds(350) }];
    const clients = [[put(0, 1, 7)]];
    expect(listHolders(run({ clients, faults }), 7)).toEqual(owners.toSorted());
    expect(listHolders(run({ clients, faults }, "empty-disk-not-noticed"), 7)).toEqual([second, third].toSorted());
  });
});

describe("the store's properties detect", () => {
  const outcome = run({ clients: [[put(0, 1, 7), get(100, 2)]] });

  it("keys that move between remaining nodes", () => {
    const withWalk = (...walk: readonly string[]): Observed<HashingState>[] => [
      { ...outcome.nodes[0]!, state: { ...outcome.nodes[0]!.state, walks: new Map([[0, walk]]) } },
    ];
    const all = withWalk("n1", "n2", "n3");
    expect(checkInvariant(minimalMovement, all, withWalk("n3"), withWalk("n1", "n4", "n3"))).toBe("");
    expect(checkInvariant(minimalMovement, all, withWalk("n3", "n1"))).toBe(
      "n1 has key 0 followed by n3 n1; under another view it was n1 n2 n3.",
    );
    expect(checkInvariant(minimalMovement, withWalk("n1", "n1"))).toBe("n1 has key 0 followed by n1 n1.");
  });
});

describe("regressions", () => {
  it("ignores messages that a node sent before losing its disk (seed 7350)", () => {
    expect(runSystem(consistentHashingSystem, { seed: 7_350 }).message).toBe("All properties hold.");
  });

  it("distinguishes a request from its duplicate after a crash (seed 26837)", () => {
    expect(runSystem(consistentHashingSystem, { seed: 26_837 }).message).toBe("All properties hold.");
  });
});
