// The checks for two overlapping requests: their responses and data have to match the same serial order.
import { describeRuns, shorten } from "../data/describe-changes.ts";
import { differ, listLeaves, listRows, listTables } from "../data/effects.ts";
import type { Change, Effect } from "../data/effects.ts";
import type { Normalizer, View } from "../data/normalizer.ts";
import { time } from "../data/times.ts";
import { listReferences } from "../requests/references.ts";
import { listValues } from "../requests/values.ts";
import { isAcknowledged, isDenied, isServerError } from "../responses.ts";
import type { Response, Step } from "../types.ts";
import { hang, leak, nameTables } from "./alarm.ts";
import type { Alarm, KeyParts } from "./alarm.ts";
import { forgive } from "./bookkeeping.ts";
import type { CleanRun, Run } from "./runs.ts";
import type { Counters } from "./weigh.ts";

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

/** An overlap whose data is possible in series, in the terms that the response checks share. */
interface Facts {
  readonly race: Race;
  readonly run: Overlap;
  readonly changes: readonly Change[];
  /** The serial orders that leave the same data. */
  readonly orders: readonly CleanRun[];
  /** Whether the data is what's left if each rejected request has no effect. */
  readonly isCleanRejection: boolean;
  listOks(run: Run): boolean[];
  read(run: Run): Change[];
}

type Problem = Pick<Alarm, "needsReview" | "fix" | "topic"> & { readonly says: string };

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

/** The requests that succeeded aren't the ones that succeed in a serial order with this data. */
function findWrongWinners(facts: Facts): Problem | undefined {
  const { race, run, changes, orders } = facts;
  const oks = facts.listOks(run);
  if (facts.isCleanRejection || orders.some((order) => facts.listOks(order).join() === oks.join())) return undefined;
  if (oks.includes(false)) {
    // A server error doesn't promise that nothing happened.
    const isRejected = run.responses.some((response, index) => !oks[index] && !isServerError(response));
    if (!isRejected || run.hasTimedOut) return undefined;
    // If the rejected request left only some of its changes, they may be a log of the attempt.
    const [loser, winner] = [race.alone[oks.indexOf(false)]!, race.alone[oks.indexOf(true)]];
    const left = listTables(differ(winner ? facts.read(winner) : [], changes));
    const needsReview = !listTables(facts.read(loser)).every((table) => left.includes(table));
    return { says: "a rejected request changes the data", topic: "rejected", needsReview };
  }
  const losers = race.pair.filter((_step, index) => orders.some((order) => !facts.listOks(order)[index]));
  if (losers.every(({ isIdempotent }) => isIdempotent)) return undefined;
  // Two deletes, or two sign-outs, can both report success without harm.
  const onlyRemoves = listTables(changes).every((table) => listRows(changes, "+", table).length === 0);
  const isSignOut = onlyRemoves && race.pair[0].body === "" && orders.some(({ responses }) => responses.some(isDenied));
  const needsReview = isSignOut || race.pair.every(({ method }) => method === "DELETE");
  return { says: "both succeed, although only one can in series", topic: "both-succeed", needsReview };
}

/** A request got a server error that it doesn't get in series. */
function findServerError({ race, run }: Facts): Problem | undefined {
  const fails = (index: number) => (given: Run) => isServerError(given.responses[index]!);
  const isNew = [0, 1].some((index) => fails(index)(run) && !race.orders.some(fails(index)));
  if (!isNew || run.hasTimedOut) return undefined;
  if (run.calls.some(({ sqlState }) => sqlState === deadlock)) {
    // The data is intact, and no real client may ever send the changed copy.
    const fix = "Lock rows in the same order in every transaction, or retry the one that's rolled back.";
    return { says: "they deadlock", topic: "deadlock", needsReview: race.kind === "changed", fix };
  }
  const needsReview = run.calls.some(({ sqlState = "" }) => databaseRejections.has(sqlState));
  const fix = "Handle the conflict: retry the request's work, or reject it with a 409.";
  return { says: "one gets a server error", topic: "error", needsReview, fix };
}

