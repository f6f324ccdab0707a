import { describe, expect, it } from "vitest";
import { runFieldbook } from "../../fieldbook.fixture.ts";
import type { Column } from "./table.fixture.ts";
import { formatTable, useTableBacktests } from "./table.fixture.ts";

const { backtest, slo, writeTempFile } = useTableBacktests();
const asCounts = ["--numbers", "counts"];
const asCounters = ["--numbers", "counters"];
const counts = { total: (minute: number) => 6_000 + (minute % 3), errors: (minute: number) => minute % 2 };
const counters = { total: (minute: number) => 6_000 * (minute + 1), errors: (minute: number) => minute };

describe.each([
  ["total", "errors"],
  ["lb_requests", "app_errors"],
])("a table with the columns %s and %s", (total, errors) => {
  const ramp = { [total]: (minute: number) => 1_000 + 10 * minute, [errors]: () => 50 };

  it("needs --numbers, whatever it looks like", async () => {
    for (const columns of [ramp, { [total]: counts.total, [errors]: counts.errors }]) {
      const { code, out, err } = await backtest(columns, "--json");
      expect([code, JSON.parse(out), err]).toMatchObject([
        2,
        { verdict: "unknown" },
        expect.stringContaining("--numbers counts"),
      ]);
    }
  });

  it.each([
    ["counts", 1, /measured: 96\.\d+%.*\nFailed: .*\n$/s, "failed"],
    ["rates", 1, /measured: 96\.\d+%.*\nFailed: .*\n$/s, "failed"],
    ["counters", 0, /measured: 100%.*\nPassed\. .*\n$/s, "passed"],
  ])("is read as %s if the user says so", async (kind, expected, text, verdict) => {
    const { code, out } = await backtest(ramp, "--numbers", kind);
    expect([code, out]).toEqual([expected, expect.stringMatching(text)]);
    expect(JSON.parse((await backtest(ramp, "--numbers", kind, "--json")).out)).toMatchObject({ verdict });
  });
});

it("converts the columns that an alert reads as counters, and leaves gauges alone", async () => {
  const rules = [
    { alert: "Errors", expr: "rate(failed_total[5m]) > 0.5" },
    { alert: "Lag", expr: "lag > 5" },
  ];
  const history = writeTempFile("gauges.csv", formatTable({ failed_total: () => 60, lag: () => 1 }));
  const args = ["slo", "backtest", writeTempFile("rules.yaml", JSON.stringify(rules)), "--history", history];
  expect((await runFieldbook(...args)).code).toBe(2);
  expect((await runFieldbook(...args, ...asCounts)).out).toMatch(/Fired +1 of 2 alerts.*\nErrors /s);
  expect((await runFieldbook(...args, "--slo", "Lag")).code).toBe(0);
});

describe("a second SLO on other metrics", () => {
  const second = writeTempFile(
    "second.yaml",
    slo.replace("name: checkout", "name: search").replaceAll("app_", "search_"),
  );

  it("can't share a table's total and errors", async () => {
    const { code, err } = await backtest(counts, second, ...asCounts);
    expect([code, err]).toEqual([2, expect.stringContaining('--slo "search"')]);
    expect((await backtest(counts, second, ...asCounts, "--slo", "search")).code).toBe(0);
  });

  it("withholds the verdict until it's skipped, but doesn't hide a failure", async () => {
    const columns = { lb_requests: counts.total, app_errors: counts.errors };
    const { code, out } = await backtest(columns, second, ...asCounts);
    expect([code, out]).toEqual([2, expect.stringMatching(/: --skip search\n$/)]);
    expect((await backtest(columns, second, ...asCounts, "--skip", "search")).code).toBe(0);
    expect((await backtest({ ...columns, app_errors: () => 60 }, second, ...asCounts)).code).toBe(1);
  });
});

describe("counters that drop", () => {
  const restarted = (minute: number): number => (minute < 60 ? 40_000 + minute : minute - 59);
  const outage = (minute: number): number => 1_000 * Math.max(0, Math.min(minute, 90) - 80);

  it("are measured across one instance's restart", async () => {
    const { code, out } = await backtest(
      { total: (minute) => 6_000 * restarted(minute), errors: restarted },
      ...asCounters,
    );
    expect([code, out]).toEqual([0, expect.stringContaining("measured: 99.983%")]);
  });

  it.each([
    ["total", "errors"],
    ["lb_requests", "app_errors"],
  ])("don't hide an outage if %s is a sum", async (total, errors) => {
    const columns = {
      [total]: (minute: number) => 1_000 * (restarted(minute) + 2 * (40_000 + minute)),
      [errors]: outage,
    };
    const { code, err } = await backtest(columns, ...asCounters, "--skip-unread");
    expect([code, err]).toEqual([
      2,
      expect.stringMatching(/drops from 120177000 to 80121000.*--numbers rates.*--not-summed/s),
    ]);
    expect((await backtest(columns, ...asCounters, "--not-summed")).code).not.toBe(2);
  });

  it("are checked in a Prometheus export too", async () => {
    const toSeries = (name: string, get: (minute: number) => number) => ({
      metric: { __name__: name },
      values: Array.from({ length: 120 }, (_, minute) => [1_796_083_200 + 60 * minute, String(get(minute))]),
    });
    const result = [
      toSeries("lb_requests", (minute) => 1_000 * (restarted(minute) + 80_000)),
      toSeries("app_errors", outage),
    ];
    const history = writeTempFile("summed.json", JSON.stringify({ data: { result } }));
    const { code, err } = await runFieldbook("slo", "backtest", writeTempFile("slo.yaml", slo), "--history", history);
    expect([code, err]).toEqual([2, expect.stringContaining("lb_requests drops from")]);
  });
});

