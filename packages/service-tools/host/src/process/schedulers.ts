import type { Fault } from "@fieldbook/engine";
import { pause, readWallTime } from "@fieldbook/processes";
import type { Microseconds } from "@fieldbook/kernel";
import { sumCpuTicks } from "../clock/processes.ts";
import { RealTime } from "../clock/real-time.ts";
import type { Stall } from "../clock/real-time.ts";
import { FaultSignals } from "./fault-signals.ts";
import type { Member } from "./member.ts";
import { ProblemError } from "./problem.ts";
import { StartLimit } from "./start-limit.ts";
import { TimedProgram } from "./timed-program.ts";

export interface Wakeup {
  /** The node's index. */
  readonly node: number;
  readonly at: Microseconds;
}

/** Decides when the engine must wake a program during one run. */
export interface Scheduler {
  readonly stalls: readonly Stall[];
  /**
   * Returns the first node that has something to do before `until`.
   *
   * @param waking Nodes whose previous wakeup hasn't been handled yet, for example because they're paused.
   * @throws ProblemError if the run can't continue.
   */
  next(now: Microseconds, until: Microseconds, waking: ReadonlySet<number>): Wakeup | undefined;
}

/** The period in which clients send requests, in the run's time. */
export interface ClientWindow {
  readonly start: Microseconds;
  readonly end: Microseconds;
}

/** Skips ahead to the next timer. */
export class VirtualScheduler implements Scheduler {
  readonly stalls = [];
  readonly #members: readonly Member[];
  readonly #clients: ClientWindow;
  readonly #timeout: Microseconds;
  readonly #launchedAt = readWallTime();
  #clientsStartedAt: Microseconds | undefined;

  /** @param timeout How much wall-clock time the run may take. */
  constructor(members: readonly Member[], clients: ClientWindow, timeout: Microseconds) {
    this.#members = members;
    this.#clients = clients;
    this.#timeout = timeout;
  }

  next(now: Microseconds, until: Microseconds, waking: ReadonlySet<number>): Wakeup | undefined {
    this.#assertFastEnough(now);
    let node = -1;
    let at = until;
    for (const [index, { due }] of this.#members.entries())
      if (due < at && !waking.has(index)) [node, at] = [index, due];
    for (const { program } of this.#members) if (program instanceof TimedProgram) program.assertNoKernelTimer(at);
    return node < 0 ? undefined : { node, at: Math.max(now, at) };
  }

  /** Gives up early if the pace so far predicts a timeout, instead of wasting the whole timeout first. */
  #assertFastEnough(now: Microseconds): void {
    const { start, end } = this.#clients;
    const time = readWallTime();
    if (now >= start) this.#clientsStartedAt ??= time;
    const measured = time - (this.#clientsStartedAt ?? time);
    const isTooSlow = measured > this.#timeout / 8 && measured * (end - start) > this.#timeout * (now - start);
    if (!isTooSlow && time - this.#launchedAt <= this.#timeout) return;
    const message = `virtual time would take more than ${Math.round(this.#timeout / 1_000_000)} s (see --timeout)`;
    throw new ProblemError({ kind: "needs-real-time", message, log: [] });
  }
}

/** How often to poll programs while no event is due, in milliseconds. */
const idlePollInterval = 0.2;

/** How often to poll them while events are due. */
const busyPollInterval: Microseconds = 1_000;

/** Waits until a program prints something or the next event is due. */
export class RealScheduler implements Scheduler {
  readonly #members: readonly Member[];
  readonly #time: RealTime;
  readonly #signals: FaultSignals;
  readonly #startLimit = new StartLimit();
  /** Each node is woken at most once per instant, so nodes that keep replying to each other can't stop time. */
  readonly #wokenAt = new Map<number, Microseconds>();
  #polledAt: Microseconds = 0;
  /** Polling resumes after this node, so that a chatty node can't starve the others. */
  #lastWoken = -1;

  constructor(members: readonly Member[], clients: ClientWindow, faults: readonly Fault[]) {
    this.#members = members;
    this.#time = new RealTime(clients.start);
    this.#signals = new FaultSignals(faults);
  }

  get stalls(): readonly Stall[] {
    return this.#time.stalls;
  }

  next(now: Microseconds, until: Microseconds, waking: ReadonlySet<number>): Wakeup | undefined {
    for (const { node, signal } of this.#signals.take(now)) {
      this.#members.find(({ program }) => program.name === node)!.program.signal(signal);
    }
    for (;;) {
      const starting = this.#members.find(({ isReady }) => !isReady);
      const time = this.#time.now(until, starting === undefined);
      if (this.#time.isOverloaded) {
        const message = "Fieldbook couldn't keep up with the nodes on this machine. Use a lower --rate or fewer nodes.";
        throw new ProblemError({ kind: "error", message, log: [] });
      }
      // Polling many programs takes longer than handling an event, and due events shouldn't wait for it.
      if (time >= until && readWallTime() - this.#polledAt < busyPollInterval) return undefined;
      this.#polledAt = readWallTime();
      const wakeup = this.#poll(Math.max(now, Math.min(time, until)), waking);
      if (wakeup !== undefined || time >= until) return wakeup;
      if (starting !== undefined) this.#assertStillStarting(starting);
      pause(Math.min(idlePollInterval, (until - time) / 1_000));
    }
  }

  #poll(at: Microseconds, waking: ReadonlySet<number>): Wakeup | undefined {
    const members = this.#members;
    for (const { program } of members) program.flush();
    for (let step = 1; step <= members.length; step += 1) {
      const node = (this.#lastWoken + step) % members.length;
      const { program } = members[node]!;
      program.read();
      const hasOutput = program.lines.length > 0 || program.closed || program.isFlooding;
      if (!hasOutput || waking.has(node) || this.#wokenAt.get(node) === at) continue;
      this.#wokenAt.set(node, at);
      this.#lastWoken = node;
      return { node, at };
    }
    return undefined;
  }

  #assertStillStarting(member: Member): void {
    const { startingFor } = this.#time;
    const { program } = member;
    if (startingFor === undefined || !this.#startLimit.isExceeded(startingFor, () => sumCpuTicks(program.pid))) return;
    throw new ProblemError(program.problem("error", member.notReadyMessage));
  }
}
