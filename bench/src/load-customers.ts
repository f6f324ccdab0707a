import type { ServiceGraph } from "@fieldbook/load";
import { simulateGraph } from "@fieldbook/load";
import { solveMmcQueue } from "../../packages/simulation/load/src/testing/many-servers.ts";
import type { PythonPeer } from "./load-peers.ts";
import { installPythonPeer, formatPeerName, getPeerProgramPath, runPeerProgram } from "./load-peers.ts";
import type { Bench, BenchOptions, Row } from "./measure.ts";
import { compare, measureTime } from "./measure.ts";
import { PeerError } from "./peers.ts";

/** Customers per run, for each simulator. */
const customerCount = 200_000;
/** Our runs are short, so each repetition includes several. */
const runsPerRepetition = 5;
const utilization = 0.8;
const meanServiceTime = 1_000;
const targets: Readonly<Record<PythonPeer, number>> = { simpy: 50, ciw: 50 };

const buildQueueGraph = (servers: number, customers: number): ServiceGraph => ({
  name: "Queue",
  duration: Math.round((customers * meanServiceTime) / (utilization * servers)),
  sources: {
    customers: {
      arrivals: { kind: "poisson", rate: (utilization * servers * 1_000_000) / meanServiceTime },
      calls: { to: "queue" },
    },
  },
  services: {
    queue: {
      instances: 1,
      concurrency: servers,
      steps: [{ kind: "work", time: { kind: "exponential", mean: meanServiceTime } }],
    },
  },
});

/** Rejects a result from a different model or too few customers. The tolerance is five standard deviations. */
function checkWait(simulator: string, servers: number, customers: number, meanWait: number): void {
  const expected = solveMmcQueue({ arrivalRate: utilization * servers, meanServiceTime: 1, servers }).meanWait;
  if (Math.abs(meanWait / expected - 1) > 0.25 * Math.sqrt(100_000 / customers)) {
    throw new PeerError(`${simulator} has a mean wait of ${meanWait} service times, but theory predicts ${expected}.`);
  }
}

function runOurs(servers: number, customers: number, seed: number): number {
  const graph = buildQueueGraph(servers, customers);
  const run = simulateGraph(graph, seed);
  const { requests } = run.sources["customers"]!.totals;
  checkWait("Fieldbook", servers, requests, run.services["queue"]!.means.wait / meanServiceTime);
  return requests;
}

async function compareQueue(peer: PythonPeer, python: string, servers: number, options: BenchOptions): Promise<Row> {
  const customers = Math.ceil(customerCount / options.divisor);
  const measureOurs = async (repetition: number): Promise<number> => {
    const { seconds, result } = await measureTime(() => {
      let handled = 0;
      for (let run = 0; run < runsPerRepetition; run += 1) {
        handled += runOurs(servers, customers, runsPerRepetition * repetition + run);
      }
      return handled;
    });
    return result / seconds;
  };
  const measurePeer = (repetition: number): number => {
    const args = [getPeerProgramPath(peer, "customers"), servers, utilization, customers, repetition + 1];
    const { seconds, customers: served = 0, meanWait = NaN } = runPeerProgram(python, args);
    if (served < customers) throw new PeerError(`${formatPeerName(peer)} served ${served} of ${customers} customers.`);
    checkWait(formatPeerName(peer), servers, customers, meanWait);
    return served / seconds;
  };
  for (let round = 0; round < options.warmUp; round += 1) await measureOurs(round);
  const { ours: measured, peer: peerSummary, ratio } = await compare(options.repetitions, measureOurs, measurePeer);
  return {
    bench: "customers",
    description: `M/M/${servers} at ${100 * utilization}% utilization`,
    unit: "customers/s",
    ours: measured,
    peer: { name: formatPeerName(peer), measured: peerSummary },
    ratio,
    bar: { kind: "min", value: targets[peer] },
  };
}

/**
 * Compares customers per second through a queue, with full metrics recording, against Python simulators.
 *
 * Arrivals are Poisson, and service times are exponential. Each result's mean wait is checked against the Erlang C
 * formula. Python's startup isn't timed.
 */
export const benchmarkLoadCustomers: Bench = async (options, listener) => {
  const rows: Row[] = [];
  for (const peer of ["simpy", "ciw"] as const) {
    try {
      listener.progress(`installing ${formatPeerName(peer)}`);
      const python = installPythonPeer(peer);
      for (const servers of [1, 10]) {
        listener.progress(`M/M/${servers}, against ${formatPeerName(peer)}`);
        rows.push(await compareQueue(peer, python, servers, options));
      }
    } catch (error) {
      if (!(error instanceof PeerError)) throw error;
      listener.missing(error.message);
    }
  }
  return rows;
};
