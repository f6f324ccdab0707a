import { outside } from "../context.ts";

interface Entry<Value> {
  children?: Map<string, Entry<Value>>;
  result?: { readonly value: Value };
}

/** Caches a function of strings for the life of the process. It runs outside the simulation. */
export function memoize<Args extends string[], Value>(compute: (...args: Args) => Value): (...args: Args) => Value {
  const root: Entry<Value> = {};
  return (...args) => {
    // One map per argument, because a joined key would be copied and hashed on every call.
    let entry = root;
    for (const arg of args) {
      const children = (entry.children ??= new Map<string, Entry<Value>>());
      if (!children.has(arg)) children.set(arg, {});
      entry = children.get(arg)!;
    }
    return (entry.result ??= { value: outside(() => compute(...args)) }).value;
  };
}
