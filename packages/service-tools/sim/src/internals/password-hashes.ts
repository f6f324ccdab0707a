// Password hashes are slow on purpose, and salts are seeded, so most runs would compute the same ones again.
import { AsyncResource } from "node:async_hooks";
import crypto from "node:crypto";
import { patch, prototypeOf } from "./patch.ts";
import type { Callable } from "./patch.ts";
import { workMicros } from "./thread-pool.ts";

const maxEntries = 10_000;
const hashes = new Map<string, Uint8Array>();

/** Whether JSON has all of an argument's contents. It doesn't for an ArrayBuffer, for example. */
const isPlain = (arg: unknown): boolean =>
  typeof arg === "string" ||
  typeof arg === "number" ||
  arg instanceof Uint8Array ||
  (arg instanceof Object && prototypeOf(arg) === Object.prototype);

export function installPasswordHashes(): void {
  for (const name of ["scrypt", "pbkdf2"]) {
    patch(crypto, name, (proc, args, original) => {
      const [inputs, callback] = [args.slice(0, -1), args.at(-1) as Callable];
      if (typeof callback !== "function" || !inputs.every(isPlain)) return original(...args);
      const key = crypto.hash("sha256", JSON.stringify([name, ...inputs]));
      const known = hashes.get(key);
      if (known === undefined) {
        return original(...inputs, (...results: [unknown, Buffer?]) => {
          if (results[1] !== undefined && hashes.size < maxEntries) hashes.set(key, new Uint8Array(results[1]));
          callback(...results);
        });
      }
      // The callback gets its own copy, at the time that the real work would have finished.
      const finish = (): unknown => callback(null, Buffer.alloc(known.length, known));
      return proc.world.scheduler.after(workMicros, proc, AsyncResource.bind(finish, "Sim"));
    });
  }
}
