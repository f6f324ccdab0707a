// The checks for two overlapping requests: their responses and data have to match the same serial order.
import { NoVerdict } from "../backend.ts";
import { listRewrittenKeys } from "../calls.ts";
import { listUnusualBody, readFields } from "../data/describe-bodies.ts";
import { describeRuns, shorten } from "../data/describe-changes.ts";
import { differ, listLeaves, listTables, readChange } from "../data/effects.ts";
import type { Change } from "../data/effects.ts";
import type { Normalizer, View } from "../data/normalizer.ts";
import { time } from "../data/times.ts";
import { addSameRouteKey } from "../report/former-keys.ts";
import { listUniquePaths } from "../requests/declarations.ts";
import { isAcknowledged, isDenied, isServerError, isSuccess, readSharedValue } from "../responses.ts";
import type { Step } from "../types.ts";
import { hang, leak, nameTables } from "./alarm.ts";
import type { Alarm } from "./alarm.ts";
import { forgive, listRecounts } from "./counts.ts";
import type { Leeway } from "./counts.ts";
import { onlySkipsNumber, skippedNumber } from "./harmless.ts";
import { formatStatuses } from "./runs.ts";
import type { CleanRun, Run } from "./runs.ts";
import { weigh } from "./weigh.ts";

export interface Race {
  readonly pair: readonly [Step, Step];
  /** Whether the second request is an exact copy of the first, a copy with a changed value, or from the user's file. */
  readonly kind: "copy" | "changed" | "other";
  /** Each request's run on its own. */
  readonly alone: readonly [CleanRun, CleanRun];
  /** Both serial orders, each with its responses in the pair's order. */
  readonly orders: readonly [CleanRun, CleanRun];
  /** The copies of the first request that precede the pair in every run, on their own. */
  readonly lead?: Run;
}

export interface Overlap extends Run {
  /** Whether a call was late enough to trigger the service's own retries, which the fault checks cover. */
  readonly isStalled?: boolean;
  /** Whether the held request gave up while it was held, so that its error isn't the rival's doing. */
  readonly hasTimedOut?: boolean;
}

/** An overlap, in the terms that the response checks share. */
interface Facts {
  readonly race: Race;
  readonly run: Overlap;
  readonly changes: readonly Change[];
  /** The serial orders that leave the same data. */
  readonly orders: readonly CleanRun[];
  /** Whether the data is what's left if each rejected request has no effect. */
  readonly isCleanRejection: boolean;
  readonly listOks: (run: Run) => boolean[];
  read(run: Run): Change[];
}

type Problem = Pick<Alarm, "needsReview" | "fix" | "topic" | "toFail"> & { readonly message: string };

/** The SQLSTATEs with which a database rejects one of two requests: a serialization failure, or a lock or statement timeout. */
const databaseRejections = new Set(["40001", "55P03", "57014"]);
const deadlock = "40P01";

/** A race is one finding, whichever of its requests was held back. */
export const sortByRoute = ([a, b]: Race["pair"]): Race["pair"] => (a.route <= b.route ? [a, b] : [b, a]);

/** Swaps a run's responses, to describe it from the other request's side. */
export const flip = (run: CleanRun): CleanRun => ({
  ...run,
  responses: run.responses.toReversed(),
  varied: run.varied && { ...run.varied, responses: run.varied.responses.toReversed() },
});

/** A rejected request had an effect. Example: the second booking gets 409, but its card is charged. */
function findRejectedWrite(facts: Facts): Problem | undefined {
  const { race, run, changes } = facts;
  const oks = facts.listOks(run);
  // A server error doesn't promise that nothing happened.
  const isRejected = run.responses.some((response, index) => !oks[index] && !isServerError(response));
  const isSerial = facts.orders.some((order) => facts.listOks(order).join() === oks.join());
  if (!isRejected || isSerial || facts.isCleanRejection || run.hasTimedOut) return undefined;
  // If the rejected request left only some of its changes, they may be a log of the attempt.
  const [loser, winner] = [race.alone[oks.indexOf(false)]!, race.alone[oks.indexOf(true)]];
  const left = listTables(differ(winner ? facts.read(winner) : [], changes));
  const needsReview = !listTables(facts.read(loser)).every((table) => left.includes(table));
  return { message: "a rejected request changes the data", topic: "rejected", needsReview };
}

