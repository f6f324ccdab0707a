import { closeSync, openSync, readdirSync, readFileSync, readSync } from "node:fs";
import { findVirtualTimeBlocker } from "@fieldbook/processes";
import type { Microseconds } from "@fieldbook/kernel";
import { hasExited, isDenied, isGone } from "./processes.ts";
import { hasGoBuildInfo, parseWait } from "./waits.ts";
import type { Wait } from "./waits.ts";

/** The combined state of a program's threads. */
export type Activity =
  /** At least one thread is running or about to run. */
  | "busy"
  | "exited"
  /** All threads are asleep until the next message, or until a timer is due. */
  | { readonly due: Microseconds }
  /** A thread is waiting in a way that virtual time can't control. */
  | { readonly unsupported: string };

interface Thread {
  readonly process: number;
  /** Open file descriptors for the thread's /proc files. */
  readonly stat: number;
  readonly schedstat: number;
  readonly syscall: number;
  readonly isMain: boolean;
  /** Whether it was already named as one of V8's background threads when we found it. */
  readonly isHelper: boolean;
  /** Its `schedstat` at the last poll, which changes whenever the thread runs. */
  runs: string;
  /** When its current wait ends, or `undefined` if it isn't idle. */
  due: Microseconds | undefined;
}

/** Real timers always fire slightly late. Python's asyncio would spin forever on a timer that's due exactly now. */
const timerSlack: Microseconds = 1;

