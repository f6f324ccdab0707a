import { once } from "node:events";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import type { StormReply, SystemChunkRequest } from "./chunk-request.ts";
import { startThread } from "./campaign-thread.ts";
import { isUserFile } from "./error-location.ts";

/** How long to profile a run to locate its loop, in ms. */
const profileMs = 1_000;

/** The time limit for loading a system and running its first events, in ms and as a multiple of the run timeout. */
const stormCheckLimit = { ms: 10_000, timeouts: 4 };

/** A sentinel seed for a thread that hasn't started a run. */
export const noRun = 0;

/** The number of checks per run timeout. */
const checksPerTimeout = 10;

/** The fields we use from a V8 profile. */
interface Profile {
  readonly nodes: readonly {
    readonly callFrame: { readonly url: string };
    readonly hitCount: number;
    readonly positionTicks?: readonly { readonly line: number; readonly ticks: number }[];
  }[];
}

/**
 * Calls `onHang` when a thread spends `timeout` ms on one run. Runs have an event limit, so the cause is a handler
 * or property that never returns, which the thread can't report itself.
 *
 * @param run The thread's current seed.
 * @returns A function that stops the watchdog.
 */
export function watchForHungRun(run: Uint32Array, timeout: number, onHang: (seed: number) => void): () => void {
  let seed = noRun;
  let unchangedChecks = 0;
  const timer = setInterval(() => {
    const now = Atomics.load(run, 0);
    unchangedChecks = now === seed && now !== noRun ? unchangedChecks + 1 : 0;
    seed = now;
    if (unchangedChecks === checksPerTimeout) onHang(seed);
  }, timeout / checksPerTimeout);
  return () => clearInterval(timer);
}

/**
 * Diagnoses a hung run as a message storm or an infinite loop.
 *
 * @param timeout The run timeout, in ms.
 */
export async function explainHang(request: SystemChunkRequest, seed: number, timeout: number): Promise<string> {
  const storm = await findStormForSeed(request, seed, Math.min(stormCheckLimit.ms, stormCheckLimit.timeouts * timeout));
  return storm === undefined
    ? `A handler or property doesn't return${await locateLoop(request, seed)}`
    : `The nodes send "${storm}" in an infinite loop: each message triggers more`;
}

/** Runs in a separate thread, which is terminated if even the first events take too long. */
async function findStormForSeed(
  request: SystemChunkRequest,
  seed: number,
  timeLimit: number,
): Promise<string | undefined> {
  const { worker } = startThread();
  try {
    await once(worker, "online");
    worker.postMessage({ ...request, firstSeed: seed, checkForStorm: true });
    const reply = once(worker, "message") as Promise<[StormReply]>;
    const timedOut: [StormReply] = [{ storm: undefined }];
    const [{ storm }] = await Promise.race([reply, setTimeout(timeLimit, timedOut)]);
    return storm;
  } finally {
    await worker.terminate();
  }
}

/**
 * Returns the location of an infinite loop in user code, such as " (…/tickets.ts:12)", or "". It repeats the run in a
 * new thread, because a profile only covers code compiled while profiling.
 */
async function locateLoop(request: SystemChunkRequest, seed: number): Promise<string> {
  const { worker, run } = startThread();
  try {
    await once(worker, "online");
    // Older Node versions can't profile a worker, so the report omits the line.
    if (typeof worker.startCpuProfile !== "function") return "";
    const profiling = await worker.startCpuProfile();
    worker.postMessage({ ...request, firstSeed: seed, count: 1 });
    while (Atomics.load(run, 0) !== seed) await setTimeout(50);
    await setTimeout(profileMs);
    const { nodes } = readProfile(await profiling.stop());
    const [busiest] = nodes
      .filter(({ callFrame }) => callFrame.url.startsWith("file:") && isUserFile(callFrame.url))
      .toSorted((a, b) => b.hitCount - a.hitCount);
    const line = busiest?.positionTicks?.toSorted((a, b) => b.ticks - a.ticks)[0]?.line;
    return line === undefined ? "" : ` (${fileURLToPath(busiest!.callFrame.url)}:${line})`;
  } finally {
    await worker.terminate();
  }
}

/** V8 doesn't escape backslashes in names, such as regular expressions, so escape them before parsing the JSON. */
const readProfile = (text: string): Profile =>
  JSON.parse(
    text.replaceAll(/\\(?:["\\/bfnrt]|u[\da-f]{4})|\\/gi, (escape) => (escape === "\\" ? "\\\\" : escape)),
  ) as Profile;
