import { UserError } from "@fieldbook/kernel";
import { getHeapStatistics } from "node:v8";
import type { TimeSeries } from "@fieldbook/slo";
import type { ZoneOffset } from "../input/read-time.ts";
import { readResponses } from "./history-json.ts";
import { isPromtoolSeries, readMetricsText, readPromtoolText } from "./history-text.ts";
import { readValueTable } from "./history-table.ts";
import type { MetricsFile } from "./metrics-file.ts";
import type { MetricsHistory } from "./series-builder.ts";
import { SeriesBuilder } from "./series-builder.ts";

/** Matches a line such as `http_requests_total{code="500"} 12 1764547200`. */
const metricsLine = /^(?:[a-zA-Z_:][\w:]*(?:\{.*\})?[ \t]+(?:[-+.\d]|NaN|Inf)[^,;\t]*$|\{.*\}[ \t]+\S)/;

function detectFormat(text: string): "promtool" | "json" | "openmetrics" | "table" {
  // Skip comments, since tables can have them too.
  const first = /^[ \t]*([^#\s][^\r\n]*)/m.exec(text)?.[1]!.trimEnd() ?? "";
  if (isPromtoolSeries(first)) return "promtool";
  if (/^[[{]/.test(first) && !/^\{[^"]*=/.test(first)) return "json";
  return metricsLine.test(first) ? "openmetrics" : "table";
}

/** Estimated heap bytes per character: for the text and its samples, and for a table's cells while it's being read. */
const heapCost = { samples: 2, cells: 6 };

/** Running out of heap aborts the process with a native stack trace, so it has to be predicted. */
function assertFitsInHeap(files: readonly { text: string; format: string }[], heapBytes: number): void {
  const total = files.reduce((sum, { text }) => sum + text.length, 0);
  const table = files.reduce((max, { text, format }) => (format === "table" ? Math.max(max, text.length) : max), 0);
  // The garbage collector needs part of the heap.
  const required = 1.25 * (heapCost.samples * total + heapCost.cells * table);
  if (required <= heapBytes) return;
  const toMegabytes = (bytes: number): number => Math.ceil(bytes / 1e6);
  throw new UserError(
    `These metrics need about ${toMegabytes(required)} MB of memory, but Node's limit is ${toMegabytes(heapBytes)} MB. ` +
      `Export fewer series or a shorter period, or set NODE_OPTIONS=--max-old-space-size=${toMegabytes(required)}.`,
  );
}

/**
 * Reads and merges `query_range` responses, OpenMetrics files, and tables. The format is detected from the content.
 *
 * @param zone The time zone for table timestamps that have none. Default: UTC.
 * @param heapBytes The available memory. Default: Node's heap limit.
 * @throws FileError with the invalid line, or UserError if the files won't fit in memory.
 */
export function readMetricsHistory(
  files: readonly MetricsFile[],
  zone: ZoneOffset = () => 0,
  heapBytes: number = getHeapStatistics().heap_size_limit,
): MetricsHistory {
  const detected = files.map((file) => {
    const { text } = file;
    return { ...file, text, format: detectFormat(text) };
  });
  assertFitsInHeap(detected, heapBytes);
  const builder = new SeriesBuilder();
  for (const file of detected) {
    if (file.format === "promtool") builder.rangeQuery(() => readPromtoolText(file, builder));
    else if (file.format === "json") readResponses(file, builder);
    else if (file.format === "openmetrics") readMetricsText(file, builder);
    else builder.rangeQuery(() => readValueTable(file, builder, zone), file.path);
  }
  return builder.build();
}

/** Removes NaN and infinite samples, which can't be counted as events, and any series that has nothing else. */
export const keepFiniteSamples = (series: readonly TimeSeries[]): readonly TimeSeries[] =>
  series.flatMap((item) => {
    if (item.values.every((value) => Number.isFinite(value))) return item;
    const times = item.times.filter((_, index) => Number.isFinite(item.values[index]));
    return times.length === 0 ? [] : { ...item, times, values: item.values.filter((value) => Number.isFinite(value)) };
  });

/** Like `readMetricsHistory`, but returns only the finite samples. */
export const readMetrics = (files: readonly MetricsFile[], zone?: ZoneOffset): readonly TimeSeries[] =>
  keepFiniteSamples(readMetricsHistory(files, zone).series);
