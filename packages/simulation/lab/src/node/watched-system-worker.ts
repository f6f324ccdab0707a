// A watchdog that exits the process when a run on the main thread hangs.
import { writeSync } from "node:fs";
import { parentPort, workerData } from "node:worker_threads";
import type { WatchdogData } from "./watched-system.ts";

const { state, timeout, message } = workerData as WatchdogData;
let previous = 0;
setInterval(() => {
  const now = Atomics.load(state, 0);
  if (now % 2 === 1 && now === previous) {
    // The main thread is blocked, so its streams and exit handling won't run.
    writeSync(2, `\nfieldbook: Seed ${Atomics.load(state, 1)}: ${message}\n`);
    process.kill(process.pid, "SIGKILL");
  }
  previous = now;
}, timeout);
parentPort!.postMessage("watching");
