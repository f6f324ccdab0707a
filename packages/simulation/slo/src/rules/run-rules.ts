import { groupBy } from "@fieldbook/kernel";
import { evaluate } from "../promql/evaluate.ts";
import type { Expression, Selector } from "../promql/expression.ts";
import { QueryError } from "../promql/expression.ts";
import { isContradictory, matcherOf } from "../promql/matchers.ts";
import { parseQuery } from "../promql/parse-query.ts";
import { getMetricName, collectSelectors } from "../promql/selectors.ts";
import type { Column, Grid, Labels, TimeSeries } from "../promql/time-series.ts";
import { absent, mergeColumns, withoutName } from "../promql/time-series.ts";
import type { Lookback, SkippedSeries } from "../objectives/history-limits.ts";
import { formatSpan, getGridLength, noLookback, computeLookback } from "../objectives/history-limits.ts";
import type { PrometheusRelease } from "../objectives/increase.ts";
import { toColumns, buildGrid } from "../objectives/measure.ts";
import type { MissingEvents } from "../objectives/missing-events.ts";
import { findEvents, isOutcomeLabel, formatSelector, createUnknownVerdict } from "../objectives/missing-events.ts";
import { findBlocker } from "../objectives/find-blocker.ts";
import { collectNegatedSelectors } from "../objectives/unmet-selectors.ts";
import type { Caveats } from "./caveats.ts";
import { collectCaveats, mergeCaveats, noCaveats, findUnmatchedSelectors } from "./caveats.ts";
import { findFiringSpans } from "./firing.ts";
import type { AlertingRule, Rule, RuleGroup } from "./rule.ts";
import { findValueLabel, printsValue, waitForSteadyValue } from "./value-labels.ts";

/** A period in Unix ms. Both ends are inclusive. */
export interface Firing {
  readonly from: number;
  readonly to: number;
}

/** An alert for one label set, such as one instance. */
export interface AlertInstance {
  readonly labels: Labels;
  readonly fired: readonly Firing[];
}

/** The result of running an alerting rule on a history. */
export interface AlertRun {
  readonly alert: AlertingRule;
  readonly group: string;
  readonly interval: number;
  /** The label sets that fired. */
  readonly instances: readonly AlertInstance[];
  /** Error selectors that match no series. */
  readonly quiet: readonly string[];
  /** The reason the result is unknown. */
  readonly unknown: MissingEvents | undefined;
  /** Ways in which the result may differ from what Prometheus did. */
  readonly warnings: readonly string[];
  /** Whether the result depends on the export's step, so that it proves neither a detection nor a miss. */
  readonly isApproximate: boolean;
  /** The first time at which the history has all the data that the alert reads. */
  readonly reliableFrom: number;
}

/** A rule and its position in the evaluation order, which determines which rule outputs it sees. */
interface OrderedRule {
  readonly rule: Rule;
  readonly position: number;
  readonly group: RuleGroup;
}

interface RuleResult {
  readonly columns: readonly Column[];
  readonly grid: Grid;
  readonly emptySelectors: readonly string[];
  readonly unknown: MissingEvents | undefined;
  readonly caveats: Caveats;
}

/** The output of one recording rule. */
interface RecordedMetric {
  readonly series: readonly TimeSeries[];
  /** Whether some of its series can be missing because the failures they count never happened. */
  readonly mayBeEmpty: boolean;
  readonly unknown: MissingEvents | undefined;
  readonly caveats: Caveats;
}

/** The data that one rule can see. */
interface RuleInputs {
  readonly series: readonly TimeSeries[];
  /** The caveats of each recomputed metric, keyed by name. */
  readonly records: ReadonlyMap<string, Caveats>;
  readonly mayBeEmpty: ReadonlySet<string>;
  readonly unknown: MissingEvents | undefined;
}

const withLabels = (labels: Labels, ruleLabels: Labels): Labels =>
  Object.fromEntries(Object.entries({ ...withoutName(labels), ...ruleLabels }).filter(([, value]) => value !== ""));

/** Converts a recording rule's result to a series, with a staleness marker wherever it disappears. */
function toSeries({ labels, values }: Column, name: string, ruleLabels: Labels, { start, step }: Grid): TimeSeries {
  const indexes = [...values.keys()].filter(
    (index) => values[index] !== absent || (index > 0 && values[index - 1] !== absent),
  );
  return {
    labels: { __name__: name, ...withLabels(labels, ruleLabels) },
    times: Float64Array.from(indexes, (index) => start + index * step),
    values: Float64Array.from(indexes, (index) => values[index]!),
    hasMarks: true,
  };
}

/** Removes the results at steps where an `offset` or `@` has no data yet. */
const trimToHistory = ({ labels, values }: Column, { offset }: Lookback, { step }: Grid): Column => ({
  labels,
  values: offset <= 0 ? values : values.map((value, index) => (index * step >= offset ? value : absent)),
});

const hasValues = (columns: readonly Column[]): boolean =>
  columns.some(({ values }) => values.some((value) => value !== absent));

