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

/** Formats the median with its range: "3.02M (2.91M to 3.10M)". */
const formatMedianWithRange = ({ median, min, max }: Summary, format: (value: number) => string): string =>
  min === max ? format(median) : `${format(median)} (${format(min)} to ${format(max)})`;

function formatCells(row: Row): readonly string[] {
  const { bench, description, unit, ours, peer, ratio, bar } = row;
  const met = meetsTarget(row);
  return [
    bench,
    description,
    `${formatMedianWithRange(ours, formatNumber)}${unit === "%" ? "" : " "}${unit}`,
    peer === undefined ? "" : `${peer.name}: ${formatNumber(peer.measured.median)}`,
    ratio === undefined ? "" : formatMedianWithRange(ratio, formatRatio),
    bar === undefined ? "" : `${bar.kind === "min" ? "≥" : "≤"} ${bar.value}${ratio === undefined ? "" : "×"}`,
    met === undefined ? "" : met ? "met" : "**missed**",
  ];
}

const resultsHeader = ["Benchmark", "Measurement", "Fieldbook", "Peer", "Ratio", "Target", "Result"];

/** Formats a table whose columns also line up in a terminal. */
export function formatMarkdownTable(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = [header, ...rows];
  const widths = header.map((_, column) => Math.max(3, ...lines.map((line) => line[column]!.length)));
  const format = (line: readonly string[]): string =>
    `| ${line.map((cell, column) => cell.padEnd(widths[column]!)).join(" | ")} |\n`;
  return [header, widths.map((width) => "-".repeat(width)), ...rows].map(format).join("");
}

/** Formats the results as Markdown that also reads well in a terminal. */
export function formatResults({ machine, version, commit, date, rows, missing, earlier = {} }: Results): string {
  const latest = `version ${version} (commit \`${commit}\`) on ${date}`;
  const runs = Map.groupBy(new Set(rows.map(({ bench }) => bench)), (bench) => earlier[bench] ?? latest);
  const targets = rows.flatMap((row) => meetsTarget(row) ?? []);
  return [
    `${targets.filter((met) => met).length} of ${targets.length} targets met. The latest run used ${machine.processor}, ` +
      `${machine.cores} cores, and Node ${machine.node}.\n`,
    ...[...runs].map(([run, benches]) => `From ${run}: ${benches.join(", ")}.\n`),
    formatMarkdownTable(resultsHeader, rows.map(formatCells)),
    ...missing.map((reason) => `Not measured: ${reason}\n`),
  ].join("\n");
}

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

/** Replaces the generated part of `bench/README.md`. */
export const withResults = (readme: string, results: Results): string =>
  readme.replace(/(?<=<!-- results -->\n).*(?=<!-- \/results -->)/s, () => `\n${formatResults(results)}\n`);
