import type { Account } from "@fieldbook/input";
import { accountFor, omitted, used } from "@fieldbook/input";
import { FileError, UserError } from "@fieldbook/kernel";
import type { TrafficRecord } from "@fieldbook/load";
import type { Row } from "../input/read-rows.ts";
import { readRows } from "../input/read-rows.ts";
import type { TextFile } from "../input/text-file.ts";
import { accountForSchema } from "../input/unread.ts";
import type { MetricsFile } from "../objectives/metrics-file.ts";
import type { NumberKind } from "../objectives/number-kinds.ts";
import { keepFiniteSamples, readMetricsHistory } from "../objectives/read-metrics.ts";
import { isEventLog, readEvents, formatSample } from "./read-events.ts";
import { isLocust, locustKeys, readLocust, selectLocustTotals } from "./read-locust.ts";
import { convertRequestLog, formatLoadTestWarning } from "./request-logs.ts";
import type { Traffic } from "./traffic-from-metrics.ts";
import { buildTrafficFromMetrics } from "./traffic-from-metrics.ts";

type Warn = (warning: string) => void;

type Source =
  | { readonly kind: "metrics" }
  | {
      readonly kind: "requests" | "Locust results";
      readonly rows: readonly Row[];
      /** The file's own columns, if `rows` were converted from another format. */
      readonly columns?: Account;
      /** The location of every row in the file, including those that aren't in `rows`. */
      readonly locations: readonly Row["location"][];
    };

const formatHint =
  "Individual requests need the fields time, duration_ms, and status. A table with one row per minute needs the columns time, requests, errors, p50_ms, and p95_ms. JSON logs from nginx and Caddy also work. To use a column with another name, add --column NAME=ROLE.";

/** Every line of a request log is held in memory. */
const maxLogLines = 2_000_000;

/** Returns a function that counts the lines in each log, and throws once they exceed the limit together. */
function createLineLimit(): (file: TextFile) => void {
  let lines = 0;
  return ({ text, path }) => {
    for (let index = text.indexOf("\n"); index >= 0; index = text.indexOf("\n", index + 1)) lines += 1;
    if (lines <= maxLogLines) return;
    const hint = "Aggregate them into one row per minute, with the columns time, requests, errors, p50_ms, and p95_ms.";
    throw new FileError(
      { path, line: 1 },
      "The request logs have more than 2 million lines, which is the limit.",
      hint,
    );
  };
}

