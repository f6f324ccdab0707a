// The rules for `# @once` and `# @unique`, with no fault or overlap.
import { describeBody } from "../data/describe-bodies.ts";
import type { Normalizer } from "../data/normalizer.ts";
import { listUniquePaths } from "../requests/declarations.ts";
import { readSharedValue } from "../responses.ts";
import type { Response, Step } from "../types.ts";
import type { Alarm } from "./alarm.ts";
import { readStableFields } from "./races.ts";
import { succeedsLike } from "./runs.ts";
import type { Baseline, CleanRun } from "./runs.ts";

function describeViolation(topic: string, summary: string, responses: readonly Response[], fix: string): Alarm {
  const states = responses.map((response, index) =>
    describeBody(`The ${index === 0 ? "first" : "second"} response (${response.status})`, response),
  );
  return { check: "duplicate", summary, topic: topic.replace("$", "body"), detail: "(responses)", states, fix };
}

/** A service may reject a copy with a success status. Example: `200 {"claimed":true}`, then `200 {"claimed":false}`. */
function isRejectedInBody(twice: CleanRun): boolean {
  const second = readStableFields(twice, 1);
  return [...readStableFields(twice, 0)].some(([path, value]) => second.has(path) && second.get(path) !== value);
}

/** A second copy broke a declaration. Example: a `# @once` voucher is redeemed twice in a row. */
export function checkSentTwice(normalizer: Normalizer, { step, once, twice }: Baseline, run: CleanRun): Alarm[] {
  const { responses, effect } = run;
  const isReplay = normalizer.compare(once.effect, effect).length === 0;
  if (!succeedsLike(responses[1]!, run) || (isReplay && step.isIdempotent)) return [];
  const fix =
    'Make the service keep to the declaration. If it replays its first response on purpose, add "# @idempotent".';
  const alarms = (step.unique ?? [])
    .filter((path) => readSharedValue(responses, path) !== undefined)
    .map((path) => describeViolation(path, `returns the same ${path} twice, although it's @unique`, responses, fix));
  if (!step.isOnce || (isReplay && twice && isRejectedInBody(twice))) return alarms;
  return [...alarms, describeViolation("both-succeed", "succeeds twice, although it's @once", responses, fix)];
}

/** A `# @unique` value repeats an earlier request's. Example: two invoices 7 fail, but invoice 7 and order 7 are for review. */
export function checkUnique(step: Step, other: Step, responses: readonly Response[]): Alarm[] {
  const fix = "Take the value from one sequence, and give its column a unique constraint.";
  const shared = listUniquePaths(step, other).filter((path) => readSharedValue(responses, path) !== undefined);
  return shared.map((path) => {
    const summary = `returns the same ${path} as an earlier ${other.route}, although it's @unique`;
    const isOneSeries = step.route === other.route && [step, other].every(({ unique }) => unique?.includes(path));
    return { ...describeViolation(path, summary, responses, fix), needsReview: !isOneSeries };
  });
}
