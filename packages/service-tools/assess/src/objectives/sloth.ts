import type { BudgetAlert, BudgetWindow, Indicator, ServiceObjective } from "@fieldbook/slo";
import { factorOf, workbookWindows } from "@fieldbook/slo";
import type { Entry } from "./entry.ts";
import { readQuery } from "./read-query.ts";

/** Alert windows, and the SLO period they're for. */
export interface AlertWindows {
  readonly days: number;
  readonly windows: readonly BudgetWindow[];
}

export const defaultWindows: AlertWindows = { days: 30, windows: workbookWindows };

/** Reads Sloth's `AlertWindows`. */
export function readAlertWindows(document: Entry): AlertWindows {
  const spec = document.at("spec");
  const windows = (["page", "ticket"] as const).flatMap((severity) =>
    ["quick", "slow"].map((speed) => {
      const window = spec.at(severity, speed);
      const requireMinutes = (key: string): number =>
        window.at(key).minutes() ?? window.reject(`The window has no ${key}.`, "Add it.");
      const percent = window.at("errorBudgetPercent").number();
      if (percent === undefined) return window.reject("The window has no errorBudgetPercent.", "Add it.");
      return {
        severity,
        share: percent / 100,
        long: requireMinutes("longWindow"),
        short: requireMinutes("shortWindow"),
      };
    }),
  );
  const period =
    spec.at("sloPeriod").minutes() ?? spec.reject("The alert windows have no sloPeriod.", "Add one, such as 30d.");
  return { days: period / 1_440, windows };
}

/** Looks up a key in snake case (Sloth's CLI) or camel case (its Kubernetes resource). */
function getSnakeOrCamel(entry: Entry, key: string): Entry {
  const camel = key.replaceAll(/_([a-z])/g, (_, char: string) => char.toUpperCase());
  return entry.at(key).exists || !entry.at(camel).exists ? entry.at(key) : entry.at(camel);
}

/** Reads the SLOs in a Sloth `prometheus/v1` file, or in the `spec` of a `PrometheusServiceLevel`. */
export function readSloth(spec: Entry, alertWindows: AlertWindows): readonly ServiceObjective[] {
  const service = spec.at("service").requireText();
  warnAboutPlugins(getSnakeOrCamel(spec, "slo_plugins"));
  return spec
    .at("slos")
    .list()
    .map((slo): ServiceObjective => {
      const percent =
        slo.at("objective").number() ?? slo.reject("The objective has no target.", "Add objective: 99.9.");
      if (!(percent > 0 && percent < 100)) {
        slo.at("objective").reject(`The target must be above 0 and below 100; got ${percent}.`, "Use 99.9 for 99.9%.");
      }
      warnAboutPlugins(slo.at("plugins"));
      const labels = { ...spec.at("labels").labels(), ...slo.at("labels").labels() };
      return {
        name: slo.at("name").requireText(),
        service,
        target: Number((percent / 100).toPrecision(12)),
        days: alertWindows.days,
        indicator: readIndicator(slo.at("sli")),
        alerts: readAlerts(slo, percent, labels, alertWindows),
      };
    });
}

function warnAboutPlugins(plugins: Entry): void {
  for (const plugin of plugins.at("chain").list()) {
    plugin.at("config").accept();
    plugin.at("priority").accept();
    plugin.warnUnapplied(
      `The Sloth plugin ${plugin.at("id").text() ?? "here"} isn't applied. Use the rules that Sloth generates instead.`,
    );
  }
}

function readIndicator(sli: Entry): Indicator {
  const events = sli.at("events");
  if (events.exists) {
    const bad = readQuery(getSnakeOrCamel(events, "error_query"));
    const total = readQuery(getSnakeOrCamel(events, "total_query"));
    return { badShare: `(${bad.rate}) / (${total.rate})`, events: total.count, silenceIsGood: true };
  }
  const raw = getSnakeOrCamel(sli.at("raw"), "error_ratio_query");
  if (raw.exists) return { badShare: readQuery(raw).rate, events: undefined, silenceIsGood: false };
  return sli.reject(
    sli.at("plugin").exists ? "SLI plugins aren't supported." : "The SLO has no indicator.",
    "Use events: with error_query: and total_query:.",
  );
}

function readAlerts(
  slo: Entry,
  percent: number,
  labels: Readonly<Record<string, string>>,
  { days, windows }: AlertWindows,
): readonly BudgetAlert[] {
  const alerting = slo.at("alerting");
  // These only describe the alerts, and they're often left in when both are disabled.
  for (const key of ["name", "labels", "annotations"]) alerting.at(key).accept();
  return (["page", "ticket"] as const).flatMap((severity) => {
    const alert = getSnakeOrCamel(alerting, `${severity}_alert`);
    if (alert.at("disable").value === true) {
      alert.accept();
      return [];
    }
    const conditions = windows
      .filter((window) => window.severity === severity)
      .map((window) => {
        const factor = factorOf(window, days);
        // Use Sloth's exact formula, so that the last digit matches.
        return { long: window.long, short: window.short, factor, above: factor * ((100 - percent) / 100) };
      });
    return {
      name: alerting.at("name").text() ?? slo.at("name").requireText(),
      severity,
      conditions,
      forMinutes: 0,
      labels: { ...labels, ...alerting.at("labels").labels(), ...alert.at("labels").labels() },
      annotations: { ...alerting.at("annotations").labels(), ...alert.at("annotations").labels() },
    };
  });
}
