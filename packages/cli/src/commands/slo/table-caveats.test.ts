import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const { writeTempFile } = useTempDir();
type Column = (minute: number) => number | string;

const source = (name: string): string => `{ metricSource: { type: Prometheus, spec: { query: sum(${name}) } } }`;

const formatSlo = (declaration: string, window = "30d"): string => `apiVersion: openslo/v1
kind: SLO
metadata: { name: checkout }
spec:
  service: checkout
  indicator:
    spec:
      ratioMetric: { bad: ${source("app_errors")}, total: ${source("lb_requests")}, ${declaration} }
  timeWindow: [{ duration: ${window} }]
  objectives: [{ target: 0.999 }]`;

const backtest = (columns: Readonly<Record<string, Column>>, declaration: string, ...flags: string[]) =>
  backtestSlo(formatSlo(declaration), 120, columns, ...flags);

function backtestSlo(slo: string, minutes: number, columns: Readonly<Record<string, Column>>, ...flags: string[]) {
  const rows = Array.from({ length: minutes }, (_, minute) => [
    1_796_083_200 + 60 * minute,
    ...Object.values(columns).map((get) => get(minute)),
  ]);
  const history = writeTempFile("history.csv", [["time", ...Object.keys(columns)], ...rows].join("\n"));
  return runFieldbook("slo", "backtest", writeTempFile("slo.yaml", slo), "--history", history, ...flags);
}

