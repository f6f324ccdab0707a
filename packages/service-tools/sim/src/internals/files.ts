import { EventEmitter } from "node:events";
import fs from "node:fs";
import { isAbsolute, join } from "node:path";
import { parseEnv } from "node:util";
import { outside } from "../context.ts";
import type { SimProcess } from "../model.ts";
import { listMethods, patch } from "./patch.ts";
import { cancelRequestOnError } from "./thread-pool.ts";

/** Returns a function that resolves a method's relative paths against the host's working directory. */
function createPathResolver(method: string): (proc: SimProcess, args: unknown[]) => unknown[] {
  const takesTwo = /^(rename|copyFile|cp|link)(Sync)?$/.test(method);
  const positions = takesTwo ? [0, 1] : [method.startsWith("symlink") ? 1 : 0];
  return ({ cwd }, args) =>
    args.map((arg, index) => {
      const isRelative = positions.includes(index) && typeof arg === "string" && arg !== "" && !isAbsolute(arg);
      return isRelative && cwd !== outside(() => process.cwd()) ? join(cwd, arg) : arg;
    });
}

function createSilentWatcher({ world, host }: SimProcess): EventEmitter {
  world.warnings.add(`${host.name} watches files, but won't be notified of changes.`);
  const watcher = new EventEmitter();
  return Object.assign(watcher, { close() {}, ref: () => watcher, unref: () => watcher });
}

export function installFiles(): void {
  const listOperations = (target: object): string[] => listMethods(target).filter((key) => !/watch|glob/.test(key));
  for (const key of listOperations(fs)) {
    const resolve = createPathResolver(key);
    patch(fs, key, (proc, args, original) => cancelRequestOnError(() => original(...resolve(proc, args))));
  }
  for (const key of listOperations(fs.promises)) {
    const resolve = createPathResolver(key);
    patch(fs.promises, key, (proc, args, original) => {
      const call = (): unknown => original(...resolve(proc, args));
      // A stream of data may come from the simulated network, which needs time to pass.
      const isStreaming = Symbol.asyncIterator in Object(args[1]);
      return isStreaming ? call() : proc.world.scheduler.external(proc, `fs.promises.${key}`, call);
    });
  }
  for (const key of ["watch", "watchFile"]) patch(fs, key, createSilentWatcher);
  patch(process, "loadEnvFile", (proc, [path = ".env"]) => {
    const text = fs.readFileSync(path as string, "utf8");
    Object.assign(proc.env, { ...parseEnv(text), ...proc.env });
  });
}
