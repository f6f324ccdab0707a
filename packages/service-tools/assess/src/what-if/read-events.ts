import type { Account } from "@fieldbook/input";
import { accountFor, unresolved, used } from "@fieldbook/input";
import { FileError } from "@fieldbook/kernel";
import type { TrafficRecord } from "@fieldbook/load";
import { findTextAt } from "../input/fields.ts";
import type { Row } from "../input/read-rows.ts";
import { createTimeParser } from "../input/read-time.ts";
import { ignored, listValues, mayHoldFailures, suggestsFailure } from "../input/unread.ts";
import { isFailureStatus } from "./request-status.ts";

const minute = 60_000;

/** Latency bucket bounds in µs. Each is 1/12 larger than the previous one, up to 20 minutes. */
const bounds = Array.from({ length: 205 }, (_, index) => 100 * (13 / 12) ** index);
const lowest = Math.log(100);
const width = Math.log(13 / 12);
const getBucketIndex = (time: number): number =>
  Math.min(bounds.length - 1, Math.max(0, Math.ceil((Math.log(Math.max(1, time)) - lowest) / width - 1e-9)));

const timeKeys = ["time", "timestamp", "ts", "at", "start", "starttime", "startedat", "date"];
const durationPattern =
  /^(?:request|http)?(.*?)(?:duration|latency|elapsed|responsetime|took)(ms|us|s|seconds|milliseconds)$/;
const units: Readonly<Record<string, number>> = { us: 1, ms: 1e3, milliseconds: 1e3, s: 1e6, seconds: 1e6 };

/** Whether the rows are individual requests with a duration. */
export const isEventLog = (rows: readonly Row[]): boolean =>
  rows.slice(0, 1_000).some(({ fields }) => Object.keys(fields).some((key) => durationPattern.exec(key)?.[1] === ""));

interface MinuteStats {
  requests: number;
  failures: number;
  attempts: number;
  readonly counts: Float64Array;
  calls: number;
  readonly callCounts: Float64Array;
}

const statusKeys = [
  "status",
  "statuscode",
  "code",
  "httpstatuscode",
  "httpstatus",
  "responsecode",
  "result",
  "outcome",
];
const errorKeys = ["error", "failed"];
const successKeys = ["success", "ok"];
const resultKeys = [...statusKeys, ...errorKeys, ...successKeys];
const attemptKeys = ["attempts", "tries", "retries"];

const hasAny = (rows: readonly Row[], keys: readonly string[]): boolean =>
  rows.some(({ fields }) => findTextAt(fields, keys) !== undefined);

function hasFailed({ fields }: Row, unknownStatuses: Set<string>): boolean {
  const status = findTextAt(fields, statusKeys);
  const isFailure = status === undefined ? false : isFailureStatus(status);
  if (isFailure === undefined) unknownStatuses.add(status!);
  if (isFailure !== false) return true;
  const error = findTextAt(fields, errorKeys);
  if (error !== undefined && !/^(?:false|no|0|none|null|-)$/i.test(error)) return true;
  return /^(?:false|no?|f|0|fail(?:ed|ure)?)$/i.test(findTextAt(fields, successKeys) ?? "");
}

/** Lists the first few names. */
export const formatSample = (names: readonly string[]): string =>
  `${names.slice(0, 8).join(", ")}${names.length > 8 ? `, and ${names.length - 8} more` : ""}`;

const countAttempts = (fields: Row["fields"]): number =>
  Number(findTextAt(fields, ["attempts", "tries"]) ?? 1 + Number(findTextAt(fields, ["retries"]) ?? 0));

const toCumulative = (counts: Float64Array): readonly number[] => {
  let sum = 0;
  return Array.from(counts, (count) => (sum += count));
};

/** @param call The column with a dependency's duration. */
function accountForColumns(rows: readonly Row[], call: string | undefined): Account {
  const known = new Set([...timeKeys, ...resultKeys, ...attemptKeys, call]);
  const columns = new Set<string>();
  const suspicious = new Set<string>();
  for (const row of rows) {
    for (const key of Object.keys(row.fields)) columns.add(key);
    if (hasFailed(row, new Set())) continue;
    const hasResult = findTextAt(row.fields, resultKeys) !== undefined;
    for (const [path, value] of listValues(row.fields))
      if (suggestsFailure(path, value, hasResult)) suspicious.add(path.split(".")[0]!);
  }
  const classify = (key: string) =>
    suspicious.has(key) ? mayHoldFailures : known.has(key) || durationPattern.exec(key)?.[1] === "" ? used() : ignored;
  return accountFor("column", columns, classify, (key) => key);
}