/** V8's garbage collection and compiler threads. Their waits have nothing to do with the program. */
const v8Helpers = /\((?:V8Worker|DelayedTaskSche)/;

/** nanosleep, futex, and clock_nanosleep. In V8's main thread, these mean it's waiting for a helper and isn't idle. */
const v8Pauses = /^(?:35|202|230) /;

/** The `schedstat` of a thread that was just created. */
const neverRan = "0 0 0";

/** Character codes in a `stat` file. */
const space = 32;
const closingParen = 41;
const zero = 48;
const asleep = 83;
const stopped = 84;
const dead = 88;
const zombie = 90;

/** Watches the threads of a program and its descendants through `/proc`. */
export class Threads {
  readonly #pid: number;
  #threads: readonly Thread[] = [];
  #openFiles: number[] = [];
  /** Each process's `children` file, and its contents at the last scan. */
  #children: readonly { readonly file: number; readonly list: string }[] = [];
  #processes: readonly number[] = [];
  readonly #buffer = Buffer.alloc(512);
  readonly #isGo = new Map<number, boolean>();
  readonly #v8Processes = new Set<number>();

  constructor(pid: number) {
    this.#pid = pid;
  }

  /** The program and its descendants, as of the last scan. */
  get processes(): readonly number[] {
    return this.#processes;
  }

  /** Whether any process with a timer is written in Go. */
  get hasGoProcess(): boolean {
    return [...this.#isGo.values()].includes(true);
  }

  /** Checks once. A program that just received input is "busy" at least until it goes back to sleep. */
  poll(now: Microseconds): Activity {
    try {
      if (this.#threads.length === 0) return this.#rescan();
      const activity = this.#readWaits(now);
      if (activity === "busy") return activity;
      const state = this.#confirmAsleep();
      if (state === "busy") return state;
      return state === "changed" || this.#hasNewChildren() ? this.#rescan() : activity;
    } catch (error) {
      if (!isGone(error) && !isDenied(error)) throw error;
      this.close();
      if (hasExited(this.#pid)) return "exited";
      return isGone(error) ? "busy" : { unsupported: "can't be inspected through /proc; is its executable readable?" };
    }
  }

  /** Whether every thread has been stopped by a signal or has exited. */
  areStopped(): boolean {
    try {
      if (this.#threads.length === 0) this.#scan();
      return this.#threads.every(({ stat }) => [stopped, zombie, dead].includes(this.#parseStat(stat).state));
    } catch (error) {
      if (!isGone(error) && !isDenied(error)) throw error;
      this.close();
      // If access is denied, there's nothing to wait for. The next poll reports it.
      return isDenied(error) || hasExited(this.#pid);
    }
  }

  /** Whether every thread is waiting for events, or was when a signal stopped it. */
  areWaiting(): boolean {
    try {
      return this.#threads.every((thread) => {
        const wait = thread.isHelper ? "input" : this.#readWait(thread);
        return wait === "input" || typeof wait === "number";
      });
    } catch (error) {
      if (!isGone(error) && !isDenied(error)) throw error;
      return true;
    }
  }

  close(): void {
    for (const file of this.#openFiles) closeSync(file);
    this.#openFiles = [];
    this.#threads = [];
    this.#children = [];
  }

  /** Reads a thread's state and its process's thread count. This runs after every message, so it avoids strings. */
  #parseStat(stat: number): { readonly state: number; readonly threads: number } {
    const buffer = this.#buffer;
    const length = readSync(stat, buffer, 0, buffer.length, 0);
    let pos = buffer.lastIndexOf(closingParen, length - 1) + 2;
    const state = buffer[pos]!;
    for (let field = 0; field < 17; pos += 1) if (buffer[pos] === space) field += 1;
    let threads = 0;
    for (; buffer[pos] !== space; pos += 1) threads = 10 * threads + buffer[pos]! - zero;
    return { state, threads };
  }

  #read(file: number): string {
    return this.#buffer.toString("latin1", 0, readSync(file, this.#buffer, 0, this.#buffer.length, 0));
  }

  /** Newly found threads count as busy until the next poll. */
  #rescan(): Activity {
    this.#scan();
    return hasExited(this.#pid) ? "exited" : "busy";
  }

  #hasNewChildren(): boolean {
    return this.#children.some(({ file, list }) => this.#read(file) !== list);
  }

  #scan(): void {
    this.close();
    this.#isGo.clear();
    this.#v8Processes.clear();
    const threads: Thread[] = [];
    const processes: number[] = [];
    const children: { file: number; list: string }[] = [];
    const open = (path: string): number => {
      const file = openSync(path, "r");
      this.#openFiles.push(file);
      return file;
    };
    const visit = (process: number): void => {
      // An exited child stays listed until its parent reaps it.
      if (process !== this.#pid && hasExited(process)) return;
      processes.push(process);
      for (const task of readdirSync(`/proc/${process}/task`)) {
        const dir = `/proc/${process}/task/${task}`;
        const stat = open(`${dir}/stat`);
        threads.push({
          process,
          isMain: Number(task) === process,
          isHelper: v8Helpers.test(this.#read(stat)),
          stat,
          schedstat: open(`${dir}/schedstat`),
          syscall: open(`${dir}/syscall`),
          runs: "",
          due: undefined,
        });
        const list = readFileSync(`${dir}/children`, "latin1");
        // Watching this file for every thread would be too slow, and most programs fork from the main thread.
        if (Number(task) === process) children.push({ file: open(`${dir}/children`), list });
        for (const child of list.split(" ").filter(Boolean)) visit(Number(child));
      }
    };
    visit(this.#pid);
    this.#threads = threads;
    this.#processes = processes;
    this.#children = children;
  }

  #readWaits(now: Microseconds): Exclude<Activity, "exited"> {
    let due = Infinity;
    let unsupported: string | undefined;
    for (const thread of this.#threads) {
      const runs = this.#read(thread.schedstat);
      // A thread that hasn't run since the last poll is still in the same wait, with the same deadline.
      if (runs !== thread.runs || thread.due === undefined) {
        thread.runs = runs;
        thread.due = undefined;
        const wait = thread.isHelper ? "input" : this.#readWait(thread);
        if (wait === "busy" || runs.startsWith(neverRan)) return "busy";
        if (typeof wait === "object") {
          unsupported = `${thread.process === this.#pid ? "" : "started a process that "}${wait.unsupported}`;
        } else thread.due = wait === "input" ? Infinity : this.#timerBase(thread, now) + wait * 1_000 + timerSlack;
      }
      due = Math.min(due, thread.due ?? Infinity);
    }
    return unsupported === undefined ? { due } : { unsupported };
  }

  /** The time that a thread's timeout counts from. Node.js truncates it to whole milliseconds. */
  #timerBase({ isMain, process }: Thread, now: Microseconds): Microseconds {
    return isMain && this.#runsV8(process) ? Math.floor(now / 1_000) * 1_000 : now;
  }

  #readWait(thread: Thread): Wait {
    const syscall = this.#read(thread.syscall);
    if (thread.isMain && v8Pauses.test(syscall) && this.#runsV8(thread.process)) return "busy";
    const wait = parseWait(syscall, () => this.#runsGo(thread.process));
    // Check the name again, because a helper may not have had one when we found it.
    return wait === "input" || wait === "busy" || !v8Helpers.test(this.#read(thread.stat)) ? wait : "input";
  }

  /** Only a positive result is cached, because a thread doesn't get its name until it runs. */
  #runsV8(process: number): boolean {
    if (this.#v8Processes.has(process)) return true;
    const runs = this.#threads.some((thread) => thread.process === process && v8Helpers.test(this.#read(thread.stat)));
    if (runs) this.#v8Processes.add(process);
    return runs;
  }

  /**
   * Checks that no thread has run since we read its wait. A thread that was just woken still shows its old wait, and one
   * thread may have woken another while we were reading.
   */
  #confirmAsleep(): "busy" | "asleep" | "changed" {
    let unknownThreads = -this.#threads.length;
    for (const { stat, schedstat, runs, isMain } of this.#threads) {
      const { state, threads } = this.#parseStat(stat);
      if (state !== asleep) return state === zombie || state === dead ? "changed" : "busy";
      if (this.#read(schedstat) !== runs) return "busy";
      if (isMain) unknownThreads += threads;
    }
    return unknownThreads === 0 ? "asleep" : "changed";
  }

  #runsGo(process: number): boolean {
    const isGo = this.#isGo.get(process) ?? hasGoBuildInfo(`/proc/${process}/exe`);
    this.#isGo.set(process, isGo);
    return isGo;
  }
}

/** Whether a program is known to be running rather than waiting. Always `false` on machines that can't tell. */
export function isBusy(pid: number): boolean {
  if (findVirtualTimeBlocker() !== undefined) return false;
  const threads = new Threads(pid);
  // The first poll only finds the threads.
  threads.poll(0);
  const activity = threads.poll(0);
  threads.close();
  return activity === "busy";
}
