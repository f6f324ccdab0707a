import { describe, expect, it } from "vitest";
import { applyColumnRoles } from "./column-roles.ts";
import { readTraffic } from "./read-traffic.ts";

function read(text: string) {
  const warnings: string[] = [];
  const numbers = text.startsWith("time,requests") ? "counts" : undefined;
  const { records } = readTraffic([{ path: "results", text }], (warning) => void warnings.push(warning), numbers);
  return { records, warnings: warnings.join("\n") };
}

const start = 1_796_083_200;
/** Two of these arrive in the same second, which a table of metrics would reject. */
const requests = [
  { time: start, ms: 90, status: 200 },
  { time: start, ms: 140, status: 200 },
  { time: start + 30, ms: 2_000, status: 503 },
  { time: start + 70, ms: 70, status: 200 },
];
type Request = (typeof requests)[number];

const toIso = (time: number): string => new Date(time * 1_000).toISOString();
const formatTable = (header: string, row: (request: Request) => string): string =>
  [header, ...requests.map(row)].join("\n");
const formatJsonLines = (record: (request: Request) => object): string =>
  requests.map((item) => JSON.stringify(record(item))).join("\n");
const expected = read(
  formatTable("time,duration_ms,status", ({ time, ms, status }) => `${time},${ms},${status}`),
).records;

describe("request logs", () => {
  it.each([
    [
      "JMeter",
      formatTable(
        "timeStamp,elapsed,label,responseCode,responseMessage,success,Latency",
        ({ time, ms, status }) =>
          `${time}000,${ms},home,${status},,${status === 200},5\n${time}000,${ms},all,200,"Number of samples in transaction : 1",true,0`,
      ),
    ],
    [
      "k6 CSV",
      formatTable(
        "metric_name,timestamp,metric_value,error,expected_response,status",
        ({ time, ms, status }) =>
          `http_reqs,${time},1,,true,${status}\nhttp_req_duration,${time},${ms},,${status === 200},${status}`,
      ),
    ],
    [
      "k6 JSON",
      `{"type":"Metric","data":{"name":"http_req_duration","thresholds":[]},"metric":"http_req_duration"}\n${formatJsonLines(
        ({ time, ms, status }) => ({
          metric: "http_req_duration",
          type: "Point",
          data: { time: toIso(time), value: ms, tags: { status: String(status) } },
        }),
      )}`,
    ],
    [
      "nginx",
      formatJsonLines(({ time, ms, status }) => ({
        time_iso8601: toIso(time),
        status: String(status),
        request_time: String(ms / 1_000),
      })),
    ],
    [
      "nginx with time_local and a client that gave up",
      formatJsonLines(({ time, ms, status }) => ({
        time_local: `01/Dec/2026:${toIso(time).slice(11, 19)} +0000`,
        status: status === 200 ? 200 : 499,
        request_time: ms / 1_000,
      })),
    ],
    [
      "nginx with nested fields",
      formatJsonLines(({ time, ms, status }) => ({ time: toIso(time), edge: { status, request_time: ms / 1_000 } })),
    ],
    [
      "nginx with renamed fields",
      formatJsonLines(({ time, ms, status }) => ({
        "@timestamp": toIso(time),
        http_code: status,
        request_time: ms / 1_000,
        upstream_addr: "shop",
      })),
    ],
    [
      "Caddy",
      `{"level":"info","ts":${start},"logger":"tls","msg":"started"}\n${formatJsonLines(({ time, ms, status }) => ({ ts: time + 0.25, logger: "http.log.access.log0", request: {}, duration: ms / 1_000, status }))}`,
    ],
    [
      "Caddy with durations as strings",
      formatJsonLines(({ time, ms, status }) => ({ ts: time, logger: "http.log.access", duration: `${ms}ms`, status })),
    ],
  ])("give the same traffic from %s", (_, text) => {
    expect(expected.map((record) => [record.requests, record.failures])).toEqual([
      [3, 1],
      [1, 0],
    ]);
    expect(read(text).records).toEqual(expected);
  });

  it("are summed by minute from Locust's history", () => {
    const header =
      "Timestamp,User Count,Type,Name,Requests/s,Failures/s,50%,75%,90%,95%,99%,Total Request Count,Total Failure Count";
    const rows = Array.from({ length: 121 }, (_, second) => [
      `${start + second},5,GET,/home,1,0,9,9,9,9,9,${second},0`,
      `${start + second},5,,Aggregated,10,1,${second === 1 ? "N/A" : 40},50,60,70,80,${second * 10},${second}`,
    ]);
    const { records, warnings } = read([header, ...rows.flat()].join("\n"));
    const latencies = { times: [40_000, 50_000, 60_000, 70_000, 80_000] };
    expect(records).toMatchObject(
      [0, 60].map((offset) => ({ at: (start + offset) * 1_000, seconds: 60, requests: 600, failures: 60, latencies })),
    );
    expect(warnings).toContain("fixed number of users");
    expect(() => read("Type,Name,Request Count,Requests/s,Failures/s\n,Aggregated,5,1,0")).toThrow(
      "_stats_history.csv",
    );
  });

  it.each([
    formatJsonLines(({ time, ms }) => ({ when: time, took: ms })),
    formatJsonLines(({ time, ms }) => ({ time, responseTime: ms })),
    formatTable("time,wait,page", ({ time, ms }) => `${time},${ms},home`),
    '127.0.0.1 - - [01/Dec/2026:00:00:00 +0000] "GET / HTTP/1.1" 200 512\n',
  ])("in another format get an error that names the needed fields: %#", (text) => {
    expect(() => read(text)).toThrow("time, duration_ms, and status");
  });
});

