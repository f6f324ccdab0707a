import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const { writeTempFile } = useTempDir();
const toIsoTime = (minute: number): string => new Date(Date.UTC(2026, 5, 13, 0, minute)).toISOString();

/** Writes three hours of counters, keyed by their labels. */
function writeHistory(columns: Readonly<Record<string, (minute: number) => number>>): string {
  const header = Object.keys(columns).map((labels) => `"requests_total{${labels.replaceAll("'", '""')}}"`);
  const rows = Array.from({ length: 180 }, (_, minute) => [
    toIsoTime(minute),
    ...Object.values(columns).map((get) => get(minute)),
  ]);
  return writeTempFile("history.csv", [["time", ...header], ...rows].join("\n"));
}

const writeSloth = (errors: string, by = ""): string =>
  writeTempFile(
    "sloth.yaml",
    `version: prometheus/v1
service: shop
slos:
  - name: availability
    objective: 99.9
    sli:
      events:
        error_query: sum ${by} (rate(requests_total{${errors}}[{{.window}}]))
        total_query: sum ${by} (rate(requests_total[{{.window}}]))
    alerting: { name: ShopErrors }`,
  );

const steady = (minute: number): number => 1_000 * minute;
const twoHosts = {
  "host='api',code='200'": steady,
  "host='api',code='500'": (minute: number) => 400 * Math.max(0, Math.min(minute, 150) - 120),
  "host='www',code='200'": steady,
  "host='www',code='500'": () => 0,
};

function backtest(slo: string, from: number, ...args: readonly string[]) {
  const incidents = writeTempFile(
    "incidents.csv",
    `title,started_at,resolved_at\nErrors,${toIsoTime(from)},${toIsoTime(from + 30)}`,
  );
  return runFieldbook(
    "slo",
    "backtest",
    slo,
    "--history",
    writeHistory(twoHosts),
    "--numbers",
    "counters",
    "--incidents",
    incidents,
    ...args,
  );
}

it.each([
  [120, 0],
  [60, 1],
])("decides an incident at minute %i once for all hosts", async (from, misses) => {
  const { out } = await backtest(writeSloth('code=~"5.."', "by (host)"), from);
  expect(out.split("No page was sent")).toHaveLength(misses + 1);
  expect(out.split(`${1 - misses} of 1 detected`)).toHaveLength(3);
  expect(out).not.toContain("at most");
});

it("marks the time to page as a bound if a faster page is unknown, and doesn't judge a whole window", async () => {
  const pyrra = writeTempFile(
    "pyrra.yaml",
    `apiVersion: pyrra.dev/v1alpha1
kind: ServiceLevelObjective
metadata: { name: shop }
spec:
  target: "99.5"
  window: 7d
  indicator:
    ratio:
      errors: { metric: 'requests_total{host="api",code=~"5.."}' }
      total: { metric: 'requests_total{host="api"}' }`,
  );
  const { out } = await backtest(pyrra, 120);
  expect(out).toMatch(/detected by a page, after at most \d+ min/);
  // 12,000 of 191,000 events fail, in 179 of the window's 10,080 minutes.
  expect(out).toContain("12.6× as fast as the target allows. At this traffic, that's 22.3% of the 7-day budget");
  expect(out).not.toContain("missed the target");
  expect((await backtest(pyrra, 120, "--json")).out).toContain('"isPageAfterBound": true');
});

it.each([
  ["NOERROR", [], 0],
  ["default", [], 2],
  ["default", ["--not-failure", "default"], 0],
])("reads the code %s with the options %j", async (value, args, code) => {
  const history = writeHistory({ [`rcode='${value}'`]: steady });
  const result = await runFieldbook(
    "slo",
    "backtest",
    writeSloth('rcode="SERVFAIL"'),
    "--history",
    history,
    "--numbers",
    "counters",
    ...args,
  );
  expect(result.code).toBe(code);
  expect(result.out).toContain(code === 0 ? "measured: 100%" : 'add --not-failure "default"');
});

it.each([
  ["total,errors", 300, "1525 of 34350"],
  ["total,errors", 20, "125 of 34350"],
  ['"{code=""200""}","{code=""500""}"', 20, "125 of 34475"],
])("asks whether steadily rising %s with a spike of %i are counts", async (header, spike, counted) => {
  const rows = Array.from({ length: 30 }, (_, minute) => [
    toIsoTime(minute),
    1_000 + 10 * minute,
    minute >= 20 && minute < 25 ? spike : 1,
  ]);
  const history = writeTempFile("rising.csv", [`time,${header}`, ...rows].join("\n"));
  const args = ["slo", "backtest", writeSloth('code="500"'), "--history", history];
  const { code, err } = await runFieldbook(...args);
  expect([code, err]).toEqual([2, expect.stringContaining("--numbers counts")]);
  expect((await runFieldbook(...args, "--numbers", "counts")).out).toContain(counted);
});
