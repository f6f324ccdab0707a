import { promisify } from "node:util";
import { abandon, currentProcess } from "../context.ts";
import { isSimulatorBug } from "../errors.ts";
import type { SimProcess } from "../model.ts";

export type Callable = (...args: unknown[]) => unknown;

/** Replaces a function, keeping its properties. It throws if this Node version doesn't have the function. */
export function wrap<Args extends unknown[] = unknown[], Self = unknown>(
  target: object,
  key: string,
  replacement: (args: Args, original: Callable, self: Self) => unknown,
): void {
  const original = Reflect.get(target, key) as Callable;
  if (typeof original !== "function") throw new Error(`${key}() is missing`);
  function wrapper(this: Self, ...args: Args): unknown {
    try {
      return replacement(args, original.bind(this), this);
    } catch (error) {
      throw currentProcess() !== undefined && isSimulatorBug(error) ? abandon(error) : error;
    }
  }
  for (const name of Reflect.ownKeys(original)) {
    // A function that's its own promisified form would bypass the wrapper.
    if (name === "prototype" || (name === promisify.custom && Reflect.get(original, name) === original)) continue;
    Reflect.defineProperty(wrapper, name, Object.getOwnPropertyDescriptor(original, name)!);
  }
  Object.defineProperty(target, key, { value: wrapper, writable: true, configurable: true });
}

/** Replaces a function for simulated code only. Everything else, such as the test runner, gets the original. */
export function patch<Args extends unknown[] = unknown[], Self = unknown>(
  target: object,
  key: string,
  simulated: (proc: SimProcess, args: Args, original: Callable, self: Self) => unknown,
): void {
  wrap<Args, Self>(target, key, (args, original, self) => {
    const proc = currentProcess();
    return proc === undefined ? original(...args) : simulated(proc, args, original, self);
  });
}

export const prototypeOf = (value: object): object => Object.getPrototypeOf(value) as object;

export const listMethods = (target: object): string[] =>
  Object.getOwnPropertyNames(target).filter(
    (key) => /^[a-z]/.test(key) && key !== "constructor" && typeof Reflect.get(target, key) === "function",
  );
