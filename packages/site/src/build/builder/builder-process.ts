import { isPackaged } from "@fieldbook/installation";
import { fork } from "node:child_process";
import type { ChildProcess, StdioOptions } from "node:child_process";
import { once } from "node:events";
import type { BuilderMessage, BuilderRequest, FileResult } from "./protocol.ts";

export interface BuilderOptions {
  /** The output directory. It's emptied first. */
  readonly dir: string;
  readonly env: NodeJS.ProcessEnv;
  /** Makes it a preview, whose pages load this script. A preview only builds the files that are requested. */
  readonly reloadScript?: string;
  /** Called when the background build ends, with an error if it failed. */
  readonly onFinished?: (error: string | undefined) => void;
  /** Reads a process's stderr until it ends, and returns the cause if it crashed. Default: stderr is shared. */
  readonly readLog?: (child: ChildProcess) => Promise<string | undefined>;
}

/**
 * Makes V8 wait longer before it optimizes a function. Most of the code that a clone runs before its first page never
 * runs again, so optimizing it only delays that page. The package leaves the flag out, because Node 20 doesn't have it.
 */
const builderFlags = isPackaged ? [] : ["--invocation-count-for-turbofan=60000"];

/** Builds the site in a child process, so that the server stays responsive and edited code can be loaded again. */
export class BuilderProcess {
  readonly #options: BuilderOptions;
  #child: ChildProcess | undefined;
  /** Callbacks by request ID. `undefined` means that the process exited in order to restart. */
  readonly #waiting = new Map<number, (result: FileResult | undefined) => void>();
  #lastId = 0;
  #edits = 0;
  /** The response to every request once the process has been stopped. */
  #final: FileResult | undefined;

  constructor(options: BuilderOptions) {
    this.#options = options;
    this.#child = this.#start();
  }

  /** Builds a file, such as "lab/index.html", ahead of the others and from the current sources. */
  async buildFile(path: string): Promise<FileResult> {
    while (this.#final === undefined) {
      const edits = this.#edits;
      const id = (this.#lastId += 1);
      const response = new Promise<FileResult | undefined>((resolve) => this.#waiting.set(id, resolve));
      this.#child ??= this.#start();
      this.#send({ id, path });
      const result = await response;
      this.#waiting.delete(id);
      if (result !== undefined && edits === this.#edits) return result;
    }
    return this.#final;
  }

  /** Discards whatever was built from this source file. */
  invalidate(file: string): void {
    this.#edits += 1;
    this.#send({ changed: file });
  }

  async stop(): Promise<void> {
    this.#final = { exists: false };
    if (this.#child?.kill() === true) await once(this.#child, "exit");
  }

  #send(request: BuilderRequest): void {
    // Sending only fails if the process has exited, which the exit handler deals with.
    this.#child?.send(request, () => {});
  }

  #start(): ChildProcess {
    const { dir, env, reloadScript, onFinished, readLog } = this.#options;
    const args = reloadScript === undefined ? [dir] : [dir, reloadScript];
    const stdio: StdioOptions = ["inherit", "inherit", readLog === undefined ? "inherit" : "pipe", "ipc"];
    const child = fork(new URL("on-request.ts", import.meta.url), args, { env, execArgv: builderFlags, stdio });
    const cause = Promise.resolve(readLog?.(child));
    child.on("message", (message: BuilderMessage) => {
      if ("finished" in message) onFinished?.(message.error);
      else this.#waiting.get(message.id)?.(message.result);
    });
    child.on("exit", (code, signal) => {
      this.#child = undefined;
      const hasCrashed = code !== 0 && this.#final === undefined;
      // Any later request goes to the next process.
      const waiting = [...this.#waiting.values()];
      const report = (error = `The build stopped with ${signal ?? `exit code ${code}`}.`): void => {
        for (const resolve of waiting) resolve({ error });
        onFinished?.(error);
      };
      if (hasCrashed) void cause.then(report);
      else for (const resolve of waiting) resolve(undefined);
    });
    return child;
  }
}
