import type { Expression, Matcher, Selector } from "../promql/expression.ts";
import { isContradictory, matcherOf } from "../promql/matchers.ts";
import { getMetricName, collectSelectors } from "../promql/selectors.ts";
import type { TimeSeries } from "../promql/time-series.ts";
import { seriesText } from "../promql/time-series.ts";
import type { Role, UnmetSelector } from "./unmet-selectors.ts";
import { collectAbsenceSelectors, findUnmet } from "./unmet-selectors.ts";

/** The reason a query can't be evaluated on a history. */
export interface MissingEvents {
  /** The mismatch between the query and the history. */
  readonly message: string;
  readonly hint: string;
  /**
   * Whether the series exist with a different label spelling, so that alerts on the query miss them in production too.
   */
  readonly isBlind: boolean;
  /** Whether any of the query's metrics is in the history. If not, the history is unrelated to the query. */
  readonly isExported: boolean;
}

/** Creates the reason for an unknown verdict on a query whose metrics are in the history. */
export const createUnknownVerdict = (message: string, hint = ""): MissingEvents => ({
  message,
  hint,
  isBlind: false,
  isExported: true,
});

type Reason = Omit<MissingEvents, "isExported">;

/** The result of matching a query's selectors against a history. */
export interface FoundEvents {
  readonly missing: MissingEvents | undefined;
  /** Error selectors that match nothing because those errors never happened. */
  readonly quiet: readonly string[];
}

const isPositive = ({ operator }: Matcher): boolean => operator === "=" || operator === "=~";

/** "1" and "1.0" are the same bucket bound, but different label values. */
const isSameNumber = (a: string, b: string): boolean => a !== b && a.trim() !== "" && Number(a) === Number(b);

/** Matches label values that usually mean a failed request. */
const looksFailed = /^5(?:\d\d|xx)$|err|fail|fault|exception|timeout|exceeded|unavailable|internal|abort|^false$/i;

/** Checks a label value, unless it negates the word in it, as NOERROR does. */
const suggestsFailure = (value: string): boolean =>
  looksFailed.test(value) && !/^not?[-_ ]?(?:err|fail|fault|exception|timeout)/i.test(value);

const isResultLabel = (label = ""): boolean => /code|status|outcome|result|success|error/i.test(label);

/** Whether a label says what happened rather than where, so that a value may simply never have occurred. */
export const isOutcomeLabel = (label: string): boolean =>
  isResultLabel(label) || /reason|phase|state|condition|exception|level|severity|fail/i.test(label);

/** Formats a selector as PromQL. */
export function formatSelector(selector: Selector): string {
  const metric = getMetricName(selector);
  const conditions = selector.matchers.filter(({ label }) => label !== "__name__" || metric === undefined);
  const texts = conditions.map(({ label, operator, value }) => `${label}${operator}${JSON.stringify(value)}`);
  return texts.length === 0 ? (metric ?? "{}") : `${metric ?? ""}{${texts.join(",")}}`;
}

const formatSample = (texts: readonly string[]): string => {
  const unique = [...new Set(texts)];
  if (unique.length === 0) return "nothing";
  return `${unique.slice(0, 4).join(", ")}${unique.length > 4 ? ` and ${unique.length - 4} more` : ""}`;
};

function explainMissingMetric({ selector, role }: UnmetSelector, series: readonly TimeSeries[]): Reason {
  const metric = getMetricName(selector) ?? formatSelector(selector);
  const zeroHint = ` If it has never been incremented, add a line such as "${metric} 0 1796083200", with a timestamp inside the history.`;
  return {
    message: `The query needs ${formatSelector(selector)}; the history has ${formatSample(series.map(({ labels }) => seriesText(labels)))}.`,
    hint: `Export this metric too.${role === "needed" ? "" : zeroHint}`,
    isBlind: false,
  };
}

const describeMissingLabel = (label: string, metric: string): Reason => ({
  message: `The history has no label "${label}" for ${metric}, which the query uses to identify bad events.`,
  hint: `Export the metric without sum(), or with sum by (${label}).`,
  isBlind: false,
});