/** Both requests succeeded, although only one can in series. Example: two people are told that they have seat 4. */
function findTwoWinners(facts: Facts): Problem | undefined {
  const { race, run } = facts;
  // With wrong data, no serial order matches, so the responses are compared with both.
  const orders = facts.orders.length > 0 ? facts.orders : race.orders;
  const bothSucceed = (given: Run): boolean => !facts.listOks(given).includes(false);
  if (!bothSucceed(run) || orders.some(bothSucceed)) return undefined;
  const losers = race.pair.filter((_step, index) => orders.some((order) => !facts.listOks(order)[index]));
  const isOnce = race.pair.some((step) => step.isOnce);
  if (!isOnce && losers.every(({ isIdempotent }) => isIdempotent)) return undefined;
  // If they asked for the same thing, both have it.
  const areAlike = race.lead === undefined && differ(facts.read(race.alone[0]), facts.read(race.alone[1])).length === 0;
  // HTTP defines DELETE as idempotent. A body may hand something out, such as the item that was removed.
  const areDeletes = race.pair.every(({ method }) => method === "DELETE");
  if (!isOnce && areAlike && areDeletes && run.responses.every(({ status }) => status === 204)) return undefined;
  const needsReview = !isOnce && (areAlike || areDeletes);
  return {
    message: "both succeed, although only one can in series",
    topic: "both-succeed",
    needsReview,
    toFail: "# @once",
  };
}

/** A request got a server error that it doesn't get in series. Example: the loser of a unique index gets 500. */
function findServerError({ race, run }: Facts): Problem | undefined {
  const fails = (index: number) => (given: Run) => isServerError(given.responses[index]!);
  const isNew = [0, 1].some((index) => fails(index)(run) && !race.orders.some(fails(index)));
  if (!isNew || run.hasTimedOut) return undefined;
  if (run.calls.some(({ sqlState }) => sqlState === deadlock)) {
    // The data is intact, and no real client may ever send the changed copy.
    const fix = "Lock rows in the same order in every transaction, or retry the one that's rolled back.";
    return { message: "they deadlock", topic: "deadlock", needsReview: race.kind === "changed", fix };
  }
  const needsReview = run.calls.some(({ sqlState = "" }) => databaseRejections.has(sqlState));
  const fix = "Handle the conflict: retry the request's work, or reject it with a 409.";
  return { message: "one gets a server error", topic: "error", needsReview, fix };
}

/** Returns the response's fields that don't vary between clean runs. */
export function readStableFields({ responses, varied }: CleanRun, index: number): Map<string, unknown> {
  const [fields, again] = [responses, varied?.responses ?? responses].map((list) => readFields(list[index]!));
  return new Map([...fields!].filter(([path, value]) => again!.get(path) === value));
}

/** A generated value that stays stored in series was overwritten. Example: one of two new API keys doesn't work. */
function findOverwrittenValue({ race, run, listOks }: Facts): Problem | undefined {
  if (race.kind !== "copy" || listOks(run).includes(false)) return undefined;
  const [order] = race.orders;
  const [first, second] = order.responses.map(readFields);
  const stable = readStableFields(order, 0);
  const isStored = (value: unknown, { effect }: Run): boolean =>
    listLeaves(effect.added).some(([, leaf]) => leaf === value);
  for (const [path, value] of first!) {
    const isGenerated =
      typeof value === "string" && !stable.has(path) && value.search(time) < 0 && !/^\d{10,13}$/.test(value);
    if (!isGenerated || (listOks(order)[1] && second!.get(path) !== value) || !isStored(value, order)) continue;
    const given = run.responses.map((response) => readFields(response).get(path));
    if (given.some((item) => typeof item === "string" && !isStored(item, run)))
      return { message: `one gets a value for ${path.replace("body.", "")} that isn't stored`, topic: path };
  }
  return undefined;
}

const showField = (path: string, text: string): string => `${path.replace("body.", "")}=${shorten(text, 40)}`;

const describeSharedValue = (path: string, text: string): Problem => ({
  message: `both get ${showField(path, text)}`,
  topic: path,
  fix: "Respond with the result of the write itself, for example with RETURNING.",
});

