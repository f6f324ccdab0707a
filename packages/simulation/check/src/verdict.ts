/** A few operations whose results no correct system could have produced. */
export interface Contradiction {
  /** Indexes into the history, ascending. */
  readonly operations: readonly number[];
  /** The explanation. */
  readonly says: string;
  /** Jepsen's name for the anomaly, if it has one, such as "lost-write". */
  readonly anomaly?: string;
}

/** A limit that can stop a search without a verdict. */
export type Limit = "steps" | "time" | "memory";

/** The limits on a search. When one is reached, the verdict is `unknown`. */
export interface SearchOptions {
  /** The maximum number of model steps. Default: 20 million. This limit gives the same verdict on every machine. */
  readonly maxSteps?: number;
  /**
   * Whether to shrink a contradiction to as few operations as possible. Default: true. If false, the contradiction is
   * the earliest prefix that the search couldn't explain.
   */
  readonly reduce?: boolean;
  /**
   * Called periodically. Return true at the time limit, or "memory" at the memory limit, to stop the search. This is
   * the only option that can make a verdict depend on the machine.
   *
   * @param activity A progress message.
   */
  readonly isOver?: (activity?: string) => boolean | "memory";
}

/** A pass, with an order of operations that proves it. */
export interface OrderFound {
  readonly verdict: "holds";
  /**
   * History indexes in an order that the model allows. It has every completed operation, and the open ones that took
   * effect.
   */
  readonly order: readonly number[];
  readonly steps: number;
}

export interface OrderViolated {
  readonly verdict: "violated";
  readonly contradiction: Contradiction;
  readonly steps: number;
}

/** The search reached a limit before it found an order or ruled them all out. */
export interface OrderUnknown {
  readonly verdict: "unknown";
  /** A description of the limit. */
  readonly message: string;
  /** The number of steps taken. Each partition may overshoot its budget by one attempt. */
  readonly steps: number;
}

export type LinearizabilityVerdict = OrderFound | OrderViolated | OrderUnknown;
export type SequentialVerdict = OrderFound | OrderViolated | OrderUnknown;

export const defaultMaxSteps = 20_000_000;

/** "No verdict within the time limit, after 1,200,000 steps." */
export const describeResourceLimit = (limit: true | "memory", steps: number, detail = ""): string =>
  `No verdict within the ${limit === true ? "time" : limit} limit, after ${grouped(steps)} ${steps === 1 ? "step" : "steps"}${detail}.`;

export const grouped = (count: number): string => String(count).replace(/\B(?=(\d{3})+$)/g, ",");

/** "No verdict within the limit of 20,000,000 steps." */
export const describeStepLimit = (maxSteps: number, detail = ""): string =>
  `No verdict within the limit of ${grouped(maxSteps)} ${maxSteps === 1 ? "step" : "steps"}${detail}.`;
