import { parseCompoundDuration } from "@fieldbook/slo";
import type { Account } from "@fieldbook/input";
import { findTextAt } from "../input/fields.ts";
import type { Fields, Row } from "../input/read-rows.ts";
import { isMap } from "../input/read-rows.ts";
import { accountForSchema } from "../input/unread.ts";

/** A tool whose output has one record per request. */
interface LogFormat {
  readonly name: string;
  readonly matches: (fields: Fields) => boolean;
  /** Converts a record to the generic fields. Returns undefined if it isn't a request. */
  readonly convert: (fields: Fields) => Fields | undefined;
  /** The fields that `convert` reads. */
  readonly keys: readonly string[];
  readonly isLoadTest?: boolean;
}

const has = (fields: Fields, ...keys: readonly string[]): boolean => keys.every((key) => Object.hasOwn(fields, key));

const goUnits: Readonly<Record<string, number>> = { ns: 1e-9, µs: 1e-6, us: 1e-6, ms: 1e-3, s: 1, m: 60, h: 3600 };

/** Caddy logs a duration as a number of seconds or, if configured to, as a string such as "1m2.5s". */
function parseCaddyDuration(duration: unknown): unknown {
  return typeof duration === "string" ? (parseCompoundDuration(duration, goUnits) ?? duration) : duration;
}

/** Moves nested fields to the top level. An nginx `log_format` often groups them, as in `{"nginx": {…}}`. */
const flatten = (fields: Fields): Fields =>
  Object.fromEntries([...Object.values(fields).filter(isMap), fields].flatMap((group) => Object.entries(group)));

const nginxTimeKeys = ["msec", "timeiso8601", "timelocal", "time", "timestamp", "ts", "logtime"];
const nginxStatusKeys = ["status", "responsestatus", "statuscode", "httpstatus", "httpcode"];

/** Converts an nginx record, whose field names are chosen by the user. */
function fromNginx(record: Fields): Fields {
  const fields = flatten(record);
  const status = findTextAt(fields, nginxStatusKeys);
  return {
    // If the status has some other name, pass the record along so that it's checked for unread failures.
    ...(status === undefined ? { nginx: fields } : {}),
    time: findTextAt(fields, nginxTimeKeys),
    durations: findTextAt(fields, ["requesttime"]),
    status,
  };
}

const formats: readonly LogFormat[] = [
  {
    name: "JMeter",
    keys: ["timestamp", "elapsed", "success", "responsecode", "responsemessage"],
    isLoadTest: true,
    matches: (fields) => has(fields, "timestamp", "elapsed") && (has(fields, "responsecode") || has(fields, "success")),
    convert: (fields) => {
      // A transaction controller's row sums requests that also have their own rows.
      if (findTextAt(fields, ["responsemessage"])?.startsWith("Number of samples in transaction") === true)
        return undefined;
      const { timestamp: time, elapsed: durationms, success, responsecode: status } = fields;
      return success === undefined ? { time, durationms, status } : { time, durationms, success };
    },
  },
  {
    name: "k6",
    keys: ["metricname", "metric", "type", "expectedresponse", "status", "timestamp", "metricvalue", "data"],
    isLoadTest: true,
    matches: (fields) => has(fields, "metricname", "metricvalue") || has(fields, "type", "metric", "data"),
    convert: (fields) => {
      const metric = findTextAt(fields, ["metricname", "metric"]);
      if (fields["type"] === "Metric" || (metric !== "http_req_duration" && metric !== "grpc_req_duration"))
        return undefined;
      const success = findTextAt(fields, ["expectedresponse", "data.tags.expectedresponse"]);
      const status = findTextAt(fields, ["status", "data.tags.status"]);
      return {
        time: findTextAt(fields, ["timestamp", "data.time"]),
        durationms: findTextAt(fields, ["metricvalue", "data.value"]),
        // In gRPC, 0 means OK. In HTTP, k6 writes 0 when there was no response.
        ...(metric === "grpc_req_duration"
          ? { success: status === "0" }
          : success === undefined
            ? { status }
            : { success }),
      };
    },
  },
  {
    name: "nginx",
    keys: [...nginxTimeKeys, ...nginxStatusKeys, "requesttime"],
    matches: (fields) => has(flatten(fields), "requesttime"),
    convert: fromNginx,
  },
  {
    name: "Caddy",
    keys: ["ts", "duration", "status", "logger"],
    matches: (fields) =>
      findTextAt(fields, ["logger"])?.startsWith("http.log.access") === true ||
      has(fields, "ts", "duration", "request", "status"),
    convert: ({ ts, duration, status, logger = "http.log.access" }) =>
      // A failed request also gets a line in the error log.
      String(logger).startsWith("http.log.access") && duration !== undefined
        ? { time: ts, durations: parseCaddyDuration(duration), status }
        : undefined,
  },
];

export const formatLoadTestWarning = (tool: string): string =>
  `If ${tool} ran a fixed number of users, they slowed down when the service did. Real traffic doesn't, so the service may fail sooner than predicted.`;

/** Converts the output of JMeter, k6, nginx, or Caddy to generic request records. Returns undefined for anything else. */
export function convertRequestLog(
  rows: readonly Row[],
  warn: (warning: string) => void,
): { readonly rows: readonly Row[]; readonly columns: Account } | undefined {
  const sample = rows.slice(0, 1_000);
  const format = formats.find(({ matches }) => sample.some(({ fields }) => matches(fields)));
  if (format === undefined) return undefined;
  const requests = rows.flatMap(({ location, fields }) => {
    const converted = format.convert(fields);
    return converted === undefined ? [] : { location, fields: converted };
  });
  if (format.isLoadTest === true) warn(formatLoadTestWarning(format.name));
  return { rows: requests, columns: accountForSchema(rows, format.keys) };
}