function describeAlternateSpelling(selector: Selector, { label, value }: Matcher, equivalent: string): Reason {
  const [short, long] = value.length < equivalent.length ? [value, equivalent] : [equivalent, value];
  const pattern = long === `${short}.0` ? `${short}(\\\\.0)?` : `${short}|${long}`;
  return {
    message: `The query needs ${formatSelector(selector)}, which no series matches; the history has ${label}="${equivalent}". Alerts on it see none of these events.`,
    hint: `Use ${label}=~"${pattern}". Prometheus 3 writes whole numbers with ".0", and older releases don't.`,
    isBlind: true,
  };
}

/**
 * Whether the history covers the job, host, or service that a selector targets. If it does, an empty result means the
 * failure never happened. If it doesn't, the export may have left it out.
 */
function isInScope(selector: Selector, series: readonly TimeSeries[], selectors: readonly Selector[]): boolean {
  const significant = findDistinguishingMatchers(selector, selectors);
  const scope = selector.matchers.filter((matcher) => !significant.includes(matcher) && !isOutcomeLabel(matcher.label));
  const hasSeries = (matchers: readonly Matcher[]): boolean => {
    const matches = matcherOf(matchers);
    return series.some(({ labels }) => matches(labels));
  };
  // An error counter may not exist yet for a service whose request counter does.
  const hasSameScope = ({ matchers }: Selector): boolean =>
    scope.every((matcher) => matcher.label === "__name__" || matchers.some((other) => isEqual(matcher, other)));
  return hasSeries(scope) || selectors.some((other) => hasSameScope(other) && hasSeries(other.matchers));
}

/** Explains why a selector matches nothing. Returns undefined if the errors simply never happened. */
function explain(
  unmet: UnmetSelector,
  series: readonly TimeSeries[],
  selectors: readonly Selector[],
  goodValues: readonly string[],
): Reason | undefined {
  const { selector, role } = unmet;
  if (isContradictory(selector))
    return { message: `No series can match ${formatSelector(selector)}.`, hint: "Fix the query.", isBlind: false };
  const metric = getMetricName(selector);
  const metricSeries = series.filter(({ labels }) => labels["__name__"] === metric);
  if (metric === undefined || metricSeries.length === 0) return explainMissingMetric(unmet, series);
  const culprit = selector.matchers.find(
    (matcher) => isPositive(matcher) && !metricSeries.some(({ labels }) => matcherOf([matcher])(labels)),
  );
  const values = culprit === undefined ? [] : metricSeries.map(({ labels }) => labels[culprit.label]);
  if (culprit !== undefined && values.every((value) => value === undefined))
    return describeMissingLabel(culprit.label, metric);
  const equivalent = values.find((value) => culprit?.operator === "=" && isSameNumber(value ?? "", culprit.value));
  if (culprit !== undefined && equivalent !== undefined)
    return describeAlternateSpelling(selector, culprit, equivalent);
  const isSelectedElsewhere = ({ matchers }: Selector): boolean =>
    matchers.some((matcher) => matcher.label === culprit?.label && isPositive(matcher));
  const others = selectors.filter((other) => other !== selector && getMetricName(other) === metric);
  const suspect = isResultLabel(culprit?.label)
    ? values.find((value = "") => suggestsFailure(value) && !goodValues.includes(value))
    : undefined;
  const isTypo = others.some(isSelectedElsewhere) || suspect !== undefined;
  if (role === "failures" && !(culprit !== undefined && isTypo) && isInScope(selector, series, selectors))
    return undefined;
  const available = metricSeries.map(({ labels }) =>
    seriesText(culprit === undefined ? labels : { __name__: metric, [culprit.label]: labels[culprit.label] ?? "" }),
  );
  return {
    message: `The query needs ${formatSelector(selector)}, which no series matches; the history has ${formatSample(available)}.`,
    hint: `Fix the query, or export these series too.${suspect === undefined || role !== "failures" ? "" : ` If "${suspect}" isn't a failure, add --not-failure "${suspect}".`}`,
    isBlind: false,
  };
}

