import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const { writeTempFile } = useTempDir();
const start = 1_796_083_200;
const incidents = writeTempFile(
  "incidents.csv",
  `title,started_at,resolved_at\nOutage,${start + 7_200},${start + 9_000}`,
);

/** Backtests on three hours at 10 requests per second. Some of them fail for 30 minutes, starting at 02:00. */
function backtest(spec: unknown, step = 60, errorsPerSecond = 5) {
  const rows = Array.from({ length: 10_800 / step + 1 }, (_, index) => {
    const errors = errorsPerSecond * Math.min(1_800, Math.max(0, index * step - 7_200));
    return `${start + index * step},${10 * index * step},${errors}`;
  });
  const history = writeTempFile("history.csv", ["time,shop_total,shop_errors_total", ...rows].join("\n"));
  return runFieldbook(
    "slo",
    "backtest",
    writeTempFile("slo.yaml", JSON.stringify(spec)),
    "--history",
    history,
    "--numbers",
    "counters",
    "--incidents",
    incidents,
  );
}

const pyrra = (target: string, window: string, indicator: object) => ({
  apiVersion: "pyrra.dev/v1alpha1",
  kind: "ServiceLevelObjective",
  metadata: { name: "shop" },
  spec: { target, window, indicator },
});
const total = { metric: "shop_total" };
const errors = { metric: "shop_errors_total" };
const oneDay = pyrra("99.99", "1d", { ratio: { errors, total } });

it("doesn't call an incident missed when the export is too coarse for an alert's window", async () => {
  const { out } = await backtest(oneDay);
  expect(out).toMatch(/1 unknown.*step=15/s);
  expect(out).not.toMatch(/never|No page was sent/);
  expect((await backtest(oneDay, 60, 0)).code).toBe(2);
  expect((await backtest(oneDay, 15)).out).toContain("1 of 1 detected by a page, after 2 min");
});

it("gives no credit to a page that was already firing, even if it flaps", async () => {
  const { out } = await backtest(pyrra("90", "4w", { latency: { success: errors, total } }));
  expect(out).toContain("Outage: unknown, because ErrorBudgetBurn was already firing");
  expect(out).not.toContain("no false alarms");
});

it.each([
  ['{slo="shop"}', 0, "1 of 1 detected"],
  ['{slo!="search"}', 0, "1 of 1 detected"],
  ['{slo="search"}', 2, "1 unknown"],
  ["", 2, "1 unknown"],
])("only needs the recording rules that error_ratio%s can select", async (selector, exitCode, message) => {
  const records = ["search", "shop"].map((slo) => ({
    record: "error_ratio",
    expr: `sum(rate(${slo}_errors_total[5m])) / sum(rate(${slo}_total[5m]))`,
    labels: { slo },
  }));
  const { code, out } = await backtest({
    groups: [{ rules: [...records, { alert: "Errors", expr: `error_ratio${selector} > 0.1` }] }],
  });
  expect([code, out]).toEqual([exitCode, expect.stringContaining(message)]);
});

it("reads SLOs that are wrapped in a list", async () => {
  const expected = await backtest(oneDay);
  expect(await backtest([oneDay])).toEqual(expected);
  expect(await backtest({ apiVersion: "v1", kind: "List", items: [oneDay] })).toEqual(expected);
});
