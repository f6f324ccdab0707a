/** Chooses the scale of a claim's bars. Every scale starts at zero, and both sides share it. */
import type { ClaimPart } from "@fieldbook/content/browser";
import { escapeHtml } from "@fieldbook/kernel/internal";
import type { MetricSpec } from "@fieldbook/lab";
import type { ClaimData } from "./claim-data.ts";
import type { Row } from "./claim-text.ts";
import type { Pair, SideResult } from "./measure-sides.ts";

/** The parts that are stacked in one bar. */
export type Bar = readonly ClaimPart[];

/** Rates that are all below this percentage would be slivers on a scale to 100%. */
const smallPercent = 1;

/** Parts that add up to a whole can exceed it slightly, because stored means are rounded. */
const roundingSlack = 1.0001;

function readResult(name: string, result: SideResult | undefined): number {
  if (/^\d+$/.test(name)) return Number(name);
  return (name === "violations" ? result?.violations : result?.means[name]) ?? NaN;
}

/** Returns `undefined` if the runs didn't measure it, such as a recovery time when nothing recovered. */
export function getValue({ of, minus }: ClaimPart, result: SideResult | undefined): number | undefined {
  const value = readResult(of, result) - (minus === undefined ? 0 : readResult(minus, result));
  return Number.isFinite(value) ? value : undefined;
}

export const getSpec = ({ of, minus = of }: ClaimPart, { metrics }: ClaimData): MetricSpec | undefined =>
  metrics[minus];

export const listBars = ({ view: { form, parts } }: ClaimData): readonly Bar[] =>
  form === "bars" ? [parts] : parts.map((part) => [part]);

/** Whether a bar counts runs. It's drawn as a percentage, because the sides can have different numbers of runs. */
const countsRuns = (bar: Bar): boolean => bar.every(({ of }) => of === "violations");

export const getUnit = (bar: Bar, data: ClaimData): string =>
  countsRuns(bar) ? "%" : (getSpec(bar[0]!, data)?.unit ?? "");

/** Returns the length of each of a bar's parts, in the bar's unit. */
export function measureParts(bar: Bar, result: SideResult | undefined): readonly number[] {
  const factor = countsRuns(bar) ? 100 / (result?.runs ?? 1) : 1;
  return bar.map((part) => factor * Math.max(0, getValue(part, result) ?? 0));
}

/** Returns the total that the bar is a share of, or 0 if it has none. */
function findTotal(bar: Bar, rows: Pair<Row>): number {
  if (countsRuns(bar)) return 100;
  const totals = bar.flatMap(({ total }) =>
    total === undefined ? [] : rows.map(({ values, result }) => Number(values[total] ?? readResult(total, result))),
  );
  return Math.max(0, ...totals.filter((total) => Number.isFinite(total)));
}

function findLongest(bars: readonly Bar[], results: readonly (SideResult | undefined)[]): number {
  const lengths = bars.flatMap((bar) => results.map((result) => measureParts(bar, result).reduce((a, b) => a + b, 0)));
  return Math.max(...lengths) / roundingSlack;
}

/** Rounds up to one significant digit: 430 becomes 500. */
function roundUp(value: number): number {
  if (value === 0) return 1;
  const power = 10 ** Math.floor(Math.log10(value));
  return Math.ceil(value / power) * power;
}

/** Returns the value of a full bar when there's no total: 100 for a percentage, and otherwise a round number. */
export function fitScale(longest: number, unit = ""): number {
  const isOutOf100 = unit === "%" && (longest >= smallPercent || longest === 0);
  return Math.max(roundUp(longest), isOutOf100 ? 100 : 0);
}

/** Renders the labels at both ends of a scale. */
export function renderScale(max: number, unit = ""): string {
  const number = max.toLocaleString(
    "en-US",
    max < 100 ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: 0 },
  );
  const end = /^\p{L}/u.test(unit) ? `${number} ${unit}` : number + unit;
  return `<span class="claim-scale" aria-hidden="true" data-search-ignore><span>0</span> <span>${escapeHtml(end)}</span></span>`;
}

/** Returns the value of a full bar: its total, or else a round number that fits every bar with the same unit. */
export function findScale(bar: Bar, rows: Pair<Row>, data: ClaimData): number {
  const results = rows.map(({ result }) => result);
  const total = findTotal(bar, rows);
  if (total > 0 && findLongest([bar], results) <= total) return total;
  const unit = getUnit(bar, data);
  const peers = listBars(data).filter((other) => getUnit(other, data) === unit && findTotal(other, rows) === 0);
  // The evidence sets the smallest scale, so a number that falls gets a shorter bar.
  const longest = findLongest([bar, ...peers], [...results, ...(data.results ?? [])]);
  const isBesideRuns = unit === "%" && listBars(data).some(countsRuns);
  return Math.max(fitScale(longest, unit), data.view.pass ?? 0, isBesideRuns ? 100 : 0);
}
