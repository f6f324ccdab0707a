import { pause, ProcessClock, readWallTime } from "@fieldbook/processes";
import type { Microseconds } from "@fieldbook/kernel";
import { findKernelTimer } from "../clock/kernel-timers.ts";
import { sumCpuTicks } from "../clock/processes.ts";
import { Threads } from "../clock/threads.ts";
import { ProblemError } from "./problem.ts";
import { Program } from "./program.ts";

/**
 * A program that stays busy this long may never go idle, so it can't run in virtual time. On an overloaded machine even
 * a quick handler can take this long, so it must also have used CPU time or made no progress for much longer.
 */
const busyTimeout: Microseconds = 2_000_000;
const busyTicks = 100;
const stuckTimeout: Microseconds = 30_000_000;

/**
 * An unsupported wait may be brief, because some runtimes nap while their threads wait for each other. We count polls
 * (about 0.1 s worth) instead of time, since an overloaded machine can leave long gaps between them.
 */
const maxUnsupportedPolls = 100;

/** How late a timer may fire. Programs wait in whole milliseconds, and Go waits at least one. */
const timerRounding: Microseconds = 2_001;

/** How many times to try stopping a program mid-wait. After that, its next timer may fire late, as on any machine. */
const maxStopAttempts = 8;

/** The number of polls before backing off. A fast handler finishes within that many. */
const spinPolls = 4;

/** The backoff between polls, in milliseconds. */
const minPause = 0.02;
const maxPause = 1;

/** A busy program may be blocked until we read its output, but reading an empty pipe costs more than a poll. */
const pollsPerRead = 16;

/** After this many bytes the pipe may have been full, so the program may only be asleep until it can print the rest. */
const minPipeSize = 4_096;

/** How much virtual time may pass between checks for kernel timers. Checking after every message would be too slow. */
const kernelTimerInterval: Microseconds = 250_000;

/** A program in virtual time. Its clock is frozen until all its threads are asleep. */
export class TimedProgram extends Program {
  /** When its next timer is due, in virtual time. */
  due: Microseconds = Infinity;
  readonly #threads = new Threads(this.pid);
  #clocks: ProcessClock[] = [];
  /** The processes whose clocks we control. A process that starts later has already seen the real time. */
  #processes: readonly number[] = [];
  /** The time on the program's clock. */
  #time: Microseconds = 0;
  #nanoseconds = 0;
  #timersCheckedAt: Microseconds = -Infinity;
  #ranSinceTimerCheck = false;

  /**
   * Sets the time at which the program starts.
   *
   * @param nanoseconds A constant that distinguishes this node's wall clock from the others'.
   */
  startAt(time: Microseconds, nanoseconds: number): void {
    this.#time = time;
    this.#nanoseconds = nanoseconds;
  }

