import type { RequestCounts } from "../experiment/declared-timeline.ts";
import type { Fault } from "../experiment/fault.ts";
import type { FaultOutcome } from "../experiment/outcome.ts";

/** A section of the handbook. */
export interface ChapterLink {
  readonly title: string;
  /** Relative to the site's root, such as "robust/caching/#cache-stampede". */
  readonly path: string;
}

/** One run of the file's own incidents, all together and at their declared times. */
export interface TimelineOutcome extends RequestCounts {
  /** `slow` if requests still fail 15 s after an incident, and `unknown` if the run doesn't show them succeeding. */
  readonly recovery: "quick" | "slow" | "unknown";
  /** The requests that have no response when the run ends. */
  readonly waiting: number;
  /** The longest that a message waited in any queue, in whole seconds. */
  readonly lagSeconds: number;
}

/** A fault that a fix makes worse. */
export interface SideEffect {
  readonly fault: Fault;
  readonly failedBefore: number;
  readonly failedAfter: number;
  /** One sentence with the fault and both numbers. */
  readonly summary: string;
}

/** A change that helped with three seeds, costs nothing on a busy day, and prevents more failures than it adds. */
export interface Fix {
  /** For example, "Limit the orders queue to 40 per instance". */
  readonly title: string;
  /** The measured result, such as "Fixes it: 310 requests fail instead of 12,000." */
  readonly effect: string;
  readonly tradeoff: string;
  readonly chapter: ChapterLink;
  /** How hard it usually is to adopt. */
  readonly effort: "config" | "capacity" | "code" | "redesign";
  /** The whole graph file with the fix applied, exactly as it was tested. */
  readonly text: string;
  /** How many of the weak spot's faults it fixes. With 0, it only reduces the impact. */
  readonly fixedFaults: number;
  /** The outcome of the weak spot's worst fault with the fix. */
  readonly outcome: FaultOutcome;
  readonly sideEffects: readonly SideEffect[];
  /** The declared timeline with the fix, if it was run. */
  readonly timeline?: TimelineOutcome;
}

/** A change that was tried and isn't recommended. */
export interface OtherFix {
  readonly title: string;
  /** `unconfirmed` means that it helped in one run, but wasn't tested further because better fixes were found. */
  readonly result: "ineffective" | "harmful" | "unconfirmed";
  readonly reason: string;
  readonly chapter: ChapterLink;
}

export interface WeakSpot {
  readonly kind:
    | "slow-recovery"
    | "cascade"
    | "overload"
    | "bad-instance"
    | "cold-cache"
    | "job"
    | "no-headroom"
    | "burst"
    | "backlog"
    | "fault-free";
  readonly title: string;
  /** What was measured at the service, in a few sentences. */
  readonly cause: string;
  /** The service to mark in a diagram. */
  readonly service: string;
  /** One sentence that names the guessed values behind it, if there are any. */
  readonly restsOn?: string;
  /** The faults that trigger it, worst first. */
  readonly faults: readonly Fault[];
  /** The outcome of the worst fault. */
  readonly outcome: FaultOutcome;
  /** Ordered by the failures that they prevent in the worst fault, most first. */
  readonly fixes: readonly Fix[];
  readonly otherFixes: readonly OtherFix[];
}

/** The saturation point. */
export interface Capacity {
  /** In requests per second. 0 if requests fail at any load. */
  readonly limit: number;
  readonly bottleneck?: string;
  /** For example, "It saturates at 2,300 requests per second." */
  readonly headline: string;
  readonly detail: string;
}

/** A fault that exposed no weak spot. */
export interface ToleratedFault {
  readonly fault: Fault;
  /** The fraction of requests that fail while it lasts. */
  readonly errorRate: number;
  /** Where its requests failed. It's only set if the search was limited to certain faults. */
  readonly cause?: string;
}

/** A design flaw that failed requests ran into, but that isn't the cause of a weak spot. No fix was tested. */
export interface Risk {
  readonly summary: string;
  /** A fault that shows it. */
  readonly fault: Fault;
  readonly chapter: ChapterLink;
}

export interface Report {
  /**
   * Only `complete` means that every fault was tried, so an empty `weakSpots` means nothing with any other status.
   * `overloaded` graphs fail without a fault, and `unsupported` ones can't be searched. A `structure-only` graph has no
   * capacities yet, so nothing was simulated.
   */
  readonly status: "running" | "complete" | "out-of-budget" | "overloaded" | "unsupported" | "structure-only";
  /** One sentence that's accurate for every status. While the search is running, it's the current step. */
  readonly summary: string;
  /** Today's load in requests per second. */
  readonly rate: number;
  readonly capacity?: Capacity;
  /** Worst first. */
  readonly weakSpots: readonly WeakSpot[];
  /** Missing if the file declares no incidents, or they weren't run. */
  readonly timeline?: TimelineOutcome;
  /** Set if the search finished, but the declared timeline was too costly to run. */
  readonly isTimelineSkipped?: true;
  readonly risks?: readonly Risk[];
  /** The paths of the values that are marked `# guessed`. */
  readonly guesses?: readonly string[];
  readonly tolerated: readonly ToleratedFault[];
  /** Services with one instance that users depend on. */
  readonly singlePointsOfFailure: readonly string[];
  /** Risks that the graph declares and the search doesn't test, such as "rollouts". */
  readonly untested: readonly string[];
  /** Caveats, such as what wasn't tested. */
  readonly notes: readonly string[];
  readonly runs: number;
  /** Simulation events so far, which is what the budget counts. */
  readonly events: number;
}
