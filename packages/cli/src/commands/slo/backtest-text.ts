import type { BacktestResult, Labels, PrometheusRelease } from "@fieldbook/slo";
import { computeWindowCoverage, goodText, minutesText, percentText, seriesText } from "@fieldbook/slo";
import { formatDuration, formatMinute } from "@fieldbook/assess";
import type { Replay } from "@fieldbook/assess";
import { formatTable } from "../../table.ts";

type TargetResult = Replay["results"][number];

const minute = 60_000;
const maxPages = 20;

const formatRounded = (value: number): string => String(Math.round(value * 10) / 10);

const formatBurnRate = (rate: number): string => `${Number(rate.toPrecision(3))}×`;

const formatProblemKind = (kind: string): string => kind.replaceAll("-", " ");

const hasBound = (incidents: BacktestResult["incidents"]): boolean =>
  incidents.some(({ isPageAfterBound }) => isPageAfterBound === true);

/** Formats the labels that distinguish multiple results for one SLO. */
const formatLabels = (labels: Labels): string => (Object.keys(labels).length === 0 ? "" : ` ${seriesText(labels)}`);

/** Formats SLO results for a terminal. */
export function formatBacktestText(replays: readonly Replay[], release: PrometheusRelease): string {
  return replays.map((replay) => `${describe(replay, release)}\n`).join("\n");
}

/** Explains an unknown verdict and how to fix it. */
function describeUnknown({ unknownReason }: Replay, title: string): string {
  if (unknownReason === undefined) return `${title}: unknown.`;
  const lines = unknownReason.isBlind
    ? [`✕ ${unknownReason.message}`, `  ${unknownReason.hint}`]
    : [unknownReason.message, unknownReason.hint];
  return [`${title}: unknown`, ...lines.filter((line) => line.trim() !== "")].join("\n");
}

function describe(replay: Replay, release: PrometheusRelease): string {
  const { name, service, results } = replay;
  const owner = service === undefined || service === name ? "" : ` (${service})`;
  const [first] = results;
  if (first === undefined) return describeUnknown(replay, `${name}${owner}`);
  const { result } = first;
  const version = release === "3.0" ? "3.0 or later" : release === "2.51" ? "2.51 to 2.55" : "before 2.51";
  const header = [
    `${name}${owner}${formatLabels(result.labels)}`,
    `${formatDuration(result.to - result.from)}, ${formatMinute(result.from)} to ${formatMinute(result.to)} UTC, evaluated every minute like Prometheus ${version}`,
    ...formatGaps(result),
  ];
  if (results.length > 1)
    return [...header, "", ...formatComparisonTable(replay), ...listTargetUnknowns(replay)].join("\n");
  return [
    ...header,
    "",
    ...formatSummary(replay, first),
    "",
    ...formatAlertTable(result),
    ...formatPageTable(replay, result),
    ...formatProblems(first),
  ].join("\n");
}

function formatGaps({ gaps }: BacktestResult): readonly string[] {
  const [longest] = gaps.toSorted((a, b) => b.to - b.from - (a.to - a.from));
  if (longest === undefined) return [];
  const missing = gaps.reduce((sum, { from, to }) => sum + to - from, 0);
  const range = `${gaps.length === 1 ? "" : `in ${gaps.length} gaps, the longest `}${formatMinute(longest.from)} to ${formatMinute(longest.to)}`;
  return [
    `No data for ${formatDuration(missing)}: ${range}. Pages per month exclude this time. Windows that include it use only the data that exists.`,
  ];
}

/** Lists the alerts and incidents that the history can't decide. */
export const listUnknowns = ({ alerts, incidents }: BacktestResult): readonly string[] => [
  ...new Set(
    alerts.flatMap(({ alert, unknown }) => (unknown === undefined ? [] : `${alert.name}: unknown. ${unknown}`)),
  ),
  ...incidents.flatMap(({ incident, reasons }) =>
    reasons === undefined ? [] : `${incident.name}: unknown, because ${reasons.join(" and ")}.`,
  ),
];

const listTargetUnknowns = ({ results }: Replay): readonly string[] => [
  ...new Set(results.flatMap(({ result }) => listUnknowns(result).map((text) => `? ${text}`))),
];

