import { drawExponential, keyedRandom } from "@fieldbook/kernel";
import { World } from "../../packages/simulation/load/src/graph/world.ts";
import { buildNs3, installPythonPeer, formatPeerName, getPeerProgramPath, runPeerProgram } from "./load-peers.ts";
import { exposeGc } from "./memory.ts";
import type { Bench, Row } from "./measure.ts";
import { compare, summarize, measureTime } from "./measure.ts";
import { PeerError } from "./peers.ts";

const pendingCount = 1_000_000;
const eventCount = 3_000_000;
const maxBytesPerEvent = 80;

/** The hold model on the load engine's scheduler: a fixed number of pending events, each scheduling one more. */
class HoldModel {
  readonly #world: World;
  readonly #delays: ReturnType<ReturnType<typeof keyedRandom>["series"]>;
  #draws = 0;

  constructor(seed: number) {
    this.#world = new World(seed, Number.MAX_SAFE_INTEGER, 0);
    this.#delays = keyedRandom(seed).series(1, 0);
    for (let id = 0; id < pendingCount; id += 1) this.#schedule(id);
  }

  /** Schedules an event after an exponential delay. Overall, one event fires per microsecond on average. */
  #schedule(id: number): void {
    this.#draws += 1;
    const delay = Math.floor(drawExponential(this.#delays, this.#draws) * pendingCount);
    this.#world.schedule(this.#world.now + delay, 1, id, 0);
  }

  run(events: number): void {
    const world = this.#world;
    for (let handled = 0; handled < events; handled += 1) {
      if (!world.advance()) throw new Error("No event is pending, so the hold model has lost events.");
      this.#schedule(world.data);
    }
  }
}

/** Measures the bytes per pending event after warmup, excluding garbage. */
function measureBytesPerEvent(events: number): number {
  const collect = exposeGc();
  const measureHeapBytes = (): number => {
    collect();
    const { heapUsed, external } = process.memoryUsage();
    return heapUsed + external;
  };
  const before = measureHeapBytes();
  const model = new HoldModel(1);
  model.run(events);
  const bytes = (measureHeapBytes() - before) / pendingCount;
  // Keep a reference so it isn't collected early.
  model.run(1);
  return bytes;
}

interface HoldPeer {
  readonly name: string;
  readonly target: number | undefined;
  /** The fraction of events this peer runs. Python is too slow to run them all. */
  readonly eventFraction: number;
  run(events: number, seed: number): { readonly seconds: number; readonly bytesPerPending?: number | null };
}

const listPeers = (): readonly (() => HoldPeer)[] => [
  ...(["HeapScheduler", "MapScheduler"] as const).map((scheduler) => () => {
    const { program, name } = buildNs3();
    return {
      name: `${name} ${scheduler}`,
      // The target is against the scheduler that's faster with many pending events. The other is the default.
      target: scheduler === "HeapScheduler" ? 4 : undefined,
      eventFraction: 1,
      run: (events: number, seed: number) => runPeerProgram(program, [pendingCount, events, seed, scheduler]),
    };
  }),
  () => {
    const python = installPythonPeer("simpy");
    return {
      name: formatPeerName("simpy"),
      target: 15,
      eventFraction: 0.2,
      run: (events: number, seed: number) =>
        runPeerProgram(python, [getPeerProgramPath("simpy", "hold"), pendingCount, events, seed]),
    };
  },
];

/**
 * Measures events per second with a million events pending, and the memory per event.
 *
 * This is the hold model from Vaucher and Duval, "A Comparison of Simulation Event List Algorithms," Communications of
 * the ACM 18 (1975). Filling the queue isn't timed. ns-3 schedules a C++ function per event, and SimPy a process.
 *
 * Bytes per event is the difference in memory with and without the queue. For Fieldbook that's the heap after garbage
 * collection. For the peers it's RSS, so theirs is only for context.
 */
export const benchmarkLoadHold: Bench = async (options, listener) => {
  const rows: Row[] = [];
  const events = Math.ceil(eventCount / options.divisor);
  listener.progress(`memory for ${pendingCount} pending events`);
  rows.push({
    bench: "hold",
    description: "memory per pending event, a million pending",
    unit: "bytes",
    ours: summarize([measureBytesPerEvent(events)]),
    bar: { kind: "max", value: maxBytesPerEvent },
  });
  const measureOurs = async (repetition: number): Promise<number> => {
    const model = new HoldModel(repetition);
    const { seconds } = await measureTime(() => model.run(events));
    return events / seconds;
  };
  for (let round = 0; round < options.warmUp; round += 1) await measureOurs(round);
  for (const preparePeer of listPeers()) {
    try {
      const peer = preparePeer();
      listener.progress(`a million pending, against ${peer.name}`);
      const bytes: number[] = [];
      const measurePeer = (repetition: number): number => {
        const peerEvents = Math.ceil(events * peer.eventFraction);
        const { seconds, bytesPerPending } = peer.run(peerEvents, repetition + 1);
        bytes.push(bytesPerPending ?? NaN);
        return peerEvents / seconds;
      };
      const { ours: measured, peer: peerSummary, ratio } = await compare(options.repetitions, measureOurs, measurePeer);
      const peerBytes = Math.round(summarize(bytes).median);
      rows.push({
        bench: "hold",
        description: `a million pending events (peer: ${peerBytes} bytes each)`,
        unit: "events/s",
        ours: measured,
        peer: { name: peer.name, measured: peerSummary },
        ratio,
        ...(peer.target === undefined ? {} : { bar: { kind: "min", value: peer.target } as const }),
      });
    } catch (error) {
      if (!(error instanceof PeerError)) throw error;
      listener.missing(error.message);
    }
  }
  return rows;
};
