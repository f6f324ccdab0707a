import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const { writeTempFile } = useTempDir();
const start = 1_796_083_200;
const toIsoTime = (minute: number): string => new Date((start + minute * 60) * 1_000).toISOString();

/** One hour of a series in a `query_range` response. Where `value` returns undefined, the series has no sample. */
const series = (metric: Record<string, string>, value: (minute: number) => number | string | undefined): object => ({
  metric,
  values: Array.from({ length: 60 }, (_, minute) => minute)
    .filter((minute) => value(minute) !== undefined)
    .map((minute) => [start + minute * 60, String(value(minute))]),
});
const response = (...result: readonly object[]): string => JSON.stringify({ data: { resultType: "matrix", result } });

const failures = (minute: number): number => 3_000 * Math.max(0, Math.min(minute, 40) - 20);
const all = [
  series({ __name__: "up", job: "shop", pod: "old" }, (minute) => (minute < 10 ? 1 : minute < 12 ? 0 : undefined)),
  series({ __name__: "up", job: "shop", pod: "new" }, (minute) => (minute < 10 ? undefined : 1)),
  series({ __name__: "up", job: "mailer" }, (minute) => (minute >= 30 && minute < 38 ? undefined : 1)),
  series({ __name__: "requests_total", code: "200" }, (minute) => 6_000 * minute - failures(minute)),
  series({ __name__: "requests_total", code: "500" }, failures),
  series({ __name__: "lag" }, (minute) => (minute === 25 ? "+Inf" : 1)),
];
const history = writeTempFile("history.json", response(...all));
const buildErrorRateQuery = (window: string): string =>
  `sum(rate(requests_total{code="500"}[${window}])) / sum(rate(requests_total[${window}])) > 0.05`;

interface Result {
  readonly alerts: readonly { notJudged?: string; warnings: string[]; pages: { from: string; to: string }[] }[];
  readonly incidents: readonly { outcome: string }[];
  readonly warnings: readonly string[];
}

async function backtest(rule: object, { incidents = [[20, 40]], metrics = history } = {}) {
  const rules = writeTempFile(
    "rules.yml",
    JSON.stringify({ groups: [{ name: "shop", rules: [{ alert: "A", ...rule }] }] }),
  );
  const rows = incidents.map(([from, to]) => `Outage,${toIsoTime(from!)},${toIsoTime(to!)}\n`);
  const incidentsFile = writeTempFile("incidents.csv", `title,started_at,resolved_at\n${rows.join("")}`);
  const { code, out } = await runFieldbook(
    "slo",
    "backtest",
    rules,
    "--history",
    metrics,
    "--incidents",
    incidentsFile,
    "--json",
  );
  const result = JSON.parse(out) as Result;
  const alert = result.alerts[0]!;
  return {
    code,
    unknown: alert.notJudged,
    fired: alert.pages.map(({ from, to }) => [from, to].map((time) => (Date.parse(time) / 1_000 - start) / 60)),
    outcomes: result.incidents.map(({ outcome }) => outcome),
    warnings: [...alert.warnings, ...result.warnings].join("\n"),
  };
}

