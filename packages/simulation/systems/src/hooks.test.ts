import type { HandledEvent, RoutedMessage } from "@fieldbook/engine";
import { describe, expect, it } from "vitest";
import { raftSystem } from "./raft/raft-bugs.ts";

describe.each([1, 2, 3])("the engine's hooks, on Raft with seed %i", (seed) => {
  const plan = { ...raftSystem.plan({ faults: "calm", operations: 2 }, seed), recovers: false, until: 300_000 };
  const { traceHash } = raftSystem.run(plan, seed).run;

  it("don't change a run when the router decides nothing", () => {
    expect(raftSystem.run(plan, seed, { route: () => undefined }).run.traceHash).toBe(traceHash);
  });

  it("deliver each message when the router says, in a run that replays from its recorded schedule", () => {
    const routed = new Map<number, RoutedMessage>();
    const route = (message: RoutedMessage): number[] => {
      routed.set(message.key, message);
      return message.to === "n2" ? [] : [777];
    };
    const { run } = raftSystem.run(plan, seed, { route, causes: true });
    const deliveries = run.handled.filter(({ deliveryKey }) => deliveryKey >= 0);
    expect(deliveries.length).toBeGreaterThan(10);
    for (const { deliveryKey, time, endpoint, body } of deliveries) {
      expect(routed.get(deliveryKey)).toMatchObject({ sentAt: time - 777, to: run.endpoints[endpoint], body });
      expect(run.endpoints[endpoint]).not.toBe("n2");
    }
    // The plan's schedule takes precedence over the router.
    expect(
      raftSystem.run({ ...plan, deliverySchedule: run.deliverySchedule }, seed, { route: () => [] }).run.traceHash,
    ).toBe(run.traceHash);
  });

  it("give an observer each event that a node handles", () => {
    const seen: (HandledEvent | undefined)[] = [];
    const { run } = raftSystem.run(plan, seed, {
      causes: true,
      observe: (_node, _nodes, _time, { handled }) => void seen.push(handled),
    });
    expect(seen).toEqual(run.handled.filter(({ endpoint }) => endpoint < plan.nodes));
    expect(run.traceHash).toBe(traceHash);
  });
});
