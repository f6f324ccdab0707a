import { spawnSync } from "node:child_process";
import { repoPath } from "../../tools/shared/paths.mjs";
import type { Bench } from "./measure.ts";
import { compare, measureTime } from "./measure.ts";

const program = repoPath("docs/examples/any-language/python/kafka.py");

/**
 * Compares the wall time of a busy `fieldbook test` in virtual time with the same test in real time.
 *
 * On the virtual clock, only one node runs at a time, and Fieldbook waits for it to go idle after every message.
 */
export const benchmarkKafka: Bench = async ({ divisor, repetitions }, listener) => {
  const limit = String(Math.ceil(20 / divisor));
  const description = `${limit} s at 1,000 requests/s on two Python nodes, virtual time`;
  listener.progress(description);
  const measureSeconds = (clock: string) => async (): Promise<number> => {
    const load = ["--node-count", "2", "--concurrency", "2n", "--time-limit", limit, "--rate", "1000"];
    const args = [
      repoPath("packages/cli/src/main.ts"),
      "test",
      "-w",
      "kafka",
      "--bin",
      program,
      ...load,
      "--clock",
      clock,
    ];
    const env = { ...process.env, PYTHONDONTWRITEBYTECODE: "1" };
    const { seconds, result } = await measureTime(() => spawnSync(process.execPath, args, { encoding: "utf8", env }));
    if (result.status !== 0 || !result.stdout.includes(`in ${clock} time`)) {
      throw new Error(`The test didn't pass in ${clock} time: ${result.stdout}${result.stderr}`);
    }
    return seconds;
  };
  const { ours, peer, ratio } = await compare(
    Math.min(3, repetitions),
    measureSeconds("virtual"),
    measureSeconds("real"),
  );
  const bar = { kind: "max", value: 1 } as const;
  return [{ bench: "kafka", description, unit: "s", ours, peer: { name: "real time", measured: peer }, ratio, bar }];
};
