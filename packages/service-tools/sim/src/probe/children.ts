// Runs the cluster workers, forked processes, and worker threads that a service starts as more simulated processes.
import childProcess from "node:child_process";
import type { ForkOptions } from "node:child_process";
import cluster from "node:cluster";
import { EventEmitter } from "node:events";
import os from "node:os";
import { resolve } from "node:path";
import { PassThrough } from "node:stream";
import { fileURLToPath } from "node:url";
import threads from "node:worker_threads";
import type { WorkerOptions } from "node:worker_threads";
import { currentProcess, storage, unsupported } from "../context.ts";
import { patch } from "../internals/patch.ts";
import type { Callable } from "../internals/patch.ts";
import { resolveRequest } from "../loader/compile.ts";
import type { SimProcess } from "../model.ts";
import type { SimWorld } from "../world/sim-world.ts";
import { startProcess } from "./processes.ts";

/** The properties of `process`, `cluster`, and `worker_threads` that depend on who's asking. */
type View = Record<string, unknown>;

const views = new WeakMap<SimProcess, View>();
const messageMicros = 100;
const toJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

function viewOf(proc: SimProcess): View {
  const unconnected = { send: undefined, connected: undefined, disconnect: undefined };
  if (!views.has(proc)) views.set(proc, { ...unconnected, workers: {}, settings: {}, events: new EventEmitter() });
  return views.get(proc)!;
}

function virtualize(target: object, keys: readonly string[]): void {
  for (const key of keys) {
    const real: View = { [key]: Reflect.get(target, key) };
    const current = (proc = currentProcess()): View => (proc?.isIsolated ? viewOf(proc) : real);
    Object.defineProperty(target, key, {
      configurable: true,
      enumerable: true,
      get: () => (key in current() ? current() : real)[key],
      set(value: unknown) {
        current()[key] = value;
      },
    });
  }
}

const runIn = (proc: SimProcess, action: () => unknown): void =>
  proc.world.scheduler.after(messageMicros, proc, () => void storage.run(proc, action));

/** Returns a function that sends a copy of a message. Like Node, it holds messages until there's a listener. */
function createSender(to: SimProcess, inbox: NodeJS.EventEmitter, copy: (message: unknown) => unknown): Callable {
  const queue: unknown[] = [];
  const flush = (): void => {
    while (queue.length > 0 && inbox.listenerCount("message") > 0) inbox.emit("message", queue.shift());
  };
  inbox.on("newListener", (event) => event === "message" && runIn(to, flush));
  return (message, ...rest) => {
    if ([rest[0]].flat().some((item) => item instanceof EventEmitter || item instanceof MessagePort))
      throw unsupported("passed a socket or a port to another process or thread. Disable that feature.");
    queue.push(copy(message));
    runIn(to, flush);
    const done = rest.at(-1);
    if (typeof done === "function") process.nextTick(done, null);
    return true;
  };
}

function startChild(parent: SimProcess, file: string | URL, args: readonly unknown[], options: ForkOptions) {
  const world = parent.world as SimWorld;
  const cwd = resolve(parent.cwd, String(options.cwd ?? "."));
  const path = String(file).startsWith("file:") ? fileURLToPath(file) : resolve(cwd, String(file));
  // Node would report its exit once it has nothing left to do, but the simulator can't tell when that is.
  if (world.services.get("app")!.hasStarted)
    throw unsupported(`ran ${path} in a process or thread after startup, which can't be simulated. Disable that job.`);
  const id = [...world.services.keys()].filter((name) => name.startsWith("child")).length + 1;
  const launch = { args: args.map(String), env: { ...(options.env ?? parent.env) }, cwd };
  const service = startProcess(world, `child${id}`, resolveRequest(path, path, "require"), launch);
  const { proc } = service;
  const stop = (code: number | null, signal: string | null): boolean => {
    if (!proc.alive) return false;
    service.kill();
    runIn(parent, () => ["exit", "close"].map((event) => handle.emit(event, code, signal)));
    return true;
  };
  const streams = { stdout: new PassThrough(), stderr: new PassThrough() };
  const handle = Object.assign(new EventEmitter(), streams, { ref() {}, unref() {} });
  const exit = proc.exit.bind(proc);
  proc.exit = (code) => void (code === 0 && !service.hasStarted ? stop(0, null) : exit(code));
  return { id, proc, handle, stop };
}

function forkProcess(...[parent, file, args, options]: Parameters<typeof startChild>) {
  const { id, proc, handle, stop } = startChild(parent, file, args, options);
  const copy = options.serialization === "advanced" ? structuredClone : toJson;
  Object.assign(viewOf(proc), { connected: true, send: createSender(parent, handle, copy), disconnect() {} });
  runIn(parent, () => handle.emit("spawn"));
  const [send, kill] = [createSender(proc, proc.events, copy), (signal = "SIGTERM") => stop(null, signal)];
  return { id, proc, child: Object.assign(handle, { pid: process.pid + id, connected: true, send, kill }) };
}

