import type { Account } from "@fieldbook/schema/internal";
import { accountFor, omitted, used } from "@fieldbook/schema/internal";
import type { RuleGroup, ServiceObjective, SkippedSeries, TimeSeries } from "@fieldbook/slo";
import { goodText, minutesText, seriesText, findUnusedSeries } from "@fieldbook/slo";
import assert from "node:assert";
import { classifyUnusedColumn } from "../input/unread.ts";
import type { ListedIncident } from "./known-incidents.ts";
import { nameSeries } from "./named-series.ts";
import { detectKind } from "./number-kinds.ts";
import type { Replay } from "./replay.ts";
import type { RawSeries } from "./series-builder.ts";

interface Backtest {
  readonly series: readonly RawSeries[];
  readonly objectives: readonly ServiceObjective[];
  readonly replays: readonly Replay[];
  readonly groups: readonly RuleGroup[];
  readonly incidents: readonly ListedIncident[];
}

const maxBlankWarnings = 5;

const formatExamples = (names: readonly string[]): string =>
  `${names.slice(0, 3).join(", ")}${names.length > 3 ? `, and ${names.length - 3} more` : ""}`;

const listSeries = (series: readonly TimeSeries[]): string =>
  formatExamples(series.map(({ labels }) => seriesText(labels)));

const hasInferredColumns = (replays: readonly Replay[]): boolean =>
  replays.some(({ numbers }) => numbers !== undefined);

function listUnused({ series, objectives, replays, groups }: Omit<Backtest, "incidents">): readonly TimeSeries[] {
  // Series without a name are matched to an SLO by their other labels.
  const byRole = new Set(hasInferredColumns(replays) ? (nameSeries(series, undefined)?.used ?? series) : []);
  const queries = [
    ...objectives.map(({ indicator }) => indicator.badShare),
    ...groups.flatMap(({ rules }) => rules.map(({ query }) => query)),
  ];
  return findUnusedSeries(queries, series).filter((item) => !byRole.has(item));
}

/** Accounts for every series. An unused one can only matter if columns were picked by name rather than by a query. */
export function accountForSeries(backtest: Backtest, skipped: readonly SkippedSeries[]): Account {
  const unused = new Set(listUnused(backtest));
  const classify = (item: TimeSeries | SkippedSeries) => {
    if ("reason" in item) return omitted("unsupported");
    if (!unused.has(item)) return used();
    return hasInferredColumns(backtest.replays)
      ? classifyUnusedColumn(item, true)
      : omitted("not selected by any query");
  };
  return accountFor("series", [...backtest.series, ...skipped], classify, ({ labels }) => seriesText(labels));
}

/** A warning about a table that may have been measured wrongly. */
interface TableCaveat {
  readonly message: string;
  readonly failsStrict: boolean;
}

type SeriesWithBlanks = RawSeries & Required<Pick<RawSeries, "blanks">>;

const hasBlanks = (item: RawSeries): item is SeriesWithBlanks => item.blanks !== undefined;

/**
 * Whether a series' blank cells may hide failures. A counter's next sample includes the events that it missed, and a
 * row with no numbers at all is a gap, which the report lists.
 *
 * @param rowTimes The times of the rows that have a number.
 */
function mayHideFailures(item: SeriesWithBlanks, replays: readonly Replay[], rowTimes: ReadonlySet<number>): boolean {
  const kind = replays.find(({ numbers }) => numbers !== undefined)?.numbers ?? detectKind(item);
  const lastSample = item.times.at(-1);
  assert(lastSample !== undefined, "SeriesBuilder gives an empty series one sample of zero.");
  const knownUntil = kind === "counters" ? lastSample : -Infinity;
  return item.blanks.some(({ time }) => time >= knownUntil && rowTimes.has(time));
}

function describeBlanks({ labels, blanks: [first, ...rest] }: SeriesWithBlanks, failsStrict: boolean): TableCaveat {
  const lines = rest.map(({ path, line }) => (path === first.path ? String(line) : `${path}:${line}`));
  const others = rest.length === 0 ? "" : ` or on ${rest.length === 1 ? "line" : "lines"} ${formatExamples(lines)}`;
  const effect = failsStrict
    ? "so the result may be wrong. Fill in the value, or 0 if there were no events"
    : "which was read as a missed scrape";
  const name = seriesText(labels) || "The series";
  return { message: `${first.path}:${first.line}: ${name} has no number here${others}, ${effect}.`, failsStrict };
}

function describeReading({ name, otherReading, assumesReset }: Replay): readonly TableCaveat[] {
  if (otherReading !== undefined) {
    const message = `The table could also hold ${otherReading.numbers}, and ${name} would then be at ${goodText(otherReading.attained)}. Add --numbers counts, rates, or counters.`;
    return [{ message, failsStrict: otherReading.failsStrict }];
  }
  const message =
    "One column drops while another keeps rising, which was read as a counter reset. Confirm that with --numbers counters, or add --numbers counts or rates.";
  return assumesReset === true ? [{ message, failsStrict: false }] : [];
}

export function listTableCaveats(backtest: Backtest): readonly TableCaveat[] {
  const unused = new Set(listUnused(backtest));
  const series = backtest.series.filter((item) => !unused.has(item));
  const withBlanks = series.filter(hasBlanks);
  const rowTimes = new Set(withBlanks.length === 0 ? [] : series.flatMap(({ times }) => Array.from(times)));
  const blanks = withBlanks
    .map((item) => describeBlanks(item, mayHideFailures(item, backtest.replays, rowTimes)))
    .toSorted((a, b) => Number(b.failsStrict) - Number(a.failsStrict));
  const caveats = blanks.slice(0, maxBlankWarnings);
  const unlistedCount = blanks.length - caveats.length;
  if (unlistedCount > 0)
    caveats.push({ message: `Cells have no number in ${unlistedCount} more series.`, failsStrict: false });
  return [...caveats, ...backtest.replays.flatMap(describeReading)];
}

/** Returns a warning for each part of the metrics and incidents that a backtest ignored or had to interpret. */
export function collectHistoryWarnings({
  series,
  objectives,
  replays,
  groups,
  incidents,
}: Backtest): readonly string[] {
  const warnings: string[] = [];
  const inferred = [...new Set(replays.filter(({ numbers }) => numbers !== undefined).map(({ name }) => name))];
  const unused = listUnused({ series, objectives, replays, groups });
  if (unused.length > 0)
    warnings.push(`No query uses ${unused.length} of ${series.length} series: ${listSeries(unused)}.`);
  if (inferred.length > 1) {
    warnings.push(
      `${formatExamples(inferred)} were all measured on the same columns. Use --slo to pick the one they belong to.`,
    );
  }
  const notFinite = objectives.length === 0 ? [] : series.filter(({ values }) => !values.every(Number.isFinite));
  if (notFinite.length > 0) warnings.push(`SLOs ignore the NaN and infinite samples in ${listSeries(notFinite)}.`);
  const step = series.reduce((max, item) => Math.max(max, item.step ?? 0), 0);
  if (step > 60_000) {
    const interval = minutesText(step / 60_000);
    warnings.push(
      `The history has one sample every ${interval}, so shorter spikes are missed and times are approximate.`,
    );
  }
  const open = incidents.filter(({ to }) => to === undefined).map(({ name }) => `"${name}"`);
  if (open.length > 0)
    warnings.push(`Any later page counts as detecting an incident with no end time: ${formatExamples(open)}.`);
  return warnings;
}
