import { calmNetwork, simulate, TraceKind } from "@fieldbook/engine";
import type { Fault, NetworkModel, Run, Workload } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { causalRegister, gossipRegister, orderedRegister, quorumRegister } from "../index.ts";
import type { RegisterReply, RegisterRequest } from "../index.ts";

/** One client operation: a read or write at a node, with its time in ms. */
type Step = readonly [operation: "read" | number, node: number, at: number];

function buildWorkload(...scripts: readonly (readonly Step[])[]): Workload<RegisterRequest, RegisterReply> {
  return {
    clients: scripts.length,
    timeout: milliseconds(200),
    next(client, k) {
      const step = scripts[client]?.[k];
      if (step === undefined) return undefined;
      const [operation, node, at] = step;
      const body: RegisterRequest = operation === "read" ? { type: "read" } : { type: "write", value: operation };
      const input = operation === "read" ? null : operation;
      return { f: body.type, input, body, node: node - 1, think: 0, notBefore: milliseconds(at) };
    },
    complete: (_invocation, reply) => ({ outcome: "ok", output: reply.type === "read_ok" ? reply.value : null }),
  };
}

const faultFree = calmNetwork(milliseconds(1));
const listReads = (run: Run): unknown[] => run.history.filter(({ f }) => f === "read").map(({ output }) => output);
const until = milliseconds(5_000);

/** A network whose named links take 50 ms instead of 1. */
const slow = (...links: readonly (readonly [from: string, to: string])[]): NetworkModel => ({
  ...faultFree,
  links: links.map(([from, to]) => ({ from, to, latency: { kind: "constant", value: milliseconds(50) } })),
});

describe("quorum register (Attiya, Bar-Noy, Dolev 1995)", () => {
  const run = (
    readRepair: boolean,
    workload: Workload<RegisterRequest, RegisterReply>,
    network: NetworkModel = faultFree,
    faults: readonly Fault[] = [],
  ): Run =>
    simulate(
      { node: quorumRegister, config: { read: 2, write: 2, readRepair }, nodes: 3, network, faults, workload, until },
      1,
      {
        record: true,
      },
    );

  // The first read goes to n1, the only node with the second write. The next read's quorum is n2 and n3.
  const newThenOld = buildWorkload(
    [
      [1, 2, 0],
      [2, 1, 100],
    ],
    [
      ["read", 1, 110],
      ["read", 2, 130],
    ],
  );
  const duringStore: Fault = {
    kind: "partition",
    at: 103_500,
    until: milliseconds(109),
    sides: [["n1"], ["n2", "n3"]],
  };
  const duringSecondRead: Fault = { ...duringStore, at: milliseconds(120), until: milliseconds(300) };

  it("reads the latest write at any node", () => {
    expect(
      listReads(
        run(
          true,
          buildWorkload(
            [
              [7, 1, 0],
              ["read", 3, 50],
            ],
            [["read", 2, 50]],
          ),
        ),
      ),
    ).toEqual([7, 7]);
  });

  it("takes two rounds for a write or a read with repair, and one for a plain read", () => {
    const countSent = (result: Run, type: string): number =>
      result.trace.filter(({ kind, label }) => kind === TraceKind.send && label.startsWith(type)).length;
    const repaired = run(true, buildWorkload([["read", 1, 0]]));
    const unrepaired = run(false, buildWorkload([["read", 1, 0]]));
    expect([countSent(repaired, "query") - countSent(repaired, "query_ok"), countSent(repaired, "store ")]).toEqual([
      3, 3,
    ]);
    expect([
      countSent(unrepaired, "query") - countSent(unrepaired, "query_ok"),
      countSent(unrepaired, "store "),
    ]).toEqual([3, 0]);
  });

  it("writes back a read's value before returning, so later reads aren't older", () => {
    expect(listReads(run(false, newThenOld, faultFree, [duringStore, duringSecondRead]))).toEqual([2, 1]);
    expect(listReads(run(true, newThenOld, faultFree, [duringStore, duringSecondRead]))).toEqual([2, 2]);
  });

  it("executes a duplicated write once, even across a crash", () => {
    const latency = { kind: "constant", value: milliseconds(40) } as const;
    const duplicating = { ...faultFree, links: [{ from: "c1", to: "n1", duplicate: 1_000_000, latency }] };
    const crash: Fault = { kind: "crash", node: "n1", at: milliseconds(60), until: milliseconds(62) };
    for (const faults of [[], [crash]]) {
      const result = run(
        true,
        buildWorkload(
          [[5, 1, 0]],
          [
            [6, 2, 65],
            ["read", 3, 190],
          ],
        ),
        duplicating,
        faults,
      );
      expect(listReads(result)).toEqual([6]);
    }
  });

  it("never assigns the same version to concurrent writes", () => {
    const result = run(true, buildWorkload([[5, 1, 0]], [[6, 1, 0]]));
    const texts = new Set(result.states.map(({ text }) => text));
    expect([...texts].toSorted()).toEqual(["5 (version 1)", "6 (version 2)", "empty"]);
  });
});