/** Formats a table with one row per target. */
function formatComparisonTable({ results, hasIncidents }: Replay): readonly string[] {
  const isShort = computeWindowCoverage(results[0]!.result) < 1;
  const rows = results.map(({ result, problems: issues }) => {
    const { target, budget, pagesAMonth: pagesPerMonth, forNothing: falseAlarmCount, pages, incidents } = result;
    const missed = incidents.filter(({ outcome }) => outcome === "missed").length;
    const maxTimeToPage = Math.max(...incidents.map(({ pageAfter = -1 }) => pageAfter));
    return [
      goodText(target),
      isShort ? formatBurnRate(budget.spent) : percentText(Math.max(budget.spent, budget.worst?.spent ?? 0)),
      formatRounded(pagesPerMonth),
      `${falseAlarmCount} of ${pages.length}`,
      ...(hasIncidents
        ? [
            incidents.some(({ outcome }) => outcome === "unknown") ? "unknown" : String(missed),
            maxTimeToPage < 0
              ? "–"
              : `${hasBound(incidents) ? "at most " : ""}${formatDuration(maxTimeToPage * minute)}`,
          ]
        : []),
      [
        ...new Set(issues.map(({ kind }) => formatProblemKind(kind))),
        ...(listUnknowns(result).length > 0 ? ["partly unknown"] : []),
      ].join(", ") || "none",
    ];
  });
  const incidents = hasIncidents ? ["incidents missed", "longest time to page"] : [];
  return formatTable(
    ["objective", isShort ? "burn rate" : "budget spent", "pages per month", "false alarms", ...incidents, "problems"],
    rows,
  );
}

function formatBudget({ emptySelectors }: Replay, result: BacktestResult): readonly string[] {
  const { budget, target, days } = result;
  const coverage = computeWindowCoverage(result);
  const { events, bad, attained, spent, last, worst, isSilent } = budget;
  const counts =
    events === undefined || bad === undefined
      ? ""
      : `: ${Math.round(bad)} of ${Math.round(events)} events were bad, ${Math.floor(events * (1 - target) + 1e-6)} allowed`;
  return [
    `Objective  ${goodText(target)} good over ${formatRounded(days)} days; measured: ${goodText(attained)}`,
    ...(coverage === 1
      ? [`Budget     ${percentText(spent)} spent${counts}`]
      : [
          `Burn rate  ${formatBurnRate(spent)}${counts}`,
          `Budget     ${percentText(spent * coverage)} spent so far, if the rest of the ${formatRounded(days)} days has the same traffic`,
        ]),
    ...(isSilent
      ? [
          `           No failures were recorded${emptySelectors.length === 0 ? "" : `: no series matches ${emptySelectors[0]!}`}.`,
        ]
      : []),
    ...(last === undefined || worst === undefined
      ? []
      : [
          `           last ${formatRounded(days)} days: ${percentText(last)}; worst: ${percentText(worst.spent)}, until ${formatMinute(worst.until)}`,
        ]),
  ];
}

/** A shorter history is too short to extrapolate to a month. */
const minDaysForMonthlyRate = 7;

function formatMonthlyRate({ from, to, pagesAMonth: pagesPerMonth }: BacktestResult): string {
  const isLong = to - from >= minDaysForMonthlyRate * 1_440 * minute - minute;
  return isLong ? `, or ${formatRounded(pagesPerMonth)} per month` : ` in ${formatDuration(to - from)}`;
}

function formatSummary(replay: Replay, { result }: TargetResult): readonly string[] {
  const { hasIncidents } = replay;
  const { pages, forNothing: falseAlarmCount, tickets, incidents } = result;
  const reason = hasIncidents
    ? "no known incident at that time"
    : "triggered by so few failures that chance alone would cause a page every month";
  const unclear = pages.filter(({ perhaps }) => perhaps !== undefined).length;
  const isPartial = (severity: string): boolean =>
    result.alerts.some(({ alert, unknown }) => alert.severity === severity && unknown !== undefined);
  const falseAlarms =
    pages.length === 0
      ? ""
      : falseAlarmCount === 0
        ? unclear === 0
          ? "; no false alarms"
          : `; ${unclear} with an unknown cause`
        : `; ${falseAlarmCount} ${falseAlarmCount === 1 ? "false alarm" : "false alarms"}: ${reason}`;
  const covered = incidents.filter(({ outcome }) => outcome !== "not covered");
  const detectedIncidents = covered.filter(({ outcome }) => outcome === "found");
  const outside = incidents.length - covered.length;
  const detected =
    covered.length === 0
      ? "none for this service in this period"
      : `${detectedIncidents.length} of ${covered.length} detected by a page`;
  const delays = detectedIncidents.map(({ pageAfter }) => pageAfter!).toSorted((a, b) => a - b);
  const lower = hasBound(incidents) ? "at most " : delays[0] === delays.at(-1) ? "" : `${delays[0]} to `;
  const delayRange = delays.length === 0 ? "" : `, after ${lower}${delays.at(-1)} min`;
  const scope = Object.keys(result.labels).length === 0 ? "" : " (across all of this SLO's label sets)";
  const undecided = covered.filter(({ outcome }) => outcome === "unknown").length;
  const others = outside === 0 ? "" : `; ${outside} not covered by this history`;
  return [
    ...formatBudget(replay, result),
    `Pages      ${isPartial("page") ? "unknown, at least " : ""}${pages.length}${formatMonthlyRate(result)}${falseAlarms}`,
    `Tickets    ${isPartial("ticket") ? "unknown, at least " : ""}${tickets}`,
    ...(hasIncidents
      ? [`Incidents  ${detected}${delayRange}${undecided === 0 ? "" : `; ${undecided} unknown`}${others}${scope}`]
      : []),
  ];
}

