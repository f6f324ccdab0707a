import { Worker } from "node:worker_threads";

/** A worker thread and its current seed. */
export interface CampaignThread {
  readonly worker: Worker;
  readonly run: Uint32Array;
}

export function startThread(): CampaignThread {
  const run = new Uint32Array(new SharedArrayBuffer(4));
  return { worker: new Worker(new URL("./campaign-worker.ts", import.meta.url), { workerData: run }), run };
}
