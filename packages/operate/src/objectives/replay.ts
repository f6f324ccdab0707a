import type {
  BacktestResult,
  Measured,
  MissingEvents,
  PrometheusRelease,
  ServiceObjective,
  SkippedSeries,
  TimeSeries,
} from "@fieldbook/slo";
import { backtest, canJudge, measure, problemsOf, QueryError } from "@fieldbook/slo";
import { detectImpossibleCounts, mergeIncidentReports } from "@fieldbook/slo/internal";
import { ServiceNames } from "../input/service-names.ts";
import { formatMinute } from "../input/timestamp.ts";
import { completeLabels } from "./complete-labels.ts";
import { partitionIncidents } from "./known-incidents.ts";
import type { ListedIncident } from "./known-incidents.ts";
import type { NumberKind } from "./number-kinds.ts";
import { namedSeries, nameSeries } from "./named-series.ts";
import type { OtherFailure, OtherReading, Reading, TargetResult } from "./table-readings.ts";
import { chooseReading } from "./table-readings.ts";
import { toTimeSlices } from "./time-slices.ts";

/** An SLO's backtest results, one per target. */
export interface Replay {
  readonly name: string;
  readonly service: string | undefined;
  readonly hasIncidents: boolean;
  /** How the history's numbers were interpreted. Undefined if the SLO's own queries matched the series. */
  readonly numbers: NumberKind | undefined;
  /** Whether a drop in only some of a table's columns was taken for a counter reset. */
  readonly assumesReset?: boolean;
  /** Set if a table could hold another kind of numbers. */
  readonly otherReading?: OtherReading;
  /** Set if the other reading would overturn a pass, which makes the verdict unknown. */
  readonly otherFailure?: OtherFailure;
  readonly results: readonly TargetResult[];
  /** Error selectors that match no series. */
  readonly emptySelectors: readonly string[];
  /** The reason the verdict is unknown. */
  readonly unknownReason: MissingEvents | undefined;
}

export interface ReplayOptions {
  readonly incidents: readonly ListedIncident[] | undefined;
  readonly names?: ServiceNames;
  readonly numbers: NumberKind | undefined;
  readonly release: PrometheusRelease;
  readonly skipped?: readonly SkippedSeries[];
  /** Label values that aren't failures, although they look like one. */
  readonly goodValues?: readonly string[];
}

interface Measurement {
  readonly measured: readonly Measured[];
  /** A table's columns, as exported. */
  readonly columns?: readonly TimeSeries[];
  readonly numbers: NumberKind | undefined;
  readonly emptySelectors: readonly string[];
  readonly unknownReason: MissingEvents | undefined;
}

type EvaluatedMeasurement = Measurement & Reading;

const createUnknownResult = (message: string, hint: string): Measurement => ({
  measured: [],
  numbers: undefined,
  emptySelectors: [],
  unknownReason: { says: message, mend: hint, isBlind: false, isExported: true },
});

const ambiguousTable = createUnknownResult(
  "The table could hold counters that were reset, or counts per row, and the result depends on which.",
  "Add --numbers counts, rates, or counters.",
);

/** Tries the SLO's own queries first, then falls back to series named `total` and `errors`. */
function measureObjective(
  objective: ServiceObjective,
  history: readonly TimeSeries[],
  options: ReplayOptions,
): Measurement {
  const hasQueries = objective.indicator !== namedSeries;
  const measurement = hasQueries
    ? queryHistory(objective, history, options)
    : createUnknownResult(
        `${objective.name} doesn't use Prometheus, and the history has no total and errors columns.`,
        "Name the columns total and errors.",
      );
  const namedHistory = measurement.unknownReason === undefined ? undefined : nameSeries(history, options.numbers);
  if (namedHistory === undefined) return measurement;
  if (namedHistory.ambiguous.length > 0) {
    const message = `The columns ${namedHistory.ambiguous.join(" and ")} seem to count the same thing.`;
    return createUnknownResult(message, "Remove or rename all but one of them.");
  }
  const adapted = { ...objective, indicator: toTimeSlices(namedHistory.indicator, objective.slices, true) };
  return measureTable(namedHistory.used, namedHistory.numbers, options, () => {
    const { missing } = canJudge(adapted, namedHistory.series, options.release);
    const common = { numbers: namedHistory.numbers, emptySelectors: [] };
    if (missing !== undefined) return { ...common, measured: [], unknownReason: missing };
    return checkEvaluable({ ...common, ...measureChecked(adapted, namedHistory.series, options.release) });
  });
}

/** Measures a table. If its kind of numbers was guessed, an unknown verdict says so, since that may be the cause. */
function measureTable(
  columns: readonly TimeSeries[],
  numbers: NumberKind,
  options: ReplayOptions,
  run: () => Measurement,
): Measurement {
  const isGuessed = options.numbers === undefined;
  const measurement = { ...measureOrUnknown(run), numbers, columns };
  const { unknownReason } = measurement;
  if (!isGuessed || unknownReason === undefined) return measurement;
  const hint = `${unknownReason.mend} Values were read as ${numbers}. Use --numbers to override this.`.trim();
  return { ...measurement, unknownReason: { ...unknownReason, mend: hint } };
}

