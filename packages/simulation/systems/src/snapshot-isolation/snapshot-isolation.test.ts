import { describe, expect, it } from "vitest";
import { listOutputs, runScript } from "../script.fixture.ts";
import type { ScriptRun, Script, Step } from "../script.fixture.ts";
import { correctSystem, snapshotIsolation } from "./snapshot-isolation.ts";
import type { SnapshotRequest, SnapshotState } from "./snapshot-state.ts";

const run = (script: Script<SnapshotRequest>): ScriptRun<SnapshotState> =>
  runScript(snapshotIsolation, correctSystem.config, { nodes: 3, ...script });

/** Builds a transaction. Keys 0 and 2 are on n2, and 1 and 3 are on n3. */
const transact = (
  at: number,
  node: number,
  reads: readonly number[],
  writes: readonly number[],
  value: number,
): Step<SnapshotRequest> => [at, node, { type: "transact", reads, writes, value }];

const listValues = ({ nodes }: ScriptRun<SnapshotState>, key: number): readonly number[] =>
  nodes.flatMap(({ state }) => state.rows.get(key)?.versions ?? []).map(({ value }) => value);

describe("snapshot isolation", () => {
  it("commits writes on two shards at one timestamp", () => {
    const result = run({ clients: [[transact(0, 2, [0, 1], [0, 1], 7)]] });
    expect(result.history[0]!.outcome).toBe("ok");
    const [zero, one] = [0, 1].map((key) => result.nodes.flatMap(({ state }) => state.rows.get(key)?.versions ?? []));
    expect(zero).toEqual(one);
    expect(zero).toMatchObject([{ value: 7 }]);
  });

  it("reads what was committed when it started", () => {
    const result = run({ clients: [[transact(0, 2, [0], [0], 7), transact(200, 3, [0, 1], [2], 8)]] });
    // The response's first field is the start timestamp. The values are in the shards' versions.
    const [first, second] = listOutputs(result).map((output) => (output as readonly number[])[0]!);
    expect(second).toBeGreaterThan(first!);
    expect(listValues(result, 2)).toEqual([8]);
  });

  it("aborts one of two concurrent writers of a key: first committer wins (Berenson et al., 4.2)", () => {
    const script = { clients: [[transact(0, 2, [0], [0], 7)], [transact(0, 3, [0], [0], 8)]] };
    const result = run(script);
    expect(result.history.map(({ outcome }) => outcome).toSorted()).toEqual(["fail", "ok"]);
    expect(listValues(result, 0)).toHaveLength(1);
  });

  it("allows write skew", () => {
    const result = run({ clients: [[transact(0, 2, [0, 1], [0], 7)], [transact(0, 3, [0, 1], [1], 8)]] });
    expect(result.history.map(({ outcome }) => outcome)).toEqual(["ok", "ok"]);
  });

  it("clears a crashed coordinator's locks", () => {
    const result = run({
      clients: [[transact(0, 2, [0], [1, 3], 7)], [transact(300, 3, [0], [1], 8)]],
      // The coordinator crashes after its prewrites, leaving locks on n3.
      faults: [{ kind: "crash", node: "n2", at: 32_000, until: 250_000 }],
      until: 2_000,
    });
    expect(result.nodes[2]!.state.rows.get(1)?.lock).toBeNull();
  });
});
