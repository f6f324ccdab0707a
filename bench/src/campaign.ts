import { Worker } from "node:worker_threads";
import { CampaignPool } from "@fieldbook/lab/node";
import type { Bench, BenchOptions, Row } from "./measure.ts";
import { compare, measureTime } from "./measure.ts";

/** Seeds per campaign. With 40 chunks, the last one running alone barely affects the result. */
const seedCount = 2_000;
const system = "swim";

/** Runs a CPU-bound loop on each thread, with no shared state. Returns billions of iterations per second. */
async function measureCpuLoop(threads: number, billions: number): Promise<number> {
  const loop = `let sum = 0; for (let k = 0; k < ${billions * 1e9}; k += 1) sum = (sum * 31 + k) | 0;`;
  const { seconds } = await measureTime(() =>
    Promise.all(
      Array.from({ length: threads }, () => {
        const worker = new Worker(loop, { eval: true });
        return new Promise((resolve, reject) => worker.on("exit", resolve).on("error", reject));
      }),
    ),
  );
  return (threads * billions) / seconds;
}

/** Measures the best two-thread speedup this machine can reach right now. Below 2×, its cores are busy or shared. */
async function compareCpuLoop(options: BenchOptions): Promise<Row> {
  const billions = 1 / options.divisor;
  const measureTwoThreads = (): Promise<number> => measureCpuLoop(2, billions);
  const measureOneThread = (): Promise<number> => measureCpuLoop(1, billions);
  const { ours, peer, ratio } = await compare(options.repetitions, measureTwoThreads, measureOneThread);
  return {
    bench: "campaign",
    description: "control: CPU-bound loop, two threads",
    unit: "10^9 counts/s",
    ours,
    peer: { name: "one thread", measured: peer },
    ratio,
  };
}

/**
 * Compares a campaign's runs per second on two worker threads and on one.
 *
 * Both use the same seeds, and the benchmark stops if their results differ.
 */
export const benchmarkCampaign: Bench = async (options, listener) => {
  const seeds = Math.ceil(seedCount / options.divisor);
  const pools = { one: new CampaignPool(1), two: new CampaignPool(2) };
  const digests = new Set<number>();
  const measureRunRate = async (pool: CampaignPool): Promise<number> => {
    const request = { system, settings: {}, seeds, checked: 0 };
    const { seconds, result } = await measureTime(() => pool.runSystem(request));
    digests.add(result.digest);
    return seeds / seconds;
  };
  try {
    listener.progress("warming up three threads");
    for (let round = 0; round < options.warmUp; round += 1) {
      await measureRunRate(pools.one);
      await measureRunRate(pools.two);
    }
    listener.progress("CPU-bound loop, two threads vs. one");
    const cpuLoop = await compareCpuLoop(options);
    listener.progress(`${seeds} runs of ${system}, on one thread and on two`);
    const measureTwoThreads = (): Promise<number> => measureRunRate(pools.two);
    const measureOneThread = (): Promise<number> => measureRunRate(pools.one);
    const { ours, peer, ratio } = await compare(options.repetitions, measureTwoThreads, measureOneThread);
    if (digests.size !== 1) throw new Error("The campaign gave different results on one and two threads.");
    return [
      {
        bench: "campaign",
        description: `${seeds} runs of ${system} with random faults, two threads`,
        unit: "runs/s",
        ours,
        peer: { name: "one thread", measured: peer },
        ratio,
        bar: { kind: "min", value: 1.8 },
      },
      cpuLoop,
    ];
  } finally {
    await Promise.all([pools.one.close(), pools.two.close()]);
  }
};
