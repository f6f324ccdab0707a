import { execFileSync, spawn } from "node:child_process";
import { chmodSync, chownSync, mkdirSync, mkdtempSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { SupervisedProcess } from "./supervised-process.ts";
import { Watchdog } from "./watchdog.ts";

export interface StartOptions {
  /** Defaults to the supervisor's directory. */
  readonly cwd?: string;
  /** Extra environment variables. Only `PATH` is inherited, because our environment may hold production credentials. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** Runs the program as `nobody` if we're root. */
  readonly unprivileged?: boolean;
  /** The signal that crashes it. Defaults to SIGKILL. PostgreSQL needs SIGQUIT to free its shared memory. */
  readonly killSignal?: NodeJS.Signals;
}

let nobody: { readonly uid: number; readonly gid: number } | undefined;

const lookUpNobodyId = (flag: string): number => Number(execFileSync("id", [flag, "nobody"], { encoding: "utf8" }));

/** Returns the user to switch to, or `undefined` if we aren't root. */
function findUnprivilegedUser(): typeof nobody {
  if (process.getuid?.() === 0) nobody ??= { uid: lookUpNobodyId("-u"), gid: lookUpNobodyId("-g") };
  return nobody;
}

/** Owns a temporary directory and a set of processes. Neither outlives us, even if we're killed with SIGKILL. */
export class Supervisor {
  readonly dir: string;
  readonly #watchdog: Watchdog;
  readonly #running = new Set<SupervisedProcess>();
  #closed: Promise<void> | undefined;

  /** @param name Part of the directory's name. */
  constructor(name: string) {
    this.dir = mkdtempSync(join(tmpdir(), `fieldbook-${name}-`));
    this.#watchdog = new Watchdog(this.dir);
  }

  /** Creates a private subdirectory and returns its path. With `unprivileged`, it belongs to that user. */
  makeDir(name: string, { unprivileged = false } = {}): string {
    const path = join(this.dir, name);
    mkdirSync(path, { mode: 0o700 });
    const user = unprivileged ? findUnprivilegedUser() : undefined;
    if (user !== undefined) {
      chmodSync(this.dir, 0o711);
      chownSync(path, user.uid, user.gid);
    }
    return path;
  }

  /** Starts a program without a shell. A failure to start is reported as its `exit`. */
  start(command: string, args: readonly string[], options: StartOptions = {}): SupervisedProcess {
    if (this.#closed !== undefined) throw new Error(`Can't start ${command}, because its supervisor is closed.`);
    const { cwd = this.dir, env, unprivileged = false, killSignal = "SIGKILL" } = options;
    const user = unprivileged ? findUnprivilegedUser() : undefined;
    if (user !== undefined) chmodSync(this.dir, 0o711);
    const child = spawn(command, args, {
      ...user,
      cwd,
      env: { PATH: process.env["PATH"], ...env },
      detached: true,
      stdio: ["ignore", "pipe", "pipe"],
    });
    const started = new SupervisedProcess(child, killSignal);
    const { pid } = started;
    if (pid === undefined) return started;
    this.#watchdog.watch(pid, killSignal);
    this.#running.add(started);
    void started.exited.then(() => {
      this.#watchdog.unwatch(pid);
      return this.#running.delete(started);
    });
    return started;
  }

  /** Kills every process and removes the directory. It's safe to call more than once. */
  close(): Promise<void> {
    return (this.#closed ??= this.#cleanUp());
  }

  async #cleanUp(): Promise<void> {
    try {
      await Promise.all([...this.#running].map((running) => running.kill()));
      await rm(this.dir, { recursive: true, force: true, maxRetries: 5 });
    } finally {
      this.#watchdog.release();
    }
  }
}