describe("an alerting rule", () => {
  it.each([
    [{ expr: 'up{job="shop"} == 0', for: "5m" }, []],
    [{ expr: 'absent(up{job="mailer"})', for: "5m" }, [[35, 37]]],
    [{ expr: `up < (up @ ${start + 300})` }, [[10, 11]]],
    [{ expr: "up @ end() == 0" }, [[10, 11]]],
    [{ expr: "lag > 6h" }, [[25, 25]]],
  ])("fires when Prometheus would: %j", async (rule, fired) => {
    expect(await backtest(rule, { incidents: [] })).toMatchObject({ code: 0, fired });
  });

  it.each([
    ['absent(up{job="apiserver"} == 1)', 'up{job="apiserver"}'],
    ["absent_over_time(heartbeat[5m])", "heartbeat"],
    ['up{job="shop"} > 5 or absent(up{job="apiserver"})', 'up{job="apiserver"}'],
    ['up{job="apiserver"} == 0', 'up{job="apiserver"}'],
    ['(count(up{job="apiserver"}) or vector(0)) < 1', 'up{job="apiserver"}'],
    ['lag{code!="200"} > 0', 'no label "code"'],
    [buildErrorRateQuery("1m"), "needs two samples"],
    ["lag > 2 * lag offset 1w", "offset of 7d"],
    ["lag > lag offset -5m", "negative offset"],
    ["lag > lag @ 1000", "outside the history"],
    ["avg_over_time(up[1d]) < 0.1", "only covers 59m"],
    ["time() - timestamp(up) > 120", "scrape times"],
  ])("is unknown, and so is the incident: %s", async (expr, reason) => {
    const { code, unknown, outcomes } = await backtest({ expr });
    expect([code, outcomes]).toEqual([2, ["unknown"]]);
    expect(unknown).toContain(reason);
  });

  it.each([
    [{ expr: 'count_over_time(up{pod="new"}[5m]) < 10' }, "count_over_time() depends on the step of the export"],
    [{ expr: buildErrorRateQuery("5m"), labels: { severity: "blue" } }, 'severity "blue"'],
    [{ expr: "vector(1)" }, ""],
    [{ expr: "lag > 5 * lag offset 45m" }, "first 45m"],
  ])("proves neither a detection nor a miss: %j", async (rule, warning) => {
    const { code, outcomes, warnings } = await backtest(rule);
    expect([code, outcomes]).toEqual([2, ["unknown"]]);
    expect(warnings).toContain(warning);
  });

  it.each([{ severity: "slack" }, { severity: "blue", sloth_severity: "ticket" }])(
    "doesn't page with %j",
    async (labels) => {
      expect(await backtest({ expr: buildErrorRateQuery("5m"), labels })).toMatchObject({
        code: 1,
        outcomes: ["missed"],
      });
    },
  );

  it("is checked separately for each incident, even if they overlap or share a title", async () => {
    const incidents = [
      [5, 8],
      [20, 40],
      [30, 35],
      [57, 90],
    ];
    expect((await backtest({ expr: buildErrorRateQuery("5m") }, { incidents })).outcomes).toEqual([
      "found",
      "found",
      "missed",
      "unknown",
    ]);
  });

  it("reports series that it ignored", async () => {
    const { warnings } = await backtest({ expr: buildErrorRateQuery("5m") });
    expect(warnings).toContain("No query uses 4 of 6 series");
  });

  it("uses the rest of an export that has a native histogram", async () => {
    const histogram = { metric: { __name__: "seconds" }, histograms: [[start, { count: "1", sum: "1" }]] };
    const metrics = writeTempFile("native.json", response(histogram, ...all));
    const result = await backtest({ expr: buildErrorRateQuery("5m") }, { metrics });
    expect(result).toMatchObject({ code: 0, outcomes: ["found"] });
    expect(result.warnings).toContain("Skipped seconds, which is a native histogram");
    expect((await backtest({ expr: "histogram_count(rate(seconds[5m])) > 1" }, { metrics })).unknown).toContain(
      "native histogram",
    );
  });
});

