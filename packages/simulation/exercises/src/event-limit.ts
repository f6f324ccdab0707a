import { SimulationError, StandstillError } from "@fieldbook/engine";
import type { Plan, System } from "@fieldbook/engine";
import type { Task } from "./exercise.ts";
import type { JudgeOptions, Verdict } from "./verdict.ts";
import { instrument } from "./instrument.ts";
import { withCode } from "./with-code.ts";

/** A run that the engine stopped for livelock. It's reported like a run that hit the event limit. */
export class LivelockError extends SimulationError {
  readonly plan: Plan;
  readonly seed: number;

  constructor(plan: Plan, seed: number, cause: Error) {
    super(cause.message, { cause });
    this.plan = plan;
    this.seed = seed;
  }
}

/** Wraps a system so that a livelock error includes the run's plan and seed. */
export const withLivelockDetails = (system: System): System => ({
  ...system,
  run(plan, seed, options) {
    try {
      return system.run(plan, seed, options);
    } catch (error) {
      throw error instanceof StandstillError ? new LivelockError(plan, seed, error) : error;
    }
  },
});

/** Instrumented code is several times slower, so only this many events are counted. */
export const maxCountedEvents = 40_000;
const minCount = 1_000;

/** Counts actions and records where the reader's code performed them. */
class ActionCounter {
  readonly #counts = new Map<string, number>();
  readonly #calls = new Map<string, number>();
  readonly #locations = new Map<string, Error>();

  add(action: string): void {
    this.#counts.set(action, (this.#counts.get(action) ?? 0) + 1);
  }

  /** Capturing a stack is slow, so only calls 1, 2, 4, 8, and so on are captured, and the last one wins. */
  recordCall(action: string, captureLocation: () => Error): void {
    const calls = (this.#calls.get(action) ?? 0) + 1;
    this.#calls.set(action, calls);
    if ((calls & (calls - 1)) === 0) this.#locations.set(action, captureLocation());
  }

  /** The most frequent action, unless it's too rare to matter. */
  get mostFrequent(): readonly {
    readonly action: string;
    readonly count: number;
    readonly location: Error | undefined;
  }[] {
    return [...this.#counts]
      .filter(([, count]) => count >= minCount)
      .toSorted(([, a], [, b]) => b - a)
      .slice(0, 1)
      .map(([action, count]) => ({ action, count, location: this.#locations.get(action) }));
  }
}

/**
 * Builds the verdict for a run that hit the event limit. It might have finished eventually, so this only reports the
 * most frequent action, its count, and its line.
 */
export function describeEventLimit(
  { exercise, system }: Task,
  code: object,
  { plan, seed }: Pick<LivelockError, "plan" | "seed">,
  { lineOf }: JudgeOptions,
): { readonly verdict: Verdict; readonly isCausedByReaderCode: boolean } {
  const messages = new ActionCounter();
  const timers = new ActionCounter();
  const instrumented = instrument(exercise, code, {
    onSend: (_dest, captureLocation, type = "") => messages.recordCall(type, captureLocation),
    onTimer: (timer, captureLocation) => timers.recordCall(timer, captureLocation),
  });
  let endedAt = 0;
  try {
    withCode(exercise, system, instrumented).run(plan, seed, {
      judge: [],
      maxEvents: maxCountedEvents,
      observe(_node, _nodes, time, { timer, sent }) {
        endedAt = time;
        for (const { body } of sent) messages.add(body.type);
        if (timer !== undefined) timers.add(timer);
      },
    });
  } catch (error) {
    // The engine stopped this run too.
    if (!(error instanceof SimulationError)) throw error;
  }
  const descriptions = [
    ...messages.mostFrequent.map(({ action, count }) => `"${action}" was sent ${formatCount(count)} times`),
    ...timers.mostFrequent.map(({ action, count }) => `"${action}" ran ${formatCount(count)} times`),
  ];
  const location = [...messages.mostFrequent, ...timers.mostFrequent].find(
    (effect) => effect.location !== undefined,
  )?.location;
  const line = location && lineOf?.(location);
  const isCausedByReaderCode = location !== undefined;
  const advice = isCausedByReaderCode
    ? "Do this less often, and stop once it's no longer needed"
    : "Your code didn't do this directly, so check which state it leaves the server in";
  const message = `A test run hit its event limit: within ${(endedAt / 1_000_000).toFixed(2)} s, ${descriptions.join(" and ")}. ${advice}`;
  return { verdict: { kind: "error", message, line }, isCausedByReaderCode };
}

const formatCount = (count: number): string => count.toLocaleString("en");
