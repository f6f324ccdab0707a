import { spawnSync } from "node:child_process";
import { constants, mkdirSync, mkdtempSync, openSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Watchdog } from "@fieldbook/processes";
import { UserError } from "@fieldbook/kernel";

/** Pipes are created in batches, because starting `mkfifo` is the expensive part. */
const pipeBatchSize = 64;

/** A test's temporary directory, which holds its programs' pipes, logs, and working directories. */
export class WorkDir {
  readonly path = mkdtempSync(join(tmpdir(), "fieldbook-test-"));
  readonly #watchdog = new Watchdog(this.path);
  readonly #pipes: string[] = [];
  #pipeCount = 0;
  #logCount = 0;

  constructor() {
    for (const name of ["pipes", "logs"]) mkdirSync(join(this.path, name));
  }

  /** Pipes are never reused, so late output from an old program can't be mistaken for a new program's. */
  #newPipe(): string {
    if (this.#pipes.length === 0) {
      const names = Array.from({ length: pipeBatchSize }, () =>
        join(this.path, "pipes", String((this.#pipeCount += 1))),
      );
      const { status, stderr } = spawnSync("mkfifo", ["-m", "600", ...names], { encoding: "utf8" });
      if (status !== 0) throw new UserError(`Tests need named pipes, but \`mkfifo\` failed: ${stderr ?? "not found"}`);
      this.#pipes.push(...names);
    }
    return this.#pipes.pop()!;
  }

  /** Opens both ends of a new pipe. Our end is nonblocking. */
  openPipe(ourMode: "read" | "write"): { readonly ours: number; readonly theirs: number } {
    const path = this.#newPipe();
    const { O_RDWR, O_RDONLY, O_WRONLY, O_NONBLOCK } = constants;
    const ours = openSync(path, (ourMode === "write" ? O_RDWR : O_RDONLY) | O_NONBLOCK);
    const theirs = openSync(path, ourMode === "write" ? O_RDONLY : O_WRONLY);
    rmSync(path);
    return { ours, theirs };
  }

  /** Returns an unused log path. A restarted node gets a new log. */
  newLog(): string {
    this.#logCount += 1;
    return join(this.path, "logs", `${this.#logCount}.log`);
  }

  /** A node's working directory. Its files survive a crash and restart. */
  getNodeDir(node: string): string {
    return join(this.path, "work", node);
  }

  /** Empties the nodes' working directories between runs. */
  clear(nodes: readonly string[]): void {
    rmSync(join(this.path, "work"), { recursive: true, force: true, maxRetries: 3 });
    for (const node of nodes) mkdirSync(this.getNodeDir(node), { recursive: true });
  }

  /** Has the watchdog kill this process group if we exit first. */
  watch(group: number): void {
    this.#watchdog.watch(group);
  }

  unwatch(group: number): void {
    this.#watchdog.unwatch(group);
  }

  /** Kill all programs before calling this. */
  remove(): void {
    rmSync(this.path, { recursive: true, force: true, maxRetries: 3 });
    this.#watchdog.release();
  }
}
