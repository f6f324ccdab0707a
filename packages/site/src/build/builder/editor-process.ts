import { fork } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import type { Edit } from "./find-edits.ts";
import type { EditResult } from "./protocol.ts";

/** Runs a `SiteEditor` in a child process, so that a slow or huge page can't hold up the server. */
export class EditorProcess {
  readonly #child: ChildProcess;
  /** Resolves with the reason once the process is gone. */
  readonly #stopped: Promise<string>;

  /** @param spareDir A path that doesn't exist yet. The process copies the site there, and applies edits to the copy. */
  constructor(siteDir: string, spareDir: string, env: NodeJS.ProcessEnv) {
    // Its heap limit is high, so V8 would otherwise let a lot of garbage build up.
    const execArgv = ["--heap-growing-percent=50"];
    const child = fork(new URL("edit-worker.ts", import.meta.url), [siteDir, spareDir], { env, execArgv });
    this.#child = child;
    this.#stopped = new Promise((resolve) => {
      child.on("error", ({ message }) => resolve(message));
      child.on("exit", (code, signal) => resolve(`The process stopped with ${signal ?? `exit code ${code}`}.`));
    });
  }

  /** Only one call can be in progress. */
  apply(edits: readonly Edit[]): Promise<EditResult> {
    const response = new Promise<EditResult>((resolve) => this.#child.once("message", resolve));
    // Sending only fails if the process has exited.
    this.#child.send(edits, () => {});
    return Promise.race([response, this.#stopped.then((error) => ({ error }))]);
  }

  async stop(): Promise<void> {
    this.#child.kill();
    await this.#stopped;
  }
}