/**
 * Accounts for the requests that have no result, in files where others do. A request that got no response often has no
 * status. An `error` field is different, because it's normally empty after a success.
 */
function accountForMissingResults(files: readonly (readonly Row[])[]): readonly Account[] {
  const missing = files
    .filter((rows) => hasAny(rows, [...statusKeys, ...successKeys]))
    .flatMap((rows) => rows.filter((row) => !hasAny([row], resultKeys)));
  if (missing.length === 0) return [];
  const locate = ({ location }: Row): string => `${location.path}:${location.line}`;
  return [accountFor("request", missing, () => unresolved("with no status"), locate)];
}

interface AggregatedEvents {
  readonly records: readonly TrafficRecord[];
  readonly dependency: string;
  readonly columns: Account;
  readonly missingResults: readonly Account[];
  /** Whether every file says which requests failed. */
  readonly hasOutcomes: boolean;
}

/**
 * Aggregates individual requests by minute.
 *
 * @throws FileError if a line has no timestamp or duration.
 */
export function readEvents(rows: readonly Row[], warn: (warning: string) => void): AggregatedEvents {
  const readTime = createTimeParser(rows, () => 0);
  const keys = Object.keys(Object.assign({}, ...rows.slice(0, 1_000).map(({ fields }) => fields)) as object);
  // Each file may have its own unit.
  const findDurationKey = (fields: Row["fields"]): string | undefined =>
    Object.keys(fields).find((key) => durationPattern.exec(key)?.[1] === "");
  const unknownStatuses = new Set<string>();
  const call = keys.find((key) => (durationPattern.exec(key)?.[1] ?? "") !== "");
  const getUnit = (key: string): number => units[durationPattern.exec(key)![2]!]!;
  const minutes = new Map<number, MinuteStats>();
  for (const row of rows) {
    const { fields, location } = row;
    const text = findTextAt(fields, timeKeys);
    const time = text === undefined ? undefined : readTime(text);
    if (time === undefined) {
      const problem =
        text === undefined ? "The request has no timestamp." : `"${text}" is an invalid or ambiguous timestamp.`;
      throw new FileError(location, problem, "Write it as 2026-12-03T14:05:00Z.");
    }
    const durationKey = findDurationKey(fields);
    const duration = durationKey === undefined ? NaN : Number(findTextAt(fields, [durationKey]) ?? NaN);
    const failed = hasFailed(row, unknownStatuses);
    if (!(duration >= 0) && !failed) {
      throw new FileError(location, "The request has no duration.", "Use a number without a unit.");
    }
    const key = Math.floor(time / minute) * minute;
    let stats = minutes.get(key);
    if (stats === undefined) {
      const createColumn = (): Float64Array => new Float64Array(bounds.length);
      stats = { requests: 0, failures: 0, attempts: 0, counts: createColumn(), calls: 0, callCounts: createColumn() };
      minutes.set(key, stats);
    }
    stats.requests += 1;
    stats.failures += failed ? 1 : 0;
    stats.attempts += countAttempts(fields);
    if (!failed) stats.counts[getBucketIndex(duration * getUnit(durationKey!))]! += 1;
    const callDuration = call === undefined ? NaN : Number(findTextAt(fields, [call]) ?? NaN);
    if (callDuration >= 0) {
      stats.calls += 1;
      stats.callCounts[getBucketIndex(callDuration * getUnit(call!))]! += 1;
    }
  }
  if (unknownStatuses.size > 0)
    warn(`Counted these unrecognized statuses as failures: ${formatSample([...unknownStatuses])}.`);
  const hasAttempts = hasAny(rows, attemptKeys);
  const records = [...minutes]
    .toSorted(([a], [b]) => a - b)
    .map(([at, { requests, failures, attempts, counts, calls, callCounts }]): TrafficRecord => ({
      at,
      seconds: 60,
      requests,
      failures,
      attempts: hasAttempts ? attempts : undefined,
      latencies: { kind: "buckets", bounds, within: toCumulative(counts) },
      dependency:
        calls === 0
          ? undefined
          : { requests: calls, latencies: { kind: "buckets", bounds, within: toCumulative(callCounts) } },
    }));
  const columns = accountForColumns(rows, call);
  const files = [...Map.groupBy(rows, ({ location }) => location.path).values()];
  const hasOutcomes = files.every((file) => hasAny(file, resultKeys));
  return {
    records,
    columns,
    missingResults: accountForMissingResults(files),
    hasOutcomes,
    dependency: call === undefined ? "dependency" : durationPattern.exec(call)![1]!,
  };
}
