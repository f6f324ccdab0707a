import { execFileSync } from "node:child_process";
import { repoPath, root } from "../../tools/shared/paths.mjs";
import type { Bench, Row } from "./measure.ts";
import { compare } from "./measure.ts";
import { checkOutRelease, release } from "./release.ts";

const workloads = [
  { file: "docs/examples/shop.yaml", description: "the shop at 300 requests/s", runs: 3 },
  { file: "bench/graphs/twelve-services.yaml", description: "12 services at 2,000 requests/s", runs: 1 },
] as const;

/** Compares the load engine's speed on realistic graphs against the previous release. */
export const benchmarkGraphs: Bench = async ({ repetitions }, listener) => {
  const releaseDir = checkOutRelease();
  const rows: Row[] = [];
  for (const { file, description, runs } of workloads) {
    listener.progress(description);
    const measureSpeed = (checkout: string) => (): number => {
      const args = [repoPath("bench", "src", "graph-runs.ts"), checkout, repoPath(file), String(runs)];
      return Number(execFileSync(process.execPath, args, { encoding: "utf8" }));
    };
    const { ours, peer, ratio } = await compare(repetitions, measureSpeed(root), measureSpeed(releaseDir));
    rows.push({ bench: "graphs", description, unit: "events/s", ours, peer: { name: release, measured: peer }, ratio });
  }
  return rows;
};
