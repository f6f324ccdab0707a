// Packages keep state on built-in objects, which all hosts and runs share.
import asyncHooks from "node:async_hooks";
import channels from "node:diagnostics_channel";
import fs from "node:fs";
import http from "node:http";
import https from "node:https";
import Module from "node:module";
import net from "node:net";
import { storage } from "../context.ts";
import type { SimProcess } from "../model.ts";
import { patch } from "./patch.ts";
import type { Callable } from "./patch.ts";

/** Returns a function that undoes later changes to the built-in objects that packages commonly patch. */
export function snapshotGlobals(): () => void {
  const classes = [Error, Promise, Module, http.Server, http.ServerResponse, http.IncomingMessage, net.Socket];
  const objects = [globalThis, Reflect, JSON, console, process, process.stdout, process.stderr, fs, http, https, net];
  const extensions = Reflect.get(Module, "_extensions") as object;
  const targets: object[] = [...objects, extensions, ...classes, ...classes.map(({ prototype }) => prototype)];
  const snapshots = targets.map((target) => ({ target, before: Object.getOwnPropertyDescriptors(target) }));
  return () => {
    for (const { target, before } of snapshots) {
      const hasLiveState = target instanceof Object && "_events" in target;
      for (const key of Reflect.ownKeys(target) as string[]) {
        const descriptor = Object.hasOwn(before, key) ? before[key] : undefined;
        const current = Object.getOwnPropertyDescriptor(target, key);
        if (descriptor === undefined) Reflect.deleteProperty(target, key);
        else if (hasLiveState && typeof descriptor.value !== "function") continue;
        // Redefining an unchanged property would still make V8 discard optimized code.
        else if (!Object.is(current?.value, descriptor.value) || current?.get !== descriptor.get) {
          Reflect.defineProperty(target, key, descriptor);
        }
      }
    }
  };
}

/** Removes an entry file's process-wide subscriptions after its run. They'd slow down and disturb later runs. */
export function installSubscriptionCleanup(): void {
  const seen = new WeakSet<object>([storage]);
  const disableLater = (proc: SimProcess, subscription: { disable(): unknown }): unknown => {
    if (proc.require && !seen.has(subscription)) proc.world.defer(() => subscription.disable());
    seen.add(subscription);
    return subscription;
  };
  patch(asyncHooks, "createHook", (proc, args, create) => disableLater(proc, create(...args) as asyncHooks.AsyncHook));
  // Only Node 22 keeps a list of every instance.
  if ("_enable" in storage) {
    patch(asyncHooks.AsyncLocalStorage.prototype, "_enable", (proc, _args, enable, instance: typeof storage) => {
      disableLater(proc, instance);
      return enable();
    });
  }
  patch(channels, "subscribe", (proc, args: [string, Callable], subscribe) => {
    if (proc.require) proc.world.defer(() => channels.unsubscribe(...args));
    return subscribe(...args);
  });
}
