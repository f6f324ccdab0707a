// Each replacement calls the original first, so that bad arguments get Node's own errors.
import crypto from "node:crypto";
import type { SimProcess } from "../model.ts";
import { patch, prototypeOf } from "./patch.ts";
import type { Callable } from "./patch.ts";

type Bytes = ArrayBuffer | (ArrayBufferView & { readonly BYTES_PER_ELEMENT?: number });

function fill<Target extends Bytes>(proc: SimProcess, target: Target, offset = 0, size?: number): Target {
  const view = ArrayBuffer.isView(target) ? target : new Uint8Array(target);
  const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
  const width = (view as Partial<Uint8Array>).BYTES_PER_ELEMENT ?? 1;
  const end = size === undefined ? bytes.length : (offset + size) * width;
  for (let index = offset * width; index < end; index++) bytes[index] = proc.random() * 256;
  return target;
}

function createUuid(proc: SimProcess): string {
  const bytes = fill(proc, Buffer.alloc(16));
  bytes[6] = (bytes[6]! & 0x0f) | 0x40;
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  return bytes.toString("hex").replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/** Patches a function that either returns its result or passes it to a callback. */
function seed<Args>(key: string, generate: (proc: SimProcess, args: Args, original: Callable) => unknown): void {
  patch(crypto, key, (proc, args, original) => {
    const callback = typeof args.at(-1) === "function" ? (args.pop() as Callable) : undefined;
    const value = generate(proc, args as Args, original);
    return callback === undefined ? value : void setImmediate(callback, null, value);
  });
}

export function installRandom(): void {
  const randomFillSync = crypto.randomFillSync as Callable;
  patch(Math, "random", (proc) => proc.random());
  seed("randomBytes", (proc, [size]: [number], original) => fill(proc, original(size) as Buffer));
  for (const key of ["randomFill", "randomFillSync"]) {
    seed(key, (proc, args: [Bytes, number?, number?]) =>
      fill(proc, randomFillSync(...args) as Bytes, args[1], args[2]),
    );
  }
  seed("randomInt", (proc, args: [number, number?], original) => {
    original(...args);
    const [min, max] = args[1] === undefined ? [0, args[0]] : [args[0], args[1]];
    return min + Math.floor(proc.random() * (max - min));
  });
  const webCrypto = prototypeOf(crypto.webcrypto);
  patch(webCrypto, "getRandomValues", (proc, args, original) => fill(proc, original(...args) as Bytes));
  for (const target of [crypto, webCrypto]) patch(target, "randomUUID", createUuid);
}
