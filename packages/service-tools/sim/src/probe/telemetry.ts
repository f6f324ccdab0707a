// Keeps a service's tracing and error reporting out of the comparison.
import channels from "node:diagnostics_channel";
import { currentProcess } from "../context.ts";
import { patch } from "../internals/patch.ts";
import type { Callable } from "../internals/patch.ts";

/** A tracer would otherwise trace the stub that receives its reports, and so report forever. */
export function isolateTracers(): void {
  const filters = new WeakMap<Callable, Callable>();
  patch(channels, "subscribe", (proc, [name, listener]: [string, Callable], subscribe) => {
    if (!filters.has(listener)) filters.set(listener, (...args) => currentProcess() === proc && listener(...args));
    return subscribe(name, filters.get(listener));
  });
  patch(channels, "unsubscribe", (_proc, [name, listener]: [string, Callable], unsubscribe) =>
    unsubscribe(name, filters.get(listener) ?? listener),
  );
}
