// Times `fieldbook rehearse` until its shell is ready, for every complication, and records its peak memory.
// Run it on an idle machine. It leaves out any incident that needs a download.
// Usage: node bench/src/rehearse.ts [INCIDENT...]
import { waitFor } from "@fieldbook/processes";
import { incidents, listMarkdownIncidents, listOwnArchives } from "@fieldbook/rehearse";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { repoPath } from "../../tools/shared/paths.mjs";

const targets = { seconds: 30, megabytes: 1000 };
const checkoutTargets = { ...targets, megabytes: 500 };
const markdownTargets = { seconds: 20, megabytes: 500 };
const dir = mkdtempSync(join(tmpdir(), "fieldbook-bench-"));

/** Returns the memory that the kernel can't reclaim, on the whole machine. It includes in-memory files. */
function readUsedMegabytes(): number {
  const fields = /^(?:AnonPages|Shmem|SUnreclaim|PageTables|KernelStack): +(\d+)/gmu;
  const kilobytes = [...readFileSync("/proc/meminfo", "utf8").matchAll(fields)].map((match) => Number(match[1]));
  return (kilobytes.reduce((sum, value) => sum + value) * 1024) / 1e6;
}

async function measure(name: string, seed: number): Promise<typeof targets> {
  const [start, baseline] = [performance.now(), readUsedMegabytes()];
  const command = `exec '${process.execPath}' '${repoPath("packages/cli/src/main.ts")}' rehearse ${name} --seed ${seed}`;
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

const names = process.argv.slice(2);
const all = [...incidents, ...listMarkdownIncidents().filter(({ file }) => listOwnArchives(file).length === 0)];
for (const { name, complications, file } of all.filter((item) => names.length === 0 || names.includes(item.name))) {
  const runs: (typeof targets)[] = [];
  for (const seed of complications.keys()) runs.push(await measure(name, seed));
  const seconds = Math.max(...runs.map((run) => run.seconds));
  const megabytes = Math.max(...runs.map((run) => run.megabytes));
  const limits = file === undefined ? (name === "checkout" ? checkoutTargets : targets) : markdownTargets;
  const isMet = seconds <= limits.seconds && megabytes < limits.megabytes;
  if (!isMet) process.exitCode = 1;
  console.log(`${isMet ? "✓" : "✕"} ${name}: at most ${seconds.toFixed(1)} s and ${megabytes.toFixed(0)} MB`);
}
rmSync(dir, { recursive: true });
