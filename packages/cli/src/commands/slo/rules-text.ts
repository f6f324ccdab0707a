import { minutesText, seriesText } from "@fieldbook/slo";
import { formatCount, formatDuration, formatMinute } from "@fieldbook/assess";
import type { RuleReplay } from "@fieldbook/assess";
import { formatTable } from "../../table.ts";

type Alert = RuleReplay["alerts"][number];

const minute = 60_000;
const maxPages = 20;
const maxUnknown = 5;

const sumFiringTime = ({ pages, interval }: Alert): number =>
  pages.reduce((sum, { from, to }) => sum + to - from + interval, 0);

function formatAlertTable(alerts: readonly Alert[]): readonly string[] {
  const rows = alerts.map((alert) => [
    alert.alert.name,
    alert.alert.labels["severity"] ?? "",
    alert.alert.wait === 0 ? "" : minutesText(alert.alert.wait / minute),
    String(alert.pages.length),
    alert.pages.length === 0 ? "" : formatDuration(sumFiringTime(alert)),
  ]);
  return formatTable(["alert", "severity", "for", "fired", "total time"], rows);
}

function formatFirings({ alerts, hasIncidents }: RuleReplay): readonly string[] {
  const all = alerts.flatMap(({ pages, interval }) => pages.map((page) => ({ ...page, interval })));
  if (all.length === 0) return [];
  const rows = all
    .toSorted((a, b) => a.from - b.from)
    .slice(0, maxPages)
    .map(({ from, to, interval, alert, labels, incident }) => {
      const { severity: _, ...otherLabels } = labels;
      const series = Object.keys(otherLabels).length === 0 ? "" : seriesText(otherLabels);
      const cause = hasIncidents ? [incident ?? "no known incident"] : [];
      return [formatMinute(from), formatDuration(to - from + interval), alert, ...cause, series];
    });
  const header = ["fired at", "for", "alert", ...(hasIncidents ? ["incident"] : []), "labels"];
  const rest = all.length - maxPages;
  return ["", ...formatTable(header, rows), ...(rest > 0 ? [`and ${rest} more; use --json for the full list`] : [])];
}

function formatIncidents({ found, missed, unknown, outside, hasIncidents }: RuleReplay): readonly string[] {
  if (!hasIncidents) return [];
  return [
    [
      `Incidents  ${found.length} of ${found.length + missed.length + unknown.length} detected by a paging alert`,
      ...(unknown.length === 0 ? [] : [`${unknown.length} unknown`]),
      ...(outside === 0 ? [] : [`${outside} not covered by this history`]),
    ].join("; "),
    ...found.map(
      ({ name, by, after, isBound }) =>
        `           ${name}: ${by}, after ${isBound === true ? "at most " : ""}${after} min`,
    ),
    ...unknown.map(({ name, reasons: [first, ...more] }) => {
      const others = more.length === 0 ? "" : ` (and ${formatCount(more.length, "other reason")})`;
      return `           ${name}: unknown, because ${first!}${others}`;
    }),
  ];
}

/** Lists the unknown alerts, starting with those whose metrics were partly exported. */
function formatUnknownAlerts(alerts: readonly Alert[]): readonly string[] {
  // Blind alerts are reported as problems instead.
  const unknown = alerts.filter((alert) => alert.unknown !== undefined && !alert.unknown.isBlind);
  if (unknown.length === 0) return [];
  const sorted = unknown.toSorted((a, b) => Number(b.unknown!.isExported) - Number(a.unknown!.isExported));
  const lines = sorted
    .slice(0, maxUnknown)
    .flatMap(({ alert, unknown: reason }) => [
      `? ${alert.name}: ${reason!.message}`,
      ...(reason!.hint === "" ? [] : [`  ${reason!.hint}`]),
    ]);
  const rest = unknown.length - maxUnknown;
  const names = sorted.slice(maxUnknown).map(({ alert }) => alert.name);
  return [
    "",
    `Unknown for ${unknown.length} of ${alerts.length} alerts`,
    ...lines,
    ...(rest > 0 ? [`  and ${names.join(", ")}`] : []),
  ];
}

