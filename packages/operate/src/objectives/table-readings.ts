/**
 * Handles a table that could hold either counters or counts per row, by evaluating the SLO both ways. Each way is a
 * reading. Errors of 300, 300, 0, 1, 2 are 603 errors as counts. As a counter that was reset, they're only 2.
 */
import type { BacktestProblem, BacktestResult, Labels } from "@fieldbook/slo";
import { seriesText } from "@fieldbook/slo";
import assert from "node:assert";
import type { NumberKind } from "./number-kinds.ts";
import {
  anyColumnDropsAlone,
  dropsFitRestarts,
  hasClearReset,
  hasDrops,
  isSawtooth,
  mayBeCounters,
  mayBeRisingCounts,
} from "./number-kinds.ts";
import type { RawSeries } from "./series-builder.ts";

/** The backtest result for one target. */
export interface TargetResult {
  readonly result: BacktestResult;
  readonly problems: readonly BacktestProblem[];
}

/** An SLO's results for one interpretation of a history. */
export interface Reading {
  readonly numbers: NumberKind | undefined;
  /** A table's columns, as exported. */
  readonly columns?: readonly RawSeries[];
  /** For each target, the results of each label set. Empty if the verdict is unknown. */
  readonly byTarget: readonly (readonly TargetResult[])[];
}

/** The other possible reading of a table. */
export interface OtherReading {
  readonly numbers: NumberKind;
  /** The fraction of good events, from 0 to 1. */
  readonly attained: number;
  /** Whether `--strict` requires `--numbers`. */
  readonly failsStrict: boolean;
}

/** A failure that only appears in a table's other reading. */
export interface OtherFailure {
  /** The failing label set, which may have no result in the reported reading. */
  readonly labels: Labels;
  /** The fraction of good events, from 0 to 1. */
  readonly attained: number;
  readonly problemKinds: readonly BacktestProblem["kind"][];
}

interface Choice<Result> {
  readonly reading: Result;
  readonly assumesReset?: boolean;
  readonly otherReading?: OtherReading;
  /** One entry for each of the reading's label sets. */
  readonly otherFailures?: readonly (OtherFailure | undefined)[];
}

const sum = ({ values }: RawSeries): number => values.reduce((total, value) => total + value, 0);

const hasVerdict = ({ byTarget }: Reading): boolean => byTarget.length > 0;

/** Returns whether each target passes for each label set. */
const listVerdicts = ({ byTarget }: Reading): readonly boolean[] =>
  byTarget.flat().map(({ problems }) => problems.length === 0);

const haveSameVerdicts = (first: Reading, second: Reading): boolean =>
  String(listVerdicts(first)) === String(listVerdicts(second));

const findAttained = ({ byTarget }: Reading): number =>
  Math.min(...byTarget.flat().map(({ result }) => result.budget.attained));

function toOtherReading(other: Reading, failsStrict = false): OtherReading {
  assert(other.numbers !== undefined, "A table's reading with a verdict has a kind of numbers.");
  return { numbers: other.numbers, attained: findAttained(other), failsStrict };
}

/** Returns the worse of two readings, or undefined if their verdicts differ. */
function chooseWorse<Result extends Reading>(first: Result, second: Result, failsStrict = false) {
  // A reading with impossible numbers, such as more errors than requests, can't be the right one. But
  // errors that drop alone are too suspicious to pass on that evidence.
  if (!hasVerdict(second)) return failsStrict ? undefined : { reading: first };
  if (!haveSameVerdicts(first, second)) return undefined;
  const [worse, better] = findAttained(second) < findAttained(first) - 1e-9 ? [second, first] : [first, second];
  return { reading: worse, otherReading: toOtherReading(better, failsStrict) };
}

const getLabelKey = ({ result }: TargetResult): string => seriesText(result.labels);

/** For each label set at one target, returns the other reading's failed result that would overturn its pass. */
function matchFailures(reported: readonly TargetResult[], other: readonly TargetResult[]) {
  const failures = other.filter(({ problems }) => problems.length > 0);
  const failuresByKey = new Map(failures.map((item) => [getLabelKey(item), item]));
  // As a counter, a constant series has no events and no result. If it fails as counts, it overturns every pass.
  const reportedKeys = new Set(reported.map(getLabelKey));
  const unreportedFailure = failures.find((item) => !reportedKeys.has(getLabelKey(item)));
  return reported.map((item) =>
    item.problems.length === 0 ? (failuresByKey.get(getLabelKey(item)) ?? unreportedFailure) : undefined,
  );
}

