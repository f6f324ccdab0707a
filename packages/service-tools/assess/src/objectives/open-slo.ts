import type { BudgetAlert, Indicator, ServiceObjective, TimeSlices } from "@fieldbook/slo";
import { countsIn, shareAbove, summed, windowMark, workbookAlerts } from "@fieldbook/slo";
import type { Entry } from "./entry.ts";
import { namedSeries } from "./named-series.ts";
import { requireQuery } from "./query-depth.ts";
import { readQuery } from "./read-query.ts";
import { toTimeSlices } from "./time-slices.ts";

/** Looks up OpenSLO objects in any of the files, such as the SLI that an SLO refers to. */
export interface ObjectLookup {
  /** @throws FileError if there's no object with this kind and name. */
  find(kind: string, name: Entry): Entry;
  /** Returns a DataSource's type, such as "Datadog", or undefined if it isn't in the files. */
  sourceType(name: string | undefined): string | undefined;
}

/** Reads an OpenSLO v1 or v1alpha SLO, returning one result per target. */
export function readOpenSlo(document: Entry, lookup: ObjectLookup): readonly ServiceObjective[] {
  const spec = document.at("spec");
  const name = document.at("metadata", "name").requireText();
  const objectives = spec.at("objectives").list();
  if (objectives.length === 0) spec.reject("The SLO has no objectives.", "Add one with target: 0.999.");
  const hasUniqueTargets = new Set(objectives.map(parseTarget)).size === objectives.length;
  return objectives.map((objective, index): ServiceObjective => {
    const target = parseTarget(objective);
    const days = findWindowDays(spec, objective);
    const owner = [objective, spec].find((entry) => entry.at("indicator").exists || entry.at("indicatorRef").exists);
    const alpha = objective.at("ratioMetrics");
    if (owner === undefined && !alpha.exists)
      spec.reject("The SLO has no indicator.", "Add indicator: or indicatorRef:.");
    const sli =
      owner && (owner.at("indicator").exists ? owner.at("indicator") : lookup.find("SLI", owner.at("indicatorRef")));
    const indicator =
      sli === undefined ? parseRatio(alpha, "increase", lookup) : parseIndicator(sli, objective, lookup);
    const fullName =
      objectives.length === 1
        ? name
        : `${name}-${hasUniqueTargets ? Number((target * 100).toPrecision(12)) : index + 1}`;
    const slices = parseTimeSlices(spec.at("budgetingMethod"), objective);
    return {
      name: fullName,
      service: spec.at("service").text(),
      target,
      days,
      indicator: indicator === namedSeries ? indicator : toTimeSlices(indicator, slices),
      ...(slices === undefined ? {} : { slices }),
      alerts: parseAlerts(spec, lookup, fullName, target, days),
    };
  });
}

/** The window belongs in the spec, but one that's written next to the target is just as clear. */
function findWindowDays(spec: Entry, objective: Entry): number {
  const days =
    parseWindowDays(spec) ?? (Array.isArray(objective.at("timeWindow").value) ? parseWindowDays(objective) : undefined);
  if (days === undefined)
    spec.warn("The SLO has no window, so 30 days is assumed. Add timeWindow: [{ duration: 30d }].");
  return days ?? 30;
}

/** The units of a v1alpha window. */
const daysPerUnit = new Map([
  ["second", 1 / 86_400],
  ["minute", 1 / 1_440],
  ["hour", 1 / 24],
  ["day", 1],
  ["week", 7],
  ["month", 30],
  ["quarter", 90],
  ["year", 365],
]);

function parseWindowDays(owner: Entry): number | undefined {
  const [window] = owner.at("timeWindow").list();
  const [alpha] = owner.at("timeWindows").list();
  const calendar = (window ?? alpha)?.at("calendar");
  calendar?.accept();
  if (calendar?.exists === true)
    calendar.warnUnapplied("The calendar window is treated as a rolling window of the same length.");
  if (window !== undefined) {
    // In a calendar window, "1m" means a month, as it does in OpenSLO's own example.
    const [, months] = (window.at("calendar").exists && /^(\d+)m$/.exec(window.at("duration").text() ?? "")) || [];
    if (months !== undefined) return Number(months) * 30;
    const minutes = window.at("duration").minutes();
    return (minutes ?? window.reject("The window has no duration.", "Add duration: 30d.")) / 1_440;
  }
  const count = alpha?.at("count").number();
  if (alpha === undefined || count === undefined) return undefined;
  const unit = alpha.at("unit").text() ?? "Day";
  const days = daysPerUnit.get(unit.toLowerCase().replace(/s$/, ""));
  return count * (days ?? alpha.at("unit").reject(`"${unit}" isn't a unit of time.`, "Use Hour, Day, Week, or Month."));
}

