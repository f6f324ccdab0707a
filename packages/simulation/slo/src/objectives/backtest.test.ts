import { describe, expect, it } from "vitest";
import type { TimeSeries } from "../promql/time-series.ts";
import { backtest } from "./backtest.ts";
import { canJudge } from "./can-judge.ts";
import { createCounters } from "./counters.fixture.ts";
import { measure } from "./measure.ts";
import type { BudgetAlert, ServiceObjective } from "./service-objective.ts";
import { withTarget, workbookAlerts } from "./service-objective.ts";

const minute = 60_000;
const errors = 'rate(hits{code="500"}[{{.window}}])';
const requests = "rate(hits[{{.window}}])";
const objective: ServiceObjective = {
  name: "shop",
  service: "shop",
  target: 0.999,
  days: 30,
  indicator: {
    badShare: `sum(${errors}) / sum(${requests})`,
    events: "sum(increase(hits[{{.window}}]))",
    silenceIsGood: true,
  },
  alerts: workbookAlerts("shop", 0.999, 30),
};

function buildHistory(minutes: number, perMinute: number, errorRate: (minute: number) => number): TimeSeries[] {
  const { total, bad } = createCounters(minutes, perMinute, errorRate);
  const times = Float64Array.from(total.keys(), (index) => index * minute);
  return Object.entries({ 200: total.map((count, index) => count - bad[index]!), 500: bad }).map(([code, counts]) => ({
    labels: { __name__: "hits", code },
    times,
    values: Float64Array.from(counts),
  }));
}

const run = (slo: ServiceObjective, history: readonly TimeSeries[], incidents?: Parameters<typeof backtest>[2]) =>
  backtest(slo, measure(slo, history, "2.51")[0]!, incidents);

/** 10% of 1,000 requests per minute fail from minute 400 to minute 430. */
const outage = buildHistory(600, 1_000, (at) => (at > 400 && at <= 430 ? 0.1 : 0));

describe("a backtest", () => {
  const withAlert = (changes: Partial<BudgetAlert>): ServiceObjective => ({
    ...objective,
    alerts: [{ ...objective.alerts[0]!, conditions: objective.alerts[0]!.conditions.slice(0, 1), ...changes }],
  });

  it.each([
    [0, 409],
    [5, 414],
  ])("with for: %im, pages from minute %i until the short window clears", (forMinutes, from) => {
    const { pages, alerts, tickets } = run(withAlert({ forMinutes }), outage);
    expect(pages).toMatchObject([{ from: from * minute, to: 434 * minute }]);
    expect([alerts[0]!.minutes, tickets]).toEqual([435 - from, 0]);
  });

  it("pages as soon as any condition holds, and names the alert that paged", () => {
    const { pages, tickets, pagesAMonth } = run({ ...objective, alerts: objective.alerts.toReversed() }, outage);
    expect(pages).toMatchObject([{ from: 409 * minute, alert: "shop_Page" }]);
    expect([tickets, pagesAMonth]).toEqual([1, 72]);
  });

  it("doesn't call a page for a real outage a false alarm", () => {
    expect(run(objective, outage)).toMatchObject({ forNothing: 0, pages: [{ isByChance: false }] });
    expect(run(objective, outage).alerts[0]!.alone).toBe(0);
  });

  it("calls a page for one failure in an hour of low traffic a false alarm", () => {
    const history = buildHistory(600, 1, (at) => (at === 400 ? 1 : 0));
    const result = run(objective, history);
    expect(result).toMatchObject({ forNothing: 1, pages: [{ isByChance: true }] });
    expect(result.alerts[0]!.alone).toBe(1);
  });

  it.each([
    [400, 0, "Checkout"],
    [50, 1, undefined],
  ])("with a known incident at minute %i, counts %i false alarms", (from, forNothing, incident) => {
    const incidents = [{ name: "Checkout", from: from * minute, to: (from + 30) * minute }];
    expect(run(objective, outage, incidents)).toMatchObject({ forNothing, pages: [{ incident }] });
  });

  it.each([
    [0.999, true, 0],
    [0.9, true, 1],
    [0.8, false, 2],
  ])("at a target of %d, knows whether the page can fire", (target, canFire, impossible) => {
    const [page] = run(withTarget(objective, target), outage).alerts;
    expect([page!.canFire, page!.neverHold.length, page!.emptyWindows]).toEqual([canFire, impossible, []]);
  });

  it("doesn't call a page a false alarm during an incident that may be this service's", () => {
    const unmatched = [{ name: "Storefront", from: 400 * minute, to: 430 * minute }];
    expect(backtest(objective, measure(objective, outage, "2.51")[0]!, [], unmatched)).toMatchObject({
      forNothing: 0,
      pages: [{ incident: undefined, perhaps: "Storefront" }],
    });
  });

  it.each([
    [60, 1, [1]],
    [2, 1, [2, 1]],
  ])("can't evaluate windows of %i and %i minutes on samples 5 minutes apart", (long, short, emptyWindows) => {
    const thin = (samples: Readonly<Float64Array>) => samples.filter((_, index) => index % 5 === 0);
    const sparse = outage.map(({ labels, times, values }) => ({ labels, times: thin(times), values: thin(values) }));
    const conditions = [{ long, short, factor: 14.4, above: 0.0144 }];
    expect(run(withAlert({ conditions }), sparse).alerts).toMatchObject([
      { canFire: true, emptyWindows, unknown: expect.stringContaining("one every 5m") as string },
    ]);
  });

  it("reports the last and the worst SLO window, if the history is long enough", () => {
    const history = buildHistory(3_000, 1_000, (at) => (at > 1_500 && at <= 1_536 ? 0.08 : at > 2_990 ? 0.072 : 0));
    const { budget } = run({ ...objective, days: 1 }, history);
    expect([budget.events, budget.bad, budget.spent, budget.worst?.spent, budget.last]).toEqual(
      [3_000_000, 3_600, 1.2, 2, 0.5].map((expected): unknown => expect.closeTo(expected, 6)),
    );
    expect(run(objective, history).budget).toMatchObject({ last: undefined, worst: undefined });
  });
});

describe("canJudge", () => {
  const findProblem = (badShare: string): string | undefined =>
    canJudge({ ...objective, indicator: { ...objective.indicator, badShare } }, outage, "3.0").missing?.message;

  it.each([objective.indicator.badShare, `${errors} / ignoring(code) group_left sum without (code) (${requests})`])(
    "accepts %s",
    (query) => expect(findProblem(query)).toBeUndefined(),
  );

  it.each([
    [`${errors} / ${requests}`, "has no sum()"],
    [`1 * (${errors} / ${requests})`, "has no sum()"],
    [`(1 * ${errors}) / ${requests}`, "has no sum()"],
    [`sum by (code) (${errors}) / sum(${requests})`, "the labels on the two sides don't match"],
    [`sum(${errors}) / sum(rate(visits[{{.window}}]))`, "visits"],
  ])("gives no verdict for %s", (query, problem) => {
    expect(findProblem(query)).toContain(problem);
  });
});
