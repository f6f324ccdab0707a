import "@fieldbook/book/experiments";
import { defineSystem, drawClocks, drawFaults, faultKinds, runSystem, simulate, TraceKind } from "@fieldbook/engine";
import type { System, Workload } from "@fieldbook/engine";
import type { AnyExperiment, AnyValues } from "@fieldbook/lab";
import { experiments } from "@fieldbook/lab";
import { exponential, keyedRandom, milliseconds, uniform } from "@fieldbook/kernel";
import { gossipRegister, systems } from "@fieldbook/systems";
import type { RegisterReply, RegisterRequest } from "@fieldbook/systems";

/** Parameter values that enable every fault an experiment supports, in each parameter's unit. */
const allFaults = { loss: 5, duplicates: 5, reordered: 20, partitions: 3, crashes: 2, clockOffset: 200 };

const seedsPerExperiment = 60;
/** The total event budget, so experiments with long runs get fewer seeds. */
const eventsPerExperiment = 100_000;
const minSeeds = 3;
const faultySeeds = 1_000;

/**
 * Returns one line per run, for every experiment with all of its faults enabled, and for a system with clocks and
 * timers under every fault at once. The same code runs in Node and, bundled, in a browser.
 */
export function collectOutcomes(): string[] {
  const faultyRuns = Array.from({ length: faultySeeds }, (_, seed) => `faulty ${seed}: ${runWithFaults(seed)}`);
  return [...experiments.flatMap(collectExperimentRuns), ...faultyRuns];
}

/** Runs of every system and mutant, each with a different swarm of faults. */
const systemSeeds = 2_000;

/**
 * Returns one line per run for every system, alternating between the correct version and its mutants. One more system
 * runs under every kind of fault, whether or not it tolerates them.
 */
export function collectSystemOutcomes(): string[] {
  const all = [...systems, withRandomFaults];
  return Array.from({ length: systemSeeds }, (_, seed) => {
    const system = all[seed % all.length]!;
    const mutants = [undefined, ...system.mutants.map(({ id }) => id)];
    const mutant = mutants[Math.floor(seed / all.length) % mutants.length];
    const { run, verdict, property, plan } = runSystem(system, { seed, mutant });
    const faults = [...new Set(plan.faults.map(({ kind }) => kind))].join(" ");
    const { traceHash, events } = run;
    return `${system.id} ${mutant ?? ""} ${seed}: ${traceHash} ${events} ${verdict} ${property} (${faults})`;
  });
}

function collectExperimentRuns(experiment: AnyExperiment): string[] {
  const values: AnyValues = Object.fromEntries(
    Object.entries(allFaults).filter(([name]) => Object.hasOwn(experiment.parameters, name)),
  );
  const first = experiment.run(values, 0);
  // System runs are compared below. This compares the results that experiments derive from them.
  const maxSeeds = Object.hasOwn(experiment.parameters, "faults") ? minSeeds : seedsPerExperiment;
  const seedsInBudget = Math.floor(eventsPerExperiment / Math.max(1, first.events));
  const seeds = Math.min(maxSeeds, Math.max(minSeeds, seedsInBudget));
  return Array.from({ length: seeds }, (_, seed) => {
    const { traceHash, events, metrics, verdicts } = seed === 0 ? first : experiment.run(values, seed);
    return `${experiment.id} ${seed}: ${traceHash} ${events} ${JSON.stringify([metrics, verdicts])}`;
  });
}

/** One run with both kinds of partition, crashes, loss, duplicates, reordering, clock skew and drift, and timers. */
function runWithFaults(seed: number): string {
  const random = keyedRandom(seed);
  const nodes = ["n1", "n2", "n3", "n4"];
  const faultMix = {
    window: { from: 0, until: milliseconds(800) },
    partitions: { count: 3, duration: uniform(20_000, 300_000), oneWay: 400_000 },
    crashes: { count: 3, downtime: uniform(10_000, 200_000) },
  };
  const { traceHash, trace, history } = simulate(
    {
      node: gossipRegister,
      config: { antiEntropy: true, interval: milliseconds(20) },
      nodes: nodes.length,
      network: {
        latency: exponential(milliseconds(10), milliseconds(1)),
        loss: 50_000,
        duplicate: 50_000,
        ordered: seed % 2 === 0,
        reorder: 100_000,
        reorderDelay: uniform(0, milliseconds(60)),
      },
      faults: drawFaults(random, faultMix, nodes),
      clocks: drawClocks(random, nodes.length, { maxOffset: milliseconds(200), maxDrift: 50_000 }),
      workload,
      until: milliseconds(2_000),
    },
    seed,
    { record: true },
  );
  const eventKinds = new Set(trace.map(({ kind, label }) => (kind === TraceKind.drop ? label : getKindName(kind))));
  return `${traceHash} ${history.length} events: ${[...eventKinds].toSorted().join(", ")}`;
}

const getKindName = (kind: number): string => Object.entries(TraceKind).find(([, value]) => value === kind)![0];

const workload: Workload<RegisterRequest, RegisterReply> = {
  clients: 3,
  timeout: milliseconds(60),
  next(client, k, draws) {
    if (k === 12) return undefined;
    const value = client + 1 + 3 * k;
    const isWrite = draws.below(2, 0) === 0;
    const body: RegisterRequest = isWrite ? { type: "write", value } : { type: "read" };
    return {
      f: body.type,
      input: isWrite ? value : null,
      body,
      node: draws.below(4, 1),
      think: draws.below(40_000, 2),
    };
  },
  complete: (_invocation, reply) => ({ outcome: "ok", output: reply.type === "read_ok" ? reply.value : null }),
};

const withOperator: typeof gossipRegister = {
  ...gossipRegister,
  operator: { speak: (_state, _data, ctx) => ctx.log("operator") },
};

/** Every kind of fault that swarm testing can generate. */
export const randomFaults = Object.values(faultKinds)
  .flat()
  .filter((kind) => kind !== "poison-message");

/** The gossip register with all faults enabled. It doesn't have to survive them. */
const withRandomFaults: System = defineSystem({
  id: "all-faults",
  title: "Gossip register under all faults",
  description: "For comparing runs.",
  leavesOut: "Nothing is promised.",
  source: "none",
  node: withOperator,
  config: { antiEntropy: true, interval: milliseconds(20) },
  nodes: { default: 4, min: 2, max: 4 },
  clients: 3,
  operations: 12,
  workload: () => workload,
  survives: randomFaults,
  next: withOperator,
  operator: [{ command: "speak", draw: (_draws, nodes) => ({ nodes: nodes.slice(1), data: null }) }],
  properties: [
    { id: "none", description: "Nothing.", judge: () => ({ verdict: "holds", message: "Nothing is promised." }) },
  ],
  sometimes: [],
  mutants: [],
});
