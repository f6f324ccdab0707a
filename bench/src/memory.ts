import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { exponential, milliseconds } from "@fieldbook/kernel";
import { runCalls } from "./lossy-calls.ts";
import type { Bench, Row } from "./measure.ts";
import { summarize } from "./measure.ts";
import { runRaft } from "./raft-load.ts";
import { ringNodes, runRing } from "./token-ring.ts";

const eventCount = 100_000_000;
/** The number of evenly spaced memory samples. Each starts with a full garbage collection. */
const sampleCount = 40;
/** Abort a run that reaches this many MB. Its memory clearly isn't flat, and the machine is shared. */
const maxHeapMb = 1_000;
const bar = { kind: "max", value: 1.1 } as const;
/** Captured up front, because the engine blocks access to `process` during a run. */
const { memoryUsage } = process;

interface Scenario {
  readonly description: string;
  /** Runs for `events` events and calls `onHandled` after each. */
  run(events: number, onHandled: () => undefined): unknown;
}

const scenarios: readonly Scenario[] = [
  {
    description: "token ring",
    run(events, onHandled) {
      const tokens = 2;
      const hops = Math.ceil(events / ringNodes / tokens / ringNodes) * ringNodes;
      runRing({ tokens, hops, latency: exponential(milliseconds(5.5), milliseconds(1)), seed: 1, onHandled });
    },
  },
  {
    description: "Raft under faults, no clients",
    run: (maxEvents, onHandled) =>
      // Five Raft nodes handle more than 300 events per virtual second.
      runRaft({ span: maxEvents / 300, seed: 1, record: false, clients: false, maxEvents, onHandled }),
  },
  { description: "calls over links that lose 5%", run: (events, onHandled) => runCalls(events, onHandled) },
];

interface MemorySamples {
  /** The live heap plus buffers, in MB (10^6 bytes). */
  readonly liveMb: readonly number[];
  /** The peak observed RSS, in MB. */
  readonly peakRssMb: number;
  readonly aborted: boolean;
}

/** Returns a function that forces a full garbage collection. V8 only exposes one on request. */
export function exposeGc(): () => void {
  setFlagsFromString("--expose-gc");
  return runInNewContext("gc") as () => void;
}

function sampleMemory(scenario: Scenario, events: number): MemorySamples {
  const interval = Math.floor(events / sampleCount);
  const collect = exposeGc();
  const liveMb: number[] = [];
  let peakRssMb = 0;
  let handled = 0;
  let aborted = false;
  try {
    scenario.run(events, () => {
      handled += 1;
      if (handled % interval !== 0) return;
      peakRssMb = Math.max(peakRssMb, memoryUsage.rss() / 1_000_000);
      collect();
      const { heapUsed, external } = memoryUsage();
      liveMb.push((heapUsed + external) / 1_000_000);
      aborted = liveMb.at(-1)! > maxHeapMb;
      if (aborted) throw new Error("The run is using too much memory.");
    });
  } catch (error) {
    if (!aborted) throw error;
  }
  return { liveMb, peakRssMb, aborted };
}

/**
 * Compares a long run's median live heap in its last tenth and its second tenth. The first tenth is warmup for the JIT
 * and for hash table growth. RSS alone is misleading, because the collector leaves garbage around while there's room.
 */
export const benchmarkMemory: Bench = (options, listener) => {
  const events = Math.ceil(eventCount / options.divisor);
  const formatMillions = (count: number): string => `${(count / 1_000_000).toFixed(0)} M`;
  const rows = scenarios.map((scenario): Row => {
    listener.progress(`${scenario.description}, one run of ${formatMillions(events)} events`);
    const { liveMb, peakRssMb, aborted } = sampleMemory(scenario, events);
    const sliceWindow = (from: number, to: number): readonly number[] =>
      liveMb.slice(Math.floor(from * liveMb.length), Math.ceil(to * liveMb.length));
    const early = summarize(sliceWindow(0.1, 0.2));
    const late = summarize(sliceWindow(0.9, 1));
    const reached = aborted ? `aborted after ${formatMillions((liveMb.length / sampleCount) * events)} of ` : "";
    return {
      bench: "memory",
      description: `${scenario.description}, ${reached}${formatMillions(events)} events, peak RSS ${peakRssMb.toFixed(0)} MB`,
      unit: "MB",
      ours: late,
      peer: { name: "second tenth", measured: early },
      ratio: summarize([late.median / early.median]),
      bar,
    };
  });
  return Promise.resolve(rows);
};
