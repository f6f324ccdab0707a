import { fork } from "node:child_process";
import { delimiter, resolve as resolvePath } from "node:path";
import { fileURLToPath } from "node:url";
import { awaitResult } from "@fieldbook/probe";
import type { Plan, Result } from "@fieldbook/probe";

/** Probes a service in a child process, because the simulator can't be unloaded. */
export function runProbe(plan: Plan, onProgress: (text: string) => void): Promise<Result> {
  const path = fileURLToPath(new URL("./probe-worker.ts", import.meta.url));
  // Node only reads this variable when it starts.
  const NODE_PATH = plan.env["NODE_PATH"]
    ?.split(delimiter)
    .map((dir) => resolvePath(plan.serviceDir, dir))
    .join(delimiter);
  const child = fork(path, {
    env: { ...process.env, NODE_PATH },
    cwd: plan.cwd,
    execArgv: [],
    stdio: ["ignore", "ignore", "pipe", "ipc"],
  });
  return awaitResult(child, plan, onProgress);
}
