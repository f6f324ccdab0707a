import type { Fault, Observed } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { runScript, checkInvariant } from "../script.fixture.ts";
import type { ScriptRun } from "../script.fixture.ts";
import { overrides } from "./membership.ts";
import type { Belief, Status, Update } from "./membership.ts";
import { injectBug } from "../shared/known-bug.ts";
import { swimBugs } from "./swim-bugs.ts";
import { correctSystem, suspicionsEnd } from "./swim-system.ts";
import { swim } from "./swim.ts";
import type { SwimConfig, SwimState } from "./swim.ts";

const update = (status: Status, incarnation: number): Update => ({ member: "n2", incarnation, status });

describe("update precedence (section 4.2)", () => {
  it("alive only overrides an earlier incarnation", () => {
    expect(overrides(update("alive", 2), update("suspect", 1))).toBe(true);
    expect(overrides(update("alive", 2), update("alive", 1))).toBe(true);
    expect(overrides(update("alive", 1), update("suspect", 1))).toBe(false);
  });

  it("suspect also overrides alive in the same incarnation", () => {
    expect(overrides(update("suspect", 1), update("alive", 1))).toBe(true);
    expect(overrides(update("suspect", 1), update("suspect", 1))).toBe(false);
    expect(overrides(update("suspect", 1), update("alive", 2))).toBe(false);
  });

  it("faulty overrides both, unless they're from a later incarnation", () => {
    expect(overrides(update("faulty", 1), update("suspect", 1))).toBe(true);
    expect(overrides(update("faulty", 1), update("alive", 2))).toBe(false);
  });
});

const run = (
  faults: readonly Fault[],
  until: number,
  config: Partial<SwimConfig> = {},
  node = swim,
): ScriptRun<SwimState> =>
  runScript(node, { ...correctSystem.config, ...config }, { clients: [], nodes: 4, faults, until });

/** Returns every other member's view of one member. */
const listBeliefs = ({ nodes }: ScriptRun<SwimState>, member: string): readonly Status[] =>
  nodes.flatMap(({ state }) => state.beliefs.get(member)?.status ?? []);

const countMarks = ({ marks }: ScriptRun<SwimState>, label: string): number => marks.get(label)?.times ?? 0;

describe("SWIM (Das, Gupta, Motivala 2002)", () => {
  it("suspects no one in a fault-free run", () => {
    const faultFree = run([], 2_000);
    for (const member of ["n1", "n2", "n3", "n4"])
      expect(listBeliefs(faultFree, member)).toEqual(["alive", "alive", "alive"]);
    expect(faultFree.nodes.map(({ state }) => state.incarnation)).toEqual([0, 0, 0, 0]);
  });

  it("detects a crashed member and informs all the others: completeness, section 3.1", () => {
    const crash: Fault = { kind: "crash", node: "n3", at: milliseconds(200), until: milliseconds(2_000) };
    expect(listBeliefs(run([crash], 1_200), "n3")).toEqual(["faulty", "faulty", "faulty"]);
  });

  it("readmits a returning member with a new incarnation number", () => {
    const crash: Fault = { kind: "crash", node: "n3", at: milliseconds(200), until: milliseconds(1_200) };
    const recovered = run([crash], 2_000);
    expect(listBeliefs(recovered, "n3")).toEqual(["alive", "alive", "alive"]);
    expect(recovered.nodes[2]!.state.incarnation).toBeGreaterThan(0);
    const silent = injectBug(swim, swimBugs[0]!.overrides!);
    expect(listBeliefs(run([crash], 2_000, {}, silent), "n3")).toEqual(["faulty", "faulty", "faulty"]);
  });

  it("probes indirectly, so one bad link doesn't cause a suspicion", () => {
    const link: Fault = { kind: "partition", sides: [["n1"], ["n2"]], at: 0, until: milliseconds(2_000) };
    const indirect = run([link], 1_500);
    expect(countMarks(indirect, "others reached whom the prober could not")).toBeGreaterThan(0);
    expect(indirect.nodes.map(({ state }) => state.incarnation)).toEqual([0, 0, 0, 0]);
    expect(countMarks(run([link], 1_500, { helpers: 0 }), "a suspicion was refuted")).toBeGreaterThan(0);
  });

  it("lets a slow member refute before it's declared faulty: section 4.2", () => {
    const pause: Fault = { kind: "pause", node: "n2", at: milliseconds(300), until: milliseconds(480) };
    const slow = run([pause], 1_500);
    expect(countMarks(slow, "a suspicion was refuted")).toBeGreaterThan(0);
    expect(countMarks(slow, "a suspect was declared faulty")).toBe(0);
    expect(countMarks(run([pause], 1_500, { suspicion: 0 }), "a suspect was declared faulty")).toBeGreaterThan(0);
  });
});

describe("the SWIM properties detect", () => {
  const base = run([], 200, {}).nodes[0]!.state;
  const belief = (status: Status, change: Partial<Belief> = {}): Belief => ({
    ...update(status, 0),
    since: 0,
    told: 1,
    ...change,
  });
  const member = (name: string, change: Partial<SwimState>, up = true): Observed<SwimState> => ({
    name,
    up,
    state: { ...base, period: 0, target: "", beliefs: new Map(), ...change },
  });
  const believes = (initialBelief: Belief, change: Partial<SwimState> = {}): Observed<SwimState>[] => [
    member("n1", { beliefs: new Map([["n2", initialBelief]]), ...change }),
    member("n2", {}),
    member("n3", {}),
  ];

  it("a suspicion that's never resolved", () => {
    const at = (period: number): Observed<SwimState>[] => believes(belief("suspect"), { period });
    expect(checkInvariant(suspicionsEnd, at(1), at(3))).toBe("");
    expect(checkInvariant(suspicionsEnd, at(1), at(4))).toBe("n1 has suspected n2 for 4 periods.");
  });
});
