import type { System } from "@fieldbook/engine";
import { findSystem } from "@fieldbook/lab";
import type { AnyExperiment } from "@fieldbook/lab";
import { exercises } from "./exercises.ts";
import type { AnswerBeforeQuestionCode } from "./answer-before-question/answer-before-question.ts";
import type { CancelledTripCode } from "./cancelled-trip/cancelled-trip.ts";
import type { FigureEightCode } from "./figure-8/figure-8.ts";
import type { InDoubtCode } from "./in-doubt/in-doubt.ts";
import type { NewLeaderCode } from "./new-leader/new-leader.ts";
import type { NotDeadCode } from "./not-dead/not-dead.ts";
import type { OneShiftCode } from "./one-shift/one-shift.ts";
import type { OneValueCode } from "./one-value/one-value.ts";
import type { RemovedIsRemovedCode } from "./removed-is-removed/removed-is-removed.ts";
import type { RetryPolicyCode } from "./retry-policy/retry-policy.ts";
import type { SteadyClockCode } from "./steady-clock/steady-clock.ts";
import type { CountOfflineCode } from "./count-offline/count-offline.ts";
import type { LateWriteCode } from "./late-write/late-write.ts";
import type { NewThenOldCode } from "./new-then-old/new-then-old.ts";
import type { PayOnceCode } from "./pay-once/pay-once.ts";
import type { YourVoteCode } from "./your-vote/your-vote.ts";
import type { LoadSheddingCode } from "./load-shedding/server.ts";
import type { TokenBucketCode } from "./token-bucket/limiter.ts";
import type { SingleFlightCode } from "./single-flight/cache.ts";
import type { CleanShutdownCode } from "./clean-shutdown/shutdown.ts";
import type { CanaryGateCode } from "./canary-gate/rollout.ts";
import type { ConfusedDeputyCode } from "./confused-deputy/payments.ts";
import { CodeError, withCode } from "./with-code.ts";

export { finish, isNewer, majority } from "./new-then-old/new-then-old.ts";
export { available, inDoubt } from "./in-doubt/in-doubt.ts";
export { lastIndex, lastTerm } from "./your-vote/your-vote.ts";
export { hasEntry, termAt } from "./figure-8/figure-8.ts";
export { believe, isWorse } from "./not-dead/not-dead.ts";
export { askAbout, lockRow, rowOf } from "./one-shift/one-shift.ts";
export { giveUp } from "./retry-policy/retry-policy.ts";
export type { ExerciseContext, Received } from "./exercise-context.ts";

/** The handlers of each exercise. */
export interface ExerciseCode {
  "pay-once": PayOnceCode;
  "late-write": LateWriteCode;
  "count-offline": CountOfflineCode;
  "new-then-old": NewThenOldCode;
  "your-vote": YourVoteCode;
  "answer-before-question": AnswerBeforeQuestionCode;
  "cancelled-trip": CancelledTripCode;
  "figure-8": FigureEightCode;
  "in-doubt": InDoubtCode;
  "new-leader": NewLeaderCode;
  "not-dead": NotDeadCode;
  "one-shift": OneShiftCode;
  "one-value": OneValueCode;
  "removed-is-removed": RemovedIsRemovedCode;
  "retry-policy": RetryPolicyCode;
  "steady-clock": SteadyClockCode;
  "load-shedding": LoadSheddingCode;
  "token-bucket": TokenBucketCode;
  "single-flight": SingleFlightCode;
  "clean-shutdown": CleanShutdownCode;
  "canary-gate": CanaryGateCode;
  "confused-deputy": ConfusedDeputyCode;
}

/** Exercises that are graded in a model of a service. */
type ServiceId =
  | "retry-policy"
  | "load-shedding"
  | "token-bucket"
  | "single-flight"
  | "clean-shutdown"
  | "canary-gate"
  | "confused-deputy";

/**
 * Turns exercise code into something runnable: a protocol with your handlers installed, or a service under load.
 *
 * @throws CodeError if the exercise doesn't exist or a handler is missing.
 * @example
 * export const policy = exercise("retry-policy", {
 *   retry: ({ attempt }) => (attempt > 3 ? giveUp : 100),
 * });
 */
export function exercise<Id extends ServiceId>(id: Id, code: ExerciseCode[Id]): AnyExperiment;
export function exercise<Id extends Exclude<keyof ExerciseCode, ServiceId>>(id: Id, code: ExerciseCode[Id]): System;
export function exercise(id: string, code: object): AnyExperiment | System {
  const match = exercises.find((candidate) => candidate.id === id);
  if (match === undefined) {
    throw new CodeError(`There's no exercise "${id}". Exercises: ${exercises.map((item) => item.id).join(", ")}.`);
  }
  if ("experiment" in match) return match.experiment(code);
  return withCode(match, match.customProtocol?.system ?? findSystem(match.system), code);
}
