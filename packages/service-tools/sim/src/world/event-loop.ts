import { EventQueue } from "@fieldbook/kernel";
import { outside, unsupported } from "../context.ts";
import { asNoVerdict, NoVerdictError } from "../errors.ts";
import { isRunnerImporting } from "../internals/test-runner.ts";
import type { Outcome, Scheduler, SimProcess } from "../model.ts";

interface Event {
  readonly owner: SimProcess | undefined;
  readonly action: () => void;
  readonly isTimer: boolean;
}

export interface LoopOptions {
  readonly timeLimitMs: number;
  /** Whether a host runs its overdue timers before it reads its sockets after a pause. Node can do either. */
  timersFirst(): boolean;
  /** Sends the data that the last event wrote. */
  flush(): void;
  /** Announces whose code runs next. A timer without an owner may run any host's. */
  switchTo(proc: SimProcess | undefined): void;
}

const { setImmediate, setTimeout, clearTimeout } = globalThis;
const maxRealMs = 120_000;
const maxTurnsWithoutProgress = 200_000;
/** jsdom 19 calibrates its clock with 4 million reads, unless the time changes. */
const maxClockReads = 8_000_000;
/** A chain of immediates lets one virtual millisecond pass this often, so that it can't starve timers. */
const immediatesPerMs = 100;

/** Runs one event per turn of the real event loop, so every promise job and `nextTick` is done before the next. */
export class EventLoop implements Scheduler {
  readonly immediates = new Set<() => boolean>();
  extraTurns = 0;
  isFinished = false;
  /** Time that doesn't count toward the limit, such as the duration of injected faults. */
  extraTimeMs = 0;
  outcome: Outcome | undefined;
  readonly #options: LoopOptions;
  readonly #queue = new EventQueue<Event>();
  readonly #holds = new Set<{ readonly reason: string }>();
  #realTimer: NodeJS.Timeout | undefined;
  #clockReads = 0;
  #idleTurns = 0;
  #spins = 0;
  #eventsThisInstant = 0;
  #isWaiting = false;
  #onFinished = (): void => {};

  constructor(options: LoopOptions) {
    this.#options = options;
  }

  get nowMicros(): number {
    return this.#queue.now;
  }

  readClockMicros(): number {
    if (++this.#clockReads < maxClockReads) return this.nowMicros;
    throw unsupported("is busy-waiting on the clock, which only moves between events. Wait with a timer instead.");
  }

  after(delayMicros: number, owner: SimProcess | undefined, action: () => void, isTimer = false): void {
    if (!this.isFinished) this.#queue.push(this.nowMicros + Math.round(delayMicros), { owner, action, isTimer });
  }

  hold(reason: string): () => void {
    const hold = { reason };
    this.#holds.add(hold);
    return () => {
      this.#holds.delete(hold);
      if (this.#holds.size === 0) this.#wake();
    };
  }

  external<Value>(owner: SimProcess, reason: string, work: () => Value, delayMicros = 50): Promise<Awaited<Value>> {
    const release = this.hold(reason);
    const result = outside(async () => work()) as Promise<Awaited<Value>>;
    result.then(release, release);
    return new Promise((resolve) => this.after(delayMicros, owner, () => resolve(result)));
  }

  /** The first outcome counts, except that "no verdict" overrides the others. */
  end(outcome: Outcome): void {
    const overrides = outcome.kind === "no-verdict" && this.outcome?.kind !== "no-verdict";
    if (this.outcome === undefined || overrides) this.outcome = outcome;
  }

  /** Runs events until there's an outcome. */
  async run(): Promise<void> {
    this.#realTimer = setTimeout(() => {
      const [hold] = this.#holds;
      const state = `It reached ${this.nowMicros / 1e6} s of virtual time${hold ? ` and was waiting for ${hold.reason}` : ""}`;
      this.#giveUp(`one run took over ${maxRealMs / 1000} s. ${state}. Shorten the test, or poll less often.`);
      this.#holds.clear();
      this.#wake();
    }, maxRealMs);
    await new Promise<void>((resolve) => {
      this.#onFinished = resolve;
      setImmediate(this.#turn);
    });
    clearTimeout(this.#realTimer);
  }

  /** Restarts the limits on real and virtual time. */
  restartLimits(): void {
    this.extraTimeMs = this.nowMicros / 1000;
    outside(() => this.#realTimer?.refresh());
  }

  #giveUp(reason: string): void {
    this.end({ kind: "no-verdict", error: new NoVerdictError(reason) });
  }

  #wake(): void {
    if (this.#isWaiting) outside(() => setImmediate(this.#turn));
    this.#isWaiting = false;
  }

  readonly #turn = (): void => {
    this.#isWaiting = this.#holds.size > 0;
    if (this.#isWaiting) return;
    if (this.outcome !== undefined) {
      this.isFinished = true;
      return this.#onFinished();
    }
    // Scheduled first, because the watchdog may terminate this turn.
    outside(() => setImmediate(this.#turn));
    try {
      if (!this.#isQuiescent()) return;
      this.#idleTurns = this.#clockReads = 0;
      this.#options.flush();
      this.#step();
    } catch (error) {
      this.end({ kind: "no-verdict", error: asNoVerdict(error) });
    }
  };

  #isQuiescent(): boolean {
    if (isRunnerImporting()) return false;
    if (this.immediates.size > 0) this.#idleTurns = 0;
    for (const isPending of this.immediates) if (!isPending()) this.immediates.delete(isPending);
    if (this.immediates.size === 0) {
      this.#spins = 0;
      return this.#idleTurns++ >= this.extraTurns;
    }
    if (++this.#spins > maxTurnsWithoutProgress)
      this.#giveUp("a host calls setImmediate in an endless loop. Use a timer.");
    if (this.#spins % immediatesPerMs !== 0) return false;
    this.after(1000, undefined, () => {});
    return true;
  }

  #step(): void {
    const { timeLimitMs } = this.#options;
    if (this.#queue.size === 0 || this.#queue.nextTime > (timeLimitMs + this.extraTimeMs) * 1000) {
      return this.end({
        kind: "fail",
        message: `The test never finished within ${timeLimitMs / 1000} s of virtual time ("timeLimit").`,
      });
    }
    this.#eventsThisInstant = this.#queue.nextTime === this.nowMicros ? this.#eventsThisInstant + 1 : 0;
    if (this.#eventsThisInstant > maxTurnsWithoutProgress) {
      return this.#giveUp("events keep triggering each other while no time passes. Look for an endless loop.");
    }
    const event = this.#queue.pop()!;
    const { owner, action, isTimer } = event;
    if (owner !== undefined || isTimer) this.#options.switchTo(owner);
    if (owner === undefined) return action();
    if (!owner.alive) return;
    const { pausedUntilMicros } = owner.host;
    if (pausedUntilMicros > this.nowMicros)
      return this.#queue.push(pausedUntilMicros + (isTimer === this.#options.timersFirst() ? 0 : 1), event);
    try {
      action();
    } catch (error) {
      owner.raise(error);
    }
  }
}