function parseTarget(objective: Entry): number {
  const percent = objective.at("targetPercent").number();
  const target = percent === undefined ? objective.at("target").number() : percent / 100;
  if (target === undefined) return objective.reject("The objective has no target.", "Add target: 0.999.");
  if (target > 0 && target < 1) return target;
  const key = percent === undefined ? "target" : "targetPercent";
  return objective.at(key).reject(`"${target}" isn't a number between 0 and 1.`, "Use target: 0.999 for 99.9%.");
}

/** Returns a metric's PromQL query. Other data sources can only be backtested from a table of totals and errors. */
function findQuery(metric: Entry, lookup: ObjectLookup): Entry | undefined {
  const source = metric.at("metricSource");
  // The other keys say how to connect to the data source.
  metric.accept();
  const type =
    source.at("type").text() ??
    metric.at("queryType").text() ??
    lookup.sourceType(source.at("metricSourceRef").text()) ??
    "prometheus";
  const query = [source.at("spec", "query"), source.at("spec", "promql"), metric.at("query")].find(
    (candidate) => candidate.exists,
  );
  return /prometheus|promql|thanos|mimir|cortex|victoria/i.test(type)
    ? (query ?? metric.at("metricSource", "spec", "query"))
    : undefined;
}

function parseRatio(ratio: Entry, wrapper: "increase" | "sum_over_time", lookup: ObjectLookup): Indicator {
  const side = (["bad", "good"] as const).find((key) => ratio.at(key).exists);
  if (side === undefined || !ratio.at("total").exists) {
    return ratio.reject("A ratio needs good: or bad:, and total:.", "Add the missing key.");
  }
  const partQuery = findQuery(ratio.at(side), lookup);
  const totalQuery = findQuery(ratio.at("total"), lookup);
  if (partQuery === undefined || totalQuery === undefined) return namedSeries;
  // Failures and successes are different series, so the two sides only match once they're summed.
  const part = summed(readQuery(partQuery, wrapper).rate);
  const total = summed(readQuery(totalQuery, wrapper).rate);
  const errorRate = side === "bad" ? `(${part}) / (${total})` : `1 - (${part}) / (${total})`;
  return { badShare: errorRate, events: countsIn(total), silenceIsGood: side === "bad" };
}

function parseIndicator(indicator: Entry, objective: Entry, lookup: ObjectLookup): Indicator {
  const spec = indicator.at("spec");
  const ratio = spec.at("ratioMetric");
  const threshold = spec.at("thresholdMetric");
  if (ratio.at("raw").exists) {
    const raw = findQuery(ratio.at("raw"), lookup);
    const isFailure = ratio.at("rawType").text() === "failure";
    if (raw === undefined) return namedSeries;
    const mean = readQuery(raw, "avg_over_time").rate;
    return { badShare: isFailure ? mean : `1 - (${mean})`, events: undefined, silenceIsGood: false };
  }
  if (ratio.exists)
    return parseRatio(ratio, ratio.at("counter").value === false ? "sum_over_time" : "increase", lookup);
  if (!threshold.exists) return indicator.reject("The SLO has no indicator.", "Add ratioMetric: or thresholdMetric:.");
  const query = findQuery(threshold, lookup);
  if (query === undefined) {
    // The history's table has already compared each event with the threshold.
    for (const key of ["op", "value"]) objective.at(key).accept();
    return namedSeries;
  }
  // A sample is bad if it fails the SLO's comparison.
  const opposites: Readonly<Record<string, string>> = { lt: ">=", lte: ">", gt: "<=", gte: "<" };
  const opposite = opposites[objective.at("op").text() ?? ""];
  const value = objective.at("value").number();
  if (opposite === undefined || value === undefined) {
    return objective.reject("A threshold needs op: and value:.", "Add op: lte and value: 0.5, for example.");
  }
  readQuery(query);
  const errorRate = `avg_over_time(((${requireQuery(query)}) ${opposite} bool ${value})[${windowMark}:1m])`;
  return { badShare: errorRate, events: undefined, silenceIsGood: false };
}

