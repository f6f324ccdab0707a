// One runner's process. Unless the user opted out, it starts in its own namespaces.
import { isUserError } from "@fieldbook/kernel";
import { NoVerdict } from "../backend.ts";
import { isolate } from "../isolation/isolate.ts";
import { loadFakes } from "../outside/fakes.ts";
import { ProcessRunner } from "../process/backend.ts";
import type { Failure } from "../search/runner-pool.ts";
import { Launcher } from "./launcher.ts";
import type { RunnerCall, RunnerMessage } from "./remote-runner.ts";
import { schemaHint } from "./settings.ts";
import type { RunPlan } from "./settings.ts";

const send = (message: RunnerMessage): void => void process.send!(message);
const onProgress = (progress: string): void => send({ progress });

let launcher: Launcher | undefined;
let runner: ProcessRunner | undefined;

async function start(plan: RunPlan): Promise<Failure | undefined> {
  try {
    const isolation = plan.isIsolated ? await isolate(plan.cwd, process.argv.slice(2)) : undefined;
    const fakes = await loadFakes(plan);
    launcher = new Launcher(plan, isolation);
    await launcher.prepare(onProgress);
    runner = new ProcessRunner({ ...plan, schemaHint }, launcher, { fakes, settleMs: plan.settleMs }, onProgress);
    return await runner.start();
  } catch (error) {
    if (!(error instanceof NoVerdict) && !isUserError(error)) throw error;
    return { failure: { findings: [], coverage: [], notes: [], unknown: [error.message] } };
  }
}

async function answer({ id, method, argument }: RunnerCall): Promise<void> {
  if (method === "close") {
    await runner?.close();
    await launcher?.close();
    process.exit(0);
  }
  try {
    send({ id, value: await (method === "start" ? start(argument as RunPlan) : runner![method](argument as never)) });
  } catch (error) {
    if (!(error instanceof NoVerdict) && !isUserError(error)) throw error;
    send({ id, problem: error.message });
  }
}

process.on("message", (call: RunnerCall) => void answer(call));
process.once("disconnect", () => process.exit(2));