describe("an SLO", () => {
  const query = (text: string): object => ({ metricSource: { type: "Prometheus", spec: { query: text } } });
  const timeslices = writeTempFile(
    "timeslices.yaml",
    JSON.stringify({
      apiVersion: "openslo/v1",
      kind: "SLO",
      metadata: { name: "good-minutes" },
      spec: {
        indicator: { spec: { ratioMetric: { bad: query("sum(bad_total)"), total: query("sum(all_total)") } } },
        timeWindow: [{ duration: "28d", isRolling: true }],
        budgetingMethod: "Timeslices",
        objectives: [{ target: 0.99, timeSliceTarget: 0.99, timeSliceWindow: "5m" }],
      },
    }),
  );
  const writeTable = (header: string, row: (minute: number) => string): string =>
    writeTempFile(
      "table.csv",
      `time,${header}\n${Array.from({ length: 240 }, (_, minute) => `${toIsoTime(minute)},${row(minute)}\n`).join("")}`,
    );
  const writeSlothSpec = (errors: string, extra: object = {}): string =>
    writeTempFile(
      "sloth.yaml",
      JSON.stringify({
        version: "prometheus/v1",
        service: "shop",
        slos: [
          {
            name: "ok",
            objective: 99.9,
            sli: { events: { error_query: errors, total_query: "sum(rate(requests_total[{{.window}}]))" } },
          },
        ],
        ...extra,
      }),
    );
  const errors = 'sum(rate(requests_total{code="500"}[{{.window}}]))';

  it("counts time slices in a table of totals and errors", async () => {
    const metrics = writeTable("total,errors", (minute) => `1000,${minute > 60 && minute <= 120 ? 20 : 0}`);
    const { code, out } = await runFieldbook(
      "slo",
      "backtest",
      timeslices,
      "--history",
      metrics,
      "--numbers",
      "counts",
    );
    expect(code).toBe(1);
    expect(out).toMatch(/measured: 75%/);
    expect(out).toMatch(/Pages +1 /);
  });

  it.each([0, 1, 2, 3, 4])("counts every row of a table in its time slice: errors in minute %i", async (offset) => {
    const metrics = writeTable("total,errors", (minute) => `1000,${minute % 10 === offset ? 500 : 0}`);
    const { out } = await runFieldbook("slo", "backtest", timeslices, "--history", metrics, "--numbers", "counts");
    expect(out).toMatch(/measured: (?:4[89]|5[012])[.%]/);
    expect(out).toMatch(/Pages +1 /);
  });

  it("counts one-minute time slices in a table with one row per minute", async () => {
    const slo = writeTempFile("minutes.yaml", readFileSync(timeslices, "utf8").replace('"5m"', '"1m"'));
    const metrics = writeTable("total,errors", (minute) => `1000,${minute % 4 === 2 ? 500 : 0}`);
    expect((await runFieldbook("slo", "backtest", slo, "--history", metrics, "--numbers", "counts")).out).toMatch(
      /measured: 7[45][.%]/,
    );
  });

  it("counts the time slices before the error counter first appears", async () => {
    const metrics = writeTable(
      "all_total,bad_total",
      (minute) => `${minute * 1_000},${minute < 180 ? "" : (minute - 180) * 20}`,
    );
    expect(
      (await runFieldbook("slo", "backtest", timeslices, "--history", metrics, "--numbers", "counters")).out,
    ).toMatch(/measured: 7\d%/);
  });

  it.each([
    ["total,errors", "1000,", 2, "240 with no number"],
    ["total,errors,over_500ms,failovers", "1000,0,50,1", 0, "2 ignored"],
    ["total,errors,last_error", "1000,0,disk full", 0, "ignored (last_error)"],
    ["total,errors,timeouts", "1000,0,50", 2, "1 unread but showing failures (timeouts)"],
    ["total,errors,users", "1000,0,50", 0, "No query uses 1 of 3 series: users"],
    ["total,errors,note", "1000,0,fine", 0, 'Skipped columns that have no numbers: "note"'],
    ["total,requests,errors", "1000,1000,1", 2, "total and requests seem to count the same thing"],
  ])("accounts for every column of %s", async (header, row, exitCode, message) => {
    const { code, out, err } = await runFieldbook(
      "slo",
      "backtest",
      writeSlothSpec(errors),
      "--history",
      writeTable(header, () => row),
      "--numbers",
      "counts",
    );
    expect([code, out + err]).toEqual([exitCode, expect.stringContaining(message)]);
  });

  it("is unknown if the two sides of its ratio never match", async () => {
    const { code, out } = await runFieldbook(
      "slo",
      "backtest",
      writeSlothSpec(errors.replace("sum", "sum by (code) ")),
      "--history",
      history,
    );
    expect([code, out]).toEqual([2, expect.stringContaining("labels on the two sides don't match")]);
  });

  it.each([
    [{ slo_plugins: { chain: [{ id: "example/v1" }] } }, "The Sloth plugin example/v1 isn't applied"],
    [{ lables: { team: "a" } }, 'Ignored "lables"'],
  ])("warns about %j when writing rules", async (extra, warning) => {
    const { code, out, err } = await runFieldbook("slo", "rules", writeSlothSpec(errors, extra));
    expect([code, out, err]).toEqual([0, expect.stringMatching(/^groups:/), expect.stringContaining(warning)]);
  });

  const healthy = writeTempFile("healthy.json", response(all[3]!));
  const example = readFileSync("editions/beacon-wireless/objectives/payments.yaml", "utf8")
    .replaceAll("edge_requests", "requests")
    .replaceAll(/service="payments",?/g, "");

  it("doesn't pass if every incident has another name for the service", async () => {
    const rows = `title,service,started_at,resolved_at\nOutage,Storefront,${toIsoTime(20)},${toIsoTime(40)}\n`;
    const args = ["slo", "backtest", writeSlothSpec(errors), "--history", healthy];
    const run = async (...flags: string[]): Promise<number> =>
      (await runFieldbook(...args, "--incidents", writeTempFile("pager.csv", rows), ...flags)).code;
    expect([await run(), await run("--service-names", "Storefront=shop"), await run("--skip-unread")]).toEqual([
      2, 1, 0,
    ]);
  });

  const condition = "{ op: lt, threshold: 2, lookbackWindow: 5m }";
  const policy = `  alertPolicies: [{ spec: { conditions: [{ metadata: { name: a }, spec: { condition: ${condition} } }] } }]\n`;

  it.each([
    ["plugin example/v1", () => writeSlothSpec(errors, { slo_plugins: { chain: [{ id: "example/v1" }] } })],
    ['Ignored "alertPolicys"', () => writeTempFile("typo.yaml", `${example}  alertPolicys: [fast-burn]\n`)],
    ['Ignored "op: lt"', () => writeTempFile("below.yaml", example + policy)],
    [
      "calendar window",
      () => writeTempFile("calendar.yaml", example.replace("isRolling: true", "calendar: { timeZone: UTC }")),
    ],
  ])("doesn't pass without a setting that it can't apply: %s", async (message, writeSpec) => {
    const args = ["slo", "backtest", writeSpec(), "--history", healthy];
    expect(await runFieldbook(...args)).toMatchObject({ code: 2, err: expect.stringContaining(message) as string });
    expect((await runFieldbook(...args, "--skip-unread")).code).toBe(0);
  });
});