/** Measures an SLI, unless its counts contradict each other. */
function measureChecked(
  objective: ServiceObjective,
  series: readonly TimeSeries[],
  release: PrometheusRelease,
): Pick<Measurement, "measured" | "unknownReason"> {
  const measured = measure(objective, series, release);
  // A time slice with negative errors just looks good, so check the events behind the slices.
  const { unsliced } = objective.indicator;
  const counted = unsliced === undefined ? measured : measure({ ...objective, indicator: unsliced }, series, release);
  for (const item of counted) {
    const unknownReason = detectImpossibleCounts(unsliced ?? objective.indicator, item, series, formatMinute);
    if (unknownReason !== undefined) return { measured: [], unknownReason };
  }
  return { measured, unknownReason: undefined };
}

/** There's no verdict without any events. */
function checkEvaluable(measurement: Measurement): Measurement {
  if (measurement.unknownReason !== undefined) return measurement;
  const measured = measurement.measured.filter(
    ({ whole: overall }) => !Number.isNaN(overall.share) && overall.events !== 0,
  );
  if (measured.length > 0) return { ...measurement, measured };
  return createUnknownResult(
    "The history has no events for this SLO.",
    "Use a period in which the service had traffic.",
  );
}

function queryHistory(
  objective: ServiceObjective,
  history: readonly TimeSeries[],
  options: ReplayOptions,
): Measurement {
  const completed = completeLabels(objective, history, options.numbers);
  return completed === undefined
    ? querySeries(objective, history, options)
    : measureTable(history, completed.numbers, options, () => querySeries(objective, completed.series, options));
}

function querySeries(objective: ServiceObjective, series: readonly TimeSeries[], options: ReplayOptions): Measurement {
  const { missing, quiet: emptySelectors } = canJudge(
    objective,
    series,
    options.release,
    options.skipped,
    options.goodValues,
  );
  const common = { numbers: undefined, emptySelectors, unknownReason: missing };
  if (missing !== undefined) return { ...common, measured: [] };
  // A missing error series means no errors, even if the query returns nothing for it.
  const silenceIsGood = objective.indicator.silenceIsGood || emptySelectors.length > 0;
  const indicator = { ...objective.indicator, silenceIsGood };
  return checkEvaluable({ ...common, ...measureChecked({ ...objective, indicator }, series, options.release) });
}

/** Turns a query error into an unknown verdict, so that the other SLOs are still evaluated. */
function measureOrUnknown(run: () => Measurement): Measurement {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof QueryError)) throw error;
    return createUnknownResult(error.message, "");
  }
}

/** An alert's own windows can show that the numbers are impossible, even if their totals didn't. */
function judgeOrUnknown(
  measurement: Measurement,
  judge: (given: Measurement) => Reading["byTarget"],
): EvaluatedMeasurement {
  try {
    return { ...measurement, byTarget: judge(measurement) };
  } catch (error) {
    if (!(error instanceof QueryError)) throw error;
    return { ...measurement, ...createUnknownResult(error.message, ""), numbers: measurement.numbers, byTarget: [] };
  }
}

/** Decides each incident once for all of an SLO's label sets. A missed one is a problem of the first set only. */
function judgeTogether(results: readonly BacktestResult[]): readonly TargetResult[] {
  const incidents = results[0]!.incidents.map((_, index) =>
    mergeIncidentReports(results.map((result) => result.incidents[index]!)),
  );
  return results.map((result, index) => ({
    result: { ...result, incidents },
    problems: problemsOf({ ...result, incidents: index === 0 ? incidents : [] }),
  }));
}

/**
 * Backtests SLOs on a history.
 *
 * @param objectives For each SLO, one copy per target.
 */
export function replay(
  objectives: readonly (readonly ServiceObjective[])[],
  history: readonly TimeSeries[],
  options: ReplayOptions,
): readonly Replay[] {
  const names = options.names ?? new ServiceNames();
  const services = objectives.flatMap(([objective]) => objective?.service ?? []);
  return objectives.flatMap((targets): readonly Replay[] => {
    const [objective] = targets;
    if (objective === undefined) return [];
    const { relevant, unmatched } = partitionIncidents(options.incidents ?? [], objective.service, services, names);
    const judge = ({ measured }: Measurement): readonly (readonly TargetResult[])[] =>
      measured.length === 0
        ? []
        : targets.map((target) =>
            judgeTogether(measured.map((item) => backtest(target, item, options.incidents && relevant, unmatched))),
          );
    const readAs = (numbers: NumberKind | undefined): EvaluatedMeasurement => {
      const measurement = measureOrUnknown(() => measureObjective(objective, history, { ...options, numbers }));
      return judgeOrUnknown(measurement, judge);
    };
    const first = readAs(options.numbers);
    const choice =
      options.numbers === undefined ? chooseReading(first, readAs, objective.hasCounters === true) : { reading: first };
    const { reading, otherFailures, ...notes } = choice ?? {
      reading: { ...ambiguousTable, numbers: first.numbers, byTarget: [] },
    };
    const { measured, numbers, emptySelectors, unknownReason, byTarget } = reading;
    const common = {
      name: objective.name,
      service: objective.service,
      hasIncidents: options.incidents !== undefined,
      numbers,
      emptySelectors,
      unknownReason,
      ...notes,
    };
    if (measured.length === 0) return [{ ...common, results: [] }];
    return measured.map((_, index) => ({
      ...common,
      otherFailure: otherFailures?.[index],
      results: byTarget.map((results) => results[index]!),
    }));
  });
}

/** @throws QueryError if an SLO's data source isn't Prometheus. */
export function assertHasQueries(objectives: readonly ServiceObjective[]): void {
  const nonPrometheus = objectives.find(({ indicator }) => indicator === namedSeries);
  if (nonPrometheus === undefined) return;
  throw new QueryError(`${nonPrometheus.name} doesn't use Prometheus, so no rules can be generated for it.`);
}
