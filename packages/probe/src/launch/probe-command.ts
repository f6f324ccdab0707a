import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Watchdog } from "@fieldbook/harness";
import { UserError } from "@fieldbook/kernel";
import { readNamespaceIds } from "../isolation/isolate.ts";
import { findNamespaceCommand } from "../isolation/namespaces.ts";
import type { Result } from "../types.ts";
import { awaitResult } from "../worker-channel.ts";
import type { RunPlan } from "./settings.ts";

function assertRunnable({ command, migrate = "", workers }: RunPlan): void {
  if (process.platform !== "linux") {
    throw new UserError(
      "--run needs Linux, because it uses namespaces and /proc. Run it in a Linux container or WSL 2. " +
        "For a recipe, see: fieldbook docs reference/probe-run#run-it-in-a-container",
    );
  }
  if (Number.parseInt(process.versions.node, 10) < 22)
    throw new UserError(`--run needs Node 22 or later, and this is ${process.versions.node}.`);
  const container = [command, migrate, ...workers].find((text) =>
    /^\s*(sudo\s+)?(docker(-compose)?|podman)\s/.test(text),
  );
  if (container !== undefined) {
    throw new UserError(
      `"${container}" would run in a container, where the probe can't isolate or watch it. ` +
        "Use the command that the container runs, or run the probe inside the container.",
    );
  }
}

/** A run can take an hour, so Ctrl-C or a CI timeout reports the findings so far. */
async function awaitResultOrSignal(
  child: ChildProcess,
  plan: RunPlan,
  onProgress: (text: string) => void,
): Promise<Result> {
  let latest: Result = { findings: [], coverage: [], notes: [], unknown: ["the run was interrupted during startup."] };
  let wasInterrupted = false;
  const interrupt = (): void => {
    wasInterrupted = true;
    child.kill("SIGKILL");
  };
  process.on("SIGINT", interrupt).on("SIGTERM", interrupt);
  try {
    return await awaitResult(child, plan, (text, partial) => {
      latest = partial ?? latest;
      onProgress(text);
    });
  } catch (error) {
    if (wasInterrupted) return latest;
    throw error;
  } finally {
    process.off("SIGINT", interrupt).off("SIGTERM", interrupt);
  }
}

/** Probes a real service from a child process, because a running process can't enter all the namespaces. */
export async function probeCommand(plan: RunPlan, onProgress: (text: string) => void): Promise<Result> {
  assertRunnable(plan);
  const worker = fileURLToPath(new URL("./run-worker.ts", import.meta.url));
  const words = [...(plan.isIsolated ? findNamespaceCommand() : []), process.execPath, worker, ...readNamespaceIds()];
  // The child exits when we do, but not if it's stuck, as in a fake's endless loop.
  const watchdog = new Watchdog(mkdtempSync(join(tmpdir(), "fieldbook-run-")));
  const child = spawn(words[0]!, words.slice(1), {
    cwd: plan.cwd,
    detached: true,
    stdio: ["ignore", "ignore", "pipe", "ipc"],
  });
  // Without a PID namespace, the child's own watchdogs have to outlive it.
  if (plan.isIsolated) watchdog.watch(child.pid!);
  try {
    return await awaitResultOrSignal(child, plan, onProgress);
  } finally {
    watchdog.unwatch(child.pid!);
    watchdog.release();
  }
}
