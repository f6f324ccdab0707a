import type { Limit, SearchOptions } from "../verdict.ts";

/** The number of steps between checks of the time and memory limits. */
const stepsPerLimitCheck = 200_000;

/** A few seconds of work. */
export const defaultSteps = 100_000_000;

/** Tracks a check's step, time, and memory limits. Once a limit is reached, it stays reached. */
export class Budget {
  readonly #maxSteps: number;
  readonly #isOver: SearchOptions["isOver"];
  readonly #forks: Budget[] = [];
  #nextCheckAt = 0;
  #reached: Limit | undefined;
  steps = 0;

  constructor({ maxSteps = defaultSteps, isOver }: SearchOptions = {}) {
    this.#maxSteps = maxSteps;
    this.#isOver = isOver;
  }

  /** Counts steps and returns true if a limit has been reached. */
  spend(steps: number): boolean {
    this.steps = Math.min(this.steps + steps, this.#maxSteps);
    if (this.#reached === undefined && this.steps >= this.#nextCheckAt) {
      this.#nextCheckAt = this.steps + stepsPerLimitCheck;
      const isOver = this.#isOver?.() ?? false;
      if (isOver !== false) this.#reached = isOver === true ? "time" : isOver;
    }
    if (this.steps >= this.#maxSteps) this.#reached ??= "steps";
    return this.#reached !== undefined;
  }

  get reached(): Limit | undefined {
    return this.#reached;
  }

  /** Creates a smaller budget for a separate search, so that one hard isolation level can't starve the others. */
  fork(): Budget {
    const fork = new Budget({ maxSteps: Math.ceil(this.#maxSteps / 10), isOver: this.#isOver });
    this.#forks.push(fork);
    return fork;
  }

  /** The limit that stopped this search or a fork. Time and memory take precedence, because more steps wouldn't help. */
  get reachedByAny(): Limit | undefined {
    const limits = [this, ...this.#forks].flatMap(({ reached }) => reached ?? []);
    return limits.find((limit) => limit !== "steps") ?? limits[0];
  }
}