/** Whether a selector can match a rule's output. Generators record every SLO under one name, with different labels. */
const canSelect = (selector: Selector, { name, labels }: Rule): boolean =>
  getMetricName(selector) === name &&
  matcherOf(selector.matchers.filter(({ label }) => Object.hasOwn(labels, label)))(labels);

const isOutputOf = ({ name, labels }: Rule, series: TimeSeries): boolean =>
  series.labels["__name__"] === name &&
  Object.entries(labels).every(([label, value]) => (series.labels[label] ?? value) === value);

const moveValueHint = "Move the value to an annotation.";

/** Finds the label sets that an alert certainly fires for. */
function findInstances(columns: readonly Column[], rule: AlertingRule, { start, step }: Grid) {
  const label = findValueLabel(rule);
  const spans = columns.map((column) =>
    findFiringSpans(column, rule, step).map((span) =>
      label !== undefined && printsValue(rule) ? waitForSteadyValue(column, span, rule, step) : span,
    ),
  );
  const instances = columns.flatMap(({ labels }, index): readonly AlertInstance[] => {
    const fired = spans[index]!.flatMap((span) =>
      span === undefined ? [] : { from: start + span.from * step, to: start + span.to * step },
    );
    return fired.length === 0 ? [] : [{ labels: withLabels(labels, rule.labels), fired }];
  });
  const valueWarning =
    label && `Its label "${label}" depends on the value, and "for" starts over whenever the label changes.`;
  return { instances, valueWarning, mayStayPending: spans.flat().includes(undefined) };
}

class RuleRun {
  readonly #history: readonly TimeSeries[];
  readonly #skipped: readonly SkippedSeries[];
  readonly #goodValues: readonly string[];
  readonly #release: PrometheusRelease;
  readonly #records: ReadonlyMap<string, readonly OrderedRule[]>;
  readonly #fullGrid: Grid;
  readonly #recorded = new Map<OrderedRule, RecordedMetric>();

