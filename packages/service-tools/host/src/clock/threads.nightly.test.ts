import { spawn } from "node:child_process";
import type { ChildProcessByStdio } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync, readSync, writeSync } from "node:fs";
import type { Readable, Writable } from "node:stream";
import { findVdso, findVirtualTimeBlocker, planVdsoPatch, ProcessClock, readSymbols } from "@fieldbook/processes";
import { describe, expect, it } from "vitest";
import { isBusy } from "./threads.ts";

type Child = ChildProcessByStdio<Writable, Readable, null>;

/** Runs a Node.js script until `use` is done. */
async function withProgram(code: string, use: (pid: number, child: Child) => Promise<void>): Promise<void> {
  const child = spawn(process.execPath, ["--eval", code], { stdio: ["pipe", "pipe", "inherit"] });
  try {
    await use(child.pid!, child);
  } finally {
    child.kill("SIGKILL");
  }
}

const wait = { timeout: 20_000 };
const unsupported = findVirtualTimeBlocker();

describe.skipIf(unsupported !== undefined)(`inspecting a process ${unsupported ?? ""}`.trim(), () => {
  it("treats Node.js as busy while its main thread waits for another thread, but not while it's idle", async () => {
    await withProgram("Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)", async (pid) => {
      await expect.poll(() => readFileSync(`/proc/${pid}/syscall`, "latin1"), wait).toMatch(/^202 /);
      expect(isBusy(pid)).toBe(true);
    });
    await withProgram("process.stdin.resume()", (pid) => expect.poll(() => isBusy(pid), wait).toBe(false));
  });

  it("sets the clock on a kernel whose vDSO functions are only 5 bytes long", async () => {
    const code = "process.stdin.on('data', () => console.log(Date.now(), process.hrtime()[1]))";
    await withProgram(code, async (pid, child) => {
      await expect.poll(() => isBusy(pid), wait).toBe(false);
      // Shrink the symbols in this process's copy of the vDSO to imitate such a kernel.
      const { start, end } = findVdso(pid)!;
      const memory = openSync(`/proc/${pid}/mem`, "r+");
      const image = Buffer.alloc(end - start);
      readSync(memory, image, 0, image.length, start);
      for (const [name, { entry }] of readSymbols(image))
        if (name.includes("time")) image.writeBigUInt64LE(5n, entry + 16);
      writeSync(memory, image, 0, image.length, start);
      closeSync(memory);
      expect(planVdsoPatch(image)!.timesAt).toBeGreaterThan(image.length - 160);
      expect(planVdsoPatch(Buffer.from(image).fill(1, image.length - 1))).toBeUndefined();

      ProcessClock.attach(pid, 1_234_000)!.close();
      child.stdin.write("\n");
      expect(String(await once(child.stdout, "data"))).toBe("2000000001234 234000000\n");
    });
  });
});
