import type { Labels, TimeSeries } from "@fieldbook/slo";
import { isFailureStatus } from "./request-status.ts";

/** The quantity that a series measures. `of` is set if it's about a dependency. */
export type SeriesRole =
  | {
      readonly kind: "requests" | "failures" | "successes" | "attempts" | "retries" | "instances";
      readonly of?: string;
    }
  /** A latency quantile. `unit` is in µs. */
  | { readonly kind: "percentile"; readonly share: number; readonly unit: number; readonly of?: string }
  /** A histogram bucket. `bound` is in µs. */
  | { readonly kind: "bucket"; readonly bound: number; readonly metric: string; readonly of?: string };

const units: Readonly<Record<string, number>> = {
  us: 1,
  microseconds: 1,
  ms: 1_000,
  millis: 1_000,
  milliseconds: 1_000,
  s: 1_000_000,
  sec: 1_000_000,
  seconds: 1_000_000,
};

const columns = [
  ["requests", /^(?:(.+)_)?(?:total|all|requests?|arrivals?|calls|events?|count)$/],
  ["failures", /^(?:(.+)_)?(?:bad|errors?|failures?|failed)$/],
  ["successes", /^(?:(.+)_)?(?:good|ok|success(?:es)?|successful|succeeded)$/],
  ["attempts", /^(?:attempts?|tries)$/],
  ["retries", /^retries$/],
  ["instances", /^(?:instances?|replicas?|pods?)$/],
] as const;

const percentile = /^(?:(.+?)_)?(?:(?:latency|duration)_)?p(\d{2,4}|\d\d\.\d+)(?:_(\w+?))??(?:_([a-z]+))?$/;

/** 95 → 0.95, 999 → 0.999, 99.9 → 0.999 */
const parseQuantile = (digits: string): number => Number(`0.${digits.replace(".", "")}`);

/** Identifies a column by its name, such as `requests`, `p95_latency_ms`, or `database_p95_ms`. */
export function inferColumnRole(header: string): SeriesRole | undefined {
  const name = header
    .trim()
    .toLowerCase()
    .replaceAll(/[\s.-]+(?!\d+$)/g, "_")
    .replace(/_?\((\w+)\)$/, "_$1")
    .replace(/(errors?|failures?|failed|success(?:ful)?)_(?:count|requests)$/, "$1");
  const percentileMatch = percentile.exec(name);
  const unit = units[percentileMatch?.[4] ?? ""];
  if (percentileMatch !== null) {
    return unit === undefined
      ? undefined
      : {
          kind: "percentile",
          share: parseQuantile(percentileMatch[2]!),
          unit,
          ...toSubject(percentileMatch[1]),
          ...toSubject(percentileMatch[3]),
        };
  }
  for (const [kind, pattern] of columns) {
    const match = pattern.exec(name);
    if (match !== null) return { kind, ...toSubject(match[1]) };
  }
  return undefined;
}

/** Prefixes that don't name a dependency. */
const genericPrefixes = /^(?:latency|duration|http|server|request|response|total|num|number_of|5xx|http_5xx)$/;

const toSubject = (name: string | undefined): { readonly of?: string } =>
  name === undefined || genericPrefixes.test(name) ? {} : { of: name };

/** Matches metrics for outgoing calls, such as `http_client_request_duration_seconds`. */
const outgoing = /client|outgoing|upstream|dependency|backend/;
const statusLabels = [
  "code",
  "status",
  "status_code",
  "http_status_code",
  "http_response_status_code",
  "response_code",
  "grpc_code",
  "outcome",
  "result",
];

export const findStatus = (labels: Labels): string | undefined =>
  statusLabels.map((label) => labels[label]).find((value) => value !== undefined);

/** Whether a series counts failed requests. An unrecognized status doesn't count as a success. */
export function countsFailures(labels: Labels): boolean {
  const status = findStatus(labels);
  return status !== undefined && isFailureStatus(status) !== false;
}

/** Identifies a series. Returns undefined if it isn't relevant. */
export function inferRole({ labels }: TimeSeries): SeriesRole | undefined {
  const name = labels["__name__"] ?? "";
  const subject = outgoing.test(name) ? { of: "dependency" } : {};
  const bound = labels["le"];
  if (bound !== undefined && name.endsWith("_bucket")) {
    const metric = name.slice(0, -"_bucket".length);
    const unit = /_(?:ms|milliseconds)$/.test(metric) ? 1_000 : 1_000_000;
    return { kind: "bucket", bound: bound === "+Inf" ? Infinity : Number(bound) * unit, metric, ...subject };
  }
  if (name.endsWith("_total") && name !== "_total") {
    // These count time, bytes, or something inside the runtime rather than requests.
    if (/_(?:seconds|bytes)_total$|^(?:process|go|jvm|nodejs|python|node|container|promhttp)_/.test(name))
      return undefined;
    if (/retr(?:y|ies)/.test(name)) return { kind: "retries" };
    if (/attempts?/.test(name)) return { kind: "attempts" };
    if (/error|fail/.test(name)) return { kind: "failures", ...subject };
    return { kind: countsFailures(labels) ? "failures" : "successes", ...subject };
  }
  return Object.keys(labels).length > 1 ? undefined : inferColumnRole(name);
}
