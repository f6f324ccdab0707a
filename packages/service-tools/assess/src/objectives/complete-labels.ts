import type { Labels, ServiceObjective, TimeSeries } from "@fieldbook/slo";
import { metricsIn, parseQuery } from "@fieldbook/slo";
import type { NumberKind } from "./number-kinds.ts";
import { requireKind, toCounter } from "./number-kinds.ts";

type Matchers = Extract<ReturnType<typeof parseQuery>, { readonly kind: "selector" }>["matchers"];

/** Returns the matchers of each selector in an SLO. */
function collectMatchers({ indicator }: ServiceObjective): readonly Matchers[] {
  return metricsIn(indicator.badShare).flatMap((metric) => {
    const selector = parseQuery(metric);
    return selector.kind === "selector" ? [selector.matchers] : [];
  });
}

/**
 * Restores the labels that an export with `sum by (code) (…)` dropped, using those that all of the SLO's selectors
 * share.
 *
 * @returns Undefined if the series have names, or if the SLO uses more than one metric.
 */
export function completeLabels(
  objective: ServiceObjective,
  series: readonly TimeSeries[],
  requested: NumberKind | undefined,
): readonly TimeSeries[] | undefined {
  if (series.length === 0 || series.some(({ labels }) => labels["__name__"] !== undefined)) return undefined;
  const [first = [], ...others] = collectMatchers(objective);
  const common = first.filter(
    ({ label, operator, value }) =>
      operator === "=" &&
      others.every((matchers) => matchers.some((matcher) => matcher.label === label && matcher.value === value)),
  );
  if (!common.some(({ label }) => label === "__name__")) return undefined;
  const dropped: Labels = Object.fromEntries(common.map(({ label, value }) => [label, value]));
  const numbers = requireKind(requested, series);
  return series.map((item) => ({ ...toCounter(item, numbers), labels: { ...dropped, ...item.labels } }));
}
