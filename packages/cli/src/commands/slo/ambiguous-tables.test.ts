import { describe, expect, it } from "vitest";
import type { Column } from "./table.fixture.ts";
import { formatSlo, useTableBacktests } from "./table.fixture.ts";

const { backtest, backtestSlo, writeTempFile } = useTableBacktests();

describe("a table that could hold counts or counters", () => {
  const rising: Column = (minute) => 20_000 + 50 * minute;
  const outage: Column = (minute) => (minute < 40 ? 500 : 0);
  const crashLoop = (period: number): Record<string, Column> => ({
    total: (minute) => 4_000 * ((minute % period) + 1),
    errors: (minute) => (minute % period === period - 1 ? 5 * period : 0),
  });

  it.each<[string, Record<string, Column>]>([
    ["an outage and a dip in traffic", { total: (minute) => 20_000 + 50 * (minute % 100), errors: outage }],
    [
      "an outage and a row with no traffic",
      { total: (minute) => (minute === 90 ? 0 : rising(minute)), errors: outage },
    ],
    [
      "a growing outage next to a third column",
      {
        total: (minute) => 90_000 + 5_000 * minute,
        good: (minute) => 80_000 + 5_000 * minute,
        errors: (minute) => (minute < 40 ? 10_000 + minute : 0),
      },
    ],
    ["an outage and a partial last row", { total: (minute) => (minute === 119 ? 70 : rising(minute)), errors: outage }],
    [
      "an outage that lasts until the traffic stops",
      { total: (minute) => (minute < 100 ? rising(minute) : 0), errors: (minute) => (minute < 100 ? 500 : 0) },
    ],
    ["an outage in the first of two load tests", { total: (minute) => 1_000 * ((minute % 60) + 1), errors: outage }],
  ])("is unknown with %s, which only changes the exit code under --strict", async (_, columns) => {
    const { code, out } = await backtest(columns, "counter: true");
    expect([code, out]).toEqual([0, expect.stringMatching(/^checkout: unknown\n.*Add --numbers/)]);
    expect(out).not.toMatch(/measured|No problems found/);
    expect((await backtest(columns, "counter: true", "--strict")).code).toBe(2);
  });

  it.each<[string, Record<string, Column>]>([
    ["an outage in rising traffic", { total: rising, errors: outage }],
    ["an outage with more errors than requests", { total: rising, errors: (minute) => (minute < 40 ? 30_000 : 0) }],
    ["counters that reset every 2 minutes", crashLoop(2)],
    ["counters that reset every 3 minutes", crashLoop(3)],
    ["counters that reset every 10 minutes", crashLoop(10)],
  ])("needs --numbers with %s", async (_, columns) => {
    const { code, out } = await backtest(columns, "counter: true");
    expect([code, out]).toEqual([2, expect.stringContaining("Add --numbers")]);
  });

  it("is unknown if counts would meet the target overall, but overspend one window's budget", async () => {
    const slo = formatSlo("", "1d");
    const columns = {
      total: (minute: number) => (minute === 2_879 ? 70 : 2_000_000 + 1_000 * minute),
      errors: (minute: number) => (minute < 10 ? 600_000 : 0),
    };
    const asCounts = await backtestSlo(slo, 2_880, columns, "--numbers", "counts");
    expect([asCounts.code, asCounts.out]).toEqual([1, expect.stringContaining("measured: 99.939%")]);
    const { code, out } = await backtestSlo(slo, 2_880, columns);
    expect([code, out]).toEqual([0, expect.stringMatching(/^checkout: unknown\n.*Add --numbers/)]);
  });

  describe("is unknown if only counts would miss an incident", () => {
    const total: Column = (minute) => 90_000_000 + 1_000 * minute;
    const errors: Column = (minute) => 150 * Math.min(10, Math.max(0, minute - 600));
    const incidents = "title,started_at,resolved_at\nFire,2026-12-01T10:00Z,2026-12-01T10:10Z";

    it.each<[string, Record<string, Column>]>([
      ["nothing drops", { total, errors }],
      ["the errors restart", { total, errors: (minute) => (minute < 2_000 ? errors(minute) : Number(minute > 2_100)) }],
      [
        "both columns drop",
        {
          total: (minute) => (minute === 2_879 ? 70 : total(minute)),
          errors: (minute) => (minute === 2_879 ? 0 : errors(minute)),
        },
      ],
    ])("and %s", async (_, columns) => {
      const flags = ["--incidents", writeTempFile("incidents.csv", incidents)];
      const run = (...others: string[]) => backtestSlo(formatSlo("counter: true"), 2_880, columns, ...flags, ...others);
      expect([(await run("--numbers", "counters")).code, (await run("--numbers", "counts")).code]).toEqual([0, 1]);
      const { code, out } = await run();
      expect([code, out]).toEqual([0, expect.stringMatching(/^checkout: unknown\n.*incident missed.*Add --numbers/)]);
    });
  });

  describe("with one result per route", () => {
    const slo = `version: prometheus/v1
service: checkout
slos:
  - name: routes
    objective: 99.9
    sli:
      events:
        error_query: sum by (route) (rate(http_requests_total{code="500"}[{{.window}}]))
        total_query: sum by (route) (rate(http_requests_total[{{.window}}]))
    alerting: { name: Routes }`;
    const successes: Column = (minute) => 200_000 + 5_000 * minute;
    const routes = {
      healthy: [successes, (minute) => minute],
      failing: [successes, (minute) => 9_000 + 100 * minute],
      failsAsCounts: [successes, (minute) => 7_500 + minute],
      // As counters, a constant route has no events, so it has no result.
      constant: [() => 1_000, () => 0],
      constantErrors: [() => 1_000, () => 500],
      idle: [() => 200_000_000, () => 0],
      failsAsCounters: [(minute) => 90_000_000 + 1_000 * minute, (minute) => 9_000 + 100 * minute],
      idleWithOldErrors: [() => 200_000_000, () => 900_000],
      // With so few changes, one restart makes this counter look like counts.
      quietWithRestart: [(minute) => Math.floor((minute % 60) / 10), () => 0],
      // This route passes as counts. As counters, it has fewer events and fails.
      noisyCounts: [(minute) => [10_300, 10_900, 10_500, 10_100][minute % 4]!, (minute) => 900 * Number(minute === 60)],
    } satisfies Record<string, readonly [Column, Column]>;

    async function backtestRoutes(names: readonly (keyof typeof routes)[], ...flags: string[]) {
      const columns = names.flatMap((name): [string, Column][] => [
        [`"{route=""${name}"",code=""200""}"`, routes[name][0]],
        [`"{route=""${name}"",code=""500""}"`, routes[name][1]],
      ]);
      const { code, out } = await backtestSlo(slo, 120, Object.fromEntries(columns), ...flags);
      const reports = out.split(/^(?=\S.* \{route="\w+"\}(?:: unknown)?$)/m);
      const getReport = (name: string) => reports.find((text) => text.split("\n")[0]?.includes(`"${name}"`));
      return { code, out, getReport };
    }

    it("is only unknown for the route that counts would fail", async () => {
      const { code, getReport } = await backtestRoutes(["constant", "failing", "failsAsCounts", "healthy"]);
      expect(code).toBe(1);
      expect(getReport("failing")).toContain("✕");
      expect(getReport("failsAsCounts")).toMatch(/: unknown\n.*As counts, .*\(98\.5% good/);
      expect(getReport("healthy")).toContain("No problems found");
    });

    it("is unknown if counts would fail a route that has no result as counters", async () => {
      const { code, getReport } = await backtestRoutes(["healthy", "constantErrors"]);
      expect(code).toBe(0);
      expect(getReport("healthy")).toMatch(/: unknown\n.*would fail for \{route="constantErrors"\}/);
    });

    it("is unknown if an idle route is the largest, and counters would fail another route", async () => {
      const { code, getReport } = await backtestRoutes(["idle", "failsAsCounters"]);
      expect(code).toBe(0);
      expect(getReport("failsAsCounters")).toMatch(/: unknown\n.*As counters, it would fail .*\(90\.9% good/);
    });

    it("suggests both readings if an idle route is the largest, and exits 0 even under --strict", async () => {
      const { code, getReport } = await backtestRoutes(["idle", "failsAsCounters"], "--strict");
      expect(code).toBe(0);
      expect(getReport("failsAsCounters")).toContain("Add --numbers counts or --numbers counters.");
    });

    it("recognizes counters next to an idle route, even if a quiet route looks like counts", async () => {
      const { getReport } = await backtestRoutes(["idle", "quietWithRestart", "failsAsCounters"]);
      expect(getReport("failsAsCounters")).toMatch(/: unknown\n.*As counters, it would fail/);
    });

    it("warns if an idle route's old errors only fail as counts", async () => {
      const { code, out } = await backtestRoutes(["idleWithOldErrors", "healthy"]);
      expect([code, out]).toEqual([1, expect.stringContaining("could also hold counters")]);
    });

    it("passes noisy counts next to a larger constant route, even if counters would fail", async () => {
      expect((await backtestRoutes(["idle", "noisyCounts"], "--numbers", "counters")).code).toBe(1);
      const { code, getReport } = await backtestRoutes(["idle", "noisyCounts"]);
      expect([code, getReport("noisyCounts")]).toEqual([0, expect.stringContaining("No problems found")]);
    });

    it("passes if an idle route is the largest, and counters would pass too", async () => {
      const { code, getReport } = await backtestRoutes(["idle", "healthy"]);
      expect([code, getReport("healthy")]).toEqual([0, expect.stringContaining("No problems found")]);
    });

    it("names a route's own failure as counts, even if a constant route fails too", async () => {
      const { getReport } = await backtestRoutes(["constantErrors", "failsAsCounts"]);
      expect(getReport("failsAsCounts")).toContain('would fail for {route="failsAsCounts"}');
    });

    it("only lists the named route's problems if another route fails at another target", async () => {
      // Nothing pages at 97%. The missed incident goes to the first route, which as counts is the constant one.
      const incidents = "title,started_at,resolved_at\nFire,2026-12-01T01:00Z,2026-12-01T01:10Z";
      const flags = [
        "--incidents",
        writeTempFile("incidents.csv", incidents),
        "--objective",
        "99.9",
        "--objective",
        "97",
      ];
      const { getReport } = await backtestRoutes(["constant", "failing", "failsAsCounts"], ...flags);
      expect(getReport("failsAsCounts")).toContain(
        'would fail for {route="failsAsCounts"} (98.5% good, budget overspent).',
      );
    });
  });

  it.each<[string, Column]>([
    ["is idle", () => 5_000_000],
    ["is idle and restarts", (minute) => (minute < 60 ? 5_000_000 : 0)],
    ["is quiet and restarts", (minute) => (minute < 60 ? 5_000_000 : 0) + Math.floor((minute % 60) / 10)],
  ])("is unknown if the first pod's counter %s, and counters would fail another pod", async (_, firstTotal) => {
    const columns: Record<string, Column> = {
      '"total{pod=""a""}"': firstTotal,
      '"total{pod=""b""}"': (minute) => 90_000_000 + 1_000 * minute,
      '"errors{pod=""b""}"': (minute) => 9_000 + 100 * minute,
    };
    const { code, out } = await backtest(columns, "", "--strict");
    expect([code, out]).toEqual([0, expect.stringMatching(/^checkout: unknown\n.*As counters, it would fail/)]);
  });

  it("is unknown if one pod is idle and a failing pod keeps restarting", async () => {
    const columns: Record<string, Column> = {
      '"total{pod=""a""}"': () => 5_000_000,
      '"total{pod=""b""}"': (minute) => 1_000 * (minute % 10),
      '"errors{pod=""b""}"': (minute) => 50 * (minute % 10),
    };
    const { code, out } = await backtest(columns, "");
    expect([code, out]).toEqual([
      0,
      expect.stringMatching(/^checkout: unknown\n.*As counters, it would fail \(95% good/),
    ]);
  });

  describe("if both columns drop in the last row", () => {
    const withFinalDrop = (errors: Column): Record<string, Column> => ({
      total: (minute) => (minute === 119 ? 70 : 200_000 + 5_000 * minute),
      errors: (minute) => (minute === 119 ? 0 : errors(minute)),
    });

    it("shows the percentage for counts if only counts would fail", async () => {
      const columns = withFinalDrop((minute) => 7_500 + minute);
      const { out } = await backtest(columns, "");
      expect(out).toContain("counters or counts. As counts, it would fail (98.5% good, budget overspent).");
      expect(out).toContain("Add --numbers counters or --numbers counts.");
    });

    it("is unknown if only counts would fail one target, and another target fails either way", async () => {
      const columns = withFinalDrop((minute) => 7_500 + minute);
      const targets = ["--objective", "99.9", "--objective", "99.999"];
      const { code, out } = await backtest(columns, "", ...targets);
      expect([code, out]).toEqual([0, expect.stringMatching(/^checkout: unknown\n.*budget overspent/)]);
      expect((await backtest(columns, "", ...targets, "--strict")).code).toBe(0);
    });

    it("is unknown if only counts would fail two later targets, and names their problem once", async () => {
      const columns = withFinalDrop((minute) => 7_500 + minute);
      const targets = ["--objective", "99.999", "--objective", "99.9", "--objective", "99.5"];
      const { code, out } = await backtest(columns, "", ...targets);
      expect([code, out]).toEqual([0, expect.stringMatching(/^checkout: unknown\n.*good, budget overspent\)/)]);
    });

    it("shows the result for counts if both readings pass and counts are worse", async () => {
      const columns = withFinalDrop((minute) => 300 + minute);
      const { code, out } = await backtest(columns, "");
      expect([code, out]).toEqual([
        0,
        expect.stringMatching(/measured: 99\.927%.*could also hold counters.* 99\.98%/s),
      ]);
    });

    it("fails with a warning if only counters would fail", async () => {
      const columns = withFinalDrop((minute) => (minute < 118 ? 0 : 5_000));
      expect((await backtest(columns, "", "--numbers", "counts")).code).toBe(0);
      const { code, out } = await backtest(columns, "");
      expect([code, out]).toEqual([1, expect.stringContaining("The table could also hold counts")]);
    });

    it.each<[string, Column]>([
      ["counts would pass too", (minute) => minute],
      ["counts would have more errors than requests", (minute) => 5_000_000 + minute],
    ])("passes, even under --strict, if %s", async (_, errors) => {
      const { code, out } = await backtest(withFinalDrop(errors), "", "--strict");
      expect([code, out]).toEqual([0, expect.stringMatching(/measured: 99\.98%.*No problems found/s)]);
    });
  });

  it("shows the worse result if it passes either way", async () => {
    const columns = { total: rising, errors: (minute: number) => (minute < 40 ? 30 : 0) };
    const { code, out } = await backtest(columns, "counter: true");
    expect([code, out]).toEqual([0, expect.stringMatching(/measured: 99\.956%.*could also hold counters.* 100%/s)]);
  });

  it.each(["--strict", "--objective 97 --objective 99.9", "--objective 99.9 --objective 99.999"])(
    "has no result with %s, and keeps its exit code, if nothing drops but it would fail as counts",
    async (flags) => {
      const columns = { total: rising, errors: (minute: number) => 500 + Number(minute > 60) };
      const { code, out } = await backtest(columns, "", ...flags.split(" "));
      const question = /^checkout: unknown\nThe table could hold counters or counts\. .*\(97\.8\d*% good.*--numbers/;
      expect([code, out]).toEqual([0, expect.stringMatching(question)]);
      expect(out).not.toMatch(/measured|No problems found/);
    },
  );

  it("says so in the JSON, next to the released keys", async () => {
    const { out } = await backtest({ total: rising, errors: () => 500 }, "", "--json");
    expect(JSON.parse(out)).toMatchObject({
      objectives: [{ notJudged: expect.stringContaining("Add --numbers") as string, results: [{ problems: [] }] }],
    });
  });

  it("has a result if its counters only rise, and would meet the target as counts too", async () => {
    const columns = { total: (minute: number) => 6_000 * (minute + 1), errors: (minute: number) => 200 + minute };
    const { code, out } = await backtest(columns, "");
    expect([code, out]).toEqual([0, expect.stringContaining("measured: 99.983%")]);
  });

  it("reads a table as counts if every column is constant", async () => {
    const { code, out } = await backtest({ total: () => 10_000, errors: () => 1 }, "");
    expect([code, out]).toEqual([0, expect.stringMatching(/read as counts.*measured: 99\.99%/s)]);
  });

  it("doesn't include rates that have a unit, even if they look like a restarting counter", async () => {
    const columns: Record<string, Column> = {
      total: (minute) => `${100 * (minute % 10)} req/s`,
      errors: (minute) => `${minute === 65 ? 20 : 0} req/s`,
    };
    expect((await backtest(columns, "", "--numbers", "counters")).code).toBe(1);
    const { code, out } = await backtest(columns, "");
    expect([code, out]).toEqual([0, expect.stringMatching(/read as rates.*No problems found/s)]);
    expect(out).not.toContain("Warning");
  });

  it("doesn't include noisy counts", async () => {
    const columns = { total: (minute: number) => [3, 9, 5, 1, 7, 4, 2][minute % 7]! * 1_000, errors: () => 4 };
    const { code, out } = await backtest(columns, "", "--strict");
    expect([code, out]).toEqual([0, expect.not.stringContaining("Warning")]);
  });
});