const readFields = ({ status, body }: Response): Map<string, unknown> =>
  new Map([["status", status], ...listLeaves(body, "body")]);

/** Returns the response's fields that don't vary between clean runs. */
function readStableFields({ responses, varied }: CleanRun, index: number): Map<string, unknown> {
  const [fields, again] = [responses, varied?.responses ?? responses].map((list) => readFields(list[index]!));
  return new Map([...fields!].filter(([path, value]) => again!.get(path) === value));
}

/**
 * Whether two values are consecutive numbers from a sequence in the data, as ticket or invoice numbers are. A count of
 * something, such as a post's likes, may be read back with the other request's increment.
 */
function isIssuedNumber(values: readonly unknown[], { added, removed }: Effect, step: Step): boolean {
  const [first, second] = values.map((value) => Number(/(?<!\d)\d+$/.exec(String(value))?.[0]));
  const updated = new Set(removed.map(([table]) => table));
  // A sequence holds either the last number or the next one.
  const holdsNumber = (row: unknown) =>
    listLeaves(row).some(([, leaf]) => [second, second! + 1].includes(Number(leaf)));
  const row = added.find(([table, fields]) => updated.has(table) && holdsNumber(fields))?.[1];
  if (second! - first! !== 1 || row === undefined) return false;
  const isFormatted = /^[a-z#][\w/-]*$|^0\d/i.test(String(values[1]));
  // A count belongs to a record that has other fields, that the request selects, or that it adds rows for.
  const inputs = new Set(
    listValues(step)
      .slice(1)
      .map(({ text }) => text),
  );
  const words = listLeaves(row).flatMap(([, leaf]) => String(leaf).split(":"));
  const isSelected = listReferences([step.path, step.body]).length > 0 || words.some((word) => inputs.has(word));
  return isFormatted || (listLeaves(row).length <= 2 && added.length === 1 && !isSelected);
}

/** In series, both copies get the same generated value, such as an API key. Here, one got a value that was overwritten. */
function findOverwrittenValue({ race, run }: Facts): Problem | undefined {
  if (race.kind !== "copy") return undefined;
  const [order] = race.orders;
  const [first, second] = order.responses.map(readFields);
  const stable = readStableFields(order, 0);
  const isStored = (value: unknown, { effect }: Run): boolean =>
    listLeaves(effect.added).some(([, leaf]) => leaf === value);
  for (const [path, value] of first!) {
    const isGenerated =
      typeof value === "string" && !stable.has(path) && value.search(time) < 0 && !/^\d{10,13}$/.test(value);
    if (!isGenerated || second!.get(path) !== value || !isStored(value, order)) continue;
    const given = run.responses.map((response) => readFields(response).get(path));
    if (given.some((item) => typeof item === "string" && !isStored(item, run)))
      return { says: `one gets a value for ${path.replace("body.", "")} that isn't stored`, topic: path };
  }
  return undefined;
}

/** Two copies of a request got the same value, where they get different ones in series. */
function findSharedValue({ race, run }: Facts): Problem | undefined {
  if (race.kind !== "copy" || race.pair[0].isIdempotent) return undefined;
  const [order] = race.orders;
  const [first, second] = [0, 1].map((index) => readStableFields(order, index));
  const [one, other] = run.responses.map(readFields);
  // A response with a list is a view of the data, which may include the other request's write.
  const isView = [...one!.keys()].some((path) => path.includes("["));
  const problems = [...one!].flatMap(([path, value]): Problem[] => {
    const serial = [first!.get(path), second!.get(path)];
    if (serial.includes(undefined) || serial[0] === serial[1] || other!.get(path) !== value) return [];
    // In words or flags, each was told that it came first.
    const areBothFirst = value === serial[0] && (typeof value === "boolean" || /^\D{1,40}$/.test(String(value)));
    const isWrong =
      !isView && path !== "status" && (areBothFirst || isIssuedNumber(serial, order.effect, race.pair[0]));
    const says = `both get ${path.replace("body.", "")}=${shorten(JSON.stringify(value), 40)}`;
    return [
      {
        says,
        topic: path,
        needsReview: !isWrong,
        fix: "Respond with the result of the write itself, for example with RETURNING.",
      },
    ];
  });
  return problems.find(({ needsReview }) => !needsReview) ?? problems[0];
}

/** A response has a value that it never has in series. */
function findUnseenValue({ race, run }: Facts): Problem | undefined {
  // The two differ in a value that each may read back from the other.
  if (race.kind === "changed") return undefined;
  for (const [index, response] of run.responses.entries()) {
    const serial = race.orders.map((order) => readStableFields(order, index));
    for (const [path, value] of readFields(response)) {
      if (!serial.every((fields) => fields.has(path) && fields.get(path) !== value)) continue;
      const says = `one gets ${path.replace("body.", "")}=${shorten(JSON.stringify(value), 40)}, which it never does in series`;
      return { says, topic: path, needsReview: true };
    }
  }
  return undefined;
}

function findResponseProblem(facts: Facts): Problem | undefined {
  if (facts.run.isStalled) return undefined;
  const haveAllSucceeded = [facts.run, ...facts.race.orders].every((run) => !facts.listOks(run).includes(false));
  const checks = [
    findWrongWinners,
    findServerError,
    ...(haveAllSucceeded ? [findSharedValue, findOverwrittenValue, findUnseenValue] : []),
  ];
  const problems = checks.flatMap((check) => check(facts) ?? []);
  return problems.find(({ needsReview }) => !needsReview) ?? problems[0];
}

/**
 * Whether the data only mixes the values of a request and a changed copy that the service takes for a redelivery. That
 * copy kept an event's ID with other contents, which no real sender does.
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

function describeRace({ pair, kind }: Race, detail: string, says?: string): Alarm {
  const { route } = sortByRoute(pair)[1];
  const isOneRoute = pair[0].route === pair[1].route;
  const rival = kind !== "other" ? "itself" : isOneRoute ? `another ${route}` : route;
  const formerKeys: KeyParts[] = isOneRoute ? [["race", `with itself ${detail}`]] : [];
  const summary = `races with ${rival}${says === undefined ? "" : `: ${says}`}`;
  return { check: "race", summary, detail: `with ${rival} ${detail}`, formerKeys, pair };
}

/** Runs every check for an overlap, in one view of the data. */
export function checkRace(normalizer: Normalizer, race: Race, run: Overlap, view: View, counters: Counters): Alarm[] {
  if (run.responses.some(({ status }) => status === "hung")) return [hang];
  const { alone, orders } = race;
  const listOks = ({ responses }: Run): boolean[] =>
    responses.map((response, index) => isAcknowledged(response, alone[index]!.responses[0]!));
  const read = ({ effect }: Run): Change[] => normalizer.apply(effect, view);
  const changes = read(run);
  const compare = (expected: readonly Change[]): Change[] =>
    run.isStalled
      ? differ([...new Set(expected)], [...new Set(forgive(expected, changes, counters.ofService))])
      : differ(expected, changes);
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
  const problem = closest!.length === 0 ? findResponseProblem(facts) : undefined;
  if (closest!.length === 0 && problem === undefined) return leaks;
  const describe = (label: string, given: Run) =>
    [`${label} (${given.responses.map(({ status }) => status).join(", ")})`, read(given)] as const;
  const states = describeRuns([
    describe("One after the other", orders[0]),
    ...(race.kind === "copy" ? [] : [describe("In the other order", orders[1])]),
    describe("Overlapping", run),
  ]);
  const alarm = describeRace(race, problem ? "(responses)" : nameTables(closest!), problem?.says);
  const needsReview = problem ? problem.needsReview : isMixedRedelivery(facts);
  const compared = [allowed[differences.indexOf(closest!)]!, changes] as const;
  return [
    { ...alarm, states, compared, topic: problem?.topic, changes: closest!, needsReview, fix: problem?.fix },
    ...leaks,
  ];
}
