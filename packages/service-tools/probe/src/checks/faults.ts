// The checks for a run with a fault. Each is a pure function that compares it with the clean runs.
import { NoVerdict } from "../backend.ts";
import { listUnusualBody } from "../data/describe-bodies.ts";
import { describeRuns } from "../data/describe-changes.ts";
import { differ, listRows, listTables, readChange, subtract, tableOf } from "../data/effects.ts";
import type { Change } from "../data/effects.ts";
import type { Normalizer, View } from "../data/normalizer.ts";
import { smtpHost } from "../outside/smtp.ts";
import { addFaultKeys } from "../report/former-keys.ts";
import { formatBestEffort } from "../requests/declarations.ts";
import { isDenied, isServerError } from "../responses.ts";
import type { Response } from "../types.ts";
import { contrast, drained, hang, leak, raise } from "./alarm.ts";
import type { Alarm } from "./alarm.ts";
import { listDataTables, sharesKey } from "./bookkeeping.ts";
import { reviewIfResponseChanged } from "./changed-response.ts";
import type { Leeway } from "./counts.ts";
import { findMissingTtl } from "./expiry.ts";
import { gatherFacts } from "./fault-facts.ts";
import type { FaultFacts } from "./fault-facts.ts";
import { formatStatuses, succeedsLike } from "./runs.ts";
import type { Baseline, FaultRun } from "./runs.ts";
import { weigh } from "./weigh.ts";

type Evidence = FaultFacts & Baseline & { readonly normalizer: Normalizer };

const isOutside = ({ normalizer }: Evidence, table: string): boolean => normalizer.hints.outsideHosts.has(table);

/** Whether any change is an exact copy of an expected one, in a table that's known not to be a log. */
function repeatsData(evidence: Evidence, changes: readonly Change[]): boolean {
  const tables = listDataTables(evidence, evidence.normalizer);
  return changes.some((change) => evidence.expected.includes(change) && tables.includes(tableOf(change)));
}

/** The service repeated a side effect. Example: a charge's reply is lost, so it charges again. */
function findDuplicate(evidence: Evidence): Alarm | undefined {
  const { copies, overshot, extra } = evidence;
  const summary = "does its work twice";
  if (evidence.isReapplied) return raise("duplicate", summary, extra);
  if (copies.length === 0) return undefined;
  if (evidence.isOk || evidence.wasResent) return raise("duplicate", summary, [...copies, ...overshot]);
  // A request that fails without retrying may only have logged its error.
  return repeatsData(evidence, copies) ? raise("duplicate", summary, copies) : undefined;
}

/** The client was told that the work is done, and it isn't. Example: an insert fails, and the response is still 201. */
function findSwallowedError(evidence: Evidence, response: Response): Alarm | undefined {
  const lost = subtract(evidence.missing, evidence.overshot);
  if (lost.length === 0 || evidence.isReapplied) return undefined;
  const isOnlyCalls = evidence.extra.length === 0 && listTables(lost).every((table) => isOutside(evidence, table));
  const toPass = isOnlyCalls ? formatBestEffort(listTables(lost)) : undefined;
  const alarm = { ...raise("lost", "succeeds, but its work isn't done", lost), toPass };
  return reviewIfResponseChanged(alarm, response, evidence, evidence.normalizer);
}

/** A retry succeeded without doing the work. Example: the failed attempt marked its event as seen in memory. */
function findIgnoredRetry({ expected, actual, retry }: Evidence): Alarm | undefined {
  const lost = retry?.isOk && actual.length === 0 ? subtract(expected, retry.changes) : [];
  return lost.length > 0 ? raise("lost", "succeeds on a retry, but its work isn't done", lost) : undefined;
}

/** The request still doesn't work once the fault is over. Example: the service never reconnects to its database. */
function findStuck({ actual, retry }: Evidence): Alarm | undefined {
  if (retry === undefined || retry.isOk || (actual.length > 0 && retry.response.status !== "hung")) return undefined;
  return { ...drained, summary: `still fails (${retry.response.status}) after the faults have ended` };
}

/** A successful retry skipped or repeated work. Example: it charges again, and nothing refunded the first charge. */
function isRetryWrong(evidence: Evidence, unfinished: readonly Change[], leftovers: readonly Change[]): boolean {
  // If the first attempt did all the work, the retry is simply a second request.
  if (!evidence.retry!.isOk || evidence.missing.length === 0) return false;
  // A row that no clean run writes, such as a refund, shows that the service handled the failure.
  const wasHandled = leftovers.some((change) => !evidence.expected.includes(change));
  return unfinished.length > 0 || (!wasHandled && repeatsData(evidence, leftovers));
}

/** A retry is rejected as a duplicate of unfinished work. Example: "email taken," but the user has no wallet. */
function isRecordIncomplete(evidence: Evidence, unfinished: readonly Change[]): boolean {
  const { expected, actual, retry, once, twice, normalizer } = evidence;
  if (retry!.response.status !== twice?.responses[1]?.status) return false;
  // No transaction covers an outside call or Redis, so never repeating the work is a valid choice.
  if (listTables(expected).some((table) => table !== smtpHost && isOutside(evidence, table))) return false;
  if (listTables(actual).every((table) => table.startsWith("redis:"))) return false;
  const { added } = (once.varied ?? once).effect;
  return listTables(unfinished).some(
    (table) => listRows(expected, "-", table).length === 0 && sharesKey(table, added, normalizer),
  );
}

