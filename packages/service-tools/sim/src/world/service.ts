import { AsyncLocalStorage } from "node:async_hooks";
import { EventEmitter } from "node:events";
import { storage } from "../context.ts";
import { asNoVerdict, isSimulatorBug, messageOf, NoVerdictError } from "../errors.ts";
import { describeUnhandledEvent } from "../internals/process.ts";
import type { Host, SimProcess, World } from "../model.ts";

export interface Program extends Pick<SimProcess, "env" | "argv" | "cwd" | "isIsolated"> {
  /** Whether an uncaught error restarts it instead of failing the run. */
  readonly restartsOnError?: boolean;
  main(proc: SimProcess): unknown;
}

export interface ServiceWorld extends World {
  note(host: Host, text: string): void;
  createGenerator(name: string): () => number;
}

const restartMs = 1000;
/** A restarted process that dies sooner than this is in a crash loop. It may wait for a lock before it gives up. */
const minUptimeMicros = 30e6;

/** Follows the work that an uncaught-error handler starts, because many handlers flush their logs before they exit. */
const handling = new AsyncLocalStorage<{ readonly proc: SimProcess; readonly error: unknown }>();

export const tailLog = (log: string, lines: number): string =>
  log
    .trimEnd()
    .split("\n")
    .slice(-lines)
    .map((line) => `  ${line.slice(0, 300)}`)
    .join("\n");

/** Runs a program on a host, and restarts it as a process manager would. */
export class Service {
  readonly host: Host;
  proc: SimProcess;
  /** Until the first start succeeds, an error is a problem with the test's setup and not a finding. */
  hasStarted = false;
  /** Whether the current process's `main` has returned. */
  isLoaded = false;
  /** Whether the search may end without any message to or from it. */
  isOptional = false;
  readonly #world: ServiceWorld;
  readonly #program: Program;
  #restarts = 0;
  #startedAtMicros = 0;
  /** The most ports that it had open at any crash. */
  #portsAtCrash: readonly number[] = [];
  #isRestartDue = false;
  /** The error that ended its latest restart. */
  #restartError: string | undefined;

  constructor(world: ServiceWorld, host: Host, program: Program) {
    this.#world = world;
    this.host = host;
    this.#program = program;
    this.proc = this.#createProcess();
  }

