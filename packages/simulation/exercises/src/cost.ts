import type { System } from "@fieldbook/engine";
import { percentile } from "@fieldbook/kernel/internal";
import type { Comparison } from "./verdict.ts";

/** A protocol's cost to its operator and clients. Times are in ms. */
interface Cost {
  /** Server-to-server messages per completed request. */
  readonly messages: number;
  /** The p50 and p99 request latency. */
  readonly p50: number;
  readonly p99: number;
  /** The fraction of requests that got no response. */
  readonly noResponse: number;
}

/** The number of runs to measure for each fault profile. */
const runCounts = { calm: 20, swarm: 40 } as const;

/** Measures a protocol over a fixed set of runs. */
function measureCost(system: System, faults: keyof typeof runCounts): Cost {
  let messages = 0;
  let noResponse = 0;
  const latencies: number[] = [];
  for (let seed = 1; seed <= runCounts[faults]; seed += 1) {
    const { run } = system.run(system.plan({ faults }, seed), seed, {
      judge: [],
      observe: (_node, _nodes, _time, event) => {
        messages += event.sent.length;
      },
    });
    for (const { calledAt, returnedAt } of run.history) {
      if (returnedAt === Infinity) noResponse += 1;
      else latencies.push(returnedAt - calledAt);
    }
  }
  latencies.sort((a, b) => a - b);
  return {
    messages: messages / Math.max(1, latencies.length),
    p50: (percentile(latencies, 50) ?? 0) / 1_000,
    p99: (percentile(latencies, 99) ?? 0) / 1_000,
    noResponse: noResponse / Math.max(1, latencies.length + noResponse),
  };
}

interface SolutionCost {
  readonly faultFree: Cost;
  readonly faults: Cost;
}

const formatMs = (value: number): string => `${value < 10 ? value.toFixed(1) : value.toFixed(0)} ms`;

const measures: readonly { readonly name: string; format(cost: SolutionCost): string }[] = [
  { name: "p50 latency", format: ({ faultFree }) => formatMs(faultFree.p50) },
  { name: "Server-to-server messages per request", format: ({ faultFree }) => faultFree.messages.toFixed(1) },
  { name: "p99 latency with faults", format: ({ faults }) => formatMs(faults.p99) },
  {
    name: "Unanswered requests with faults",
    format: ({ faults }) => `${(100 * faults.noResponse).toFixed(0)}%`,
  },
];

/** Caches the reference solutions' costs, because tests grade many solutions. */
const referenceCosts = new WeakMap<System, SolutionCost>();

/** Compares the reader's solution with the reference solution. */
export function compareCosts(readerSystem: System, referenceSystem: System): Comparison {
  const measure = (system: System): SolutionCost => ({
    faultFree: measureCost(system, "calm"),
    faults: measureCost(system, "swarm"),
  });
  const actual = measure(readerSystem);
  const reference = referenceCosts.get(referenceSystem) ?? measure(referenceSystem);
  referenceCosts.set(referenceSystem, reference);
  const difference = actual.faultFree.p50 - reference.faultFree.p50;
  return {
    message:
      difference < 0
        ? "Your solution is faster."
        : difference > 0
          ? "The handbook’s solution is faster."
          : "Both have the same latency.",
    measures: measures.map(({ name, format }) => ({ name, yours: format(actual), handbook: format(reference) })),
  };
}