/** Rows were deleted but not replaced. Example: an edit deletes a document, fails to insert it, and then gets 404. */
function isRecordDestroyed({ retry, once, twice, actual }: Evidence, unfinished: readonly Change[]): boolean {
  const canRepeat = twice?.responses[1] !== undefined && succeedsLike(twice.responses[1], once);
  if (!canRepeat || retry!.response.status === 503 || isDenied(retry!.response)) return false;
  const isEmptied = (table: string): boolean =>
    listRows(actual, "-", table).length > listRows(actual, "+", table).length &&
    listRows(unfinished, "+", table).length > 0;
  return listTables(actual).some(isEmptied);
}

/**
 * The request failed halfway, and the client's retry didn't repair the data. Example: a debit has no credit.
 * It's for review unless one of the three rules above applies.
 */
function findPartial(evidence: Evidence): Alarm | undefined {
  const { expected, actual, extra, retry } = evidence;
  if (retry === undefined || retry.response.status === "hung" || actual.length === 0) return undefined;
  const difference = differ(expected, retry.changes);
  // A table that no clean run changes, and that only gains rows, may be an error log.
  const removals = difference.filter((change) => readChange(change)[0] === "-");
  const dataTables = listTables([...expected, ...removals]);
  const isOwn = (change: Change): boolean => dataTables.includes(tableOf(change));
  const own = difference.filter(isOwn);
  if (difference.length === 0 || (own.length === 0 && !actual.some(isOwn))) return undefined;

  const unfinished = subtract(expected, retry.changes);
  const isWrong = isRetryWrong(evidence, unfinished, own);
  // An extra change, such as a pending status, leaves a way to finish the work later.
  const isFinalRejection = !retry.isOk && !isServerError(retry.response) && extra.length === 0;
  const isBroken =
    isFinalRejection && (isRecordIncomplete(evidence, unfinished) || isRecordDestroyed(evidence, unfinished));

  const outcome = unfinished.length > 0 ? "doesn't repair it" : "leaves extra data";
  const summary = `fails halfway, and a retry ${isWrong ? "succeeds but leaves different data" : outcome}`;
  const repeatsCall = subtract(own, unfinished).some(
    (change) => expected.includes(change) && isOutside(evidence, tableOf(change)),
  );
  const fix = repeatsCall ? "Give the outside call an idempotency key that a retry of the request reuses." : undefined;
  return { ...raise("partial", summary, own.length > 0 ? own : difference), needsReview: !isWrong && !isBroken, fix };
}

/** @throws NoVerdict if the retry never reached the code under test. */
function assertRetried({ retry }: FaultRun): void {
  if (retry?.response.status === 429)
    throw new NoVerdict("the retry was rate limited. Raise the service's limit with --env.");
  // Without credentials, a 401 is an ordinary rejection, such as a sign-up's "email taken."
  if (retry?.response.status === 401 && retry.hasCredentials)
    throw new NoVerdict("the retry got 401. Add a sign-in request that can be repeated.");
}

/** Runs every check for a fault, in one view of the data. */
export function checkFault(
  normalizer: Normalizer,
  baseline: Baseline,
  run: FaultRun,
  view: View,
  leeway: Leeway,
): Alarm[] {
  const { response } = run;
  if (response.status === "hung") return [hang];
  assertRetried(run);
  const evidence = { ...baseline, ...gatherFacts(normalizer, baseline, run, view, leeway), normalizer };
  const { once, expected, actual, retry } = evidence;
  const alarms = [
    findDuplicate(evidence) ?? findPartial(evidence),
    evidence.isOk ? findSwallowedError(evidence, response) : findIgnoredRetry(evidence),
    findStuck(evidence),
    findMissingTtl(normalizer, once, run),
    run.isDrained ? drained : undefined,
    run.held > once.held ? leak : undefined,
  ].filter((alarm) => alarm !== undefined);
  if (alarms.length === 0) return [];
  const show = (given: Response) => listUnusualBody(given, once.responses[0]!, once.varied?.responses[0]);
  const states = describeRuns([
    ["Without the fault", expected],
    [`With the fault (${response.status})`, actual, show(response)],
    ...(retry
      ? [[`After the client retries (${retry.response.status})`, retry.changes, show(retry.response)] as const]
      : []),
  ]);
  return alarms.map((alarm) => ({
    ...addFaultKeys(alarm, evidence),
    states,
    compared: [expected, alarm.check === "duplicate" ? actual : (retry?.changes ?? actual)],
  }));
}

/** An `# @idempotent` request changed something the second time. Example: a redelivered webhook adds its credit again. */
export function checkIdempotent(normalizer: Normalizer, { once, twice }: Baseline, view: View): Alarm[] {
  const [expected, actual] = [normalizer.apply(once.effect, view), normalizer.apply(twice!.effect, view)];
  const difference = differ(expected, actual);
  if (difference.length === 0) return [];
  const fix = "Record the event's ID in the same transaction as its work, and derive idempotency keys from it.";
  const alarm = raise("duplicate", "does its work again when it's redelivered", difference);
  return [{ ...alarm, ...contrast(["Sent once", expected], [`Sent twice (${formatStatuses(twice!)})`, actual]), fix }];
}

export const weighFault = (normalizer: Normalizer, baseline: Baseline, run: FaultRun): Alarm[] =>
  weigh((view, leeway) => checkFault(normalizer, baseline, run, view, leeway));
