import { once } from "node:events";
import { Worker } from "node:worker_threads";
import type { System } from "@fieldbook/engine";
import { isFile, loadSystem } from "./load-system.ts";

/** State shared with the watchdog thread. */
export interface WatchdogData {
  /** A counter that is odd during a run, followed by the run's seed. */
  readonly state: Uint32Array;
  /** The run timeout, in ms. */
  readonly timeout: number;
  /** The error message for a hung run, printed after its seed. */
  readonly message: string;
}

/** A function that runs a system's plan or an experiment's values with a seed. */
type SeededRun<Input, Rest extends unknown[], Result> = (input: Input, seed: number, ...rest: Rest) => Result;

/**
 * Wraps a run function with a watchdog thread that prints an error and exits if a run hangs. Runs have an event limit,
 * so a hang means an infinite loop in user code.
 *
 * @param timeout The run timeout, in ms.
 */
export async function withWatchdog<Input, Rest extends unknown[], Result>(
  run: SeededRun<Input, Rest, Result>,
  message: string,
  timeout: number,
): Promise<SeededRun<Input, Rest, Result>> {
  const state = new Uint32Array(new SharedArrayBuffer(8));
  const worker = new Worker(new URL("./watched-system-worker.ts", import.meta.url), {
    workerData: { state, timeout, message } satisfies WatchdogData,
  });
  // The worker can only start while this thread is idle.
  await once(worker, "message");
  worker.unref();
  return (input, seed, ...rest) => {
    Atomics.store(state, 1, seed);
    Atomics.add(state, 0, 1);
    try {
      return run(input, seed, ...rest);
    } finally {
      Atomics.add(state, 0, 1);
    }
  };
}

/** @param name The system's ID or path, for the error message. */
export async function withSystemWatchdog(system: System, name: string, timeout = 15_000): Promise<System> {
  const message = `a handler or property doesn't return. Run \`fieldbook campaign ${name}\` to find the line that hangs.`;
  const run = await withWatchdog((...args: Parameters<System["run"]>) => system.run(...args), message, timeout);
  return { ...system, run };
}

/** Like `loadSystem`, but adds a watchdog to custom systems. */
export async function loadWatched(name: string, timeout?: number): Promise<System> {
  const system = await loadSystem(name);
  return isFile(name) ? withSystemWatchdog(system, name, timeout) : system;
}
