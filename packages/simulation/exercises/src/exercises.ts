import { answerBeforeQuestion } from "./answer-before-question/answer-before-question.ts";
import { cancelledTrip } from "./cancelled-trip/cancelled-trip.ts";
import { confusedDeputy } from "./confused-deputy/confused-deputy.ts";
import { countOffline } from "./count-offline/count-offline.ts";
import type { AnyExercise } from "./exercise.ts";
import { figureEight } from "./figure-8/figure-8.ts";
import { inDoubtExercise } from "./in-doubt/in-doubt.ts";
import { lateWrite } from "./late-write/late-write.ts";
import { loadShedding } from "./load-shedding/load-shedding.ts";
import { tokenBucket } from "./token-bucket/token-bucket.ts";
import { singleFlight } from "./single-flight/single-flight.ts";
import { cleanShutdown } from "./clean-shutdown/clean-shutdown.ts";
import { canaryGate } from "./canary-gate/canary-gate.ts";
import { newLeader } from "./new-leader/new-leader.ts";
import { newThenOld } from "./new-then-old/new-then-old.ts";
import { notDead } from "./not-dead/not-dead.ts";
import { oneShift } from "./one-shift/one-shift.ts";
import { oneValue } from "./one-value/one-value.ts";
import { payOnce } from "./pay-once/pay-once.ts";
import { removedIsRemoved } from "./removed-is-removed/removed-is-removed.ts";
import { retryPolicy } from "./retry-policy/retry-policy.ts";
import { steadyClock } from "./steady-clock/steady-clock.ts";
import { yourVote } from "./your-vote/your-vote.ts";

/** All exercises, from easy to hard. */
export const exercises: readonly AnyExercise[] = [
  payOnce,
  retryPolicy,
  loadShedding,
  tokenBucket,
  singleFlight,
  cleanShutdown,
  canaryGate,
  confusedDeputy,
  lateWrite,
  countOffline,
  answerBeforeQuestion,
  steadyClock,
  newThenOld,
  removedIsRemoved,
  inDoubtExercise,
  cancelledTrip,
  oneShift,
  notDead,
  yourVote,
  oneValue,
  figureEight,
  newLeader,
];
