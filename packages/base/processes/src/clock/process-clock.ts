import { closeSync, openSync, readdirSync, readFileSync, readSync, writeSync } from "node:fs";
import { uptime } from "node:os";
import { planVdsoPatch, timesSize } from "./vdso-patch.ts";
import type { VdsoPatch } from "./vdso-patch.ts";

/** The wall clock at the start of every run: fixed so runs are reproducible, and in the future so it never jumps back. */
const wallClockStart = 2_000_000_000;

/**
 * The monotonic clock at the start of a run: about half a year. From 2^24 seconds on, adding a nanosecond no longer
 * changes a float, and Python's asyncio would wait forever for a timer that's due now. Only machines with a longer
 * uptime need a later start.
 */
const monotonicStart = uptime() < 16_000_000 ? 16_000_000 : 1_000_000_000;

/** Every 64-bit process has the same vDSO, so the patch is planned once. */
let cached: { readonly image: Buffer; readonly patch: VdsoPatch | undefined } | undefined;

/**
 * Controls another process's clock. Linux maps the code that returns the time (the vDSO) into every process. We
 * overwrite it through `/proc/PID/mem`, as a debugger would, with code that returns a time stored next to it.
 *
 * This only works on Linux x64. A program that asks the kernel or the CPU directly still gets the real time, but common
 * runtimes use the vDSO.
 */
export class ProcessClock {
  readonly #memory: number;
  readonly #address: number;
  readonly #nanoseconds: number;
  readonly #bytes = Buffer.alloc(timesSize);

  private constructor(memory: number, address: number, nanoseconds: number) {
    this.#memory = memory;
    this.#address = address;
    this.#nanoseconds = nanoseconds;
  }

  /**
   * Takes over the clock of an idle or stopped process.
   *
   * @param nanoseconds Added to the wall clock (0 to 999), so that no two nodes ever read the same nanosecond.
   * @returns `undefined` if the machine doesn't allow it, or if a thread is reading the time right now.
   */
  static attach(pid: number, nowMicros: number, nanoseconds = 0): ProcessClock | undefined {
    let memory: number | undefined;
    try {
      const range = findVdso(pid);
      if (range === undefined || isExecutingIn(pid, range)) return undefined;
      memory = openSync(`/proc/${pid}/mem`, "r+");
      const image = Buffer.alloc(range.end - range.start);
      readSync(memory, image, 0, image.length, range.start);
      if (cached?.image.equals(image) !== true) cached = { image, patch: planVdsoPatch(image) };
      const { patch } = cached;
      if (patch !== undefined) {
        const clock = new ProcessClock(memory, range.start + patch.timesAt, nanoseconds);
        clock.set(nowMicros);
        for (const [at, bytes] of patch.writes) writeSync(memory, bytes, 0, bytes.length, range.start + at);
        return clock;
      }
    } catch {
      // Containers may forbid this. The caller then falls back to real time and says so.
    }
    if (memory !== undefined) closeSync(memory);
    return undefined;
  }

  /**
   * Sets the time. The process must not be running.
   *
   * @returns `false` if the process has exited or called `exec`.
   */
  set(nowMicros: number): boolean {
    const seconds = Math.floor(nowMicros / 1_000_000);
    const micros = nowMicros - seconds * 1_000_000;
    const words = [
      wallClockStart + seconds,
      micros * 1_000 + this.#nanoseconds,
      monotonicStart + seconds,
      micros * 1_000,
      wallClockStart + seconds,
      micros,
    ];
    // These are 64-bit integers whose upper halves stay 0.
    for (const [index, word] of words.entries()) this.#bytes.writeUInt32LE(word, 8 * index);
    return writeSync(this.#memory, this.#bytes, 0, this.#bytes.length, this.#address) > 0;
  }

  close(): void {
    closeSync(this.#memory);
  }
}

interface AddressRange {
  readonly start: number;
  readonly end: number;
}

export function findVdso(pid: number): AddressRange | undefined {
  const match = /^([0-9a-f]+)-([0-9a-f]+) .*\[vdso\]/m.exec(readFileSync(`/proc/${pid}/maps`, "latin1"));
  return match === null ? undefined : { start: Number.parseInt(match[1]!, 16), end: Number.parseInt(match[2]!, 16) };
}

/** Whether any stopped thread's instruction pointer is in the range. */
const isExecutingIn = (pid: number, { start, end }: AddressRange): boolean =>
  readdirSync(`/proc/${pid}/task`).some((task) => {
    const call = readFileSync(`/proc/${pid}/task/${task}/syscall`, "latin1");
    const at = Number(call.slice(call.lastIndexOf(" ")));
    return at >= start && at < end;
  });