  /**
   * Sets the clock of a newly spawned program before it reads the time. Otherwise a Go ticker created before the first
   * message would have a different phase in every run.
   */
  presetClock(): void {
    if (this.pid === 0) return;
    this.#stop();
    ProcessClock.attach(this.pid, this.#time, this.#nanoseconds)?.close();
    this.signal("SIGCONT");
  }

  /** Waits until the program has started, then takes over its clock. Does nothing if it has exited. */
  takeClock(): void {
    for (let before = ""; ; before = this.#processes.join(" ")) {
      for (const clock of this.#clocks.splice(0)) clock.close();
      this.#processes = [];
      this.#waitUntilIdle("startup");
      if (this.closed) return;
      this.#processes = this.#threads.processes;
      const clocks = this.#processes.map((process) => ProcessClock.attach(process, this.#time, this.#nanoseconds));
      this.#clocks = clocks.filter((clock) => clock !== undefined);
      if (this.#clocks.length === clocks.length) return;
      // A helper process, such as one from a Python version manager, may have just exited. If so, try the rest again.
      if (this.#processes.join(" ") === before) this.#throwNeedsRealTime("has a clock that Fieldbook can't set");
    }
  }

  /** Writes lines to the program's stdin all at once, then waits until it's idle. */
  handle(lines: readonly string[], now: Microseconds, label: string): void {
    // Every delivery takes a microsecond, so timestamps differ as they would on a real machine. At time 0 the program is
    // still starting, and its clock is behind.
    this.#time = now === 0 ? this.#time + 1 : Math.max(now, this.#time + 1);
    const mayBeDue = this.due - this.#time <= timerRounding;
    // Go's timer and input threads would race, so its timers always go first.
    if (mayBeDue && this.#threads.hasGoProcess) this.wake(this.#time);
    if (this.#isFinished) return;
    // Other runtimes see both at once, as long as no timer can fire between setting the clock and sending the message.
    if (mayBeDue) this.#stopWhileWaiting();
    if (!this.#setClocks()) {
      this.signal("SIGCONT");
      this.takeClock();
    }
    for (const line of lines) this.enqueue(line);
    this.flush();
    if (mayBeDue) this.signal("SIGCONT");
    this.#waitUntilIdle(label);
    // Go may have rounded its next timeout at this message or an earlier one. Making it reread the clock now means it
    // always rounds the same way.
    if (this.due < Infinity && this.#threads.hasGoProcess && !this.#isFinished) this.wake(this.#time);
  }

  /** Advances the clock and runs any timers that are due. */
  wake(now: Microseconds): void {
    this.#time = Math.max(now, this.#time);
    // A thread that's waiting for events only rereads the clock when it's interrupted.
    this.#stopWhileWaiting();
    const isSet = this.#setClocks();
    this.signal("SIGCONT");
    if (isSet) return this.#waitUntilIdle("a timer");
    this.takeClock();
    if (!this.closed) this.wake(now);
  }

  /**
   * Call this before virtual time advances to `until`.
   *
   * @throws ProblemError if the program uses a kernel timer, which virtual time would outrun.
   */
  assertNoKernelTimer(until: Microseconds): void {
    if (!this.#ranSinceTimerCheck || until - this.#timersCheckedAt < kernelTimerInterval) return;
    this.#ranSinceTimerCheck = false;
    this.#timersCheckedAt = until;
    for (const process of this.#processes) {
      const timer = findKernelTimer(process);
      if (timer !== undefined) this.#throwNeedsRealTime(`uses a kernel timer (${timer})`);
    }
  }

  override kill(): void {
    super.kill();
    this.#threads.close();
    for (const clock of this.#clocks) clock.close();
    this.#clocks = [];
  }

  /** A program stopped right after reading the clock would resume with the old time, so retry until it's waiting. */
  #stopWhileWaiting(): void {
    for (let attempt = 0; ; attempt += 1) {
      this.#stop();
      if (attempt === maxStopAttempts || this.#threads.areWaiting()) return;
      this.signal("SIGCONT");
      pause(minPause * 2 ** attempt);
    }
  }

  #stop(): void {
    this.signal("SIGSTOP");
    const start = readWallTime();
    while (!this.#threads.areStopped()) {
      if (readWallTime() - start > busyTimeout)
        this.#throwNeedsRealTime("has a process that didn't stop within 2 s of SIGSTOP");
      pause(minPause);
    }
  }

  get #isFinished(): boolean {
    return this.closed || this.isFlooding;
  }

  /** Returns `false` if a clock is gone, for example because a wrapper script has called `exec`. */
  #setClocks(): boolean {
    return this.#clocks.filter((clock) => !clock.set(this.#time)).length === 0;
  }

  #waitUntilIdle(label: string): void {
    const start = readWallTime();
    let ticksBefore: number | undefined;
    let consecutiveUnsupported = 0;
    let unsupportedTotal = 0;
    let bytesRead = 0;
    this.#ranSinceTimerCheck = true;
    for (let polls = 0; ; polls += 1) {
      const hasUnsent = this.flush();
      const activity = this.#threads.poll(this.#time);
      const shouldRead = activity !== "busy" || bytesRead > 0 || polls % pollsPerRead === pollsPerRead - 1;
      bytesRead = shouldRead ? this.read() : 0;
      if (activity === "exited") {
        this.closed = true;
        return;
      }
      if (this.isFlooding) return;
      const mayContinue = hasUnsent || bytesRead >= minPipeSize;
      if (typeof activity === "object" && "due" in activity && !mayContinue) return this.#idleUntil(activity.due);
      if (typeof activity === "object" && "unsupported" in activity) {
        consecutiveUnsupported += 1;
        unsupportedTotal += 1;
        // A sleep-and-poll loop runs now and then but uses almost no CPU time.
        const isPollLoop = unsupportedTotal > polls / 2 && readWallTime() - start > busyTimeout;
        if (consecutiveUnsupported > maxUnsupportedPolls || isPollLoop) this.#throwNeedsRealTime(activity.unsupported);
      } else consecutiveUnsupported = 0;
      if (polls > spinPolls) pause(Math.min(maxPause, minPause * 1.3 ** (polls - spinPolls)));
      const elapsed = readWallTime() - start;
      if (elapsed < busyTimeout) continue;
      const ticks = sumCpuTicks(this.pid);
      ticksBefore ??= ticks;
      if (ticks - ticksBefore > busyTicks || elapsed > stuckTimeout) {
        this.#throwNeedsRealTime(`was still busy 2 s after ${label}`);
      }
    }
  }

  #idleUntil(due: Microseconds): void {
    const { processes } = this.#threads;
    if (this.#clocks.length > 0 && processes !== this.#processes) {
      // Processes may exit at any time, but new ones aren't allowed.
      if (processes.some((process) => !this.#processes.includes(process)))
        this.#throwNeedsRealTime("starts other processes");
      this.#processes = processes;
    }
    this.due = due;
  }

  /** @param reason A phrase that follows the node's name. */
  #throwNeedsRealTime(reason: string): never {
    throw new ProblemError(this.problem("needs-real-time", `${this.name} ${reason}`));
  }
}
