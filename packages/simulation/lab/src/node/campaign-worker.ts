import { parentPort, workerData } from "node:worker_threads";
import { SimulationError } from "@fieldbook/engine";
import { isUserError } from "@fieldbook/kernel";
import type { Tally } from "../campaign.ts";
import { runChunk } from "../campaign.ts";
import type { SystemTally } from "../systems/system-campaign.ts";
import { runSystemChunk } from "../systems/system-campaign.ts";
import type { ChunkReply, ChunkRequest } from "./campaign-pool.ts";
import { noRun } from "./hung-run.ts";
import type { StormReply, SystemChunkRequest } from "./chunk-request.ts";
import { findStorm } from "./find-storm.ts";
import { loadExperiment } from "./experiment-module.ts";
import { isFile, loadSystem } from "./load-system.ts";
import { placeOf } from "./error-location.ts";
import { refuseWhatOutlivesRuns } from "./isolate-runs.ts";

if (parentPort === null) throw new Error("campaign-worker.ts runs only as a worker thread.");
const port = parentPort;
/** The current seed, shared with the parent thread. */
const run = workerData as Uint32Array;

port.on("message", (request: ChunkRequest) => {
  const isStormCheck = request.kind === "system" && request.checkForStorm === true;
  void (isStormCheck ? checkForStorm(request) : respond(request)).then((reply) => port.postMessage(reply));
});

async function checkForStorm({ system, settings, firstSeed }: SystemChunkRequest): Promise<StormReply> {
  return { storm: findStorm(await loadSystem(system), settings, firstSeed) };
}

async function respond(request: ChunkRequest): Promise<ChunkReply> {
  try {
    return { tally: await computeTally(request) };
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const location = error instanceof SimulationError ? placeOf(error) : "";
    // Only an error's strings survive being posted to another thread.
    const { message, stack = "" } = error;
    return { error: `${message}${location}`, stack, isUserError: isUserError(error) };
  }
}

async function computeTally(request: ChunkRequest): Promise<Tally | SystemTally> {
  if (request.kind === "system") return tallySystemChunk(request);
  const { experiment, values, firstSeed, count, wanted } = request;
  return runChunk(await loadExperiment(experiment), values, firstSeed, count, wanted);
}

async function tallySystemChunk(request: ChunkRequest & { readonly kind: "system" }): Promise<SystemTally> {
  const { system, settings, firstSeed, count, checked } = request;
  const onRun = (seed: number): void => void Atomics.store(run, 0, seed);
  const tally = runSystemChunk(await loadSystem(system), request, onRun);
  // Loading time doesn't count toward the run timeout.
  onRun(noRun);
  // Built-in systems have their own tests for this.
  if (isFile(system) && firstSeed <= checked) {
    // These seeds are known to terminate.
    await refuseWhatOutlivesRuns(system, settings, firstSeed + Math.min(1, count - 1), onRun);
  }
  return tally;
}
