// The checks for a run with a fault. Each is a pure function that compares it with the clean runs.
import { NoVerdict } from "../backend.ts";
import { listUnusualBody } from "../data/describe-bodies.ts";
import { describeRuns } from "../data/describe-changes.ts";
import { differ, listRows, listTables, readChange, subtract, tableOf } from "../data/effects.ts";
import type { Change } from "../data/effects.ts";
import type { Normalizer, View } from "../data/normalizer.ts";
import { smtpHost } from "../outside/smtp.ts";
import { formatBestEffort } from "../requests/declarations.ts";
import { isAcknowledged, isDenied, isServerError } from "../responses.ts";
import type { Response, Step } from "../types.ts";
import { drained, hang, leak, nameTables, raise } from "./alarm.ts";
import type { Alarm, KeyParts } from "./alarm.ts";
import { listDataTables, overshoots, sharesKey } from "./bookkeeping.ts";
import { forgive, listRecounts } from "./counts.ts";
import type { Recount } from "./counts.ts";
import { findMissingTtl } from "./expiry.ts";
import { dropOrphanedKeys } from "./harmless.ts";
import type { Baseline, FaultRun } from "./runs.ts";
import type { Leeway } from "./weigh.ts";
import { reviewIfResponseChanged } from "./changed-response.ts";

/** A run, in the terms that the checks share. */
interface Facts {
  readonly expected: readonly Change[];
  readonly actual: readonly Change[];
  readonly missing: readonly Change[];
  readonly extra: readonly Change[];
  readonly isOk: boolean;
  readonly wasResent: boolean;
  readonly retry?: { readonly status: Response["status"]; readonly isOk: boolean; readonly changes: readonly Change[] };
  /** Whether a second copy of an expected change is known to be harmful. */
  isData(change: Change): boolean;
  isOutside(table: string): boolean;
  sharesKey(table: string): boolean;
  /** The client's retry, if it was rejected, and the response to a duplicate of a finished request. */
  readonly rejection: Response | undefined;
  readonly duplicate: (Response & { readonly isOk: boolean }) | undefined;
}

/** Lists the extra changes that repeat expected work. */
function listCopies({ expected, missing, extra }: Facts): Change[] {
  const [known, tables] = [new Set(expected), listTables(expected)];
  return extra.filter((change) => known.has(change) || (missing.length === 0 && tables.includes(tableOf(change))));
}

/** A repeated increment leaves a different value in the same row, rather than a second row. */
const isReapplied = ({ wasResent, missing, extra }: Facts): boolean =>
  wasResent && missing.length > 0 && nameTables(missing) === nameTables(extra);

/** Lists the missing changes that are only missing because duplicated work pushed a number past them. */
const listOvershot = (facts: Facts): Change[] =>
  listCopies(facts).length === 0
    ? []
    : facts.missing.filter((wanted) => facts.extra.some((change) => overshoots(change, wanted, facts.expected)));

/** The service's own retry or error handling repeated a side effect. */
function findDuplicate(facts: Facts): Alarm | undefined {
  const summary = "does its work twice";
  if (isReapplied(facts)) return raise("duplicate", summary, facts.extra);
  const copies = listCopies(facts);
  if (copies.length === 0) return undefined;
  if (!facts.isOk && !facts.wasResent) {
    // A request that fails without retrying may only have logged its error.
    const formerKeys: KeyParts[] = [["partial", nameTables(copies)]];
    const isCertain = copies.some((change) => facts.expected.includes(change) && facts.isData(change));
    return isCertain ? { ...raise("duplicate", summary, copies), formerKeys } : undefined;
  }
  const overshot = listOvershot(facts);
  const formerKeys: KeyParts[] = [facts.isOk ? ["lost", nameTables(overshot)] : ["duplicate", nameTables(copies)]];
  return { ...raise("duplicate", summary, [...copies, ...overshot]), ...(overshot.length > 0 && { formerKeys }) };
}

