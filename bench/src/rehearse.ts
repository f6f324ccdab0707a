// Times `fieldbook rehearse` until its shell is ready, for every complication, and records its peak memory.
// Two incidents also take turns with 0.9.0. Run it on an idle machine.
// Usage: node bench/src/rehearse.ts [INCIDENT...]
import { waitFor } from "@fieldbook/processes";
import { incidents } from "@fieldbook/rehearse";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { root } from "../../tools/shared/paths.mjs";
import { checkOutRelease } from "./release.ts";

const targets = { seconds: 30, megabytes: 1000 };
const checkoutMegabytes = 500;
/** By incident, the target for the total time of its complications, as a fraction of 0.9.0's. */
const maxRatios = new Map([
  ["failover", 0.6],
  ["disk-full", 0.75],
]);
const dir = mkdtempSync(join(tmpdir(), "fieldbook-bench-"));

/** Returns the memory that the kernel can't reclaim, on the whole machine. It includes in-memory files. */
function readUsedMegabytes(): number {
  const fields = /^(?:AnonPages|Shmem|SUnreclaim|PageTables|KernelStack): +(\d+)/gmu;
  const kilobytes = [...readFileSync("/proc/meminfo", "utf8").matchAll(fields)].map((match) => Number(match[1]));
  return (kilobytes.reduce((sum, value) => sum + value) * 1024) / 1e6;
}

async function measure(source: string, name: string, seed: number): Promise<typeof targets> {
  const [start, baseline] = [performance.now(), readUsedMegabytes()];
  const command = `exec '${process.execPath}' '${join(source, "packages/cli/src/main.ts")}' rehearse ${name} --seed ${seed}`;
  const terminal = spawn("script", ["-qc", command, join(dir, "typescript")]);
  let screen = "";
  let peak = baseline;
  terminal.stdout.setEncoding("utf8").on("data", (text: string) => (screen += text));
  await waitFor("the shell is ready", () => {
    peak = Math.max(peak, readUsedMegabytes());
    return screen.includes("(rehearsal: ") || terminal.exitCode !== null;
  });
  if (terminal.exitCode !== null) throw new Error(`${name} --seed ${seed} didn't start:\n${screen}`);
  const seconds = (performance.now() - start) / 1000;
  terminal.kill("SIGKILL");
  await once(terminal, "exit");
  // The kernel frees the sandbox in the background.
  await sleep(500);
  return { seconds, megabytes: peak - baseline };
}

const sumSeconds = (runs: readonly (typeof targets)[]): number => runs.reduce((sum, run) => sum + run.seconds, 0);

function report(isMet: boolean, line: string): void {
  if (!isMet) process.exitCode = 1;
  console.log(`${isMet ? "✓" : "✕"} ${line}`);
}

const names = process.argv.slice(2);
for (const { name, complications } of incidents.filter((item) => names.length === 0 || names.includes(item.name))) {
  const maxRatio = maxRatios.get(name);
  const runs: (typeof targets)[] = [];
  const releaseRuns: (typeof targets)[] = [];
  for (const seed of complications.keys()) {
    runs.push(await measure(root, name, seed));
    if (maxRatio === undefined) continue;
    releaseRuns.push(await measure(checkOutRelease("c8b7d7739", "Fieldbook 0.9.0"), name, seed));
  }
  const seconds = Math.max(...runs.map((run) => run.seconds));
  const megabytes = Math.max(...runs.map((run) => run.megabytes));
  const isMet = seconds <= targets.seconds && megabytes < (name === "checkout" ? checkoutMegabytes : targets.megabytes);
  report(isMet, `${name}: at most ${seconds.toFixed(1)} s and ${megabytes.toFixed(0)} MB`);
  if (maxRatio === undefined) continue;
  const ratio = sumSeconds(runs) / sumSeconds(releaseRuns);
  const totals = `${sumSeconds(runs).toFixed(1)} s against ${sumSeconds(releaseRuns).toFixed(1)} s`;
  report(ratio <= maxRatio, `${name}: ${ratio.toFixed(2)} of 0.9.0's time (${totals}, target ${maxRatio})`);
}
rmSync(dir, { recursive: true });