function formatWarnings(alerts: readonly Alert[]): readonly string[] {
  const lines = alerts.flatMap(({ alert, warnings }) =>
    warnings.map((warning) => `Warning: ${alert.name}: ${warning}`),
  );
  return lines.length === 0 ? [] : ["", ...new Set(lines)];
}

/** Lists alerts that can't fire, or seem not to, as well as blind alerts and missed incidents. */
function formatProblems({ alerts, missed }: RuleReplay): readonly string[] {
  const dead = alerts
    .filter(({ neverFires, coveredBy }) => neverFires !== undefined && coveredBy === undefined)
    .map(({ alert, neverFires, isNeverFiresAssumed }) =>
      isNeverFiresAssumed === true
        ? `? ${alert.name} may never fire: ${neverFires!}. If so, lower its threshold.`
        : `✕ ${alert.name} can never fire: ${neverFires!}.`,
    );
  const blind = alerts.flatMap(({ alert, unknown }) =>
    unknown?.isBlind === true ? [`✕ ${alert.name} is blind. ${unknown.message}`, `  ${unknown.hint}`] : [],
  );
  const silent = missed.map(({ name }) => `✕ No paging alert fired for the incident "${name}".`);
  return [...dead, ...blind, ...silent];
}

/** Formats alerting rule results for a terminal. */
export function formatRulesText(replay: RuleReplay): string {
  const { from, to, alerts } = replay;
  const evaluated = alerts.filter(({ unknown, coveredBy }) => unknown === undefined && coveredBy === undefined);
  const fired = evaluated.filter(({ pages }) => pages.length > 0);
  const problems = formatProblems(replay);
  const quiet = evaluated.length - fired.length;
  return `${[
    `${formatCount(alerts.length, "alerting rule")}, ${formatDuration(to - from)}, ${formatMinute(from)} to ${formatMinute(to)} UTC`,
    "",
    `Fired      ${fired.length} of ${formatCount(evaluated.length, "alert")}${quiet === 0 ? "" : `; ${quiet} stayed silent`}`,
    ...formatIncidents(replay),
    ...(fired.length === 0 ? [] : ["", ...formatAlertTable(fired)]),
    ...formatFirings(replay),
    ...formatUnknownAlerts(alerts),
    ...formatWarnings(alerts),
    ...(problems.length === 0 ? [] : ["", ...problems]),
  ].join("\n")}\n`;
}

const toIsoString = (timestamp: number): string => new Date(timestamp).toISOString();

/** Returns the alerting rule results for `--json`. */
export const serializeRuleReplay = ({ alerts, ...replay }: RuleReplay): object => ({
  alerts: alerts.map(
    ({ alert, group, isPage, unknown, neverFires, isNeverFiresAssumed, warnings, instances, pages }) => ({
      name: alert.name,
      group,
      labels: alert.labels,
      isPage,
      notJudged: unknown === undefined ? undefined : `${unknown.message} ${unknown.hint}`.trim(),
      neverFires,
      isNeverFiresAssumed,
      warnings,
      instances: instances.map(({ labels, fired }) => ({
        labels,
        fired: fired.map(({ from, to }) => ({ from: toIsoString(from), to: toIsoString(to) })),
      })),
      pages: pages.map(({ from, to, incident }) => ({ from: toIsoString(from), to: toIsoString(to), incident })),
    }),
  ),
  incidents: [
    ...replay.found.map(({ name, by, after, isBound }) => ({
      name,
      outcome: "found",
      alert: by,
      pageAfter: after,
      isPageAfterBound: isBound,
    })),
    ...replay.missed.map(({ name }) => ({ name, outcome: "missed" })),
    ...replay.unknown.map(({ name, reasons }) => ({ name, outcome: "unknown", reasons })),
  ],
});