/** The responses have values that they don't in series. Example: both copies get ticket 7, instead of 7 and 8. */
function findOddValue({ race: { kind, pair, orders }, run, listOks }: Facts): Problem | undefined {
  // A changed copy may read back the other's value.
  if (kind === "changed" || [run, ...orders].some((given) => listOks(given).includes(false))) return undefined;
  const fields = run.responses.map(readFields);
  for (const index of [0, 1]) {
    const stable = orders.map((order) => readStableFields(order, index));
    for (const [path, value] of fields[index]!) {
      const serial = stable.map((known) => known.get(path));
      if (serial.includes(undefined)) continue;
      const isShared = kind === "copy" && serial[0] !== serial[1] && fields[1 - index]!.get(path) === value;
      if (isShared && !pair[0].isIdempotent) {
        const declared = `$${path.slice("body".length)}`;
        const canDeclare = /^body[\w.[\]-]*$/.test(path) && readSharedValue(run.responses, declared) !== undefined;
        const toFail = canDeclare ? `# @unique ${declared}` : undefined;
        return { ...describeSharedValue(path, JSON.stringify(value)), needsReview: !pair[0].isOnce, toFail };
      }
      const message = `one gets ${showField(path, JSON.stringify(value))}, which it never does in series`;
      if (!serial.includes(value)) return { message, topic: path, needsReview: true };
    }
  }
  return undefined;
}

/** Two requests only share a `# @unique` value when they overlap. Example: both get invoice number 7. */
function listRepeatedUniques({ race, run, listOks }: Facts): Problem[] {
  return listUniquePaths(...race.pair).flatMap((path) => {
    const read = (given: Run) => (listOks(given).includes(false) ? undefined : readSharedValue(given.responses, path));
    const isRepeated = read(run) !== undefined && race.orders.every((order) => read(order) === undefined);
    return isRepeated ? describeSharedValue(path.replace("$", "body"), read(run)!) : [];
  });
}

/** Lists every failure, so that accepting one doesn't hide the next. An item for review only appears on its own. */
function listResponseProblems(facts: Facts, isDataRight: boolean): Problem[] {
  if (facts.run.isStalled) return listRepeatedUniques(facts);
  const checks = [findTwoWinners, findServerError, listRepeatedUniques, findOverwrittenValue, findOddValue];
  if (isDataRight) checks.unshift(findRejectedWrite);
  const problems = checks.flatMap((check) => check(facts) ?? []);
  const failures = problems.filter(({ needsReview }) => !needsReview);
  if (failures.length === 0 && isDataRight) return problems.slice(0, 1);
  return failures.filter((problem) => failures.find(({ topic }) => topic === problem.topic) === problem);
}

/**
 * The data only mixes the values of a request and a changed copy that the service takes for a redelivery.
 * Example: the copy has the same event ID with another amount. No real sender does that, so it's for review.
 */
function isMixedRedelivery(facts: Facts): boolean {
  const { kind, pair, orders, alone } = facts.race;
  const ignoresSecond = (order: CleanRun, index: number): boolean =>
    (pair[0].isIdempotent === true || !facts.listOks(order).includes(false)) &&
    differ(facts.read(order), facts.read(alone[index]!)).length === 0;
  return (
    kind === "changed" &&
    orders.every(ignoresSecond) &&
    (pair[0].isIdempotent === true || facts.changes.length <= facts.read(alone[0]).length)
  );
}

function describeRace({ pair, kind }: Race, detail: string, message?: string): Alarm {
  const { route } = sortByRoute(pair)[1];
  const isOneRoute = pair[0].route === pair[1].route;
  const rival = kind !== "other" ? "itself" : isOneRoute ? `another ${route}` : route;
  const summary = `races with ${rival}${message === undefined ? "" : `: ${message}`}`;
  const alarm: Alarm = { check: "race", summary, detail: `with ${rival} ${detail}`, pair };
  return isOneRoute ? addSameRouteKey(alarm, detail) : alarm;
}

const listBodies = ({ responses }: Run, { alone }: Race): string[] =>
  responses.flatMap((response, index) =>
    listUnusualBody(response, alone[index]!.responses[0]!, alone[index]!.varied?.responses[0]),
  );

const isGap = (facts: Facts, normalizer: Normalizer): boolean =>
  facts.race.orders.some(
    (order) =>
      formatStatuses(order) === formatStatuses(facts.run) &&
      facts.listOks(order).join() === facts.listOks(facts.run).join() &&
      onlySkipsNumber([facts.read(order), facts.changes], normalizer),
  );

