import type { ClockError } from "../nodes/clock.ts";
import { trueClock } from "../nodes/clock.ts";
import type { System, SystemRun } from "../system/define-system.ts";
import type { CopyLatencies } from "../network/delivery-schedule.ts";
import { readDeliveryKey } from "../network/delivery-schedule.ts";
import type { Fault } from "../faults/fault.ts";
import type { Plan } from "../plans/plan.ts";
import { untilTheEnd } from "../plans/plan.ts";
import { isStepProperty } from "../search/violation-search.ts";

/** The effect of removing one part of a counterexample. */
export interface Necessity {
  readonly part:
    | { readonly kind: "fault"; readonly index: number; readonly fault: Fault }
    | {
        readonly kind: "message";
        readonly from: string;
        readonly to: string;
        /** `k` is the message's zero-based sequence number on its link. */
        readonly k: number;
        readonly arrives: readonly number[];
      }
    | { readonly kind: "clock"; readonly node: number; readonly clock: ClockError }
    /** A node that never starts. */
    | { readonly kind: "absence"; readonly node: string };
  /** The verdict of the run without it. */
  readonly without: "holds" | "violated" | "unknown";
  /** Whether removing it makes the failure go away, or makes the correct system fail too. */
  readonly needed: boolean;
  /** Whether removing it makes the correct system fail too. */
  readonly correctFails?: true;
  /** A one-sentence result of the run without it. */
  readonly message: string;
  /** The different failure that occurs without it, unless that's only a protocol deviation. */
  readonly otherFailure?: string;
}

/** Returns the keys of a plan's lost, duplicated, early, and late messages. */
export const oddMessages = (system: System, plan: Plan): readonly (readonly [key: number, arrives: CopyLatencies])[] =>
  [...(plan.deliverySchedule ?? [])].filter(([, arrives]) => arrives.length !== 1 || arrives[0] !== system.calmLatency);

/**
 * Tests whether each remaining fault, clock error, absent node, and unusual message in a counterexample is necessary.
 * Each takes one run, plus a run of the correct system if the mutant still fails. Messages that were only dropped to
 * shorten the timeline are reported as unnecessary.
 *
 * @param isOver Called before each message, since there can be hundreds. Return true to skip the rest.
 */
export function necessityOf(
  system: System,
  { plan: truncated, seed, property, kind }: SystemRun,
  isOver: () => boolean = () => false,
): readonly Necessity[] {
  const isSame = (result: SystemRun): boolean =>
    result.verdict === "violated" && result.property === property && result.kind === kind;
  // A part isn't necessary if removing it only delays the failure.
  const fullPlan = untilTheEnd(truncated);
  const plan = !truncated.recovers && isSame(system.run(fullPlan, seed)) ? fullPlan : truncated;
  const failsWithoutMutant = ({ mutant, ...correct }: Plan): boolean =>
    mutant !== undefined && system.run(correct, seed).verdict === "violated";
  const isMutantOnly = !failsWithoutMutant(plan);
  const testRemoval = (without: Plan, part: Necessity["part"]): Necessity => {
    const result = system.run(without, seed);
    const { verdict, message } = result;
    if (isSame(result)) {
      const alsoFails = isMutantOnly && failsWithoutMutant(without);
      return { part, without: verdict, needed: alsoFails, message, ...(alsoFails ? { correctFails: true } : {}) };
    }
    const isVisible = verdict === "violated" && !isStepProperty(system, result.property);
    return { part, without: verdict, needed: true, message, ...(isVisible ? { otherFailure: message } : {}) };
  };
  const faults = plan.faults.map((fault, index) =>
    testRemoval(
      { ...plan, faults: plan.faults.filter((_, other) => other !== index) },
      { kind: "fault", index, fault },
    ),
  );
  const clocks = plan.clocks.flatMap((clock, node) => {
    if (clock.offset === 0 && clock.drift === 0) return [];
    const corrected = plan.clocks.map((error, other) => (other === node ? trueClock : error));
    return [testRemoval({ ...plan, clocks: corrected }, { kind: "clock", node, clock })];
  });
  const absences = (plan.absent ?? []).map((node) =>
    testRemoval({ ...plan, absent: plan.absent!.filter((other) => other !== node) }, { kind: "absence", node }),
  );
  const messages = oddMessages(system, plan).flatMap(([key, arrives]) => {
    if (isOver()) return [];
    const deliverySchedule = new Map(plan.deliverySchedule);
    deliverySchedule.delete(key);
    return [testRemoval({ ...plan, deliverySchedule }, { kind: "message", ...readDeliveryKey(key), arrives })];
  });
  return [...faults, ...clocks, ...absences, ...messages];
}
