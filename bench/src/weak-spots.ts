import { spawnSync } from "node:child_process";
import { repoPath } from "../../tools/shared/paths.mjs";
import type { Bench, Row } from "./measure.ts";
import { summarize, measureTime } from "./measure.ts";

/** Makes the CLI print its CPU time in µs, over all threads, when it exits. */
const reportCpu = `data:text/javascript,import { isMainThread } from "node:worker_threads";
  if (isMainThread) process.on("exit", () => console.error(process.cpuUsage().user + process.cpuUsage().system));`;

/** Runs one search from the command line and returns its wall and CPU time in seconds. */
async function search(file: string, threads: number): Promise<{ wall: number; cpu: number }> {
  const command = [repoPath("packages", "cli", "src", "main.ts"), "simulate", file, "--weak-spots", "--json"];
  const args = ["--import", reportCpu, ...command, "--threads", String(threads)];
  const { seconds, result } = await measureTime(() => spawnSync(process.execPath, args, { encoding: "utf8" }));
  if (!result.stdout.includes('"status": "complete"')) throw new Error(`The search didn't finish: ${result.stderr}`);
  return { wall: seconds, cpu: Number(result.stderr) / 1_000_000 };
}

/** Times complete weak-spot searches, including process startup. */
export const benchmarkWeakSpots: Bench = async ({ repetitions, divisor }, listener) => {
  const measure = async (file: string, threads: number, count: number) => {
    listener.progress(file);
    const runs = [];
    for (let run = 0; run < count; run += 1) runs.push(await search(repoPath(file), threads));
    return runs;
  };
  const small = await measure("docs/examples/shop.yaml", 1, repetitions);
  const large = await measure("bench/graphs/twelve-services.yaml", 2, divisor > 1 ? 1 : 3);
  const buildRow = (description: string, unit: string, values: readonly number[], bar: Row["bar"]): Row => ({
    bench: "weak-spots",
    description,
    unit,
    ours: summarize(values),
    bar,
  });
  return [
    buildRow(
      "the shop at 300 requests/s, CPU time",
      "s",
      small.map(({ cpu }) => cpu),
      { kind: "max", value: 5 },
    ),
    buildRow(
      "12 services at 2,000 requests/s, two threads",
      "s",
      large.map(({ wall }) => wall),
      { kind: "max", value: 60 },
    ),
    buildRow(
      "cores in use during that search",
      "cores",
      large.map(({ wall, cpu }) => cpu / wall),
      undefined,
    ),
  ];
};
