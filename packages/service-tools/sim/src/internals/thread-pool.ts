// Work that leaves the JavaScript thread really runs, with virtual time stopped. Results arrive in request order.
import { AsyncResource, createHook } from "node:async_hooks";
import crypto from "node:crypto";
import zlib from "node:zlib";
import { outside, storage } from "../context.ts";
import type { SimProcess } from "../model.ts";
import { listMethods, patch, prototypeOf, wrap } from "./patch.ts";
import type { Callable } from "./patch.ts";

export const workMicros = 50;
let cancelLatest: (() => void) | undefined;

/** Native code calls `request[key]` when it's done. It gets a function that only stores the result for an event. */
export function deferCompletion(proc: SimProcess, request: object, key: string, reason: string): void {
  const { scheduler } = proc.world;
  let store: Callable | undefined;
  Object.defineProperty(request, key, {
    configurable: true,
    get: () => store,
    set(callback: Callable) {
      const scope = new AsyncResource("Sim");
      const release = (cancelLatest = scheduler.hold(reason));
      let results: unknown[] | undefined;
      store = (...args) => {
        // Node reuses one array for every stat result.
        results = args.map((arg) => (arg instanceof Float64Array || arg instanceof BigInt64Array ? arg.slice() : arg));
        release();
      };
      scheduler.after(workMicros, proc, () => results && scope.runInAsyncScope(callback, request, ...results));
    },
  });
}

/** Node validates some arguments after it creates the request, which then never completes. */
export function cancelRequestOnError(call: () => unknown): unknown {
  const before = cancelLatest;
  try {
    return call();
  } catch (error) {
    if (cancelLatest !== before) cancelLatest?.();
    throw error;
  }
}

/** Stops time for file requests that have no callback to defer, such as those of a `FileHandle`. */
export function awaitFileRequests({ world }: SimProcess): void {
  const release = world.scheduler.hold("a file operation");
  const poll = (): void => {
    const isBusy = process.getActiveResourcesInfo().some((type) => type === "FSReqPromise" || type === "CloseReq");
    if (isBusy && !world.scheduler.isFinished) setImmediate(poll);
    else release();
  };
  outside(() => setImmediate(poll));
}

const addonJobs = new Map<number, { readonly proc: SimProcess; readonly release: () => void }>();

function finishAddonJob(id: number): void {
  addonJobs.get(id)?.release();
  if (addonJobs.delete(id) && addonJobs.size === 0) addonHook.disable();
}

const addonHook = createHook({
  // Node doesn't carry AsyncLocalStorage into an addon's callback.
  before: (id) => addonJobs.has(id) && storage.enterWith(addonJobs.get(id)!.proc),
  after: finishAddonJob,
  destroy: finishAddonJob,
});

/** Stops time for a native addon's background job, such as bcrypt's. Jobs from the same event aren't ordered. */
export function awaitAddonJob(proc: SimProcess, id: number, type: string): void {
  addonJobs.set(id, { proc, release: proc.world.scheduler.hold(`the native job ${type}`) });
  addonHook.enable();
}

function makeSynchronous(stream: zlib.Gzip): void {
  type Handle = { onerror: Callable; writeSync: Callable };
  const prototype = prototypeOf(Reflect.get(stream, "_handle") as Handle);
  stream.close();
  const callbacks = new WeakMap<Handle, Callable>();
  wrap(prototype, "init", (args, original, handle: Handle) => {
    callbacks.set(handle, args.find((arg) => typeof arg === "function") as Callable);
    return original(...args);
  });
  patch(prototype, "write", (proc, args, _original, handle: Handle) => {
    const { onerror } = handle;
    let finish = (): unknown => callbacks.get(handle)!.call(handle);
    Reflect.set(handle, "onerror", (...details: unknown[]) => (finish = () => onerror.apply(handle, details)));
    handle.writeSync(...args);
    Reflect.set(handle, "onerror", onerror);
    proc.world.scheduler.after(workMicros, proc, AsyncResource.bind(finish, "Sim"));
  });
}

export function installThreadPool(): void {
  const { createGzip, createBrotliCompress, createBrotliDecompress, createZstdCompress, createZstdDecompress } = zlib;
  const codecs = [createGzip, createBrotliCompress, createBrotliDecompress, createZstdCompress, createZstdDecompress];
  for (const create of codecs) makeSynchronous(create());
  const subtle = prototypeOf(crypto.webcrypto.subtle);
  for (const key of listMethods(subtle)) {
    patch(subtle, key, (proc, args, original) => proc.world.scheduler.external(proc, key, () => original(...args)));
  }
  patch(WebAssembly, "compile", async (_proc, [bytes]: [BufferSource]) => new WebAssembly.Module(bytes));
  patch(WebAssembly, "instantiate", async (_proc, [source, imports]: [unknown, WebAssembly.Imports]) => {
    if (source instanceof WebAssembly.Module) return new WebAssembly.Instance(source, imports);
    const module = new WebAssembly.Module(source as BufferSource);
    return { module, instance: new WebAssembly.Instance(module, imports) };
  });
}
