// Gives each host its own view of `process`.
import { resolve } from "node:path";
import { abandon, active, currentProcess, storage, unsupported } from "../context.ts";
import { messageOf, NoVerdictError } from "../errors.ts";
import type { SimProcess } from "../model.ts";
import { patch, wrap } from "./patch.ts";
import type { Callable } from "./patch.ts";

function routeUncaught(args: unknown[], emit: Callable): unknown {
  const [event, error] = args;
  const proc = currentProcess();
  if (event !== "uncaughtException" && event !== "unhandledRejection") {
    return proc?.events.emit(...(args as [string])) ?? emit(...args);
  }
  if (proc !== undefined) proc.raise(error, event);
  else if (active.world === undefined) return emit(...args);
  else if (storage.getStore() === "simulator" || error instanceof NoVerdictError) abandon(error);
  else abandon(new NoVerdictError(`code outside any host threw during the run: ${messageOf(error)}`, error));
  // When a nextTick callback throws, Node 24 leaves its context in place, and unrelated code would inherit it.
  if (event === "uncaughtException") storage.enterWith(undefined);
  return true;
}

function exit(proc: SimProcess, code: number): never {
  proc.exit(code);
  // This unwinds the caller. The host is dead by now, so the error isn't reported.
  throw new Error(`${proc.host.name} exited with code ${code}.`);
}

/** Test runners replace `process.exit` for each file, so this is repeated for each simulation. */
export function interceptExit(): void {
  if (process.exit === installedExit) return;
  patch(process, "exit", (proc, [code]) => exit(proc, Number(code ?? process.exitCode ?? 0)));
  installedExit = process.exit;
}

let installedExit: unknown;

function virtualize(key: string, read: (proc: SimProcess) => unknown): void {
  let real: unknown = Reflect.get(process, key);
  Object.defineProperty(process, key, {
    configurable: true,
    enumerable: true,
    get() {
      const proc = currentProcess();
      return proc === undefined ? real : read(proc);
    },
    set(value: unknown) {
      const proc = currentProcess();
      if (proc === undefined) real = value;
      else Reflect.set(proc, key, value);
    },
  });
}

export function installProcess(): void {
  wrap(process, "emit", routeUncaught);
  // A host can't replace it, because it's shared. source-map-support's version exits before an error reaches its host.
  let emit: unknown = Reflect.get(process, "emit");
  Object.defineProperty(process, "emit", {
    configurable: true,
    get: () => emit,
    set(value: unknown) {
      if (currentProcess() === undefined) emit = value;
    },
  });
  const adders = ["on", "once", "addListener", "prependListener", "prependOnceListener"] as const;
  for (const key of [...adders, "off", "removeListener", "removeAllListeners", "listeners", "listenerCount"] as const) {
    patch(process, key, ({ events }, args) => {
      const result = (events[key] as Callable)(...args);
      return result === events ? process : result;
    });
  }
  // Node leaves a microtask's context before it reports the microtask's error.
  patch(globalThis, "queueMicrotask", (proc, [callback], original) => {
    if (typeof callback !== "function") return original(callback);
    return original(() => {
      try {
        (callback as Callable)();
      } catch (error) {
        proc.raise(error);
      }
    });
  });
  patch(process, "abort", (proc) => exit(proc, 134));
  patch(process, "kill", (proc, [pid, signal = "SIGTERM"]: [number, (string | number)?], original) => {
    if (signal === 0) return original(pid, signal);
    if (pid !== process.pid) throw unsupported("signaled a real process. Use sim.crash() to stop a host.");
    return proc.events.emit(String(signal), signal) || exit(proc, 143);
  });
  patch(process, "cwd", ({ cwd }) => cwd);
  patch(process, "chdir", (proc, [directory]: [string]) => void (proc.cwd = resolve(proc.cwd, directory)));
  virtualize("env", ({ env }) => env);
  virtualize("argv", ({ argv }) => argv);
  virtualize("execArgv", () => []);
  // A service that reports "ready" to its parent would otherwise write to the test runner's channel.
  if (process.send !== undefined) patch(process, "send", (proc, args, send) => (proc.require ? true : send(...args)));
}

/** Names the emitter if an error was thrown by an `error` event without a listener. Its own stack doesn't show that. */
export function describeUnhandledEvent(error: unknown): string {
  if (!(error instanceof Error)) return "";
  const key = Object.getOwnPropertySymbols(error).find((symbol) => symbol.description?.startsWith("kEnhanceStack"));
  const stack = key === undefined ? "" : String((Reflect.get(error, key) as Callable)());
  const match = /Emitted 'error' event(?: on (\S+) instance)? at:\n *(.*)/.exec(stack);
  if (match === null) return "";
  const [, emitter = "EventEmitter", frame] = match;
  return `\nCause: an unhandled "error" event on a ${emitter} instance, emitted ${frame}. Add an "error" listener to it.`;
}