  constructor(
    rules: readonly OrderedRule[],
    history: readonly TimeSeries[],
    release: PrometheusRelease,
    skipped: readonly SkippedSeries[],
    goodValues: readonly string[],
  ) {
    this.#history = history;
    this.#skipped = skipped;
    this.#goodValues = goodValues;
    this.#release = release;
    this.#records = groupBy(
      rules.filter(({ rule }) => rule.kind === "record"),
      ({ rule }) => rule.name,
    );
    this.#fullGrid = buildGrid(history);
  }

  alert({ rule, position, group }: OrderedRule & { readonly rule: AlertingRule }): AlertRun {
    const { columns, grid, emptySelectors, unknown, caveats } = this.#evaluate(rule, position, group);
    // An alert's identity doesn't include the metric name, so it keeps firing when one metric takes over from another.
    const unnamed = columns.map(({ labels, values }) => ({ labels: withoutName(labels), values }));
    const { instances, valueWarning, mayStayPending } = findInstances(mergeColumns(unnamed), rule, grid);
    const length = getGridLength(this.#fullGrid);
    const requiredHistory = caveats.lookback.total + rule.wait;
    const tooShort = `It needs ${formatSpan(requiredHistory)} of data for its windows and "for", but the history only covers ${formatSpan(length)}.`;
    const isShort = unknown === undefined && requiredHistory > length;
    const pending = mayStayPending ? createUnknownVerdict(valueWarning!, moveValueHint) : undefined;
    const warnings = [
      ...caveats.warnings,
      ...(isShort && instances.length > 0 ? [tooShort] : []),
      ...(valueWarning === undefined || mayStayPending ? [] : [`${valueWarning} ${moveValueHint}`]),
    ];
    return {
      alert: rule,
      group: group.name,
      interval: group.interval,
      instances,
      quiet: emptySelectors,
      unknown:
        isShort && instances.length === 0
          ? createUnknownVerdict(tooShort, "Export a longer period.")
          : (unknown ?? pending),
      warnings: [...new Set(warnings)],
      isApproximate: caveats.isApproximate,
      reliableFrom: grid.start + requiredHistory,
    };
  }

  #evaluate(rule: Rule, position: number, group: RuleGroup): RuleResult {
    const count = Math.floor(getGridLength(this.#fullGrid) / group.interval) + 1;
    const grid = { start: this.#fullGrid.start, step: group.interval, count };
    const createUnknownResult = (reason: MissingEvents): RuleResult => ({
      columns: [],
      grid,
      emptySelectors: [],
      unknown: reason,
      caveats: noCaveats,
    });
    try {
      const expression = parseQuery(rule.query);
      const { series, mayBeEmpty, records, unknown: unknownRecord } = this.#collectInputs(expression, position);
      const match = findEvents(expression, series, "failures", mayBeEmpty, this.#goodValues, isContradictory);
      const lookback = computeLookback(
        expression,
        grid.start,
        (selector) => records.get(getMetricName(selector) ?? "")?.lookback ?? noLookback,
      );
      const missing = findBlocker(expression, {
        series,
        grid: this.#fullGrid,
        release: this.#release,
        skipped: this.#skipped,
        missing: unknownRecord ?? match.missing,
        lookback,
        interval: group.interval,
      });
      if (missing !== undefined) return createUnknownResult(missing);
      const value = evaluate(expression, { series, grid, release: this.#release });
      const columns = toColumns(value, count).map((column) => trimToHistory(column, lookback, grid));
      const unmatched = findUnmatchedSelectors(expression, series, mayBeEmpty);
      const cause = collectNegatedSelectors(expression).find(
        (selector) =>
          unmatched.includes(selector) &&
          !isContradictory(selector) &&
          !selector.matchers.some(({ label }) => isOutcomeLabel(label)),
      );
      if (cause !== undefined && rule.kind === "alert" && hasValues(columns)) {
        const message = `It may only be firing because no series matches ${formatSelector(cause)}.`;
        return createUnknownResult(createUnknownVerdict(message, "Export that series too."));
      }
      const caveats = collectCaveats({ expression, series, grid, lookback, unmatched }, [...records.values()]);
      return { columns, grid, emptySelectors: match.quiet, unknown: undefined, caveats };
    } catch (error) {
      if (error instanceof QueryError) return createUnknownResult(createUnknownVerdict(error.message));
      throw error;
    }
  }

  /** Returns the history plus the recorded series that a query uses, recomputed if their inputs are in the history. */
  #collectInputs(expression: Expression, position: number): RuleInputs {
    const selectors = collectSelectors(expression);
    const recorded = [...new Set(selectors.flatMap((selector) => getMetricName(selector) ?? []))]
      .flatMap((name) => this.#records.get(name) ?? [])
      .filter(({ rule }) => selectors.some((selector) => canSelect(selector, rule)))
      .map((entry) => ({ ...entry, ...this.#record(entry) }));
    const failed = recorded.filter(({ unknown }) => unknown !== undefined);
    // A rule that can't be recomputed falls back to its exported series, and so does any rule that shares them.
    const fallback = new Set(this.#history.filter((item) => failed.some(({ rule }) => isOutputOf(rule, item))));
    const hasFallback = ({ rule }: OrderedRule): boolean => [...fallback].some((item) => isOutputOf(rule, item));
    const computed = recorded.filter((entry) => entry.unknown === undefined && !hasFallback(entry));
    const byName = [...groupBy(computed, ({ rule }) => rule.name)];
    return {
      records: new Map(byName.map(([name, entries]) => [name, mergeCaveats(entries.map(({ caveats }) => caveats))])),
      mayBeEmpty: new Set(computed.filter(({ mayBeEmpty }) => mayBeEmpty).map(({ rule }) => rule.name)),
      series: [
        ...this.#history.filter((item) => !computed.some(({ rule }) => isOutputOf(rule, item))),
        ...computed.flatMap((entry) =>
          entry.position > position ? entry.series.map((item) => ({ ...item, isLate: true })) : entry.series,
        ),
      ],
      unknown: failed.find((entry) => !hasFallback(entry))?.unknown,
    };
  }

  #record(entry: OrderedRule): RecordedMetric {
    const cached = this.#recorded.get(entry);
    if (cached !== undefined) return cached;
    const { rule, position, group } = entry;
    // A rule that depends on itself finds this placeholder.
    const cycle = createUnknownVerdict(`The recording rules for ${rule.name} form a cycle.`);
    this.#recorded.set(entry, { series: [], mayBeEmpty: false, unknown: cycle, caveats: noCaveats });
    const { columns, grid, emptySelectors, unknown, caveats } = this.#evaluate(rule, position, group);
    const series = columns.map((item) => toSeries(item, rule.name, rule.labels, grid));
    const result = { series, mayBeEmpty: columns.length === 0 || emptySelectors.length > 0, unknown, caveats };
    this.#recorded.set(entry, result);
    return result;
  }
}

/**
 * Runs alerting rules on a history as Prometheus would, including recording rules, group intervals, and `for`.
 *
 * @param skipped Series that were left out of the history. Any alert that needs one is unknown.
 * @param goodValues Label values that aren't failures, although they look like one.
 * @throws QueryError if the history is too short or too long.
 * @example
 * const [{ instances, unknown }] = runRules([{ name: "shop", interval: 60_000, rules }], series, "3.0");
 */
export function runRules(
  groups: readonly RuleGroup[],
  history: readonly TimeSeries[],
  release: PrometheusRelease,
  skipped: readonly SkippedSeries[] = [],
  goodValues: readonly string[] = [],
): readonly AlertRun[] {
  const rules = groups
    .flatMap((group) => group.rules.map((rule) => ({ rule, group })))
    .map((entry, position): OrderedRule => ({ ...entry, position }));
  const run = new RuleRun(rules, history, release, skipped, goodValues);
  return rules.flatMap(({ rule, ...rest }) => (rule.kind === "alert" ? [run.alert({ rule, ...rest })] : []));
}