/** Detects a file's format from its content. */
function detectSource({ text, path }: TextFile, warn: Warn, countLines: (file: TextFile) => void): Source {
  const location = { path, line: 1 };
  const head = text.trimStart().slice(0, 4_000);
  if (/^\{\s*"resourceSpans"/.test(head)) {
    throw new FileError(
      location,
      "These are traces, which are usually a sample of the requests.",
      "Use the service's metrics, which count every request.",
    );
  }
  if (head.startsWith("<"))
    throw new FileError(location, "XML isn't supported.", "Have JMeter save its results as CSV.");
  const isJson = /^(?:\[\s*)?\{\s*"/.test(head);
  const isPrometheus = /"resultType"\s*:|"metric"\s*:\s*\{|"errorType"\s*:/.test(head);
  const isRequestTable =
    /^[^{\n]*\b(?:elapsed|metric_value|request_time|Requests\/s)\b|^[^{\n]*(?:duration|latency|elapsed|response[ _]?time|took)[ _(]*(?:ms|us|s|seconds|milliseconds)\b/im.test(
      head.replaceAll(/^#.*$/gm, "").split("\n", 5).join("\n"),
    );
  if (isJson ? isPrometheus : !isRequestTable) return { kind: "metrics" };
  countLines({ text, path });
  const rows = readRows(text, path);
  const locations = rows.map((row) => row.location);
  if (isLocust(rows)) return { kind: "Locust results", rows: selectLocustTotals(rows), locations };
  const requests = isEventLog(rows) ? { rows } : convertRequestLog(rows, warn);
  if (requests !== undefined && requests.rows.length > 0) return { kind: "requests", ...requests, locations };
  if (!isJson && requests === undefined) return { kind: "metrics" };
  const fields = formatSample(Object.keys(rows[0]?.fields ?? {}));
  throw new FileError(
    location,
    `No request durations were found among the fields ${fields}.`,
    `${formatHint} If a field has the duration, add --column NAME=duration_ms, or NAME=request_time for seconds.`,
  );
}

function fromMetrics(files: readonly MetricsFile[], warn: Warn, numbers: NumberKind | undefined): Traffic {
  const reject = (problem: string, hint: string): never => {
    throw new FileError({ path: files[0]?.path ?? "", line: 1 }, problem, hint);
  };
  try {
    const { series, warnings, input } = readMetricsHistory(files);
    const traffic = buildTrafficFromMetrics(keepFiniteSamples(series), reject, warn, numbers);
    for (const warning of warnings) warn(warning);
    return { ...traffic, input: [...input, ...traffic.input] };
  } catch (error) {
    // If the file has no latencies at all, it's in some other format, and the detailed error would mislead.
    const file =
      error instanceof FileError && !error.hint.includes("p50_ms")
        ? files.find(({ path }) => path === error.path)
        : undefined;
    if (file === undefined || /p\d\d|_bucket|"resultType"|"errorType"/i.test(file.text)) throw error;
    throw new FileError({ path: file.path, line: 1 }, "This file's format wasn't recognized.", formatHint);
  }
}

const withoutInstances = (
  records: readonly TrafficRecord[],
  dependency: string,
  input: readonly Account[],
  hasOutcomes = true,
): Traffic => ({
  input,
  hasOutcomes,
  counters: [],
  records,
  dependency,
  instances: undefined,
  countsAttempts: records.some(({ attempts }) => attempts !== undefined),
});

/**
 * Reads a service's traffic from metrics, request logs, or load test results.
 *
 * @param warn Called for everything that's ignored or assumed.
 * @param numbers The kind of values in a table. A table of metrics requires it.
 * @throws FileError with the invalid line or the missing columns.
 */
export function readTraffic(
  files: readonly (TextFile & Pick<MetricsFile, "thousands">)[],
  warn: Warn = () => {},
  numbers?: NumberKind,
): Traffic {
  const countLines = createLineLimit();
  const sources = files.map((file) => detectSource(file, warn, countLines));
  const kind = sources[0]?.kind ?? "metrics";
  const mismatch = sources.findIndex((source) => source.kind !== kind);
  if (mismatch >= 0) {
    const problem = `This file has ${sources[mismatch]!.kind}, but ${files[0]!.path} has ${kind}.`;
    throw new FileError({ path: files[mismatch]!.path, line: 1 }, problem, "Use files of one kind.");
  }
  if (kind === "metrics")
    return fromMetrics(
      files.map((file) => ({ ...file, as: undefined })),
      warn,
      numbers,
    );
  if (numbers !== undefined)
    throw new UserError(`--numbers applies to metrics, but ${files[0]!.path} has ${kind}. Remove it.`);
  const rows = sources.flatMap((source) => (source.kind === "metrics" ? [] : source.rows));
  const kept = new Set(rows.map(({ location }) => location));
  const other = omitted(kind === "requests" ? "not a request" : "for a single endpoint");
  const locations = sources.flatMap((source) => (source.kind === "metrics" ? [] : source.locations));
  const account = accountFor("row", locations, (location) => (kept.has(location) ? used() : other));
  if (kind === "Locust results") {
    warn(formatLoadTestWarning("Locust"));
    return withoutInstances(readLocust(rows), "dependency", [account, accountForSchema(rows, locustKeys)]);
  }
  const { records, dependency, columns, missingResults, hasOutcomes } = readEvents(rows, warn);
  const original = sources.flatMap((source) => (source.kind === "metrics" ? [] : (source.columns ?? [])));
  // Converted rows have generic columns, which are only worth showing if they have a problem.
  const isRedundant =
    original.length === sources.length && columns.entries.every(({ status }) => status !== "unresolved");
  const input = [account, ...original, ...(isRedundant ? [] : [columns]), ...missingResults];
  return withoutInstances(records, dependency, input, hasOutcomes);
}
