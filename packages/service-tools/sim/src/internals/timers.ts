// Timers are caught where Node creates them. Replacing `setTimeout` would miss `AbortSignal.timeout`, socket timeouts,
// and references that were captured earlier.
import { AsyncResource } from "node:async_hooks";
import { active, currentProcess } from "../context.ts";
import type { SimProcess, World } from "../model.ts";
import { patch, prototypeOf, wrap } from "./patch.ts";
import type { Callable } from "./patch.ts";

export interface NodeTimer extends NodeJS.Timeout {
  _idleTimeout: number;
  _timerArgs: unknown[] | undefined;
  _repeat: number | null;
  _destroyed: boolean;
}

export interface NodeImmediate {
  _onImmediate: Callable;
  _destroyed: boolean;
}

interface VirtualTimer {
  readonly owner: SimProcess | undefined;
  readonly ms: number;
  readonly scope: AsyncResource;
  /** Counts refreshes, each of which cancels the event before it. */
  generation: number;
}

/** The real timer stays in Node's lists, but with a delay of 24 days. */
const parked = 2 ** 31 - 2;
const { clearTimeout } = globalThis;
const virtualTimers = new WeakMap<NodeTimer, VirtualTimer>();
const runTimers = new Set<NodeTimer>();
const pendingShared = new Map<NodeTimer, () => void>();
let timerPrototype: object;

/** A shared copy of undici drives every host's timeouts from one timer, so no host may own that timer. */
function isShared(timer: NodeTimer, proc: SimProcess): boolean {
  if (timer._idleTimeout !== 499 || timer._onTimeout.name !== "onTick") return false;
  return proc.require === undefined || String(new Error("probe").stack).includes("node:internal/deps/undici");
}

function adopt(timer: NodeTimer, proc: SimProcess): VirtualTimer {
  const owner = isShared(timer, proc) ? undefined : proc;
  const virtual = { owner, ms: Math.trunc(timer._idleTimeout), scope: new AsyncResource("Sim"), generation: 0 };
  virtualTimers.set(timer, virtual);
  timer._idleTimeout = parked;
  // Node recycles a cleared socket timer with a real delay, unless its ID has been read.
  timer[Symbol.toPrimitive]();
  if (owner !== undefined) runTimers.add(timer);
  return virtual;
}

function schedule(timer: NodeTimer, virtual: VirtualTimer, world: World): void {
  const generation = ++virtual.generation;
  const fire = (): void => {
    if (virtualTimers.get(timer) !== virtual || virtual.generation !== generation || timer._destroyed) return;
    pendingShared.delete(timer);
    if (timer._repeat !== null) schedule(timer, virtual, world);
    virtual.scope.runInAsyncScope(timer._onTimeout, timer, ...(timer._timerArgs ?? []));
  };
  if (virtual.owner === undefined) pendingShared.set(timer, fire);
  world.scheduler.after(virtual.ms * 1000, virtual.owner, fire, true);
}

export function onTimerCreated(timer: NodeTimer, proc: SimProcess): void {
  if (timer._idleTimeout !== parked) schedule(timer, adopt(timer, proc), proc.world);
}

export function onImmediateCreated(immediate: NodeImmediate, proc: SimProcess): void {
  const callback = immediate._onImmediate;
  immediate._onImmediate = (...args) => {
    try {
      if (!proc.alive) return;
      proc.world.switchTo(proc);
      callback.apply(immediate, args);
    } catch (error) {
      proc.raise(error);
    }
  };
  proc.world.scheduler.immediates.add(() => !immediate._destroyed);
}

/** Clears a finished run's timers. Shared ones run until they stop, so that every run starts from the same state. */
export function drainTimers(): void {
  let remaining = 10_000;
  for (const [timer, fire] of pendingShared) {
    pendingShared.delete(timer);
    if (remaining-- > 0) fire();
  }
  for (const timer of runTimers) clearTimeout(timer);
  runTimers.clear();
}

export function hasFakeTimers(): boolean {
  const [timeout, interval] = [setTimeout(() => {}, 1000), setInterval(() => {}, 1000)];
  globalThis.clearTimeout(timeout);
  clearInterval(interval);
  const isMarked = [Date, setImmediate].some((value) => "clock" in value || "isMock" in value);
  return isMarked || Date.name !== "Date" || [timeout, interval].some((timer) => prototypeOf(timer) !== timerPrototype);
}

export function installTimers(): void {
  const sample = setTimeout(() => {}, 1);
  clearTimeout(sample);
  const missing = ["_idleTimeout", "_onTimeout", "_timerArgs", "_repeat", "_destroyed"].find((key) => !(key in sample));
  if (missing !== undefined) throw new Error(`timers have no ${missing}, perhaps because fake timers are on`);
  timerPrototype = prototypeOf(sample);
  wrap(timerPrototype, "refresh", (_args, refresh, timer: NodeTimer) => {
    let virtual = virtualTimers.get(timer);
    if (virtual === undefined) {
      const proc = currentProcess();
      if (proc === undefined || timer._idleTimeout < 0) return refresh();
      virtual = adopt(timer, proc);
      refresh();
    }
    const world = virtual.owner?.world ?? active.world;
    if (world === undefined) {
      virtualTimers.delete(timer);
      timer._idleTimeout = virtual.ms;
      return refresh();
    }
    schedule(timer, virtual, world);
    return timer;
  });
  // Garbage collection isn't deterministic, so it must not cancel a timeout or close a connection.
  patch(FinalizationRegistry.prototype, "register", () => {});
  patch(AbortSignal, "timeout", ({ world }, args, original) => {
    const signal = original(...args);
    world.defer(() => signal);
    return signal;
  });
}
