import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { root } from "../../tools/shared/paths.mjs";
import type { Storm } from "./fleet-storm.ts";
import type { Bench, Row } from "./measure.ts";
import { compare, repeat, summarize } from "./measure.ts";
import { checkOutRelease, release } from "./release.ts";

const deviceCount = 1_000_000;

const policies = [
  { id: "tr-369", name: "TR-369 backoff" },
  { id: "full-jitter", name: "exponential with full jitter" },
] as const;

/** Measures the time and memory needed to simulate a million devices reconnecting after an outage. */
export const benchmarkFleet: Bench = async (options, listener) => {
  const devices = String(Math.ceil(deviceCount / options.divisor));
  const rows: Row[] = [];
  for (const { id, name } of policies) {
    listener.progress(name);
    const run = (checkout: string, seed: number): Storm => {
      const args = [join(checkout, "bench/src/fleet-storm.ts"), id, devices, String(seed)];
      return JSON.parse(execFileSync(process.execPath, args, { encoding: "utf8" })) as Storm;
    };
    const storms: Storm[] = [];
    const measureOurSeconds = (seed: number): number => (storms[seed] = run(root, seed)).seconds;
    const row = { bench: "fleet", description: `${devices} devices, ${name}`, unit: "s" };
    if (id === "full-jitter") {
      const releaseDir = checkOutRelease();
      const { ours, peer, ratio } = await compare(
        options.repetitions,
        measureOurSeconds,
        (seed) => run(releaseDir, seed).seconds,
      );
      rows.push({ ...row, ours, peer: { name: release, measured: peer }, ratio });
    } else {
      rows.push({
        ...row,
        ours: await repeat(options.repetitions, measureOurSeconds),
        bar: { kind: "max", value: 15 },
      });
    }
    const resident = storms.flatMap((storm) => (storm.resident === undefined ? [] : [storm.resident]));
    if (resident.length === 0) listener.missing("Peak RSS, because this system has no /proc.");
    else {
      const peak = summarize(resident);
      rows.push({
        bench: "fleet",
        description: `peak RSS, ${name}`,
        unit: "MB",
        ours: peak,
        bar: { kind: "max", value: 150 },
      });
    }
  }
  return rows;
};