/** Runs every check for an overlap, in one view of the data. */
export function checkRace(normalizer: Normalizer, race: Race, run: Overlap, view: View, leeway: Leeway): Alarm[] {
  if (run.responses.some(({ status }) => status === "hung")) return [hang];
  const { alone, orders } = race;
  const listOks = ({ responses }: Run): boolean[] =>
    responses.map((response, index) => isAcknowledged(response, alone[index]!.responses[0]!));
  const read = ({ effect }: Run): Change[] => normalizer.apply(effect, view);
  const changes = read(run);
  const compare = (expected: readonly Change[]): Change[] => {
    if (!run.isStalled) return differ(expected, changes);
    const forgiven = leeway === "counts" ? forgive(changes, listRecounts(expected, changes)) : changes;
    return differ([...new Set(expected)], [...new Set(forgiven)]);
  };
  // A request may be rejected because of the other one, as long as it then has no effect.
  const oks = listOks(run);
  const nothing = oks.includes(true) ? [] : [race.lead ? read(race.lead) : []];
  const rejections = [...alone.filter((_run, index) => !oks[1 - index]).map(read), ...nothing];
  const allowed = [...orders.map(read), ...rejections];
  const differences = allowed.map(compare);
  const [closest] = differences.toSorted((a, b) => a.length - b.length);
  const leaks = run.held > Math.max(...alone.map(({ held }) => held)) ? [leak] : [];
  const matching = orders.filter((_order, index) => differences[index]!.length === 0);
  const kept = alone.filter((_run, index) => !oks[1 - index] && (oks[index] || isServerError(run.responses[index]!)));
  const isCleanRejection = [...kept.map(read), ...nothing].some((expected) => compare(expected).length === 0);
  const facts = { race, run, changes, orders: matching, isCleanRejection, listOks, read };
  const isDataRight = closest!.length === 0;
  const problems = listResponseProblems(facts, isDataRight);
  if (isDataRight && problems.length === 0) return leaks;
  const describe = (label: string, given: Run) =>
    [`${label} (${formatStatuses(given)})`, read(given), listBodies(given, race)] as const;
  const states = describeRuns([
    describe("One after the other", orders[0]),
    ...(race.kind === "copy" ? [] : [describe("In the other order", orders[1])]),
    describe("Overlapping", run),
  ]);
  const detail = isDataRight ? "(responses)" : nameTables(closest!);
  const evidence = { states, changes: closest!, compared: [allowed[differences.indexOf(closest!)]!, changes] as const };
  const alarms = problems.map(({ message, ...verdict }) => ({
    ...describeRace(race, detail, message),
    ...verdict,
    ...evidence,
  }));
  if (isDataRight) return [...alarms, ...leaks];
  const verdict = { needsReview: isMixedRedelivery(facts), ...(isGap(facts, normalizer) && skippedNumber) };
  return [{ ...describeRace(race, detail), ...verdict, ...evidence }, ...alarms, ...leaks];
}

/** A key that each request reads and then overwrites is data, even if it expires. Example: a cart, unlike a cached page. */
export function weighRace(normalizer: Normalizer, race: Race, run: Overlap): Alarm[] {
  const keys = race.orders.flatMap(({ calls }) => listRewrittenKeys(calls));
  const isRewritten = ({ changes = [] }: Alarm) =>
    changes.some((change) => keys.includes(String(readChange(change)[2]["key"])));
  return weigh((view, leeway) => checkRace(normalizer, race, run, view, leeway), isRewritten);
}

/** An overlap shows nothing if a request never reached its handler. Example: earlier cases used up the rate limit. */
export function assertAdmitted({ orders }: Race, { responses, isStalled }: Overlap, isWarm: boolean): void {
  const usual = new Set(orders.flatMap((order) => order.responses.map(({ status }) => status)));
  const rejected = responses.find((given) => (isDenied(given) || given.status === 429) && !usual.has(given.status));
  const mayBeEarlierCases = isWarm && (rejected !== undefined || !responses.some(isSuccess));
  const hasExpiredInStall = isStalled && rejected?.status === 401;
  if (mayBeEarlierCases || hasExpiredInStall)
    throw new NoVerdict("a request was rejected before it could race. Use --env to make sessions last longer.");
}