function parseTimeSlices(method: Entry, objective: Entry): TimeSlices | undefined {
  const name = (method.text() ?? "Occurrences").toLowerCase();
  if (name === "occurrences") return undefined;
  if (name !== "timeslices" && name !== "ratiotimeslices") {
    return method.reject(
      `There's no budgeting method "${method.text()}".`,
      "Use Occurrences, Timeslices, or RatioTimeslices.",
    );
  }
  const entry = objective.at("timeSliceWindow");
  const minutes = typeof entry.value === "number" ? entry.value : (entry.minutes() ?? 1);
  if (name === "ratiotimeslices") return { minutes, target: undefined };
  const target = objective.at("timeSliceTarget").number();
  if (target === undefined) {
    return objective.reject("Time slices need timeSliceTarget:.", "Add timeSliceTarget: 0.95, for example.");
  }
  if (target > 0 && target <= 1) return { minutes, target };
  return objective.at("timeSliceTarget").reject(`"${target}" isn't a number between 0 and 1.`, "Use 0.95 for 95%.");
}

const pagingSeverity = /page|crit|urgent|high|sev-?[01]|^p[01]$/i;

/** Returns the alerts in the SLO's policies, or the SRE Workbook's if it has none. */
function parseAlerts(
  spec: Entry,
  lookup: ObjectLookup,
  name: string,
  target: number,
  days: number,
): readonly BudgetAlert[] {
  const policies = spec.at("alertPolicies").list();
  const prefix = name.replaceAll(/[^a-zA-Z0-9_]+/g, "_");
  if (policies.length === 0) return workbookAlerts(prefix, target, days);
  return policies.flatMap((item) => {
    const reference = typeof item.value === "string" ? item : item.at("alertPolicyRef");
    const policy = reference.exists ? lookup.find("AlertPolicy", reference) : item;
    const noData = policy.at("spec", "alertWhenNoData");
    if (noData.value === true) noData.warn("Alerts on missing data aren't included.");
    if (policy.at("spec", "alertWhenBreaching").value === false) {
      policy.accept();
      return [];
    }
    return policy
      .at("spec", "conditions")
      .list()
      .map((entry): BudgetAlert => {
        const alertCondition = entry.at("conditionRef").exists
          ? lookup.find("AlertCondition", entry.at("conditionRef"))
          : entry;
        return parseAlert(alertCondition, target);
      });
  });
}

function parseAlert(alertCondition: Entry, target: number): BudgetAlert {
  const condition = alertCondition.at("spec", "condition");
  const factor = condition.at("threshold").number();
  const window = condition.at("lookbackWindow").minutes();
  if (factor === undefined || window === undefined) {
    return condition.reject("A burn rate needs threshold: and lookbackWindow:.", "Add the missing key.");
  }
  const kind = condition.at("kind");
  if (!/^burn_?rate$/i.test(kind.text() ?? "burnrate")) {
    kind.reject(`Conditions of kind "${kind.text()}" aren't supported.`, "Use kind: burnrate.");
  }
  const op = condition.at("op");
  if (!/^gte?$/.test(op.text() ?? "gt"))
    op.warnUnapplied(`Ignored "op: ${op.text()}". The alert fires above the threshold, so write op: gt.`);
  const severity = alertCondition.at("spec", "severity").text() ?? "page";
  return {
    name: alertCondition
      .at("metadata", "name")
      .requireText()
      .replaceAll(/[^a-zA-Z0-9_]+/g, "_"),
    severity: pagingSeverity.test(severity) ? "page" : "ticket",
    conditions: [{ long: window, short: window, factor, above: shareAbove(target, factor) }],
    forMinutes: readAlertAfter(condition),
    labels: { severity },
    annotations: {},
  };
}

/** "0m" means immediately. */
const readAlertAfter = (condition: Entry): number =>
  /^0+[a-z]*$/i.test(condition.at("alertAfter").text() ?? "0") ? 0 : condition.at("alertAfter").minutes()!;
