import { mkdtempSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { Watchdog } from "@fieldbook/processes";
import { UserError } from "@fieldbook/kernel";
import { NoVerdict } from "../backend.ts";
import { findNamespaces, IsolationError } from "../isolation/namespaces.ts";
import { ParallelSearch } from "../search/parallel-search.ts";
import { RunnerPool } from "../search/runner-pool.ts";
import type { ProgressListener, Result } from "../types.ts";
import { RemoteRunner } from "./remote-runner.ts";
import { schemaHint } from "./settings.ts";
import type { RunPlan } from "./settings.ts";

/** A runner is idle for about half of its time. */
const jobsPerCore = 2;
const maxDefaultJobs = 8;
const bytesPerJob = 2 ** 31;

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

function chooseJobs({ jobs, only, isIsolated }: RunPlan): number {
  // Without isolation, the copies would share their files.
  if (only !== undefined || !isIsolated) return 1;
  const fitting = Math.max(1, Math.floor(process.availableMemory() / bytesPerJob));
  return jobs ?? Math.min(jobsPerCore * availableParallelism(), fitting, maxDefaultJobs);
}

/** Probes a real service. A run can take an hour, so after Ctrl-C or a runner's death, it returns the findings so far. */
export async function probeCommand(plan: RunPlan, onProgress: ProgressListener): Promise<Result> {
  assertRunnable(plan);
  const namespaces = plan.isIsolated ? findNamespaces() : { prefix: [] };
  if ("problem" in namespaces) throw new IsolationError(namespaces.problem);
  const { prefix } = namespaces;
  // A runner exits when we do, but not if it's stuck, as in a fake's endless loop.
  const watchdog = new Watchdog(mkdtempSync(join(tmpdir(), "fieldbook-run-")));
  const pool = new RunnerPool((listener) => new RemoteRunner(plan, prefix, watchdog, listener), availableParallelism());
  let latest: Result = { findings: [], coverage: [], notes: [], unknown: ["the run was interrupted during startup."] };
  const search = new ParallelSearch({ ...plan, schemaHint }, pool, (text, partial) => {
    latest = partial ?? latest;
    onProgress(text, partial);
  });
  const interrupted = Promise.withResolvers<Result>();
  const interrupt = (): void => {
    interrupted.resolve(latest);
    void pool.close();
  };
  process.on("SIGINT", interrupt).on("SIGTERM", interrupt);
  try {
    return await Promise.race([search.run(chooseJobs(plan)), interrupted.promise]);
  } catch (error) {
    if (!(error instanceof NoVerdict)) throw error;
    return { ...latest, unknown: [error.message] };
  } finally {
    await pool.close();
    process.off("SIGINT", interrupt).off("SIGTERM", interrupt);
    watchdog.release();
  }
}
