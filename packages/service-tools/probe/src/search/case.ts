import type { Script, Target, Tools, Trap } from "../backend.ts";
import type { Alarm } from "../checks/alarm.ts";
import type { Baseline } from "../checks/runs.ts";
import { shorten } from "../data/describe-changes.ts";
import type { Call } from "../calls.ts";
import type { Step } from "../types.ts";
import type { Service } from "./service.ts";

/**
 * Checks a finished run. It may make more clean runs to gather evidence.
 *
 * @param isWarm Whether earlier cases ran on this service. If so, no verdict leads to a rerun on a fresh one.
 */
export type Judge = (isWarm: boolean) => Promise<Alarm[]>;

/** One fault or overlap to try. Cases run in parallel on several runners, so no case may rely on an earlier one. */
export interface Case {
  /** The request that its findings belong to. */
  readonly step: Step;
  readonly when: string;
  /** Whether its trap is on a write. Those cases run first. */
  readonly isWrite: boolean;
  readonly hasTrap: boolean;
  /** The call that gets the fault. */
  readonly faulted?: Call;
  /** Whether it may not apply to this service. If it gets no verdict, the report says so and can still pass. */
  readonly isOptional?: boolean;
  /** Whether it needs a service that hasn't handled the request before. */
  readonly needsFreshStart?: boolean;
  /** Whether the same overlap also runs across two instances. */
  readonly alsoRunsAcrossInstances?: boolean;
  /** Whether it runs ahead of the others, and with `--quick`. */
  readonly isLikely?: boolean;
  /** It's only used to rank and identify the case. */
  readonly trap?: Trap;
  /** The service in its starting state, if that isn't the probed request's own. */
  readonly service?: Service;
  readonly script: Script<Judge>;
}

/** The request that's being probed. */
export interface Subject extends Baseline {
  readonly service: Service;
}

export const quote = ({ text }: Call): string => `"${shorten(text, 72)}"`;

export async function sendCopies(tools: Tools, target: Target, count: number): Promise<void> {
  for (let left = count; left > 0; left--) {
    await tools.send(target);
    await tools.pause("next-request");
  }
}

/** Directs a request to the second instance, if there is one. */
export const onOtherInstance = (step: Step, instances: number): Target => ({
  ...step,
  instance: instances > 1 ? 1 : 0,
});
