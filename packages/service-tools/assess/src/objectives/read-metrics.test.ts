import { describe, expect, it } from "vitest";
import { nameSeries } from "./named-series.ts";
import type { NumberKind } from "./number-kinds.ts";
import { readMetrics } from "./read-metrics.ts";
import { readKnownIncidents } from "./known-incidents.ts";

const read = (...texts: readonly string[]) =>
  readMetrics(texts.map((text, index) => ({ path: `h${index}`, text, as: undefined }))).map(
    ({ labels, times, values }) => ({
      labels,
      samples: [...times].map((time, index) => [time, values[index]]),
    }),
  );

// 2026-12-03 14:05 UTC
const start = Date.UTC(2026, 11, 3, 14, 5);
const hits = [
  {
    labels: { __name__: "hits", code: "500" },
    samples: [
      [start, 5],
      [start + 60_000, 7],
    ],
  },
];
const seconds = start / 1_000;
const makeResponse = (...values: readonly (readonly [number, string])[]): string =>
  JSON.stringify({
    status: "success",
    data: { resultType: "matrix", result: [{ metric: { __name__: "hits", code: "500" }, values }] },
  });

describe("a metrics history is read the same way", () => {
  it.each([
    ["a query_range response", makeResponse([seconds, "5"], [seconds + 60, "7"])],
    [
      "several responses, one per line",
      `${makeResponse([seconds + 60, "7"])}\n${makeResponse([seconds, "5"], [seconds + 60, "7"])}\n`,
    ],
    [
      "promtool's JSON output",
      JSON.stringify([
        {
          metric: { __name__: "hits", code: "500" },
          values: [
            [seconds, "5"],
            [seconds + 60, "7"],
          ],
        },
      ]),
    ],
    [
      "OpenMetrics",
      `# TYPE hits counter\nhits{code="500"} 5 ${seconds}\nhits{code="500"} 7.0 ${seconds + 60} # {id="}"} 1\n# EOF\n`,
    ],
    [
      "the Prometheus text format, in milliseconds",
      `hits{code="500"} 5 ${start}\nhits{code="500"} NaN ${start + 30_000}\nhits{code="500"} 7 ${start + 60_000}`,
    ],
    ["one column per series", 'time,"hits{code=""500""}"\n2026-12-03 14:05,5\n2026-12-03 14:06,7\n'],
    [
      "one row per sample",
      "Time;metric;code;Value\n03.12.2026 15:06+01:00;hits;500;7,0\n;;;\n03.12.2026 14:05;hits;500;5\n",
    ],
    [
      "tabs, Unix times, and empty cells",
      `timestamp\thits{code="500"}\r\n${start}\t5\r\n${start + 30_000}\tnull\r\n${start + 60_000}\t7\r\n`,
    ],
    [
      "month-first dates that a later line disambiguates",
      'time,hits{code="500"}\n12/03/2026 2:05 PM,5\n12/03/2026 2:06 PM,7\n12/31/2026 2:06 PM,\n',
    ],
    ["promtool's text output", `hits{code="500"} =>\n5 @[${seconds}]\n7 @[${seconds + 60}]\n`],
    [
      "VictoriaMetrics",
      `{"metric":{"__name__":"hits","code":"500"},"values":[5,7],"timestamps":[${start},${start + 60_000}]}\n`,
    ],
    [
      "a table with a title, a separator, and notes",
      'sep=;\nShop traffic;;\ntime;"hits{code=""500""}";note\n2026-12-03 14:05;5;\n2026-12-03 14:06;7;a release\n',
    ],
    ["separate date and time columns", 'time,date,hits{code="500"}\n14:05,2026-12-03,5\n14:06,2026-12-03,7\n'],
  ])("from %s", (_, text) => {
    expect(read(text)).toEqual(hits);
  });

  it("from overlapping parts in any order", () => {
    expect(read(makeResponse([seconds + 60, "7"]), makeResponse([seconds, "5"], [seconds + 60, "7"]))).toEqual(hits);
  });

  it.each([
    ["time,total\n03/12/2026,5\n", /h0:2: "03\/12\/2026" is an invalid or ambiguous timestamp/],
    ["time,total\n2026-12-03,5 ms\n", /h0:2: "5 ms" isn't a number/],
    ["hits,misses\n1,2\n", /h0:1: There's no time column/],
    ["", /h0:1: There are no rows/],
    ["hits 5\n", /h0:1: The sample has no time/],
    ['{"status":"error","error":"too many points"}', /returned an error: too many points/],
    [
      '{"status":"success","data":{"resultType":"matrix","result":[{"metric":{}',
      /This isn't valid JSON\. The file may be truncated/,
    ],
    [makeResponse([seconds, "5"], [seconds, "6"]), /hits\{code="500"\} has two values at 2026-12-03T14:05/],
  ])("or rejected with its location: %s", (text, message) => {
    expect(() => read(text)).toThrow(message);
  });
});

describe("a spreadsheet export", () => {
  const readValues = (text: string): readonly number[] =>
    readMetrics([{ path: "h", text, as: undefined }]).flatMap(({ values }) => [...values]);

  it.each([
    ["periods as thousands separators", "2.828", "1.078.529", "12,5"],
    ["commas as thousands separators", "2,828", "1,078,529", "12.5"],
  ])("can use %s, detected from its largest numbers", (_, small, large, decimal) => {
    const table = `time;total\n2026-12-01;${small}\n2026-12-02;${large}\n2026-12-03;${decimal}\n`;
    expect(readValues(table)).toEqual([2828, 1_078_529, 12.5]);
  });

  it("doesn't treat an IP address as a number", () => {
    const table = "time;instance;value\n2026-12-01;10.100.200.100;2.828\n2026-12-02;10.100.200.100;0.5\n";
    expect(readValues(table)).toEqual([2.828, 0.5]);
  });

  it.each([
    ["another number has a decimal point", ";", ["1.200", "0.5"], [1.2, 0.5]],
    ["another number has no thousands separator", ";", ["1,200", "4300"], [1.2, 4300]],
    ["decimals wouldn't be zero-padded", ";", ["950", "1.200"], [950, 1200]],
    ["decimals use the other separator", ";", ["1.200", "12,5"], [1200, 12.5]],
    ["commas separate the columns", ",", ['"1,200"', '"1,300"'], [1200, 1300]],
  ])("reads 1.200 correctly if %s", (_, separator, cells, expected) => {
    const rows = cells.map((cell, day) => `2026-12-0${day + 1}${separator}${cell}\n`);
    expect(readValues(`time${separator}total\n${rows.join("")}`)).toEqual(expected);
  });

  it("asks what 1.200 means if it's ambiguous", () => {
    const text = "time;total\n2026-12-01;1.200\n2026-12-02;1.300\n";
    expect(() => readValues(text)).toThrow('h:2: "1.200" could mean 1200 or 1.2, and no other number');
    const readWith = (thousands: "." | "none") => readMetrics([{ path: "h", text, as: undefined, thousands }]);
    expect([...readWith(".")[0]!.values]).toEqual([1200, 1300]);
    expect([...readWith("none")[0]!.values]).toEqual([1.2, 1.3]);
  });

  it("can use local time, including the repeated hour when daylight saving time ends", () => {
    const dstEnd = Date.UTC(2026, 9, 25, 1);
    const getZoneOffset = (timestamp: number): number => (timestamp < dstEnd ? 2 : 1) * 3_600_000;
    const rows = ["01:30", "02:00", "02:30", "02:00", "02:30", "03:00"].map(
      (time, index) => `25.10.2026 ${time};${index}`,
    );
    const [series] = readMetrics(
      [{ path: "h", text: `time;total\n${rows.join("\n")}\n`, as: undefined }],
      getZoneOffset,
    );
    expect([...series!.times].map((time) => (time - dstEnd) / 60_000)).toEqual([-90, -60, -30, 0, 30, 60]);
  });
});

describe("columns named for what they count", () => {
  const makeCsv = (values: readonly (readonly [number, number])[]): string =>
    `time,requests,errors\n${values.map(([total, bad], index) => `2026-12-03 14:${10 + index},${total},${bad}\n`).join("")}`;
  const readNamed = (text: string, kind: NumberKind = "counts") =>
    nameSeries(readMetrics([{ path: "h", text, as: undefined }]), kind)!;

  it("can hold per-minute counts or cumulative counters", () => {
    const counts = readNamed(
      makeCsv([
        [10, 0],
        [8, 1],
        [12, 0],
        [9, 2],
      ]),
    );
    expect(counts.series.map(({ values }) => [...values])).toEqual([
      [0, 10, 18, 30, 39],
      [0, 0, 1, 1, 3],
    ]);
    const counters = readNamed(
      makeCsv([
        [10, 0],
        [18, 1],
        [30, 1],
        [39, 3],
      ]),
      "counters",
    );
    expect([...counters.series[0]!.values]).toEqual([10, 18, 30, 39]);
  });

  it("can have dashboard formatting", () => {
    const table = readNamed(
      "Time,total,errors\n2026-12-03 14:10,1.20 K req/s,3.26 req/s\n2026-12-03 14:11,2 K req/s,0 req/s\n",
      "rates",
    );
    expect(table.series.map(({ values }) => values.at(-1))).toEqual([192_000, 3.26 * 60]);
  });

  it("count as zero if they're empty", () => {
    const { series, indicator } = readNamed(
      "time,total,errors\n2026-12-03 14:10,5,\n2026-12-03 14:11,9,\n",
      "counters",
    );
    expect(series.map(({ labels, values }) => [labels["__name__"], values.at(-1)])).toEqual([
      ["total", 9],
      ["bad", 0],
    ]);
    expect(indicator.silenceIsGood).toBe(true);
  });

  it("aren't guessed from other names", () => {
    expect(
      nameSeries(readMetrics([{ path: "h", text: "time,apples\n2026-12-03,1\n", as: undefined }]), undefined),
    ).toBeUndefined();
  });
});

describe("known incidents", () => {
  const incident = { name: "Queue full", from: start, to: start + 600_000, service: undefined };
  it.each([
    '{"title":"Queue full","started_at":"2026-12-03 14:05","resolved_at":"2026-12-03T15:15+01:00"}\n\n',
    "Title;Started at;Resolved at\nQueue full;3.12.2026 14:05;3.12.2026 14:15\n",
    `[{"title":"Queue full","created_at":${seconds},"closed_at":${seconds + 600}}]`,
  ])("are read from %s", (text) => {
    expect(readKnownIncidents({ path: "i", text })).toEqual([incident]);
  });

  it("are rejected if they end before they start", () => {
    const text = "title,started_at,resolved_at\nA,2026-12-03,2026-12-02\n";
    expect(() => readKnownIncidents({ path: "i", text })).toThrow(/i:2: The incident ends before it starts/);
  });
});
