import { pluralize } from "@fieldbook/kernel/internal";
import type { SceneEvent } from "@fieldbook/lab/internal";
import type { Failure } from "../scenarios/model.ts";
import { formatSeconds } from "../scenarios/time.ts";
import type { FailingScene } from "../verdict.ts";
import { burstSize, ratePerSecond, runLimiter } from "./limiter.ts";
import type { Decision, TokenBucketCode } from "./limiter.ts";

/** A limiter that refills once per second is off by up to one second's tokens, plus one for rounding. */
const tolerance = ratePerSecond + 1;
/** How long the scene continues after the first wrong decision, in ms. */
const aftermath = 3_000;

const isWrong = ({ isAdmitted, tokens }: Decision): boolean => (isAdmitted ? tokens < -tolerance : tokens > tolerance);

const countAdmitted = (decisions: readonly Decision[]): number => decisions.filter((item) => item.isAdmitted).length;

const listRequests = (count: number, getTime: (index: number) => number): Pick<Decision, "client" | "at">[] =>
  Array.from({ length: count }, (_, index) => ({ client: "ada", at: getTime(index) }));

/** Empties a new client's bucket, and then counts how many of the requests are admitted. */
function probe(code: TokenBucketCode, count: number, getTime: (index: number) => number): number {
  const drain = listRequests(burstSize, () => 0);
  return countAdmitted(runLimiter(code, [...drain, ...listRequests(count, getTime)]).slice(burstSize));
}

/** Measures the limiter's size and refill separately, since one run can't tell them apart. */
function findCause(code: TokenBucketCode, wrong: Decision): string {
  const flood = 5 * burstSize;
  const initial = countAdmitted(
    runLimiter(
      code,
      listRequests(flood, () => 0),
    ),
  );
  if (initial === flood)
    return `Your code admits all of ${flood} simultaneous requests, so spent tokens aren't being saved.`;
  if (Math.abs(initial - burstSize) > tolerance)
    return `Your code gives a new client a burst of ${initial}. Its bucket should start with ${burstSize} tokens.`;
  const due = 5 * ratePerSecond;
  const afterPause = probe(code, flood, () => 5_000);
  const afterHour = probe(code, flood, () => 3_600_000);
  if (afterHour === 0) return "Your code never refills the bucket. An hour later, it still admits nothing.";
  if (afterPause === 0 && afterHour >= burstSize)
    return "Your code gives nothing back for a while, and then the whole allowance at once. Tokens have to come back gradually.";
  if (Math.abs(afterPause - due) > 1)
    return `After a 5 s pause, your code refills an empty bucket with ${afterPause} tokens instead of ${due}. Check the rate and its units, and that the time of each refill is saved.`;
  if (afterHour > burstSize + tolerance)
    return `Your code lets an idle client save up more than ${burstSize} tokens. The refill has no cap.`;
  const whileBusy = probe(code, 500, (index) => 10 * (index + 1));
  const contrast = `In 5 s, your code gives a silent client ${afterPause} tokens, but gives ${whileBusy} to one that keeps sending.`;
  if (whileBusy > due + 2) return `${contrast} The same time is counted more than once, or fractions are rounded up.`;
  if (whileBusy < due - 2) {
    const afterRejections = probe(code, 2 * due, (index) => (index < due ? 0 : 5_000));
    return `${contrast} ${afterRejections < due / 2 ? "Rejected requests are using up tokens." : "The fraction of a token that's earned between two requests gets lost."}`;
  }
  return wrong.isAdmitted
    ? "Your code kept admitting requests after the client had spent its tokens. Check that time spent with a full bucket earns nothing."
    : `Your code rejected a request when the client had ${Math.floor(wrong.tokens)} tokens left. Check whether each refill drops a fraction of a token.`;
}

function buildScene(shown: readonly Decision[], wrong: Decision, limit: number): FailingScene {
  const [start, end] = [shown[0]!.at / 1_000, shown.at(-1)!.at / 1_000];
  const events = shown.flatMap(({ at: ms, isAdmitted, tokens }): SceneEvent[] => [
    { kind: "attempt", at: ms / 1_000, end: ms / 1_000, outcome: isAdmitted ? "ok" : "rejected" },
    { kind: "state", at: ms / 1_000, of: "tokens", value: Math.max(0, tokens) },
  ]);
  events.push(
    { kind: "mark", name: "burst", at: start, until: end },
    { kind: "mark", name: "wrong", at: wrong.at / 1_000 },
  );
  const margin = Math.max(1, (end - start) / 3);
  const from = Math.max(0, start - 1);
  const supply = `The client earns ${ratePerSecond}/s`;
  return {
    description: "The tokens that the client has earned, next to the requests that your code admitted.",
    picture: {
      kind: "bucket",
      shows: "tokens",
      limit,
      size: burstSize,
      drip: ratePerSecond,
      supply,
      axis: [from, end + 1.5 * margin],
    },
    clock: { unit: "s" },
    from,
    until: end,
    still: shown.findLast((item) => isWrong(item) && item.isAdmitted === wrong.isAdmitted)!.at / 1_000,
    events,
    captions: {
      start: "The bucket shows what the client is entitled to. Your code is the limiter.",
      wrong: wrong.isAdmitted
        ? "**The client has no tokens left, but your code keeps admitting its requests.**"
        : "**The client has tokens, but your code rejects its requests.**",
    },
  };
}

/** Checks that no client gets more or less than its allowance. */
export function checkLimiter(code: TokenBucketCode, decisions: readonly Decision[]): Failure | undefined {
  const wrong = decisions.find(isWrong);
  if (wrong === undefined) return undefined;
  const own = decisions.filter(({ client, at }) => client === wrong.client && at <= wrong.at + aftermath);
  // The story starts when the client last had a full bucket.
  const shown = own.slice(
    own.findLastIndex(({ tokens }, index) => index <= own.indexOf(wrong) && tokens >= burstSize - 1),
  );
  const length = shown.at(-1)!.at - shown[0]!.at;
  const limit = Math.floor(burstSize + (length * ratePerSecond) / 1_000);
  const admitted = countAdmitted(shown);
  const excess =
    admitted > limit
      ? `a client gets ${pluralize(admitted, "request")} through in ${formatSeconds(length)}, when its limit is ${limit}.`
      : `a client gets ${Math.ceil(-wrong.tokens)} requests ahead of its limit.`;
  const isFineAlone = decisions.some(({ client }) => client !== wrong.client) && !runLimiter(code, own).some(isWrong);
  return {
    message: wrong.isAdmitted
      ? excess
      : `a client is rejected while it's still entitled to ${Math.floor(wrong.tokens)} requests.`,
    cause: isFineAlone
      ? "The same requests are handled correctly when no other client is sending, so your clients share a bucket or a timestamp."
      : findCause(code, wrong),
    scene: buildScene(shown, wrong, limit),
  };
}
