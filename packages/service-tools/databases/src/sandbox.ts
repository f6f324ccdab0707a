import { randomBytes } from "node:crypto";
import { chownSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isLoopback, listSockets, Supervisor, TcpProxy, waitFor } from "@fieldbook/processes";
import type { ProxyOptions, StartOptions, SupervisedProcess } from "@fieldbook/processes";
import type { Target } from "./target.ts";

type Check<Value> = () => Promise<Value | false | undefined>;

/** The programs that a sandbox can run, and how. */
export interface Installation {
  /** Absolute paths, by program name. */
  readonly paths: ReadonlyMap<string, string>;
  readonly unprivileged?: boolean;
  readonly killSignal?: NodeJS.Signals;
}

/** Only there to catch hangs, even on a busy machine. */
const timeoutSeconds = 180;

/** Owns one test's directory, servers, proxies, and connections. */
export class Sandbox {
  /** Aborted when the user interrupts the run. */
  readonly signal: AbortSignal;
  /** Random, because other local users can connect to loopback. Keep it off command lines, which they can see. */
  readonly password = randomBytes(16).toString("hex");
  readonly #installation: Installation;
  readonly #supervisor = new Supervisor("database");
  readonly #closed = new AbortController();
  readonly #cleanups: (() => unknown)[] = [];
  /** The working directory of every program. */
  readonly directory: string;

  constructor(installation: Installation, signal: AbortSignal) {
    this.signal = signal;
    this.#installation = installation;
    this.directory = this.#supervisor.makeDir("work", installation);
  }

  /** Runs `action` in a new sandbox, then removes everything in it. */
  static async use<Value>(
    installation: Installation,
    signal: AbortSignal,
    action: (sandbox: Sandbox) => Promise<Value>,
  ): Promise<Value> {
    signal.throwIfAborted();
    const sandbox = new Sandbox(installation, signal);
    try {
      return await action(sandbox);
    } finally {
      await sandbox.close();
    }
  }

  async close(): Promise<void> {
    this.#closed.abort();
    await Promise.all([...this.#cleanups.map(async (cleanup) => cleanup()), this.#supervisor.close()]);
  }

  /** Runs `cleanup` when the sandbox closes. */
  defer(cleanup: () => unknown): void {
    // An interrupted test can still be opening connections.
    if (this.#closed.signal.aborted) cleanup();
    else this.#cleanups.push(cleanup);
  }

  /** Writes a file that only the server can read and returns its path. */
  writeFile(name: string, content: string): string {
    const path = join(this.directory, name);
    writeFileSync(path, content, { mode: 0o600 });
    const { uid, gid } = statSync(this.directory);
    chownSync(path, uid, gid);
    return path;
  }

  /** Returns the connection settings for a local server, with the user `fieldbook` and this sandbox's password. */
  target(port: number, database: string): Target {
    return { host: "127.0.0.1", port, database, user: "fieldbook", password: this.password };
  }

  /** Runs a program to completion. */
  async run(program: string, args: readonly string[]): Promise<void> {
    await this.withTimeout(`${program} to finish`, this.start(program, args).waitForSuccess());
  }

  /** Starts a program. Follow it with `whenReady`. */
  start(program: string, args: readonly string[], overrides?: StartOptions): SupervisedProcess {
    const { paths, unprivileged, killSignal } = this.#installation;
    const options = { cwd: this.directory, unprivileged, killSignal, ...overrides };
    return this.#supervisor.start(paths.get(program) ?? program, args, options);
  }

  /**
   * Retries `connect` until it succeeds and returns its result.
   *
   * @throws Error if the server exits, or listens beyond loopback.
   */
  async whenReady<Value>(server: SupervisedProcess, connect: Check<Value>): Promise<Value> {
    const value = await server.waitUntil("the server is ready", connect, this.#waitOptions);
    const sockets = listSockets(server.pids()) ?? [];
    const exposed = sockets.find(({ state, local }) => state === "listening" && !isLoopback(local.host))?.local;
    if (exposed === undefined) return value;
    throw new Error(`The server is listening on ${exposed.host}, port ${exposed.port}. Bind it to 127.0.0.1.`);
  }

  /** Starts a fault proxy in front of a local port. */
  async proxy(port: number, onData?: ProxyOptions["onData"]): Promise<TcpProxy> {
    const proxy = await TcpProxy.start({ target: { port }, onData });
    this.defer(() => proxy.close());
    return proxy;
  }

  /**
   * Polls until `check` returns something other than `false` or `undefined`. A check that throws is retried.
   *
   * @param condition Completes "waiting until …".
   */
  waitFor<Value>(condition: string, check: Check<Value>): Promise<Value> {
    return waitFor(condition, check, this.#waitOptions);
  }

  /** Stops waiting for `work` if it hangs or the run is interrupted. `event` completes "waiting for …". */
  withTimeout<Value>(event: string, work: Promise<Value>): Promise<Value> {
    return new Promise((resolve, reject) => {
      const abort = (): void => fail(this.signal.reason as Error);
      const timeout = new Error(`Timed out after ${timeoutSeconds} s waiting for ${event}.`);
      const timer = setTimeout(() => fail(timeout), timeoutSeconds * 1000);
      const finish = (): void => {
        clearTimeout(timer);
        this.signal.removeEventListener("abort", abort);
      };
      const fail = (error: Error): void => {
        finish();
        reject(error);
      };
      this.signal.addEventListener("abort", abort);
      work.finally(finish).then(resolve, reject);
      if (this.signal.aborted) abort();
    });
  }

  get #waitOptions() {
    return { timeoutMs: 120_000, signal: AbortSignal.any([this.signal, this.#closed.signal]) };
  }
}