/** The client was told that the work is done, and it isn't. */
function findLost(facts: Facts): Alarm | undefined {
  const { expected, actual, isOk, retry } = facts;
  if (isOk) {
    const lost = subtract(facts.missing, listOvershot(facts));
    if (lost.length === 0 || isReapplied(facts)) return undefined;
    const formerKeys: KeyParts[] = [["lost", nameTables(facts.missing)]];
    const isOnlyCalls = facts.extra.length === 0 && listTables(lost).every((table) => facts.isOutside(table));
    const toPass = isOnlyCalls ? formatBestEffort(listTables(lost)) : undefined;
    return { ...raise("lost", "succeeds, but its work isn't done", lost), formerKeys, toPass };
  }
  const lost = retry?.isOk && actual.length === 0 ? subtract(expected, retry.changes) : [];
  return lost.length > 0 ? raise("lost", "succeeds on a retry, but its work isn't done", lost) : undefined;
}

/** The request changed nothing, and still doesn't work once the fault is over. */
function findStuck({ actual, retry }: Facts): Alarm | undefined {
  if (retry === undefined || retry.isOk || (actual.length > 0 && retry.status !== "hung")) return undefined;
  return {
    check: "stuck",
    summary: `still fails (${retry.status}) after the faults have ended`,
    detail: "(no recovery)",
  };
}

/** Whether the rows that a successful retry leaves beside the expected ones are wrong. */
function areLeftoversWrong(leftovers: readonly Change[], facts: Facts): boolean {
  // A row that no clean run writes shows that the service handled the failure, for example with a refund.
  const areCopies = leftovers.every((change) => facts.expected.includes(change));
  return areCopies && leftovers.some((change) => facts.isData(change));
}

/** Whether the service considers the request done, although a record lacks a part, such as a user's wallet. */
function isStranded(facts: Facts, unfinished: readonly Change[]): boolean {
  const { expected, actual, extra, rejection, duplicate } = facts;
  // An extra change, such as a pending status, leaves a way to finish the work later.
  if (rejection === undefined || rejection.status !== duplicate?.status || extra.length > 0) return false;
  // No transaction covers an outside call or Redis, so never repeating the work is a valid choice.
  if (listTables(expected).some((table) => table !== smtpHost && facts.isOutside(table))) return false;
  if (listTables(actual).every((table) => table.startsWith("redis:"))) return false;
  return listTables(unfinished).some((table) => listRows(expected, "-", table).length === 0 && facts.sharesKey(table));
}

/** Whether the request deleted rows that it should have replaced, and no longer works without them. */
function isDestroyed({ rejection, duplicate, extra, actual }: Facts, unfinished: readonly Change[]): boolean {
  if (!rejection || rejection.status === 503 || isDenied(rejection) || !duplicate?.isOk) return false;
  const isEmptied = (table: string): boolean =>
    listRows(actual, "-", table).length > listRows(actual, "+", table).length &&
    listRows(unfinished, "+", table).length > 0;
  return extra.length === 0 && listTables(actual).some(isEmptied);
}

/** The request failed halfway, and the client's retry didn't repair the data. */
function findPartial(facts: Facts): Alarm | undefined {
  const { expected, actual, missing, retry } = facts;
  if (retry === undefined || retry.status === "hung" || actual.length === 0) return undefined;
  const difference = differ(expected, retry.changes);
  // A table that no clean run changes, and that only gains rows, may be an error log.
  const removals = difference.filter((change) => readChange(change)[0] === "-");
  const dataTables = listTables([...expected, ...removals]);
  const isOwn = (change: Change): boolean => dataTables.includes(tableOf(change));
  const own = difference.filter(isOwn);
  if (difference.length === 0 || (own.length === 0 && !actual.some(isOwn))) return undefined;
  const unfinished = subtract(expected, retry.changes);
  // If the first attempt did all the work, the retry is simply a second request.
  const isWrong = retry.isOk && missing.length > 0 && (unfinished.length > 0 || areLeftoversWrong(own, facts));
  const outcome = unfinished.length > 0 ? "doesn't repair it" : "leaves extra data";
  const summary = isWrong ? "a retry succeeds but leaves different data" : `a retry ${outcome}`;
  const formerKeys: KeyParts[] = [
    ["partial", nameTables(difference)],
    ["duplicate", nameTables(listCopies(facts))],
    // The user has accepted that these writes are best effort.
    ["lost", nameTables(missing)],
  ];
  const alarm = raise("partial", `fails halfway, and ${summary}`, own.length > 0 ? own : difference);
  const repeatsCall = subtract(own, unfinished).some(
    (change) => expected.includes(change) && facts.isOutside(tableOf(change)),
  );
  const fix = repeatsCall ? "Give the outside call an idempotency key that a retry of the request reuses." : undefined;
  const isCertain = isWrong || isStranded(facts, unfinished) || isDestroyed(facts, unfinished);
  return { ...alarm, needsReview: !isCertain, formerKeys, fix };
}