/** For each label set, returns the failure that would overturn its pass at any target. */
function listOtherFailures(reported: Reading, other: Reading): readonly (OtherFailure | undefined)[] {
  const byTarget = reported.byTarget.map((results, target) => matchFailures(results, other.byTarget[target] ?? []));
  return (reported.byTarget[0] ?? []).map((_, index) => {
    const failures = byTarget.flatMap((matches) => matches[index] ?? []);
    const [first] = failures;
    if (first === undefined) return undefined;
    // The message names one label set, so it only lists that set's problems.
    const problems = failures
      .filter((item) => getLabelKey(item) === getLabelKey(first))
      .flatMap((item) => item.problems);
    const problemKinds = [...new Set(problems.map(({ kind }) => kind))];
    return { labels: first.result.labels, attained: first.result.budget.attained, problemKinds };
  });
}

/** Lets the detected reading decide the exit code, and records the passes that the other one would overturn. */
function warnAboutOther<Result extends Reading>(detected: Result, other: Result, failsStrict: boolean): Choice<Result> {
  if (!hasVerdict(other)) return { reading: detected };
  return {
    reading: detected,
    otherReading: toOtherReading(other, failsStrict),
    otherFailures: listOtherFailures(detected, other),
  };
}

/** Keeps the detected reading, and only mentions the other one if it fails. */
function warnIfOtherFails<Result extends Reading>(detected: Result, other: Result): Choice<Result> {
  return listVerdicts(other).includes(false) ? warnAboutOther(detected, other, false) : { reading: detected };
}

/**
 * Decides which reading of a table to report. OpenSLO's `counter: true` isn't enough, because it describes the
 * metrics, and a table is often an export of their increases.
 *
 * @param detected The reading with the detected kind of numbers.
 * @param hasCounters Whether the SLO has `counter: true`.
 * @returns Undefined if the user has to say what the numbers are.
 */
export function chooseReading<Result extends Reading>(
  detected: Result,
  readAs: (numbers: NumberKind) => Result,
  hasCounters: boolean,
): Choice<Result> | undefined {
  const { columns, numbers } = detected;
  if (columns === undefined) return { reading: detected };
  if (numbers !== "counters") {
    if (!hasVerdict(detected)) return { reading: detected };
    const total = columns.reduce((max, item) => (sum(item) > sum(max) ? item : max));
    if (total.isRate !== true && isSawtooth(total)) return chooseWorse(detected, readAs("counters"));
    return mayBeCounters(columns) ? warnAboutOther(detected, readAs("counters"), false) : { reading: detected };
  }
  if (hasClearReset(columns)) return { reading: detected, ...(anyColumnDropsAlone(columns) && { assumesReset: true }) };
  if (hasCounters && hasDrops(columns) && dropsFitRestarts(columns)) {
    const asCounts = readAs("counts");
    const choice = mayBeRisingCounts(columns)
      ? warnAboutOther(detected, asCounts, true)
      : warnIfOtherFails(detected, asCounts);
    return { ...choice, assumesReset: anyColumnDropsAlone(columns) };
  }
  const allTargetsPass = hasVerdict(detected) && !listVerdicts(detected).includes(false);
  // Errors of 300, 300, 0, 1, 2 next to a rising total could be a restart or the end of an outage.
  if (mayBeRisingCounts(columns)) return allTargetsPass ? chooseWorse(detected, readAs("counts"), true) : undefined;
  if (hasDrops(columns) && hasVerdict(detected)) {
    const asCounts = readAs("counts");
    // Healthy counters that restart in their last row can fail as counts, so a pass exits 2 only under --strict.
    // If a target already fails, --strict doesn't change the exit code.
    const failsStrict = allTargetsPass;
    if (!haveSameVerdicts(detected, asCounts)) return warnAboutOther(detected, asCounts, failsStrict);
    return allTargetsPass ? chooseWorse(detected, asCounts) : { reading: detected };
  }
  // Every healthy counter only rises, and real counts almost never do, so the exit code stays a pass.
  return listVerdicts(detected).includes(true) ? warnIfOtherFails(detected, readAs("counts")) : { reading: detected };
}