  #createProcess(): SimProcess {
    const { env, argv, cwd, isIsolated } = this.#program;
    const proc: SimProcess = {
      host: this.host,
      world: this.#world,
      events: new EventEmitter(),
      isIsolated,
      alive: true,
      // Like the real one, it converts values to strings.
      env: new Proxy({ ...env }, { set: (target, key, value) => Reflect.set(target, key, String(value)) }),
      argv: [...argv],
      cwd,
      random: this.#world.createGenerator(`${this.host.name}/${this.#restarts}`),
      exit: (code) => proc.alive && this.#exit(code),
      raise: (error, event = "uncaughtException") => proc.alive && this.#raise(proc, error, event),
    };
    return proc;
  }

  start(): void {
    const { proc } = this;
    this.isLoaded = false;
    this.#startedAtMicros = this.#world.scheduler.nowMicros;
    this.#world.switchTo(proc);
    void storage.run(proc, async () => {
      try {
        await this.#program.main(proc);
        if (proc.alive) this.isLoaded = true;
      } catch (error) {
        proc.raise(error);
      }
    });
  }

  get #wasListening(): boolean {
    return this.#portsAtCrash.length > 0;
  }

  /** The ports that it hasn't reopened since a crash. A random port may have come back under another number. */
  get missingPorts(): number[] {
    const { listeners } = this.host;
    if (!this.proc.alive || listeners.size >= this.#portsAtCrash.length) return [];
    return this.#portsAtCrash.filter((port) => !listeners.has(port));
  }

  /** Whether it has crashed, and hasn't yet been serving again for a while. */
  get isRecovering(): boolean {
    if (!this.proc.alive) return this.#isRestartDue;
    const isServing = this.missingPorts.length === 0;
    const uptimeMicros = this.#world.scheduler.nowMicros - this.#startedAtMicros;
    return this.#restarts > 0 && (!isServing || uptimeMicros < minUptimeMicros);
  }

  /** Why a host that's still recovering counts as broken. One that's down as scripted, or a job that succeeds, doesn't. */
  get restartProblem(): string | undefined {
    if (!this.isRecovering) return undefined;
    const isSilent = this.proc.alive && this.#wasListening && this.host.listeners.size === 0;
    return this.#restartError ?? (isSilent ? "it never listened again" : undefined);
  }

  pause(ms: number): void {
    this.host.pausedUntilMicros = Math.max(
      this.host.pausedUntilMicros,
      this.#world.scheduler.nowMicros + Math.round(ms * 1000),
    );
  }

  crash(downMs = restartMs, error?: string): void {
    if (!this.proc.alive) return;
    if (this.missingPorts.length === 0) this.#portsAtCrash = [...this.host.listeners.keys()];
    this.#isRestartDue = true;
    this.#restartError = this.#restarts > 0 ? error : undefined;
    this.kill();
    this.#world.scheduler.after(downMs * 1000, undefined, () => {
      this.#world.note(this.host, "restarts");
      this.#restarts++;
      this.proc = this.#createProcess();
      this.start();
    });
  }

  /** Ends the run without a verdict. `problem` completes "HOST …". */
  rejectSetup(problem: string, cause?: unknown): void {
    const { name, log } = this.host;
    const advice = 'Check its "env", "args", and "cwd", and start its dependencies first.';
    const output = log === "" ? "" : ` Its output ends with:\n${tailLog(log, 25)}`;
    const error = new NoVerdictError(`${name} ${problem}\n${advice}${output}`, cause);
    this.#world.scheduler.end({ kind: "no-verdict", error });
  }

  /** Stops the process without restarting it. */
  kill(): void {
    this.proc.alive = false;
    this.host.pausedUntilMicros = 0;
    this.host.listeners.clear();
    for (const endpoint of this.host.endpoints) endpoint.close();
  }

  #exit(code: number): void {
    this.#world.note(this.host, `exits with code ${code}`);
    const handled = handling.getStore();
    if (this.host.name === "test") this.rejectSetup("called process.exit().");
    else if (handled?.proc === this.proc) this.#die(handled.error);
    else if (!this.hasStarted && code !== 0) this.rejectSetup(`exited with code ${code} during startup.`);
    // A program that succeeds during startup is a one-off job, such as a migration.
    if (!this.hasStarted) return this.kill();
    this.#world.warnings.add(`${this.host.name} exited with code ${code} in at least one run.`);
    this.crash(restartMs, code === 0 && !this.#wasListening ? undefined : `it exited with code ${code}`);
  }

  #raise(proc: SimProcess, error: unknown, event: string): void {
    if (error instanceof NoVerdictError || isSimulatorBug(error)) {
      return this.#world.scheduler.end({ kind: "no-verdict", error: asNoVerdict(error) });
    }
    try {
      const emit = (name: string): boolean => proc.events.emit(name, error, event);
      const handle = (): boolean => emit(event) || emit("uncaughtException");
      if (handling.run({ proc, error }, () => storage.run(proc, handle))) return;
    } catch {
      // The handler threw or exited, so the error was fatal after all.
    }
    if (proc.alive) this.#die(error);
  }

  #die(error: unknown): void {
    const reason = messageOf(error) + describeUnhandledEvent(error);
    if (!this.hasStarted) return this.rejectSetup(`failed to start: ${reason}`, error);
    const isRestarting = this.#restarts > 0 && !this.isLoaded && this.host.listeners.size === 0;
    if (isRestarting) {
      this.#world.note(this.host, `fails to start: ${reason}`);
      return this.crash(restartMs, reason);
    }
    if (this.#program.restartsOnError === true) {
      this.#world.note(this.host, `dies of an uncaught error: ${reason}`);
      this.#world.warnings.add(`${this.host.name} died of an uncaught error in at least one run, and was restarted.`);
      return this.crash(restartMs, reason);
    }
    const message = this.host.name === "test" ? reason : `${this.host.name} died of an uncaught error: ${reason}`;
    this.#world.scheduler.end({ kind: "fail", message, error });
  }
}
