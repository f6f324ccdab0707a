import { planScene } from "@fieldbook/engine";
import { findSystem } from "@fieldbook/systems";
import { expect, it } from "vitest";

const raft = findSystem("raft");
const scene = { nodes: 6, absent: 1, until: 100_000 };

it("matches each call to its client's next suitable operation", () => {
  const write = { at: 10_000, f: "write", node: 2 };
  const plan = planScene(raft, { ...scene, calls: [write, { ...write, at: 20_000 }] });
  const [first, second] = plan.script!;
  expect(second!.k).toBeGreaterThan(first!.k);
  for (const { client, k } of plan.script!) {
    expect(raft.invocation(plan, 1, client, k)).toMatchObject({ f: "write", node: 2 });
  }
  expect(plan.absent).toEqual(["n6"]);
});

it("reports a call that matches no operation", () => {
  const calls = [{ at: 10_000, client: 1, f: "write", node: 2, key: 77 }];
  expect(() => planScene(raft, { ...scene, calls })).toThrow(
    /^Raft: c2 has no "write" for n3 with key 77, scripted at 10 ms; the workload generates "\w+" for n\d.* and \d+ others\.$/,
  );
});