describe("counters of which only one resets", () => {
  const total: Column = (minute) => 5_000_000 + 6_000 * minute;
  const restarted: Column = (minute) => (minute < 60 ? 900 + minute : minute - 59);

  it.each<[string, Record<string, Column>, string]>([
    ["once", { errors: restarted }, "99.983%"],
    ["twice", { errors: (minute) => (minute % 50) + 1 }, "99.983%"],
    [
      "in the total",
      { total: (minute) => 6_000 * (minute < 60 ? 900 + minute : minute - 59), errors: (minute) => 900 + minute },
      "99.983%",
    ],
  ])("are measured after a reset %s", async (_, columns, measured) => {
    const { code, out } = await backtest({ total, ...columns }, "");
    expect([code, out]).toEqual([0, expect.stringContaining(`measured: ${measured}`)]);
    expect(out).toMatch(/Warning: .*(?:counter reset|could also hold counts).*--numbers/);
  });

  it.each(["", "counter: true"])("are measured if the successes clearly start over, with '%s'", async (declaration) => {
    const columns = { total, good: (minute: number) => 5_999 * (minute < 60 ? 900 + minute : minute - 59) };
    const { code, out } = await backtest(columns, declaration);
    expect([code, out]).toEqual([0, expect.stringContaining("measured: 99.983%")]);
  });

  it("pass --strict if the total clearly starts over, even if they would fail as counts", async () => {
    const columns = {
      total: (minute: number) => 6_000 * Number(restarted(minute)),
      errors: (minute: number) => 90_000 + minute,
    };
    const { code, out } = await backtest(columns, "", "--strict");
    expect([code, out]).toEqual([0, expect.stringMatching(/measured: 99\.983%.*Warning: .* counter reset/s)]);
  });

  it.each<[string, Column]>([
    ["both reset", restarted],
    ["there were no errors to reset", () => 0],
  ])("get no warning if %s", async (_, errors) => {
    const { code, out } = await backtest(
      { total: (minute) => 6_000 * Number(restarted(minute)), errors },
      "",
      "--strict",
    );
    expect([code, out]).toEqual([0, expect.not.stringContaining("Warning")]);
  });

  it.each<[string, Column]>([
    ["ends", (minute) => (minute < 20 ? 300 : 0)],
    ["grows and then ends", (minute) => (minute < 20 ? 300 + minute : 0)],
    ["is followed by a few errors", (minute) => (minute < 20 ? 300 : Number(minute > 100))],
    ["only eases", (minute) => (minute < 20 ? 300 : 200 + Math.floor(minute / 20))],
  ])("aren't assumed for an outage that %s", async (_, errors) => {
    const { code, out } = await backtest({ total: (minute) => 1_000 + 10 * minute, errors }, "");
    expect([code, out]).toEqual([2, expect.stringContaining("Add --numbers")]);
  });

  it.each<[string, number, Column]>([
    ["rise only once after the drop", 50, (minute) => (minute < 20 ? 300 + minute : Number(minute > 100))],
    [
      "level off, and rise only once after the drop",
      50,
      (minute) => (minute < 20 ? 300 + Math.min(minute, 2) : Number(minute > 100)),
    ],
    ["flicker after the drop", 50, (minute) => (minute < 20 ? 300 + minute : Number([21, 23, 25].includes(minute)))],
    ["end in 0, 1, 2, 3 after an outage", 50, (minute) => (minute < 20 ? 300 : Math.max(0, minute - 116))],
    ["dip without starting over", 1_000, (minute) => (minute < 20 ? 300 + minute : 230 + minute)],
  ])("aren't assumed if errors %s", async (_, growth, errors) => {
    const { code, out } = await backtest({ total: (minute) => 1_000 + growth * minute, errors }, "");
    expect([code, out]).toEqual([2, expect.stringContaining("Add --numbers")]);
  });

  it("aren't assumed if they would only pass as counts", async () => {
    const columns = { total, errors: (minute: number) => 10 * (minute % 60) };
    expect((await backtest(columns, "", "--numbers", "counts")).code).toBe(0);
    expect((await backtest(columns, "", "--numbers", "counters")).code).toBe(1);
    expect((await backtest(columns, "")).code).toBe(2);
  });

  it("get a warning if the total resets, but the successes and errors don't", async () => {
    const columns = {
      total: (minute: number) => 6_000 * Number(restarted(minute)),
      good: (minute: number) => 5_999 * (900 + minute),
      errors: (minute: number) => 900 + minute,
    };
    expect((await backtest(columns, "")).out).toMatch(/Warning: .* counter reset/);
  });

  it("only pass --strict with --numbers", async () => {
    const columns = { total, errors: restarted };
    expect((await backtest(columns, "", "--strict")).code).toBe(2);
    expect((await backtest(columns, "counter: true", "--strict")).code).toBe(2);
    const { code, out } = await backtest(columns, "", "--strict", "--numbers", "counters");
    expect([code, out]).toEqual([0, expect.not.stringContaining("Warning")]);
  });

  it("need counter: true if they could be counts that climb and recover", async () => {
    const columns = { total: (minute: number) => 1_000 + 10 * minute, errors: (minute: number) => minute % 80 };
    expect((await backtest(columns, "")).code).toBe(2);
    const { code, out } = await backtest(columns, "counter: true");
    expect([code, out]).toEqual([1, expect.stringContaining("measured: 90.")]);
  });

  it.each<[string, Column, number, string]>([
    ["pass either way", (minute) => (minute < 60 ? 4_000 + minute : minute - 59), 0, "measured: 99.983%"],
    ["only pass as counters", (minute) => (minute < 60 ? 90_000 + minute : minute - 59), 0, "or counters (99.983%)"],
    ["only pass as counts", (minute) => 10 * (minute % 60), 1, "measured: 99.8"],
    ["don't count before the drop", (minute) => (minute < 60 ? 90_000 : minute - 59), 2, "Add --numbers"],
    ["don't count after it", (minute) => (minute < 60 ? 90_000 + minute : 0), 2, "Add --numbers"],
    ["drop to more than the new requests", (minute) => 90_000 + (minute % 60), 2, "Add --numbers"],
    [
      "outpace the requests",
      (minute) => (minute < 60 ? 90_000 * Math.min(minute, 1) : minute - 59),
      2,
      "Add --numbers",
    ],
    ["drop too often", (minute) => 100 * (minute % 3), 2, "Add --numbers"],
  ])("with counter: true, and errors that %s", async (_, errors, expected, text) => {
    const { code, out } = await backtest({ total, errors }, "counter: true");
    expect([code, out]).toEqual([expected, expect.stringContaining(text)]);
    expect(out).toContain("--numbers counts");
  });

  it.each<[string, Column]>([
    ["a spike", (minute) => (minute >= 20 && minute < 25 ? 300 : 1)],
    ["an outage at the start", (minute) => [50, 300, 400][minute] ?? 1],
    ["noise", (minute) => 3 - (minute % 3)],
  ])("aren't confused with rising counts that have %s", async (_, errors) => {
    const { code, out } = await backtest({ total: (minute) => 1_000 + 10 * minute, errors }, "counter: true");
    expect([code, out]).toEqual([2, expect.stringContaining("Add --numbers")]);
  });
});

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

  describe("if both columns drop in the last row", () => {
    const withFinalDrop = (errors: Column): Record<string, Column> => ({
      total: (minute) => (minute === 119 ? 70 : 200_000 + 5_000 * minute),
      errors: (minute) => (minute === 119 ? 0 : errors(minute)),
    });

    it("shows each reading's own percentage if only counts would fail", async () => {
      const columns = withFinalDrop((minute) => 7_500 + minute);
      const { out } = await backtest(columns, "");
      expect(out).toContain("counts per row (98.5% good) or counters (99.98%)");
    });

    it("is unknown if only counts would fail one target, and another target fails either way", async () => {
      const columns = withFinalDrop((minute) => 7_500 + minute);
      const targets = ["--objective", "99.9", "--objective", "99.999"];
      const { code, out } = await backtest(columns, "", ...targets);
      expect([code, out]).toEqual([0, expect.stringMatching(/^checkout: unknown\n.*budget overspent/)]);
      expect((await backtest(columns, "", ...targets, "--strict")).code).toBe(2);
    });

    it("is unknown if only counts would fail two later targets, and names their problem once", async () => {
      const columns = withFinalDrop((minute) => 7_500 + minute);
      const targets = ["--objective", "99.999", "--objective", "99.9", "--objective", "99.5"];
      const { code, out } = await backtest(columns, "", ...targets);
      expect([code, out]).toEqual([0, expect.stringMatching(/^checkout: unknown\n.*would fail \(budget overspent\)/)]);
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
      const question =
        /^checkout: unknown\nThe table could hold counts per row \(97\.8\d*% good\) or counters .*--numbers/;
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

  it("doesn't include noisy counts", async () => {
    const columns = { total: (minute: number) => [3, 9, 5, 1, 7, 4, 2][minute % 7]! * 1_000, errors: () => 4 };
    const { code, out } = await backtest(columns, "", "--strict");
    expect([code, out]).toEqual([0, expect.not.stringContaining("Warning")]);
  });
});

describe("a cell with no number", () => {
  const columns = { total: (minute: number) => 6_000 + (minute % 3), errors: (minute: number) => minute % 2 };

  it.each([
    ["total", ""],
    ["total", "n/a"],
    ["total", "NaN"],
    ["errors", "-"],
  ] as const)("in %s, written as '%s', warns and only fails --strict", async (name, cell) => {
    const table = { ...columns, [name]: (minute: number) => (minute === 10 ? cell : columns[name](minute)) };
    const warning = `history.csv:12: ${name} has no number`;
    const { code, out } = await backtest(table, "");
    expect([code, out]).toEqual([0, expect.stringContaining(warning)]);
    const strict = await backtest(table, "", "--strict", "--json");
    expect([strict.code, strict.out]).toEqual([2, expect.stringContaining(warning)]);
  });

  const counters = { total: (minute: number) => 6_000 * (minute + 1), errors: (minute: number) => minute };
  const blankAt =
    (get: Column, from: number, to = from): Column =>
    (minute) =>
      minute >= from && minute <= to ? "" : get(minute);

  it.each<[string, Record<string, Column>, number]>([
    ["a missed scrape of the errors", { ...counters, errors: blankAt(counters.errors, 10) }, 0],
    ["missed scrapes of the total", { ...counters, total: blankAt(counters.total, 10, 11) }, 0],
    ["a blank row of counts", { total: blankAt(columns.total, 10), errors: blankAt(columns.errors, 10) }, 0],
    ["a counter that never comes back", { ...counters, errors: blankAt(counters.errors, 60, 120) }, 2],
    ["an empty column", { ...columns, errors: () => "" }, 2],
    ["an empty column next to a counter", { ...counters, errors: () => "" }, 2],
  ])("has a summary that agrees with --strict's exit code, for %s", async (_, table, expected) => {
    const { code, out } = await backtest(table, "", "--strict");
    expect([code, out.includes("No problems found")]).toEqual([expected, expected === 0]);
    expect(out).toContain("has no number");
  });

  it("lists the later lines in the same warning", async () => {
    const { out } = await backtest({ ...columns, errors: (minute) => (minute < 6 ? "" : 0) }, "");
    expect(out.match(/has no number.*/g)).toEqual([expect.stringContaining("lines 3, 4, 5, and 2 more")]);
  });

  it("doesn't matter in a column that isn't used", async () => {
    const { code, out } = await backtest({ ...columns, cpu: (minute) => (minute === 10 ? "" : 1) }, "", "--strict");
    expect([code, out]).toEqual([0, expect.not.stringContaining("has no number")]);
  });
});
