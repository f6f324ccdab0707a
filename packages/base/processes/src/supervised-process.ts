import type { ChildProcess } from "node:child_process";
import type { Socket } from "node:net";
import { basename } from "node:path";
import { listCpuWaits, listProcessTree, sendSignal } from "./process-tree.ts";
import { waitFor } from "./wait-for.ts";
import type { Check, WaitOptions } from "./wait-for.ts";

export interface Exit {
  /** `null` if the process was killed by a signal or never started. */
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  /** Completes "NAME …", such as "exited with code 1". */
  readonly description: string;
}

const maxLogLength = 64_000;
const killGraceMs = 5000;

/** A process that leads its own process group. When it exits, the rest of the group is killed, as in a container. */
export class SupervisedProcess {
  /** `undefined` if the program couldn't be started. */
  readonly pid: number | undefined;
  /** Resolves once the process has exited and its log is complete. Never rejects. */
  readonly exited: Promise<Exit>;
  readonly #child: ChildProcess;
  readonly #name: string;
  readonly #killSignal: NodeJS.Signals;
  #exit: Exit | undefined;
  #log = "";

  constructor(child: ChildProcess, killSignal: NodeJS.Signals) {
    this.pid = child.pid;
    this.#child = child;
    this.#name = basename(child.spawnfile);
    this.#killSignal = killSignal;
    const streams = [child.stdout, child.stderr];
    for (const stream of streams) {
      stream?.setEncoding("utf8").on("data", (text: string) => (this.#log = (this.#log + text).slice(-maxLogLength)));
    }
    this.exited = new Promise((resolve) => {
      child.on("error", (error: NodeJS.ErrnoException) => {
        const reason = error.code === "ENOENT" ? "the program or its working directory wasn't found" : error.message;
        resolve((this.#exit = { code: null, signal: null, description: `couldn't be started: ${reason}` }));
      });
      child.on("exit", (code, signal) => {
        const description = signal === null ? `exited with code ${code}` : `was killed by ${signal}`;
        const exit = (this.#exit = { code, signal, description });
        sendSignal(-child.pid!, "SIGKILL");
        // A descendant that left the group could hold the pipes open forever.
        const timer = setTimeout(() => streams.forEach((stream) => stream?.destroy()), 1000);
        child.on("close", () => {
          clearTimeout(timer);
          resolve(exit);
        });
      });
    });
  }

  /** `undefined` while the process is running. */
  get exit(): Exit | undefined {
    return this.#exit;
  }

  /** Returns the last 64,000 characters of stdout and stderr, or just the last `lines` lines. */
  log(lines?: number): string {
    return lines === undefined ? this.#log : this.#log.trimEnd().split("\n").slice(-lines).join("\n");
  }

  /** Allows us to exit while the process is running. The watchdog then kills it. */
  unref(): void {
    this.#child.unref();
    for (const stream of [this.#child.stdout, this.#child.stderr]) (stream as Socket | null)?.unref();
  }

  /** Lists the process and its descendants. */
  pids(): number[] {
    return this.pid === undefined || this.#exit !== undefined ? [] : listProcessTree(this.pid);
  }

  /** Returns how many milliseconds each thread in the tree has waited for a CPU, by thread ID. Empty except on Linux. */
  readCpuWaits(): Map<number, number> {
    return new Map(this.pids().flatMap(listCpuWaits));
  }

  /** Signals only the main process, as a container runtime does. */
  signal(signal: NodeJS.Signals): void {
    if (this.pid !== undefined && this.#exit === undefined) sendSignal(this.pid, signal);
  }

  /** Signals the process and its descendants. Use SIGSTOP and SIGCONT to pause and resume a server. */
  signalAll(signal: NodeJS.Signals): void {
    for (const pid of this.pids()) sendSignal(pid, signal);
  }

  /** Sends `signal` and waits for the process to exit. After `graceMs`, or once it exits, the whole tree is killed. */
  async stop(signal: NodeJS.Signals = "SIGTERM", graceMs = killGraceMs): Promise<Exit> {
    const tree = this.pids();
    this.signal(signal);
    // A paused process can't handle the signal.
    for (const pid of tree) sendSignal(pid, signal === "SIGKILL" ? signal : "SIGCONT");
    const timer = setTimeout(() => this.signalAll("SIGKILL"), graceMs);
    const exit = await this.exited;
    clearTimeout(timer);
    for (const pid of tree) sendSignal(pid, "SIGKILL");
    return exit;
  }

  /** Crashes the process with its `killSignal` and waits for it to exit. */
  kill(): Promise<Exit> {
    return this.stop(this.#killSignal);
  }

  /** Like `waitFor`, but fails as soon as the process exits. The error ends with the tail of the log. */
  async waitUntil<Value>(condition: string, check: Check<Value>, options: WaitOptions = {}): Promise<Value> {
    const died = new AbortController();
    void this.exited.then(({ description }) => died.abort(new Error(`${this.#name} ${description}.`)));
    const signal = options.signal === undefined ? died.signal : AbortSignal.any([died.signal, options.signal]);
    try {
      return await waitFor(condition, check, { ...options, signal });
    } catch (error) {
      if (error instanceof Error && options.signal?.aborted !== true) error.message += this.#logSuffix();
      throw error;
    }
  }

  /** Waits for exit code 0 and returns the log. Any other exit throws an error that ends with the tail of the log. */
  async waitForSuccess(): Promise<string> {
    const { code, description } = await this.exited;
    if (code !== 0) throw new Error(`${this.#name} ${description}.${this.#logSuffix()}`);
    return this.#log;
  }

  #logSuffix(): string {
    return this.#log.trim() === "" ? "" : ` Its log ends with:\n${this.log(15)}`;
  }
}
