// The process that probes a real service. Unless the user opted out, it starts in its own namespaces.
import { isUserError } from "@fieldbook/kernel";
import { NoVerdict } from "../backend.ts";
import { isolate } from "../isolation/isolate.ts";
import { loadFakes } from "../outside/fakes.ts";
import { probeProcesses } from "../process/backend.ts";
import type { Result } from "../types.ts";
import { reportToParent } from "../worker-channel.ts";
import { Launcher } from "./launcher.ts";
import type { RunPlan } from "./settings.ts";
import { quoteLogFiles } from "./startup.ts";

const schemaHint = "If its tables are missing, add --migrate COMMAND or --schema FILE.";
const onProgress = (progress: string, partial?: Result): void => void reportToParent({ progress, partial });

async function probe(plan: RunPlan): Promise<Result> {
  const isolation = plan.isIsolated ? await isolate(plan.cwd, process.argv.slice(2)) : undefined;
  const fakes = await loadFakes(plan);
  const launcher = new Launcher(plan, isolation);
  try {
    await launcher.prepare(onProgress);
    onProgress("Starting the service");
    const result = await probeProcesses(
      { ...plan, schemaHint },
      launcher,
      { fakes, settleMs: plan.settleMs },
      onProgress,
    );
    const hasRun =
      result.coverage.length > 0 && result.coverage.every(({ tried, unknown }) => tried > 0 || unknown.length === 0);
    const logs = hasRun ? [] : quoteLogFiles(isolation?.listWrittenFiles() ?? []);
    return { ...result, notes: [...result.notes, ...logs] };
  } finally {
    await launcher.close();
  }
}

async function main(plan: RunPlan): Promise<void> {
  const result = await probe(plan).catch((error: unknown) => {
    if (!(error instanceof NoVerdict) && !isUserError(error)) throw error;
    return { findings: [], coverage: [], notes: [], unknown: [error.message] };
  });
  await reportToParent({ result });
  process.exit(0);
}

process.once("message", (plan: RunPlan) => void main(plan));
process.once("disconnect", () => process.exit(2));
