import { describe, expect, it } from "vitest";
import type { Column } from "./table.fixture.ts";
import { useTableBacktests } from "./table.fixture.ts";

const { backtest } = useTableBacktests();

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
    [
      "only pass as counters",
      (minute) => (minute < 60 ? 90_000 + minute : minute - 59),
      0,
      "As counts, it would fail (99.16% good",
    ],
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

it("is unknown if a table's numbers overflow", async () => {
  const huge: Column = (minute) => (minute === 60 ? 1e308 : 0);
  const columns = { total: (minute: number) => huge(minute) || 6_000, errors: huge };
  const { code, out } = await backtest(columns, "", "--numbers", "counts");
  expect([code, out]).toEqual([2, expect.stringMatching(/^checkout: unknown\n.*an impossible number of errors/)]);
});

describe("errors that are scraped before the first request", () => {
  const counters = { total: (minute: number) => 6_000 * Math.max(1, minute), errors: (minute: number) => minute };
  const counts = {
    total: (minute: number) => (minute === 0 ? 0 : 6_000),
    errors: (minute: number) => 1 - (minute % 2),
  };

  it.each<[string, Record<string, Column>, readonly string[]]>([
    ["counters", counters, []],
    ["declared counters", counters, ["--numbers", "counters"]],
    ["counts", counts, ["--numbers", "counts"]],
    ["rates", counts, ["--numbers", "rates"]],
  ])("make the verdict unknown in %s", async (_, columns, flags) => {
    const { code, out } = await backtest(columns, "counter: true", ...flags);
    expect([code, out]).toEqual([2, expect.stringMatching(/^checkout: unknown\n.*errors with no requests.*--numbers/)]);
  });
});