/** Fills in the missing writes that the user declared best effort. A wrong or repeated one still counts. */
function addBestEffort({ bestEffort = [] }: Step, expected: Change[], actual: Change[], isOk: boolean): Change[] {
  if (bestEffort.length === 0 || (!isOk && actual.length === 0)) return actual;
  const excused = subtract([...new Set(bestEffort)], listTables(subtract(actual, expected)));
  return [...actual, ...subtract(expected, actual).filter((change) => excused.includes(tableOf(change)))];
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
  const { response, retry, wasResent } = run;
  if (response.status === "hung") return [hang];
  assertRetried(run);
  const { step, once } = baseline;
  const isOk = (given: Response): boolean => isAcknowledged(given, once.responses[0]!);
  const expected = normalizer.apply(once.effect, view);
  const isOutside = (table: string): boolean => normalizer.hints.outsideHosts.has(table);
  // With no outside call, a total or a replayed increment has no attempts to count.
  const isIncrement = ({ isTotal }: Recount) => (isTotal || run.wasReplayed) && !listTables(expected).some(isOutside);
  const read = (given: Pick<FaultRun, "effect" | "response">): Change[] => {
    const changes = addBestEffort(step, expected, normalizer.apply(given.effect, view), isOk(given.response));
    const recounts = leeway === "counts" ? listRecounts(expected, changes) : [];
    return forgive(changes, given === retry ? recounts : recounts.filter((row) => !isIncrement(row)));
  };
  const actual = read(run);
  const retried = retry && dropOrphanedKeys([expected, read(retry)], run.effect, normalizer);
  let dataTables: string[] | undefined;
  const isRejected = retry !== undefined && !isOk(retry.response) && !isServerError(retry.response);
  const duplicate = baseline.twice?.responses[1];
  const facts: Facts = {
    expected,
    actual,
    wasResent,
    missing: subtract(expected, actual),
    extra: subtract(actual, expected),
    isOk: isOk(response),
    retry: retry && { status: retry.response.status, isOk: isOk(retry.response), changes: retried! },
    isData: (change) => (dataTables ??= listDataTables(baseline, normalizer)).includes(tableOf(change)),
    sharesKey: (table) => sharesKey(table, (once.varied ?? once).effect.added, normalizer),
    rejection: isRejected ? retry.response : undefined,
    duplicate: duplicate && { ...duplicate, isOk: isOk(duplicate) },
    isOutside,
  };
  const lost = findLost(facts);
  const alarms = [
    findDuplicate(facts) ?? findPartial(facts),
    lost && facts.isOk ? reviewIfResponseChanged(lost, response, once, normalizer.hints) : lost,
    findStuck(facts),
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
      ? [[`After the client retries (${retry.response.status})`, retried!, show(retry.response)] as const]
      : []),
  ]);
  return alarms.map((alarm) => ({
    ...alarm,
    states,
    compared: [expected, alarm.check === "duplicate" ? actual : (retried ?? actual)],
  }));
}

/** A request that the user declared idempotent changed something when it was sent again. */
export function checkIdempotent(normalizer: Normalizer, { once, twice }: Baseline, view: View): Alarm[] {
  const [expected, actual] = [normalizer.apply(once.effect, view), normalizer.apply(twice!.effect, view)];
  const difference = differ(expected, actual);
  if (difference.length === 0) return [];
  const states = describeRuns([
    ["Sent once", expected],
    [`Sent twice (${twice!.responses.map(({ status }) => status).join(", ")})`, actual],
  ]);
  const fix = "Record the event's ID in the same transaction as its work, and derive idempotency keys from it.";
  const alarm = raise("duplicate", "does its work again when it's redelivered", difference);
  return [{ ...alarm, compared: [expected, actual], states, fix }];
}