it("doesn't guess the unit of a response time", () => {
  const text = formatJsonLines(({ time }) => ({ time, response_time: 120, status: 200, body_bytes_sent: 9 }));
  expect(() => read(text)).toThrow("--column NAME=duration_ms");
  for (const role of ["duration_ms", "request_time"]) {
    const [renamed] = applyColumnRoles([{ path: "access.json", text }], [["response_time", role]]);
    expect(() => read(renamed!.text)).not.toThrow();
  }
});

describe("anything ignored or assumed", () => {
  it.each([
    [
      formatTable("time,duration_ms,status", ({ time, ms }) => `${time},${ms},odd`),
      "unrecognized statuses as failures: odd",
    ],
    [`time,requests,errors,timeouts,p50_ms,p95_ms\n${start},60,0,30,9,20`, "Ignored these series: timeouts"],
  ])("gets a warning: %#", (text, warning) => {
    expect(read(text).warnings).toContain(warning);
  });
});

describe("Prometheus metrics", () => {
  const formatScrapes = (...series: readonly (readonly [name: string, perMinute: number])[]): string =>
    series
      .flatMap(([name, perMinute]) => [0, 1].map((minute) => `${name} ${perMinute * minute} ${start + 60 * minute}`))
      .join("\n");
  const histogram = [
    ['seconds_bucket{status="200",le="+Inf"}', 90],
    ['seconds_bucket{status="500",le="+Inf"}', 10],
  ] as const;

  it("take failures from the histogram, and don't count CPU time as requests", () => {
    const { records, warnings } = read(formatScrapes(...histogram, ["process_cpu_seconds_total", 30]));
    expect(records).toMatchObject([{ requests: 100, failures: 10 }]);
    expect(warnings).toContain("process_cpu_seconds_total");
  });

  it("are rejected if two counters could be the requests", () => {
    expect(() => read(formatScrapes(...histogram, ["hits_total", 100], ["logins_total", 5]))).toThrow(
      "hits_total, logins_total",
    );
  });
});

it.each([
  ["status", ["200", ""], 1],
  ["success", ["true", ""], 1],
  ["status", ["200", "503"], 0],
  ["status,error", ["200,", ",timeout"], 0],
  ["error", ["", "timeout"], 0],
])("only leaves a request unresolved if its %s doesn't give a result: %j", (header, results, count) => {
  const text = [`time,duration_ms,${header}`, ...results.map((result) => `${start},90,${result}`)].join("\n");
  const entries = readTraffic([{ path: "log.csv", text }]).input.flatMap((account) => account.entries);
  expect(entries.filter(({ status }) => status === "unresolved")).toHaveLength(count);
});
