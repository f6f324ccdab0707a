import { spawn } from "node:child_process";
import { delimiter, resolve as resolvePath } from "node:path";
import { fileURLToPath } from "node:url";
import { UserError } from "@fieldbook/kernel";
import { awaitResult } from "@fieldbook/probe";
import type { Plan, Result, Setting } from "@fieldbook/probe";
import { findNamespaces, readNamespaceIds } from "@fieldbook/probe/isolation";
import { describeUnisolatedMigration } from "../databases/migration-isolation.ts";

/** The way that the user's files and databases are kept safe. */
export type Protection =
  | { readonly kind: "namespaces"; readonly outerIds: readonly string[] }
  | { readonly kind: "blocked-writes" | "none" };

export interface WorkerPlan extends Plan {
  readonly protection: Protection;
}

export interface SimulatedRun {
  readonly result: Result;
  /** The variables that the service loaded for itself. */
  readonly loaded: readonly Setting[];
}

/** A problem means that the namespaces couldn't be set up, and none of the user's code has run. */
export type WorkerResult = SimulatedRun | { readonly problem: string };

type Listener = (text: string) => void;

function runWorker<Value>(plan: WorkerPlan, prefix: readonly string[], onProgress: Listener): Promise<Value> {
  const words = [...prefix, process.execPath, fileURLToPath(new URL("./probe-worker.ts", import.meta.url))];
  // Node only reads this variable when it starts.
  const NODE_PATH = plan.env["NODE_PATH"]
    ?.split(delimiter)
    .map((dir) => resolvePath(plan.serviceDir, dir))
    .join(delimiter);
  const child = spawn(words[0]!, words.slice(1), {
    env: { ...process.env, NODE_PATH },
    cwd: plan.cwd,
    stdio: ["ignore", "ignore", "pipe", "ipc"],
  });
  return awaitResult(child, plan, onProgress);
}

async function runInNamespaces(plan: Plan, onProgress: Listener): Promise<WorkerResult> {
  const namespaces = findNamespaces();
  if ("problem" in namespaces) return namespaces;
  const protection = { kind: "namespaces", outerIds: readNamespaceIds() } as const;
  return runWorker({ ...plan, protection }, namespaces.prefix, onProgress);
}

/** Probes a service in a child process, because the simulator can't be unloaded. */
export async function runProbe(plan: Plan, isIsolated: boolean, onProgress: Listener): Promise<SimulatedRun> {
  if (!isIsolated) return runWorker({ ...plan, protection: { kind: "none" } }, [], onProgress);
  const run = await runInNamespaces(plan, onProgress);
  if (!("problem" in run)) return run;
  // The service runs in our own process, where its writes can be blocked. A migration can be any program.
  if (plan.migrate !== undefined)
    throw new UserError(describeUnisolatedMigration("--migrate", run.problem, "--schema PATH", "--no-isolation"));
  return runWorker({ ...plan, protection: { kind: "blocked-writes" } }, [], onProgress);
}