/** Formats a threshold: "1.44% bad in 1h/5m". */
const formatThreshold = ({
  long,
  short,
  above,
}: TargetResult["result"]["alerts"][number]["alert"]["conditions"][number]): string =>
  `${percentText(above)} bad in ${minutesText(long)}/${minutesText(short)}`;

function formatAlertTable({ alerts }: BacktestResult): readonly string[] {
  if (alerts.length === 0) return ["The objective has no alerts."];
  const rows = alerts.map(({ alert, canFire, unknown, raised, minutes }) => [
    alert.name,
    alert.severity,
    canFire ? `above ${alert.conditions.map(formatThreshold).join(" or ")}` : "never",
    unknown === undefined ? String(raised.length) : "unknown",
    unknown === undefined ? formatDuration(minutes * minute) : "",
  ]);
  return formatTable(["alert", "", "condition", "count", "total time"], rows);
}

function describeCause({
  incident,
  perhaps: possibleIncident,
  isForNothing: isFalseAlarm,
}: BacktestResult["pages"][number]): string {
  if (isFalseAlarm) return "false alarm";
  return incident ?? (possibleIncident === undefined ? "" : `possibly ${possibleIncident}`);
}

function formatPageTable({ hasIncidents }: Replay, { pages, incidents }: BacktestResult): readonly string[] {
  const missed = incidents.filter(({ outcome }) => outcome === "missed");
  const entries = [
    ...pages.map((page) => ({
      at: page.from,
      row: [formatMinute(page.from), formatDuration(page.to - page.from + minute), page.alert, describeCause(page)],
    })),
    ...missed.map(({ incident }) => ({
      at: incident.from,
      row: [formatMinute(incident.from), "", "no page", incident.name],
    })),
  ].toSorted((a, b) => a.at - b.at);
  if (entries.length === 0) return [];
  const rest = entries.length - maxPages;
  const rows = entries.slice(0, maxPages).map(({ row }) => row);
  const widths = [0, 1, 2].map((column) => Math.max(...rows.map((row) => row[column]!.length), column === 1 ? 6 : 5));
  const formatRow = (row: readonly string[]): string =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join("  ")
      .trimEnd();
  return [
    "",
    formatRow(["page", "lasted", "alert", hasIncidents ? "incident" : ""]),
    ...rows.map(formatRow),
    ...(rest > 0 ? [`and ${rest} more; use --json for the full list`] : []),
  ];
}

function formatProblems({ result, problems: issues }: TargetResult): readonly string[] {
  const unknowns = listUnknowns(result).map((text) => `? ${text}`);
  if (issues.length + unknowns.length === 0) return [];
  return ["", ...issues.flatMap(({ message, hint }) => [`✕ ${message}`, `  ${hint}`]), ...unknowns];
}

const toIsoString = (timestamp: number): string => new Date(timestamp).toISOString();

const explainNoVerdict = ({ unknownReason }: Replay): string | undefined =>
  unknownReason && `${unknownReason.message} ${unknownReason.hint}`.trim();

/** Formats the results for `--json`. Increment `format` if a key changes its meaning. */
export function formatBacktestJson(replays: readonly Replay[], otherKeys: object): string {
  const objectives = replays.map((replay) => ({
    name: replay.name,
    service: replay.service,
    notJudged: explainNoVerdict(replay),
    results: replay.results.map(({ result, problems: issues }) => ({
      ...result,
      from: toIsoString(result.from),
      to: toIsoString(result.to),
      gaps: result.gaps.map(({ from, to }) => ({ from: toIsoString(from), to: toIsoString(to) })),
      budget: {
        ...result.budget,
        spentOfWindow:
          computeWindowCoverage(result) < 1 ? result.budget.spent * computeWindowCoverage(result) : undefined,
        worst:
          result.budget.worst === undefined
            ? undefined
            : { ...result.budget.worst, until: toIsoString(result.budget.worst.until) },
      },
      alerts: result.alerts.map(({ raised, ...alert }) => ({
        ...alert,
        raised: raised.map(({ from, to }) => ({
          from: toIsoString(result.from + from * minute),
          to: toIsoString(result.from + to * minute),
        })),
      })),
      pages: result.pages.map((page) => ({ ...page, from: toIsoString(page.from), to: toIsoString(page.to) })),
      incidents: result.incidents.map(({ incident, ...report }) => ({
        ...report,
        name: incident.name,
        from: toIsoString(incident.from),
        to: incident.to === undefined ? undefined : toIsoString(incident.to),
      })),
      problems: issues,
    })),
  }));
  return `${JSON.stringify({ format: 1, objectives, ...otherKeys }, null, 2)}\n`;
}
