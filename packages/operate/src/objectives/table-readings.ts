/**
 * Handles a table that could hold either counters or counts per row, by evaluating the SLO both ways. Each way is a
 * reading. Errors of 300, 300, 0, 1, 2 are 603 errors as counts. As a counter that was reset, they're only 2.
 */
import type { BacktestProblem, BacktestResult } from "@fieldbook/slo";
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

/** An SLO's results for one interpretation of a history. */
export interface Reading {
  readonly numbers: NumberKind | undefined;
  /** A table's columns, as exported. */
  readonly columns?: readonly RawSeries[];
  /** For each target, the results of each label set. Empty if the verdict is unknown. */
  readonly byTarget: readonly (readonly {
    readonly result: BacktestResult;
    readonly problems: readonly BacktestProblem[];
  }[])[];
}

/** The other possible reading of a table. */
export interface OtherReading {
  readonly numbers: NumberKind;
  /** The fraction of good events, from 0 to 1. */
  readonly attained: number;
  /** Whether `--strict` requires `--numbers`. */
  readonly failsStrict: boolean;
  /** The problems that counts have at a target that passes as counters. With any, the result is unknown. */
  readonly hiddenProblems?: readonly BacktestProblem["kind"][];
}

interface Choice<Result> {
  readonly reading: Result;
  readonly assumesReset?: boolean;
  readonly otherReading?: OtherReading;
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

/** Reports the table as counters, so that they decide the exit code, and records any way that counts would differ. */
function keepCounters<Result extends Reading>(
  asCounters: Result,
  asCounts: Result,
  failsStrict = false,
): Choice<Result> {
  const needsWarning = failsStrict ? hasVerdict(asCounts) : listVerdicts(asCounts).includes(false);
  if (!needsWarning) return { reading: asCounters };
  const passesAsCounters = listVerdicts(asCounters);
  const problems = asCounts.byTarget.flat().flatMap((item, index) => (passesAsCounters[index] ? item.problems : []));
  const hiddenProblems = [...new Set(problems.map(({ kind }) => kind))];
  return { reading: asCounters, otherReading: { ...toOtherReading(asCounts, failsStrict), hiddenProblems } };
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
    // Healthy counters that restart in their last row look like this too, so only --strict changes the exit code.
    if (!haveSameVerdicts(detected, asCounts)) return keepCounters(detected, asCounts, true);
    return allTargetsPass ? chooseWorse(detected, asCounts) : { reading: detected };
  }
  // Every healthy counter only rises, and real counts almost never do, so the exit code stays a pass.
  return listVerdicts(detected).includes(true) ? keepCounters(detected, readAs("counts")) : { reading: detected };
}
