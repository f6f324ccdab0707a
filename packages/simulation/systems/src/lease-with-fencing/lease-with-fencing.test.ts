import { searchSeeds } from "@fieldbook/engine";
import type { Fault } from "@fieldbook/engine";
import { hashPlain, milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { listOutputs, runScript } from "../script.fixture.ts";
import type { ScriptRun, Script, Step } from "../script.fixture.ts";
import { injectBug } from "../shared/known-bug.ts";
import { leaseWithFencingBugs, leaseWithFencingSystem } from "./lease-with-fencing-bugs.ts";
import { correctSystem, leaseWithFencing } from "./lease-with-fencing.ts";
import type { LeaseConfig, LeaseRequest, LeaseState } from "./lease-with-fencing.ts";

const run = (
  script: Script<LeaseRequest>,
  config: Partial<LeaseConfig> = {},
  node = leaseWithFencing,
): ScriptRun<LeaseState> =>
  runScript(node, { ...correctSystem.config, term: milliseconds(80), ...config }, { nodes: 4, ...script });

const withoutFencing = injectBug(
  leaseWithFencing,
  leaseWithFencingBugs.find(({ id }) => id === "no-fencing")!.overrides!,
);

const increment = (at: number, node: number): Step<LeaseRequest> => [at, node, { type: "increment" }];

/**
 * Delays n3's messages to the storage server from 24 ms on, so its write arrives long after the 80 ms lease expires.
 */
const lateWrite: Script<LeaseRequest> = {
  clients: [[increment(0, 3)], [increment(150, 4), increment(500, 4)]],
  faults: [
    {
      kind: "delay",
      from: ["n3"],
      to: ["n2"],
      at: milliseconds(24),
      until: milliseconds(30),
      by: { kind: "constant", value: milliseconds(300) },
    },
  ],
};

/** n3 still has its lease when it decides to write, and pauses before the write leaves. */
const pausedWrite: Script<LeaseRequest> = {
  ...lateWrite,
  faults: [{ kind: "pause-before-send", message: "put", node: "n3", at: 0, until: milliseconds(330) }],
};

describe("a lease with fencing tokens", () => {
  it("survives a pause between the check and the write, which loses an update without tokens", () => {
    expect(listOutputs(run(pausedWrite))).toEqual([undefined, 1, 2]);
    expect(listOutputs(run(pausedWrite, {}, withoutFencing))).toEqual([1, 1, 2]);
  });

  it("increments the counter one worker at a time", () => {
    const { nodes, history } = run({ clients: [[increment(0, 3), increment(100, 4), increment(200, 3)]] });
    expect(listOutputs({ history })).toEqual([1, 2, 3]);
    expect(nodes[0]!.state.loan).toMatchObject({ token: 3, holder: null });
  });

  it("keeps a second worker waiting while the first holds the lock", () => {
    const { history } = run({ clients: [[increment(0, 3)], [increment(0, 4)]] });
    expect(listOutputs({ history }).toSorted((a, b) => Number(a) - Number(b))).toEqual([1, 2]);
    const [first, second] = history.map(({ calledAt, returnedAt }) => returnedAt - calledAt).toSorted((a, b) => a - b);
    expect(second).toBeGreaterThan(first!);
  });

  it("grants the lock again once a crashed holder's lease expires (Gray and Cheriton)", () => {
    const faults: Fault[] = [{ kind: "crash", node: "n3", at: milliseconds(12), until: milliseconds(900) }];
    const { history } = run({ clients: [[increment(0, 3)], [increment(20, 4)]], faults });
    expect(history.find(({ outcome }) => outcome === "ok")?.output).toBe(1);
  });

  it("rejects a write after seeing a newer token (Kleppmann)", () => {
    const { history, marks } = run(lateWrite);
    expect(listOutputs({ history }).toSorted((a, b) => Number(a) - Number(b))).toEqual([1, 2, 3]);
    expect(marks.get("a write with an older token was refused")?.times).toBeGreaterThan(0);
    // Without fencing, the late write undoes the other worker's increment.
    expect(listOutputs(run(lateWrite, {}, withoutFencing))).toEqual([1, 2, 2]);
  });

  it("rejects a second task while busy, and doesn't run a duplicate of the rejected task", () => {
    const { history } = run({ clients: [[increment(0, 3)], [increment(1, 3)]] });
    expect(history.map(({ outcome }) => outcome).toSorted()).toEqual(["fail", "ok"]);
  });

  it("requests a new lease if the grant arrives expired, because the term starts at the first request", () => {
    // n3 sends its request at 5 ms and assumes 78 ms. n1 gets it at 10 and grants until 90. n3's retry at 83 arrives at
    // 88.
    const faults: Fault[] = [{ kind: "one-way-partition", from: ["n1"], to: ["n3"], at: 0, until: milliseconds(85) }];
    const script: Script<LeaseRequest> = { clients: [[increment(0, 3)], [increment(150, 4)]], faults };
    const { history, nodes } = run(script, { retry: milliseconds(26) });
    expect(listOutputs({ history })).toEqual([1, 2]);
    // The first lease is never used, the second goes to n3, and the third to n4.
    expect(nodes[0]!.state.loan).toMatchObject({ token: 3, holder: null });
  });
});

describe("an accidental protocol change is detected", () => {
  it("in the correct node, because its runs change", () => {
    const seeds = Array.from({ length: 20 }, (_, index) => index + 1);
    const traces = seeds.map(
      (seed) => leaseWithFencingSystem.run(leaseWithFencingSystem.plan({}, seed), seed).run.traceHash,
    );
    // If you change the protocol on purpose, update this number.
    expect(hashPlain(traces)).toBe(914936416);
  });

  it("in a mutant, by the protocol's properties", () => {
    const results = leaseWithFencingSystem.mutants.map(({ id }) => {
      const { found } = searchSeeds(leaseWithFencingSystem, { mutant: id }, 1, 20);
      return `${id}: ${found?.step?.message ?? "not found"}`;
    });
    expect(results).toEqual([
      "no-fencing: On “get (token 4)” from n5, n2 sends n5 “get_ok” instead of “refused”.",
      "reads-bring-no-token: On “get (token 1)” from n5, n2 has stored.highest = 0 instead of 1.",
      "answers-before-the-write: On “get_ok” from n2, n5 sends c1 “increment_ok” when it shouldn't.",
      "largest-token-not-durable: n2 has stored.highest = 0 instead of 8.",
      "writes-again-without-reading: On “acquire_ok (token 6)” from n1, n5 sends n2 “put 1 (token 6)” instead of “get (token 6)”.",
      "one-token-for-two-tasks: On “acquire” from n5, n1 sends n5 “acquire_ok (token 2)” instead of “acquire_ok (token 3)”.",
      "two-loans-for-one-asking: On “acquire” from n5, n1 sends n5 “acquire_ok (token 3)” instead of “acquire_ok (token 2)”.",
      "takes-a-copy-of-what-it-refused: On “increment” from c3, n4 has taken.c3 = 1 instead of 6.",
      "anybody-gives-it-back: On “release (token 2)” from n5, n1 becomes “token 3 free” instead of “token 3 to n5”.",
      "token-not-durable: n1 lost `loan` in a crash, but it must be durable.",
    ]);
  });
});
