import { Console } from "node:console";
import fs from "node:fs";
import { Writable } from "node:stream";
import { currentProcess } from "../context.ts";
import type { SimProcess } from "../model.ts";
import { patch } from "./patch.ts";
import type { Callable } from "./patch.ts";

const maxLogLength = 64_000;

function append({ host, alive }: SimProcess, data: unknown): number {
  const text = typeof data === "string" ? data : Buffer.from(data as Uint8Array).toString();
  if (alive) host.log = (host.log + text).slice(-maxLogLength);
  return Buffer.byteLength(data as string);
}

function acknowledge(args: unknown[], ...results: unknown[]): void {
  const callback = args.at(-1);
  if (typeof callback === "function") process.nextTick(callback, null, ...results);
}

/** Sends everything that a host prints to its log. */
export function installOutput(): void {
  const sink = Object.assign(new Writable(), { write: (text: string) => append(currentProcess()!, text) >= 0 });
  const hostConsole = new Console({ stdout: sink, colorMode: false, ignoreErrors: false });
  // Test runners replace the console and its streams, and winston writes to those streams directly.
  for (const key of ["log", "info", "debug", "warn", "error", "trace", "dir", "table"] as const) {
    patch(console, key, (_proc, args) => (hostConsole[key] as Callable)(...args));
  }
  const { _stdout = process.stdout, _stderr = process.stderr } = console as { _stdout?: object; _stderr?: object };
  for (const stream of new Set([process.stdout, process.stderr, _stdout, _stderr])) {
    patch(stream, "write", (proc, args) => {
      append(proc, args[0]);
      acknowledge(args);
      return true;
    });
  }
  for (const key of ["write", "writeSync"]) {
    patch(fs, key, (proc, args, original) => {
      if (args[0] !== 1 && args[0] !== 2) return original(...args);
      const length = append(proc, args[1]);
      acknowledge(args, length, args[1]);
      return length;
    });
  }
  patch(process, "emitWarning", (proc, [warning]) => void append(proc, `Warning: ${String(warning)}\n`));
}
