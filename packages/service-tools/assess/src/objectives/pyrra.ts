import type { BudgetAlert, Indicator, ServiceObjective } from "@fieldbook/slo";
import { minutesText, windowMark } from "@fieldbook/slo";
import type { Entry } from "./entry.ts";
import { readQuery } from "./read-query.ts";

/** Reads a Pyrra `ServiceLevelObjective`. */
export function readPyrra(document: Entry): ServiceObjective {
  const spec = document.at("spec");
  const percent = spec.at("target").number() ?? spec.reject("The objective has no target.", 'Add target: "99.9".');
  if (!(percent > 0 && percent < 100)) {
    spec.at("target").reject(`The target must be above 0 and below 100; got ${percent}.`, 'Use "99.9" for 99.9%.');
  }
  const minutes = spec.at("window").minutes() ?? spec.reject("The objective has no window.", "Add window: 4w.");
  const indicator = readIndicator(spec.at("indicator"));
  return {
    name: document.at("metadata", "name").requireText(),
    service: undefined,
    target: Number((percent / 100).toPrecision(12)),
    days: minutes / 1_440,
    indicator,
    alerts: readAlerts(document, percent / 100, minutes),
  };
}

function readIndicator(indicator: Entry): Indicator {
  const readRangeSelector = (entry: Entry): string => {
    const selector = entry.at("metric").requireText();
    readQuery(entry.at("metric"));
    return `${selector}[${windowMark}]`;
  };
  const formatSumQuery = (parent: Entry, name: string, range: string): string => {
    const labels = parent
      .at("grouping")
      .list()
      .map((label) => label.requireText());
    return `sum${labels.length === 0 ? "" : ` by (${labels.join(", ")}) `}(${name}(${range}))`;
  };
  const ratio = indicator.at("ratio");
  if (ratio.exists) {
    const total = readRangeSelector(ratio.at("total"));
    const errorRate = `${formatSumQuery(ratio, "rate", readRangeSelector(ratio.at("errors")))} / ${formatSumQuery(ratio, "rate", total)}`;
    return { badShare: errorRate, events: formatSumQuery(ratio, "increase", total), silenceIsGood: true };
  }
  const latency = indicator.at("latency");
  if (latency.exists) {
    const total = readRangeSelector(latency.at("total"));
    const allEvents = formatSumQuery(latency, "rate", total);
    const errorRate = `(${allEvents} - ${formatSumQuery(latency, "rate", readRangeSelector(latency.at("success")))}) / ${allEvents}`;
    return { badShare: errorRate, events: formatSumQuery(latency, "increase", total), silenceIsGood: false };
  }
  const gauge = indicator.at("bool_gauge");
  if (gauge.exists) {
    const range = readRangeSelector(gauge);
    const allEvents = formatSumQuery(gauge, "count_over_time", range);
    return {
      badShare: `(${allEvents} - ${formatSumQuery(gauge, "sum_over_time", range)}) / ${allEvents}`,
      events: allEvents,
      silenceIsGood: false,
    };
  }
  return indicator.reject(
    indicator.at("latencyNative").exists ? "Native histograms aren't supported." : "The SLO has no indicator.",
    "Use ratio:, latency:, or bool_gauge:.",
  );
}

/** Pyrra's alert windows for a 28-day SLO, in minutes. The windows scale with the SLO's, but the factors don't. */
const windows = [
  { severity: "page", name: "fastBurn", wait: 2, long: 60, short: 5, factor: 14 },
  { severity: "page", name: "mediumBurn", wait: 15, long: 360, short: 30, factor: 7 },
  { severity: "ticket", name: "slowBurn", wait: 60, long: 1_440, short: 120, factor: 2 },
  { severity: "ticket", name: "longTermBurn", wait: 180, long: 5_760, short: 360, factor: 1 },
] as const;

function readAlerts(document: Entry, target: number, minutes: number): readonly BudgetAlert[] {
  const alerting = document.at("spec", "alerting");
  if (alerting.at("absent").value === true) alerting.at("absent").warn("Alerts on absent metrics aren't included.");
  alerting.at("absentName").accept();
  alerting.at("severities", "absent").accept();
  const isDisabled = alerting.at("disabled").value === true || alerting.at("burnrates").value === false;
  if (isDisabled) {
    alerting.accept();
    return [];
  }
  const scaleWindow = (windowMinutes: number): number => Math.max(1, Math.round((windowMinutes * minutes) / 40_320));
  const prefix = "pyrra.dev/";
  const propagateLabels = (labels: Readonly<Record<string, string>>): Readonly<Record<string, string>> =>
    Object.fromEntries(
      Object.entries(labels).flatMap(([label, value]) =>
        label.startsWith(prefix) ? [[label.slice(prefix.length), value]] : [],
      ),
    );
  return windows.map(({ severity, name, wait, long, short, factor }) => {
    const condition = { long: scaleWindow(long), short: scaleWindow(short), factor, above: factor * (1 - target) };
    return {
      name: alerting.at("name").text() ?? "ErrorBudgetBurn",
      severity,
      conditions: [condition],
      forMinutes: scaleWindow(wait),
      labels: {
        ...propagateLabels(document.at("metadata", "labels").labels()),
        severity: alerting.at("severities", name).text() ?? (severity === "page" ? "critical" : "warning"),
        long: minutesText(condition.long),
        short: minutesText(condition.short),
      },
      annotations: propagateLabels(document.at("metadata", "annotations").labels()),
    };
  });
}
