import type { Run } from "@fieldbook/engine";
import { findSystem } from "@fieldbook/systems";
import { describe, expect, it } from "vitest";
import { compareRuns } from "./compare-runs.ts";

const seed = 7;
const raft = findSystem("raft");
const faultFree = raft.plan({ faults: "calm" }, seed);
const run = (plan = faultFree): Run => raft.run(plan, seed, { record: true }).run;

describe("two compared runs", () => {
  it("have no difference if they're identical", () => {
    expect(compareRuns(run(), run())).toBeUndefined();
  });

  it("first differ when a fault starts", () => {
    const at = 400_000;
    const crashed = run({ ...faultFree, faults: [{ kind: "crash", at, until: 600_000, node: "n1" }] });
    const difference = compareRuns(run(), crashed)!;
    expect(difference.at).toBe(at);
    expect(difference.other).toBe("n1 crashes");
    expect(difference.same).toBe(run().trace.filter(({ time }) => time < at).length);
  });

  it("differ at the same point in either order", () => {
    const crashed = run({ ...faultFree, faults: [{ kind: "crash", at: 400_000, until: 600_000, node: "n1" }] });
    const forward = compareRuns(run(), crashed)!;
    const reverse = compareRuns(crashed, run())!;
    expect([reverse.same, reverse.at, reverse.other, reverse.one]).toEqual([
      forward.same,
      forward.at,
      forward.one,
      forward.other,
    ]);
  });

  it("report when one ends before the other", () => {
    const original = run();
    const truncated = { ...original, trace: original.trace.slice(0, 20) };
    const difference = compareRuns(truncated, original)!;
    expect(difference.same).toBe(20);
    expect(difference.one).toBeUndefined();
    expect(difference.other).toBeDefined();
    expect(difference.at).toBe(original.trace[20]!.time);
  });

  it("differ in node state or responses, even when their events and times match", () => {
    const original = run();
    const last = original.history.findLastIndex(({ outcome }) => outcome === "ok");
    const editedHistory = original.history.with(last, { ...original.history[last]!, output: "other" });
    const responseDiff = compareRuns(original, { ...original, history: editedHistory, traceHash: "0" })!;
    expect(responseDiff.other).toMatch(/^client \d receives "other" in response to /);
    expect(responseDiff.at).toBe(original.history[last]!.returnedAt);
    const states = original.states.with(0, { ...original.states[0]!, text: "nothing" });
    expect(compareRuns(original, { ...original, states, traceHash: "0" })!.other).toBe("n1 holds nothing");
    expect(compareRuns(original, { ...original, traceHash: "0" })!.other).toBe("their content differs");
  });

  it("report the sender, receiver, and message", () => {
    const first = run().trace.findIndex(({ label, a, b }) => label !== "" && a !== b);
    const original = run();
    const truncated = { ...original, trace: original.trace.slice(0, first) };
    expect(compareRuns(original, truncated)!.one).toMatch(/^[nc]\d sends \S+ to [nc]\d$/);
  });
});
