// The other checks take a 2xx with an error in its body for a rejection. But a client that only reads the status, such
// as a webhook's sender, takes it for success and never retries. Only the user knows the client, so these findings are for review.
import { listUnusualBody } from "../data/describe-bodies.ts";
import { describeRuns } from "../data/describe-changes.ts";
import { subtract, tableOf } from "../data/effects.ts";
import type { Normalizer } from "../data/normalizer.ts";
import type { Change } from "../data/effects.ts";
import { isAcknowledged } from "../responses.ts";
import type { Response } from "../types.ts";
import { raise } from "./alarm.ts";
import type { Alarm } from "./alarm.ts";
import { gatherFacts } from "./fault-facts.ts";
import type { Overlap, Race } from "./races.ts";
import { formatStatuses } from "./runs.ts";
import type { Baseline, FaultRun } from "./runs.ts";

const mentionsError = ({ body }: Response): boolean => /error|fail|exception/i.test(JSON.stringify(body ?? ""));

function isErrorBehind2xx(response: Response, good: Response): boolean {
  const { status } = response;
  if (typeof status !== "number" || status < 200 || status >= 300) return false;
  // Only the bodies are compared, even if the fault-free response is a redirect.
  if (!isAcknowledged(response, { status, body: good.body })) return true;
  return mentionsError(response) && !mentionsError(good);
}

const raiseForReview = (check: "lost" | "race", lost: readonly Change[]): Alarm => ({
  ...raise(check, "responds with a 2xx and an error in its body, but its work isn't done", lost),
  needsReview: true,
  fix: "Respond with an error status, unless every client reads the body. A webhook's sender only reads the status.",
});

/** A request or its retry got a 2xx with an error body, and its work wasn't done. Example: `200 {"ok":false}`. */
export function findLostBehindError(normalizer: Normalizer, baseline: Baseline, run: FaultRun): Alarm[] {
  const { step, once } = baseline;
  const good = once.responses[0]!;
  for (const { response, effect } of [run, ...(run.retry ? [run.retry] : [])]) {
    if (!isErrorBehind2xx(response, good)) continue;
    const facts = gatherFacts(normalizer, baseline, { ...run, response, effect }, "data", "counts");
    const lost = subtract(facts.missing, facts.overshot).filter(
      (change) => !step.bestEffort?.includes(tableOf(change)),
    );
    if (facts.isReapplied || lost.length === 0) continue;
    const states = describeRuns([
      ["Without the fault", facts.expected],
      [`With the fault (${response.status})`, facts.actual, listUnusualBody(response, good, once.varied?.responses[0])],
    ]);
    return [{ ...raiseForReview("lost", lost), states, compared: [facts.expected, facts.actual] }];
  }
  return [];
}

/** A request only got a 2xx with an error body because of an overlap, and a write is missing from either order. */
export function findLostInOverlap(normalizer: Normalizer, { pair, alone, orders }: Race, run: Overlap): Alarm[] {
  const listErrors = ({ responses }: Overlap): Response[] =>
    responses.slice(0, 2).filter((response, index) => isErrorBehind2xx(response, alone[index]!.responses[0]!));
  const errors = listErrors(run);
  // A request that's also rejected in series, such as a second booking of one seat, had nothing to write.
  if (orders.some((order) => listErrors(order).length >= errors.length)) return [];
  const actual = normalizer.apply(run.effect);
  if (orders.some(({ effect }) => subtract(normalizer.apply(effect), actual).length === 0)) return [];
  const expected = normalizer.apply(orders[0].effect);
  const states = describeRuns([
    [`One after the other (${formatStatuses(orders[0])})`, expected],
    [`Overlapping (${formatStatuses(run)})`, actual, errors.map(({ body }) => JSON.stringify(body))],
  ]);
  return [{ ...raiseForReview("race", subtract(expected, actual)), pair, states, compared: [expected, actual] }];
}
