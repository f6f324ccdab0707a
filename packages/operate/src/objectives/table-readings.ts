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

/** A failure that only appears when a table is read as counts. It turns a pass into unknown. */
export interface CountsOnlyFailure {
  readonly labels: Labels;
  /** The fraction of good events as counts, from 0 to 1. */
  readonly attained: number;
  readonly problemKinds: readonly BacktestProblem["kind"][];
}

interface Choice<Result> {
  readonly reading: Result;
  readonly assumesReset?: boolean;
  readonly otherReading?: OtherReading;
  /** One entry for each of the reading's label sets. */
  readonly countsOnlyFailures?: readonly (CountsOnlyFailure | undefined)[];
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

/** For each label set at one target, returns the failed result as counts that would overturn its pass as counters. */
function matchCountsOnlyFailures(asCounters: readonly TargetResult[], asCounts: readonly TargetResult[]) {
  const failures = asCounts.filter(({ problems }) => problems.length > 0);
  const failuresByKey = new Map(failures.map((item) => [getLabelKey(item), item]));
  // A constant series has no events as a counter, so it has no result to overturn. Its failure applies to the others.
  const counterKeys = new Set(asCounters.map(getLabelKey));
  const unmatched = failures.find((item) => !counterKeys.has(getLabelKey(item)));
  return asCounters.map((item) =>
    item.problems.length === 0 ? (failuresByKey.get(getLabelKey(item)) ?? unmatched) : undefined,
  );
}

function listCountsOnlyFailures(asCounters: Reading, asCounts: Reading): readonly (CountsOnlyFailure | undefined)[] {
  const byTarget = asCounters.byTarget.map((results, target) =>
    matchCountsOnlyFailures(results, asCounts.byTarget[target] ?? []),
  );
  const [labelSets = []] = byTarget;
  return labelSets.map((_, index) => {
    const failures = byTarget.flatMap((matches) => matches[index] ?? []);
    const [first] = failures;
    if (first === undefined) return undefined;
    const problems = failures
      .filter((item) => getLabelKey(item) === getLabelKey(first))
      .flatMap((item) => item.problems);
    const problemKinds = [...new Set(problems.map(({ kind }) => kind))];
    return { labels: first.result.labels, attained: first.result.budget.attained, problemKinds };
  });
}

/** Reports the table as counters, so that they decide the exit code, and records the passes that counts would overturn. */
function keepCounters<Result extends Reading>(
  asCounters: Result,
  asCounts: Result,
  failsStrict = false,
): Choice<Result> {
  const needsWarning = failsStrict ? hasVerdict(asCounts) : listVerdicts(asCounts).includes(false);
  if (!needsWarning) return { reading: asCounters };
  return {
    reading: asCounters,
    otherReading: toOtherReading(asCounts, failsStrict),
    countsOnlyFailures: listCountsOnlyFailures(asCounters, asCounts),
  };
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
    const total = columns.reduce((max, item) => (sum(item) > sum(max) ? item : max));
    const mayBeCounters = hasVerdict(detected) && total.isRate !== true && isSawtooth(total);
    return mayBeCounters ? chooseWorse(detected, readAs("counters")) : { reading: detected };
  }
  if (hasClearReset(columns)) return { reading: detected, ...(anyColumnDropsAlone(columns) && { assumesReset: true }) };
  if (hasCounters && hasDrops(columns) && dropsFitRestarts(columns)) {
    const choice = keepCounters(detected, readAs("counts"), mayBeRisingCounts(columns));
    return { ...choice, assumesReset: anyColumnDropsAlone(columns) };
  }
  const allTargetsPass = hasVerdict(detected) && !listVerdicts(detected).includes(false);
  // Errors of 300, 300, 0, 1, 2 next to a rising total could be a restart or the end of an outage.
  if (mayBeRisingCounts(columns)) return allTargetsPass ? chooseWorse(detected, readAs("counts"), true) : undefined;
  if (hasDrops(columns) && hasVerdict(detected)) {
    const asCounts = readAs("counts");
    // The verdicts also differ for healthy counters that restart in their last row, so only --strict exits 2.
    if (!haveSameVerdicts(detected, asCounts)) return keepCounters(detected, asCounts, true);
    return allTargetsPass ? chooseWorse(detected, asCounts) : { reading: detected };
  }
  // Every healthy counter only rises, and real counts almost never do, so the exit code stays a pass.
  return listVerdicts(detected).includes(true) ? keepCounters(detected, readAs("counts")) : { reading: detected };
}
