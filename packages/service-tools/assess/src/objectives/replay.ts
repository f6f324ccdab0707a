import { UserError } from "@fieldbook/kernel";
import type {
  BacktestProblem,
  BacktestResult,
  Measured,
  MissingEvents,
  PrometheusRelease,
  ServiceObjective,
  SkippedSeries,
  TimeSeries,
} from "@fieldbook/slo";
import {
  backtest,
  canJudge,
  detectImpossibleCounts,
  measure,
  mergeIncidentReports,
  problemsOf,
  QueryError,
} from "@fieldbook/slo";
import { ServiceNames } from "../input/service-names.ts";
import { formatMinute } from "../input/timestamp.ts";
import { completeLabels } from "./complete-labels.ts";
import { convertCountedColumns } from "./counted-series.ts";
import { partitionIncidents } from "./known-incidents.ts";
import type { ListedIncident } from "./known-incidents.ts";
import type { NumberKind } from "./number-kinds.ts";
import { namedSeries, nameSeries } from "./named-series.ts";
import { toTimeSlices } from "./time-slices.ts";

/** The backtest result for one target. */
interface TargetResult {
  readonly result: BacktestResult;
  readonly problems: readonly BacktestProblem[];
}

/** An SLO's backtest results, one per target. */
export interface Replay {
  readonly name: string;
  readonly service: string | undefined;
  readonly hasIncidents: boolean;
  /** The series that stood in for the SLO's metrics, such as `total` and `errors`. Undefined if its own queries matched. */
  readonly columns?: readonly TimeSeries[];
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
  readonly columns?: Replay["columns"];
  readonly emptySelectors: readonly string[];
  readonly unknownReason: MissingEvents | undefined;
}

/** For each target, the results of each label set. */
type Results = readonly (readonly TargetResult[])[];

const createUnknownResult = (message: string, hint: string): Measurement => ({
  measured: [],
  emptySelectors: [],
  unknownReason: { message, hint, isBlind: false, isExported: true },
});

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
  return measureTable(namedHistory.used, () => {
    const { missing } = canJudge(adapted, namedHistory.series, options.release);
    const common = { emptySelectors: [] };
    if (missing !== undefined) return { ...common, measured: [], unknownReason: missing };
    return checkEvaluable({ ...common, ...measureChecked(adapted, namedHistory.series, options.release) });
  });
}

const measureTable = (columns: readonly TimeSeries[], run: () => Measurement): Measurement => ({
  ...measureOrUnknown(run),
  columns,
});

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
    ? querySeries(objective, convertCountedColumns([objective.indicator.badShare], history, options.numbers), options)
    : measureTable(history, () => querySeries(objective, completed, options));
}

function querySeries(objective: ServiceObjective, series: readonly TimeSeries[], options: ReplayOptions): Measurement {
  const { missing, quiet: emptySelectors } = canJudge(
    objective,
    series,
    options.release,
    options.skipped,
    options.goodValues,
  );
  const common = { emptySelectors, unknownReason: missing };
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
  judge: (given: Measurement) => Results,
): Measurement & { readonly byTarget: Results } {
  try {
    return { ...measurement, byTarget: judge(measurement) };
  } catch (error) {
    if (!(error instanceof QueryError)) throw error;
    return { ...measurement, ...createUnknownResult(error.message, ""), byTarget: [] };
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

/** Columns such as `total` and `errors` don't say what they count, so they can only stand in for one SLI. */
function assertOneIndicator(objectives: readonly ServiceObjective[]): void {
  // The queries of an SLO that doesn't use Prometheus aren't read, so they can't be compared.
  const indicators = objectives.map((item) => (item.indicator === namedSeries ? item : item.indicator.badShare));
  if (new Set(indicators).size < 2) return;
  const choices = objectives.map(({ name }) => `  --slo ${JSON.stringify(name)}`);
  throw new UserError(
    [`The history doesn't say which of ${objectives.length} SLOs its columns belong to. Choose one:`, ...choices].join(
      "\n",
    ),
  );
}

/**
 * Backtests SLOs on a history.
 *
 * @param objectives For each SLO, one copy per target.
 * @throws UserError if a table needs `numbers`, or could belong to several of the SLOs.
 */
export function replay(
  objectives: readonly (readonly ServiceObjective[])[],
  history: readonly TimeSeries[],
  options: ReplayOptions,
): readonly Replay[] {
  const names = options.names ?? new ServiceNames();
  const services = objectives.flatMap(([objective]) => objective?.service ?? []);
  const onColumns: ServiceObjective[] = [];
  const replays = objectives.flatMap((targets): readonly Replay[] => {
    const [objective] = targets;
    if (objective === undefined) return [];
    const { relevant, unmatched } = partitionIncidents(options.incidents ?? [], objective.service, services, names);
    const judge = ({ measured }: Measurement): Results =>
      measured.length === 0
        ? []
        : targets.map((target) =>
            judgeTogether(measured.map((item) => backtest(target, item, options.incidents && relevant, unmatched))),
          );
    const measurement = measureOrUnknown(() => measureObjective(objective, history, options));
    const { measured, columns, emptySelectors, unknownReason, byTarget } = judgeOrUnknown(measurement, judge);
    if (columns !== undefined) onColumns.push(objective);
    const common = {
      name: objective.name,
      service: objective.service,
      hasIncidents: options.incidents !== undefined,
      columns,
      emptySelectors,
      unknownReason,
    };
    if (measured.length === 0) return [{ ...common, results: [] }];
    return measured.map((_, index) => ({
      ...common,
      results: byTarget.map((results) => results[index]!),
    }));
  });
  assertOneIndicator(onColumns);
  return replays;
}

/** @throws QueryError if an SLO's data source isn't Prometheus. */
export function assertHasQueries(objectives: readonly ServiceObjective[]): void {
  const nonPrometheus = objectives.find(({ indicator }) => indicator === namedSeries);
  if (nonPrometheus === undefined) return;
  throw new QueryError(`${nonPrometheus.name} doesn't use Prometheus, so no rules can be generated for it.`);
}
