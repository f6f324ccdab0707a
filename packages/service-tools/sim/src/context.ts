// Every host runs in one process. AsyncLocalStorage tracks which host owns the running code, timers move to a virtual
// queue, and real sockets get simulated handles, so client libraries run unchanged.
import { AsyncLocalStorage } from "node:async_hooks";
import type { DatabaseMode } from "./api.ts";
import { asNoVerdict, NoVerdictError } from "./errors.ts";
import type { SimProcess, World } from "./model.ts";

/** The owner of the running code. It's `undefined` for unrelated code, such as the test runner. */
export const storage = new AsyncLocalStorage<SimProcess | "simulator" | undefined>();

/** The run in progress. A process has at most one. */
export const active: {
  world: World | undefined;
  /** The mode of the last database that the current test attached. */
  databaseMode?: DatabaseMode;
} = { world: undefined };

export function currentProcess(): SimProcess | undefined {
  const owner = storage.getStore();
  return owner === "simulator" ? undefined : owner;
}

/** Runs the simulator's own code, with real timers and sockets. */
export const outside = <Value>(action: () => Value): Value => storage.run("simulator", action);

/** Ends the run without a verdict, even if the application catches the error. */
export function abandon(error: unknown): NoVerdictError {
  const reason = asNoVerdict(error);
  (currentProcess()?.world ?? active.world)?.scheduler.end({ kind: "no-verdict", error: reason });
  return reason;
}

/** Abandons the run because of something the running code did. `action` completes "HOST …". */
export const unsupported = (action: string): NoVerdictError =>
  abandon(new NoVerdictError(`${currentProcess()?.host.name ?? "code outside any host"} ${action}`));

/** Hashes a name into a key for `keyedRandom` (FNV-1a). */
export function hashKey(text: string): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return hash >>> 0;
}

export const isLoopback = (name: string): boolean => /^(localhost|127\.0\.0\.1|::1?|0\.0\.0\.0)$/i.test(name);
