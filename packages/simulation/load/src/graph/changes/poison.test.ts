import { keyedRandom, milliseconds, seconds } from "@fieldbook/kernel";
import { expect, it } from "vitest";
import type { Call, QueueOrder, Service, ServiceGraph, Step } from "../declaration.ts";
import { simulateGraph } from "../simulate-graph.ts";

const orders: readonly QueueOrder[] = [
  { kind: "fifo" },
  { kind: "lifo" },
  { kind: "fair" },
  { kind: "codel", target: milliseconds(5), interval: milliseconds(100) },
];
const work = (mean: number): Step => ({ kind: "work", time: { kind: "exponential", mean: milliseconds(mean) } });

/** Two services with queues, in which a poison request can wait behind anything. */
function generateGraph(seed: number): ServiceGraph {
  const random = keyedRandom(seed);
  let draws = 0;
  const pickBelow = (bound: number): number => random.below(bound, 0, draws++);
  const call = (to: string): Call => ({
    to,
    ...(pickBelow(2) === 0 ? {} : { timeout: milliseconds(200 * (1 + pickBelow(5))) }),
    ...(pickBelow(2) === 0
      ? {}
      : { retry: { attempts: 3, backoff: { kind: "fixed", delay: milliseconds(10 * pickBelow(2)) } } }),
    ...(pickBelow(3) > 0 ? {} : { hedge: { after: milliseconds(30), cancels: pickBelow(2) === 0 } }),
  });
  const generateService = (steps: readonly Step[]): Service => ({
    instances: 1 + pickBelow(3),
    ...(pickBelow(4) === 0
      ? { concurrency: "processor-sharing" }
      : { concurrency: 1 + pickBelow(3), queue: { order: orders[pickBelow(4)]! }, holdsServer: pickBelow(2) === 0 }),
    steps,
  });
  return {
    name: "poison",
    duration: seconds(10),
    sources: {
      users: {
        arrivals: { kind: "poisson", rate: 5 + pickBelow(60) },
        tenants: 20,
        unusualTenants: [{ tenant: 0, poison: true }],
        calls: call("front"),
      },
    },
    services: {
      front: generateService([work(30), { kind: "call", call: call("back") }, work(10)]),
      back: generateService([work(20)]),
    },
  };
}

it("totals balance no matter what's in progress when a poison request is served", () => {
  let failed = 0;
  for (let seed = 1; seed <= 150; seed += 1) {
    const { totals } = simulateGraph(generateGraph(seed), seed).services["front"]!;
    if (totals.failures.unavailable > 0) failed += 1;
  }
  expect(failed).toBeGreaterThan(75);
});
