// One lane's process. Unless the user opted out, it starts in its own namespaces.
import { isUserError } from "@fieldbook/kernel";
import { NoVerdict } from "../backend.ts";
import { isolate } from "../isolation/isolate.ts";
import { loadFakes } from "../outside/fakes.ts";
import { ProcessLane } from "../process/backend.ts";
import type { Failure } from "../search/lane-pool.ts";
import { Launcher } from "./launcher.ts";
import type { LaneCall, LaneMessage } from "./remote-lane.ts";
import { schemaHint } from "./settings.ts";
import type { RunPlan } from "./settings.ts";

const send = (message: LaneMessage): void => void process.send!(message);
const onProgress = (progress: string): void => send({ progress });

let launcher: Launcher | undefined;
let lane: ProcessLane | undefined;

async function start(plan: RunPlan): Promise<Failure | undefined> {
  try {
    const isolation = plan.isIsolated ? await isolate(plan.cwd, process.argv.slice(2)) : undefined;
    const fakes = await loadFakes(plan);
    launcher = new Launcher(plan, isolation);
    await launcher.prepare(onProgress);
    lane = new ProcessLane({ ...plan, schemaHint }, launcher, { fakes, settleMs: plan.settleMs }, onProgress);
    return await lane.start();
  } catch (error) {
    if (!(error instanceof NoVerdict) && !isUserError(error)) throw error;
    return { failure: { findings: [], coverage: [], notes: [], unknown: [error.message] } };
  }
}

async function answer({ id, method, argument }: LaneCall): Promise<void> {
  if (method === "close") {
    await lane?.close();
    await launcher?.close();
    process.exit(0);
  }
  try {
    send({ id, value: await (method === "start" ? start(argument as RunPlan) : lane![method](argument as never)) });
  } catch (error) {
    if (!(error instanceof NoVerdict) && !isUserError(error)) throw error;
    send({ id, problem: error.message });
  }
}

process.on("message", (call: LaneCall) => void answer(call));
process.once("disconnect", () => process.exit(2));
