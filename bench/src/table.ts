import type { Row, Summary } from "./measure.ts";
import { meetsTarget } from "./measure.ts";

/** One run of the benchmarks, as `--json` prints it. */
export interface Results {
  readonly machine: {
    readonly processor: string;
    readonly cores: number;
    readonly node: string;
    readonly load: number;
  };
  readonly version: string;
  /** The commit that was measured, with "-dirty" if there were uncommitted changes. */
  readonly commit: string;
  /** As YYYY-MM-DD. */
  readonly date: string;
  readonly rows: readonly Row[];
  /** The reason for each measurement that couldn't be made. */
  readonly missing: readonly string[];
  /** Maps each benchmark that this run skipped to the earlier run that produced its rows. */
  readonly earlier?: Readonly<Record<string, string>>;
}

const integerFormat = new Intl.NumberFormat("en", { maximumFractionDigits: 0 });

function formatNumber(value: number): string {
  if (value >= 1_000_000) return `${(value / 1_000_000).toFixed(2)}M`;
  return value >= 100 ? integerFormat.format(value) : value.toPrecision(3);
}

const formatRatio = (value: number): string => `${value.toFixed(value < 10 ? 2 : 1)}×`;

/** Formats the range of the repetitions, as in " (2.91M-3.10M)". It's empty for a single measurement. */
const formatRange = ({ min, max }: Summary): string =>
  min === max ? "" : ` (${formatNumber(min)}-${formatNumber(max)})`;

function formatTarget(row: Row): string {
  const { bar, ratio } = row;
  if (bar === undefined) return "";
  const target = `${bar.kind === "min" ? "≥" : "≤"}${bar.value}${ratio === undefined ? "" : "×"}`;
  return meetsTarget(row) === true ? target : `${target}, **missed**`;
}

const columns: Readonly<Record<string, (row: Row) => string>> = {
  Measurement: ({ bench, description }) => `\`${bench}\`: ${description}`,
  Fieldbook: ({ ours, unit, ratio }) =>
    `${formatNumber(ours.median)}${/^[%/]/.test(unit) ? "" : " "}${unit}${ratio === undefined ? formatRange(ours) : ""}`,
  "Compared with": ({ peer }) => (peer === undefined ? "" : `${peer.name}: ${formatNumber(peer.measured.median)}`),
  Ratio: ({ ratio }) => (ratio === undefined ? "" : `${formatRatio(ratio.median)}${formatRange(ratio)}`),
  Target: formatTarget,
};

/** Formats a table whose columns also line up in a terminal. */
export function formatMarkdownTable(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = [header, ...rows];
  const widths = header.map((_, column) => Math.max(3, ...lines.map((line) => line[column]!.length)));
  const format = (line: readonly string[]): string =>
    `| ${line.map((cell, column) => cell.padEnd(widths[column]!)).join(" | ")} |\n`;
  return [header, widths.map((width) => "-".repeat(width)), ...rows].map(format).join("");
}

/** Formats rows as a table, without the columns that none of them uses. */
function formatRows(rows: readonly Row[]): string {
  const used = Object.entries(columns).filter(([, format]) => rows.some((row) => format(row) !== ""));
  return formatMarkdownTable(
    used.map(([name]) => name),
    rows.map((row) => used.map(([, format]) => format(row))),
  );
}

/** Counts the targets, and says which run each benchmark is from and what's missing. */
function formatSummary({ machine, version, commit, date, rows, missing, earlier = {} }: Results): string {
  const latest = `version ${version} (commit \`${commit}\`) on ${date}`;
  const runs = Map.groupBy(new Set(rows.map(({ bench }) => bench)), (bench) => earlier[bench] ?? latest);
  const targets = rows.flatMap((row) => meetsTarget(row) ?? []);
  return [
    `${targets.filter((met) => met).length} of ${targets.length} targets met. The latest run used ${machine.processor}, ` +
      `${machine.cores} cores, and Node ${machine.node}.\n`,
    ...[...runs].map(([run, benches]) => `From ${run}: ${benches.join(", ")}.\n`),
    ...missing.map((reason) => `Not measured: ${reason}\n`),
  ].join("\n");
}

/** Formats the results as Markdown that also reads well in a terminal. */
export const formatResults = (results: Results): string => `${formatSummary(results)}\n${formatRows(results.rows)}`;

/** Replaces the rows of the benchmarks in a partial run and records where the other rows come from. */
export function mergeResults(stored: Results, partial: Results, order: readonly string[]): Results {
  const rerun = new Set(partial.rows.map(({ bench }) => bench));
  const retained = stored.rows.filter(({ bench }) => !rerun.has(bench));
  const storedRun = `version ${stored.version} (commit \`${stored.commit}\`) on ${stored.date}`;
  // A reason starts with the name of the benchmark or peer that wasn't measured.
  const measured = new Set([...rerun, ...partial.rows.map(({ peer }) => peer?.name)]);
  const stillMissing = stored.missing.filter((reason) => !measured.has(reason.split(/[:,]/)[0]));
  return {
    ...partial,
    rows: [...partial.rows, ...retained].toSorted((a, b) => order.indexOf(a.bench) - order.indexOf(b.bench)),
    missing: [...new Set([...partial.missing, ...(retained.length > 0 ? stillMissing : [])])],
    earlier: Object.fromEntries(retained.map(({ bench }) => [bench, stored.earlier?.[bench] ?? storedRun])),
  };
}

/**
 * Replaces the generated parts of `bench/README.md`. `<!-- results -->` starts the summary, and
 * `<!-- results ring raft -->` starts a table of those benchmarks.
 *
 * @throws Error if a benchmark is in no table, since that would hide its misses
 */
export function withResults(readme: string, results: Results): string {
  const unlisted = new Set(results.rows.map(({ bench }) => bench));
  const updated = readme.replaceAll(/<!-- results(.*?) -->\n.*?<!-- \/results -->/gs, (_, list: string) => {
    const names = list.split(" ");
    for (const name of names) unlisted.delete(name);
    const text =
      list === "" ? formatSummary(results) : formatRows(results.rows.filter(({ bench }) => names.includes(bench)));
    return `<!-- results${list} -->\n\n${text}\n<!-- /results -->`;
  });
  if (unlisted.size > 0)
    throw new Error(`No table has ${[...unlisted].join(", ")}. Add each to a "results" comment in bench/README.md.`);
  return updated;
}