function forkClusterWorker(parent: SimProcess, [extra]: [object?]): EventEmitter {
  type Primary = { workers: View; settings: { exec?: string; args?: string[] }; events: EventEmitter };
  const { workers, settings, events } = viewOf(parent) as Primary;
  const { exec = parent.argv[1]!, args = parent.argv.slice(2) } = settings;
  const { proc, child } = forkProcess(parent, exec, args, { env: { ...parent.env, ...extra } });
  const id = Object.keys(workers).length + 1;
  const state = { id, isConnected: () => proc.alive, isDead: () => !proc.alive };
  const worker = Object.assign(new EventEmitter(), state, { process: child, send: child.send, kill: child.kill });
  const announce = (event: string, ...details: unknown[]): void => {
    worker.emit(event, ...details);
    events.emit(event, worker, ...details);
  };
  for (const event of ["message", "exit"]) child.on(event, (...details: unknown[]) => announce(event, ...details));
  for (const event of ["fork", "online"]) runIn(parent, () => announce(event));
  const self = Object.assign(proc.events, state, { process, send: viewOf(proc)["send"] });
  Object.assign(viewOf(proc), { isPrimary: false, isMaster: false, isWorker: true, worker: self, workers: undefined });
  workers[id] = worker;
  return worker;
}

function startThread(parent: SimProcess, file: string | URL, options: WorkerOptions): EventEmitter {
  const env = typeof options.env === "object" ? options.env : parent.env;
  const { id: threadId, proc, handle, stop } = startChild(parent, file, options.argv ?? [], { env });
  const port = { postMessage: createSender(parent, handle, structuredClone), ref() {}, unref() {}, close() {} };
  const parentPort = Object.assign(new EventEmitter(), port);
  const workerData: unknown = structuredClone(options.workerData);
  Object.assign(viewOf(proc), { isMainThread: false, threadId, parentPort, workerData });
  // A thread's error only kills the process if its parent doesn't handle it.
  proc.exit = (code) => void stop(code, null);
  proc.raise = (error, event = "uncaughtException") => {
    const emit = (name: string): boolean => storage.run(proc, () => proc.events.emit(name, error));
    if (!proc.alive || emit(event) || emit("uncaughtException")) return;
    runIn(parent, () => handle.emit("error", error));
    stop(1, null);
  };
  runIn(parent, () => handle.emit("online"));
  const postMessage = createSender(proc, parentPort, structuredClone);
  return Object.assign(handle, { threadId, postMessage, terminate: async () => Number(stop(1, null)) });
}

export function installChildren(): void {
  virtualize(process, ["send", "connected", "disconnect"]);
  virtualize(cluster, ["isPrimary", "isMaster", "isWorker", "worker", "workers", "settings"]);
  virtualize(threads, ["isMainThread", "threadId", "parentPort", "workerData"]);
  // Only the first two workers on a port get requests, so more cores would only slow down each start.
  patch(os, "availableParallelism", () => 2);
  patch(os, "cpus", (_proc, _args, list) => Array.from({ length: 2 }, () => (list() as unknown[])[0]));
  patch(childProcess, "fork", (proc, [file, ...rest]: [string | URL, ...unknown[]]) => {
    const options = rest.find((item) => item instanceof Object && !Array.isArray(item)) ?? {};
    return forkProcess(proc, file, rest.find(Array.isArray) ?? [], options).child;
  });
  patch(cluster, "fork", forkClusterWorker);
  // In a worker, Node asks the primary process for its listening socket.
  type Address = { readonly address: string | null; readonly port: number; readonly addressType: number };
  Reflect.set(cluster, "_getServer", (server: object, { address, port, addressType }: Address) =>
    (Reflect.get(server, "_listen2") as Callable).call(server, address, port, addressType),
  );
  for (const key of ["setupPrimary", "setupMaster"])
    patch(cluster, key, (proc, [settings]) => void Object.assign(viewOf(proc)["settings"] as View, settings));
  for (const key of ["on", "once", "addListener", "off", "removeListener"] as const) {
    patch(cluster, key, (proc, args: [string, Callable]) => {
      (viewOf(proc)["events"] as EventEmitter)[key](...args);
      return cluster;
    });
  }
  threads.Worker = new Proxy(threads.Worker, {
    construct(target, args: [string | URL, WorkerOptions?], newTarget) {
      const [proc, [file, options = {}]] = [currentProcess(), args];
      const isPlain = !options.eval && !options.transferList?.length && newTarget === threads.Worker;
      return proc && isPlain
        ? startThread(proc, file, options)
        : (Reflect.construct(target, args, newTarget) as object);
    },
  });
}