const isEqual = (a: Matcher, b: Matcher): boolean =>
  a.label === b.label && a.operator === b.operator && a.value === b.value;

/** Returns the matchers that distinguish a selector from the query's other selectors for the same metric. */
export const findDistinguishingMatchers = (selector: Selector, selectors: readonly Selector[]): readonly Matcher[] => {
  const others = selectors.filter((other) => other !== selector && getMetricName(other) === getMetricName(selector));
  if (others.length === 0) return [];
  const isShared = (matcher: Matcher): boolean =>
    others.every(({ matchers }) => matchers.some((other) => isEqual(matcher, other)));
  return selector.matchers.filter((matcher) => matcher.value !== "" && !isShared(matcher));
};

/**
 * Detects an export that aggregated away the label that identifies errors, so that all events look good or all look
 * bad.
 */
function explainDroppedLabel(selectors: readonly Selector[], series: readonly TimeSeries[]): Reason | undefined {
  for (const selector of selectors) {
    const metric = getMetricName(selector);
    const metricSeries = series.filter(({ labels }) => labels["__name__"] === metric);
    if (metric === undefined || metricSeries.length === 0) continue;
    const outcomes = selector.matchers.filter(({ label, value }) => isResultLabel(label) && value !== "");
    const lost = [...findDistinguishingMatchers(selector, selectors), ...outcomes].find(
      (matcher) =>
        // A label that only excludes something, such as a filesystem type, may legitimately be missing.
        (isPositive(matcher) || isResultLabel(matcher.label)) &&
        metricSeries.every(({ labels }) => !(matcher.label in labels)),
    );
    if (lost !== undefined) return describeMissingLabel(lost.label, metric);
  }
  return undefined;
}

/**
 * Finds required series that are missing from a history. Errors that never happened have no series, and that's fine.
 *
 * @param role "failures" if the query computes an error rate.
 * @param recorded Metrics that count as present even if they have no series.
 * @param goodValues Label values that aren't failures, although they look like one.
 * @param isKnownEmpty Identifies selectors that need no series.
 */
export function findEvents(
  expression: Expression,
  series: readonly TimeSeries[],
  role: Role,
  recorded: ReadonlySet<string> = new Set(),
  goodValues: readonly string[] = [],
  isKnownEmpty: (selector: Selector) => boolean = () => false,
): FoundEvents {
  const selectors = collectSelectors(expression).filter((selector) => !isKnownEmpty(selector));
  const exists = (selector: Selector): boolean => {
    if (recorded.has(getMetricName(selector) ?? "")) return true;
    const matches = matcherOf(selector.matchers);
    return series.some(({ labels }) => matches(labels));
  };
  const names = new Set(series.map(({ labels }) => labels["__name__"]));
  const isExported = selectors.some((selector) => names.has(getMetricName(selector)) || exists(selector));
  // `absent()` of a series that was never exported would fire for the whole history.
  const neverSeen = collectAbsenceSelectors(expression).filter((selector) => !exists(selector));
  const unmet = [
    ...neverSeen.map((selector): UnmetSelector => ({ selector, role: "needed" })),
    ...findUnmet(expression, role, exists),
  ].filter(({ selector }) => !isKnownEmpty(selector));
  const reasons = [
    role === "failures" ? explainDroppedLabel(selectors, series) : undefined,
    // Report required series first, since nothing can be evaluated without them.
    ...(["needed", "failures"] as const).flatMap((expectedRole) =>
      unmet.filter((item) => item.role === expectedRole).map((item) => explain(item, series, selectors, goodValues)),
    ),
  ];
  const reason = reasons.find((candidate) => candidate !== undefined);
  return {
    missing: reason === undefined ? undefined : { ...reason, isExported },
    quiet: reason === undefined ? unmet.map(({ selector }) => formatSelector(selector)) : [],
  };
}