describe("a cell with no number", () => {
  const blank =
    (get: Column, from: number, to = from, cell = ""): Column =>
    (minute) =>
      minute >= from && minute <= to ? cell : get(minute);

  it.each([
    ["total", ""],
    ["total", "NaN"],
    ["errors", "n/a"],
    ["errors", "-"],
  ] as const)("in %s, written as '%s', withholds the verdict", async (name, cell) => {
    const table = { ...counts, [name]: blank(counts[name], 10, 10, cell) };
    const { code, err } = await backtest(table, ...asCounts);
    expect([code, err]).toEqual([2, expect.stringMatching(new RegExp(`${name} at .*history.csv:12.*Fill in`, "s"))]);
    expect((await backtest(table, ...asCounts, "--skip-unread")).code).toBe(0);
  });

  it.each<[string, Column, number]>([
    ["a missed scrape", blank(counters.errors, 10, 11), 0],
    ["a long gap in which nothing happened", blank(() => 3, 10, 70), 0],
    ["a long gap with errors in it", blank(counters.errors, 10, 70), 2],
    ["a gap with a restart in it", blank((minute) => minute % 60, 59, 60), 2],
    ["a late start, with errors already counted", blank(counters.errors, 0, 60), 2],
    ["an early end", blank(counters.errors, 60, 120), 2],
    ["an empty column", () => "", 2],
  ])("in a counter with %s", async (_, errors, expected) => {
    expect((await backtest({ ...counters, errors }, ...asCounters)).code).toBe(expected);
  });

  it("includes a column that one of the tables lacks", async () => {
    const next = writeTempFile("next.csv", formatTable({ total: counts.total }, 120));
    const { code, err } = await backtest(counts, "--history", next, ...asCounts);
    expect([code, err]).toEqual([2, expect.stringMatching(/errors at .*next.csv:1/)]);
  });

  it("doesn't matter in a column that isn't used", async () => {
    expect((await backtest({ ...counts, cpu: blank(() => 1, 10) }, ...asCounts)).code).toBe(0);
  });
});

it("is unknown if a table's numbers overflow", async () => {
  const huge: Column = (minute) => (minute === 60 ? 1e308 : 0);
  const { code, out } = await backtest({ total: (minute) => huge(minute) || 6_000, errors: huge }, ...asCounts);
  expect([code, out]).toEqual([2, expect.stringMatching(/^checkout: unknown\n.*an impossible number of errors/)]);
});

it.each<[string, Record<string, Column>]>([
  ["counters", { total: (minute) => 6_000 * Math.max(1, minute), errors: (minute) => minute }],
  ["counts", { total: (minute) => (minute === 0 ? 0 : 6_000), errors: (minute) => 1 - (minute % 2) }],
])("is unknown if %s have errors before the first request", async (kind, columns) => {
  const { code, out } = await backtest(columns, "--numbers", kind);
  expect([code, out]).toEqual([2, expect.stringMatching(/^checkout: unknown\n.*errors with no requests/)]);
});

it("gives no verdict if exported errors are NaN for a while", async () => {
  const write = (name: string, get: Column): string => {
    const values = Array.from({ length: 120 }, (_, minute) => [1_796_083_200 + 60 * minute, String(get(minute))]);
    const data = { resultType: "matrix", result: [{ metric: {}, values }] };
    return `${name}=${writeTempFile(`${name}.json`, JSON.stringify({ status: "success", data }))}`;
  };
  const files = [write("total", () => 100), write("bad", (minute) => (minute > 30 && minute < 90 ? "NaN" : 0))];
  const history = files.flatMap((file) => ["--history", file]);
  const args = ["slo", "backtest", writeTempFile("slo.yaml", slo), ...history, "--numbers", "rates"];
  const { code, err } = await runFieldbook(...args);
  expect([code, err]).toEqual([2, expect.stringContaining("1 with NaN or infinite samples (bad)")]);
  expect((await runFieldbook(...args, "--skip-unread")).code).toBe(0);
});

it("gives no verdict on incidents if every SLO is skipped", async () => {
  const incidents = writeTempFile(
    "incidents.csv",
    "title,started_at,resolved_at\nDown,2026-12-01 00:30,2026-12-01 01:00",
  );
  const args = [...asCounts, "--skip", "checkout"];
  const { code, err } = await backtest(counts, ...args, "--incidents", incidents);
  expect([code, err]).toEqual([2, expect.stringContaining("Remove --incidents")]);
  expect((await backtest(counts, ...args)).code).toBe(0);
});
