import type { Bench, Row } from "./measure.ts";
import { compare, measureTime } from "./measure.ts";
import { runBareRaft } from "./raft-bare.ts";
import { countHandledEvents, runRaft } from "./raft-load.ts";

/** Virtual seconds per run. */
const fullSpan = 1_000;

const modes = [
  { record: false, description: "five nodes under faults, trace hashed", target: 0.6 },
  { record: true, description: "five nodes under faults, trace recorded", target: 0.3 },
] as const;

/**
 * Events per second for five Raft nodes and their clients, compared with the same nodes in a bare loop.
 *
 * One row hashes the trace, as a campaign does. The other also records the trace and node states, as a figure does.
 * Neither checks properties. Events are counted in a separate run with the same seed.
 */
export const benchmarkRaft: Bench = async (options, listener) => {
  const span = Math.ceil(fullSpan / options.divisor);
  listener.progress("counting handled events");
  const counts = Array.from({ length: options.repetitions }, (_, seed) =>
    countHandledEvents(runRaft({ span, seed, record: true })),
  );
  const measureBare = async (seed: number): Promise<number> => {
    const { seconds, result } = await measureTime(() => runBareRaft(span, seed));
    return result / seconds;
  };
  const rows: Row[] = [];
  for (const { record, description, target } of modes) {
    listener.progress(description);
    const measureSimulated = async (seed: number): Promise<number> =>
      counts[seed]! / (await measureTime(() => runRaft({ span, seed, record }))).seconds;
    await compare(options.warmUp, measureSimulated, measureBare);
    const { ours, peer, ratio } = await compare(options.repetitions, measureSimulated, measureBare);
    const bar = { kind: "min", value: target } as const;
    rows.push({
      bench: "raft",
      description,
      unit: "events/s",
      ours,
      peer: { name: "bare loop", measured: peer },
      ratio,
      bar,
    });
  }
  return rows;
};