describe("ordered register (Attiya and Welch 1994, local reads)", () => {
  const run = (
    config: { applyInOrder: boolean; readAtSequencer: boolean },
    network: NetworkModel,
    ...scripts: Step[][]
  ): Run =>
    simulate(
      { node: orderedRegister, config, nodes: 3, network, faults: [], workload: buildWorkload(...scripts), until },
      1,
    );
  const inOrder = { applyInOrder: true, readAtSequencer: false };

  it("provides read-your-writes, because a write completes once it's applied locally", () => {
    expect(
      listReads(
        run(inOrder, slow(["n1", "n2"]), [
          [4, 2, 0],
          ["read", 2, 1],
        ]),
      ),
    ).toEqual([4]);
  });

  it("allows stale reads by other clients, unless reads go to the sequencer", () => {
    const runStaleRead = (readAtSequencer: boolean): unknown[] =>
      listReads(run({ applyInOrder: true, readAtSequencer }, slow(["n1", "n3"]), [[4, 1, 0]], [["read", 3, 20]]));
    expect(runStaleRead(false)).toEqual([null]);
    expect(runStaleRead(true)).toEqual([4]);
  });

  it("buffers a write that arrives early", () => {
    const reorder: NetworkModel = {
      ...faultFree,
      ordered: false,
      links: [{ from: "n1", to: "n3", latency: { kind: "uniform", min: 1_000, max: 80_000 }, ordered: false }],
    };
    const script: Step[] = [1, 2, 3, 4, 5, 6].map((value) => [value, 1, value] as const);
    const readLastValue = (applyInOrder: boolean): unknown =>
      listReads(run({ applyInOrder, readAtSequencer: false }, reorder, script, [["read", 3, 180]]))[0];
    expect(readLastValue(true)).toBe(6);
    expect(readLastValue(false)).not.toBe(6);
  });
});

describe("causal register (Ahamad et al. 1995)", () => {
  const run = (waitForCauses: boolean): Run =>
    simulate(
      {
        node: causalRegister,
        config: { waitForCauses },
        nodes: 3,
        network: slow(["n1", "n3"]),
        faults: [],
        // c2 reads 1 and then writes 2, which reaches n3 before the 1 does.
        workload: buildWorkload(
          [[1, 1, 0]],
          [
            ["read", 2, 5],
            [2, 2, 10],
          ],
          [
            ["read", 3, 20],
            ["read", 3, 100],
          ],
        ),
        until,
      },
      1,
    );

  it("applies a write after its causal dependencies", () => {
    expect(listReads(run(true))).toEqual([1, null, 2]);
  });

  it("shows the effect before its cause if it doesn't buffer", () => {
    expect(listReads(run(false))).toEqual([1, 2, 1]);
  });
});

describe("gossip register (Demers et al. 1987)", () => {
  const run = (antiEntropy: boolean, offset = 0): Run =>
    simulate(
      {
        node: gossipRegister,
        config: { antiEntropy, interval: milliseconds(20) },
        nodes: 3,
        network: { ...faultFree, links: [{ from: "n1", to: "n3", loss: 1_000_000 }] },
        faults: [],
        clocks: [
          { offset, drift: 0 },
          { offset: 0, drift: 0 },
          { offset: 0, drift: 0 },
        ],
        workload: buildWorkload(
          [[1, 1, 0]],
          [[2, 2, 50]],
          [
            ["read", 3, 40],
            ["read", 3, 1_000],
          ],
        ),
        until,
      },
      1,
    );

  it("repairs a lost write, but only with anti-entropy", () => {
    expect(listReads(run(true))[0]).toBe(1);
    expect(listReads(run(false))[0]).toBe(null);
  });

  it("keeps a first write even if the writer's clock is negative", () => {
    expect(listReads(run(true, -milliseconds(500)))[0]).toBe(1);
  });

  it("gives a node's simultaneous writes unique timestamps, so replicas converge", () => {
    const workload = buildWorkload(
      [
        [1, 1, 0],
        ["read", 1, 900],
      ],
      [
        [2, 1, 0],
        ["read", 2, 900],
      ],
      [["read", 3, 900]],
    );
    const config = { antiEntropy: true, interval: milliseconds(20) };
    const result = simulate(
      { node: gossipRegister, config, nodes: 3, network: faultFree, faults: [], workload, until },
      1,
    );
    expect(new Set(listReads(result)).size).toBe(1);
  });

  it("picks the write with the later timestamp, even if the clocks are wrong", () => {
    expect(listReads(run(true))[1]).toBe(2);
    expect(listReads(run(true, milliseconds(500)))[1]).toBe(1);
  });
});
