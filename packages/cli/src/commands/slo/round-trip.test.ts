import { keyedRandom } from "@fieldbook/kernel";
import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const { writeTempFile } = useTempDir();
const start = 1_780_272_000;
const minutes = Array.from({ length: 480 }, (_, minute) => minute);

/** Counter values by metric name, one per minute. */
type Counters = Readonly<Record<string, readonly number[]>>;

const sum = (counts: readonly number[]): number => counts.reduce((a, b) => a + b, 0);
const accumulate = (counts: readonly number[]): number[] => [0, ...minutes.map((at) => sum(counts.slice(0, at + 1)))];
const toTime = (minute: number): number => start + 60 * minute;

/** Generates events per minute, with uneven traffic and one outage. */
function generateTruth(seed: number) {
  const random = keyedRandom(seed);
  const outage = 100 + random.below(200, 0, 0);
  const total = minutes.map((minute) => 500 + random.below(1_000, 1, minute));
  const bad = minutes.map((minute) => random.below(minute >= outage && minute < outage + 20 ? 500 : 3, 2, minute));
  return { total, bad, good: total.map((count, minute) => count - bad[minute]!) };
}

const toCounters = ({ total, good, bad }: ReturnType<typeof generateTruth>): Counters => ({
  shop_total: accumulate(total),
  shop_good_total: accumulate(good),
  shop_errors_total: accumulate(bad),
});

const toMatrix = (counters: Counters) =>
  Object.entries(counters).map(([name, values]) => ({
    metric: { __name__: name },
    values: values.map((value, minute) => [toTime(minute), String(value)]),
  }));

const writeLines = (counters: Counters, format: (name: string, value: number, time: number) => string): string =>
  Object.entries(counters)
    .flatMap(([name, values]) => values.map((value, minute) => format(name, value, toTime(minute))))
    .join("\n");

const writeTable = (columns: Counters): string =>
  [
    ["time", ...Object.keys(columns)],
    ...Object.values(columns)[0]!.map((_, row) => [toTime(row), ...Object.values(columns).map((cells) => cells[row])]),
  ].join("\n");

const writers: Readonly<Record<string, (counters: Counters) => string>> = {
  query_range: (counters) => JSON.stringify({ data: { resultType: "matrix", result: toMatrix(counters) } }),
  "promtool JSON": (counters) => JSON.stringify(toMatrix(counters), null, 2),
  "promtool text": (counters) =>
    writeLines(counters, (name, value, time) => `${time === start ? `${name} =>\n` : ""}${value} @[${time}]`),
  VictoriaMetrics: (counters) =>
    Object.entries(counters)
      .map(([name, values]) => ({
        metric: { __name__: name },
        values,
        timestamps: values.map((_, at) => 1_000 * toTime(at)),
      }))
      .map((series) => JSON.stringify(series))
      .join("\n"),
  OpenMetrics: (counters) => writeLines(counters, (name, value, time) => `${name} ${value} ${time}`),
  "a wide table": writeTable,
  "a long table": (counters) =>
    `time,metric,value\n${writeLines(counters, (name, value, time) => `${time},${name},${value}`)}`,
};

const pyrra = (indicator: object, apiVersion = "pyrra.dev/v1alpha1") => ({
  apiVersion,
  kind: "ServiceLevelObjective",
  metadata: { name: "shop" },
  spec: { target: "99", window: "4w", indicator },
});
const latency = { latency: { success: { metric: "shop_good_total" }, total: { metric: "shop_total" } } };
const toSource = (query: string) => ({ metricSource: { type: "Prometheus", spec: { query } } });
const openSlo = (budgetingMethod: string, slices: object = {}) => ({
  apiVersion: "openslo/v1",
  kind: "SLO",
  metadata: { name: "shop" },
  spec: {
    service: "shop",
    budgetingMethod,
    indicator: { spec: { ratioMetric: { good: toSource("shop_good_total"), total: toSource("shop_total") } } },
    objectives: [{ target: 0.99, ...slices }],
  },
});
const events = {
  error_query: "sum(rate(shop_errors_total[{{.window}}]))",
  total_query: "sum(rate(shop_total[{{.window}}]))",
};
const specs = {
  Pyrra: pyrra(latency),
  OpenSLO: openSlo("Occurrences"),
  Sloth: { version: "prometheus/v1", service: "shop", slos: [{ name: "up", objective: 99, sli: { events } }] },
};

interface Report {
  readonly objectives?: readonly {
    readonly notJudged?: string;
    readonly results: readonly { readonly budget: { events: number; bad: number; attained: number } }[];
  }[];
}

async function backtest(spec: object, history: string, numbers = "counters") {
  const files = [writeTempFile("slo.yaml", JSON.stringify(spec)), "--history", writeTempFile("history", history)];
  const { code, out } = await runFieldbook("slo", "backtest", ...files, "--numbers", numbers, "--json");
  const objective = (JSON.parse(out) as Report).objectives?.[0];
  return { code, out, reason: objective?.notJudged, budget: objective?.results[0]?.budget };
}

/** Adds events to each minute from 04:00 to 04:30. */
const inflate = (counts: readonly number[], extra: number): number[] =>
  counts.map((count, minute) => (minute >= 240 && minute < 270 ? count + extra : count));

describe.each(Object.entries(writers).map(([name, write], seed) => ({ name, write, seed })))(
  "$name",
  ({ write, seed }) => {
    it.each(Object.entries(specs))("gives back the generated counts with %s", async (name, spec) => {
      const truth = generateTruth(100 * seed + name.length);
      const { budget } = await backtest(spec, write(toCounters(truth)));
      expect(budget?.events).toBeCloseTo(sum(truth.total), 3);
      expect(budget?.bad).toBeCloseTo(sum(truth.bad), 3);
    });

    it("is unknown if good events exceed the total", async () => {
      const truth = generateTruth(seed);
      const { code, reason } = await backtest(
        specs.Pyrra,
        write(toCounters({ ...truth, good: inflate(truth.good, 2_000) })),
      );
      expect([code, reason]).toEqual([2, expect.stringMatching(/^Good events exceed the total from 2026-06-01 04:00/)]);
    });
  },
);

describe("counts", () => {
  const truth = generateTruth(1);

  it("come back from a table of counts per row", async () => {
    const { budget } = await backtest(specs.Sloth, writeTable({ total: truth.total, errors: truth.bad }), "counts");
    expect(budget?.bad).toBeCloseTo(sum(truth.bad), 3);
  });

  it("are unknown if a real outage hides the negative errors in the overall rate", async () => {
    const good = inflate(truth.total, 500).map((count, minute) => (minute < 40 ? 0 : count));
    expect(sum(good)).toBeLessThan(sum(truth.total));
    // A row counts the minute before its timestamp.
    expect((await backtest(specs.OpenSLO, writeTable({ total: truth.total, good }), "counts")).reason).toMatch(
      /^Good.* 03:59/,
    );
  });

  it("are unknown if bad events exceed the total for a while", async () => {
    const bad = truth.bad.map((count, minute) => (minute >= 240 && minute < 300 ? 2_000 : count));
    expect((await backtest(specs.Sloth, writeTable(toCounters({ ...truth, bad })))).reason).toMatch(/^Bad.* 04:00/);
  });

  it("are unknown if a small excess adds up", async () => {
    const good = truth.total.map((count) => count + 15);
    expect((await backtest(specs.Pyrra, writeTable(toCounters({ ...truth, good })))).reason).toContain("whole history");
  });

  it("are checked behind time slices", async () => {
    const spec = openSlo("Timeslices", { timeSliceTarget: 0.95, timeSliceWindow: "5m" });
    expect((await backtest(spec, writeTable(toCounters(truth)))).reason).toBeUndefined();
    const history = writeTable(toCounters({ ...truth, good: inflate(truth.good, 2_000) }));
    expect((await backtest(spec, history)).reason).toMatch(/^Good events exceed/);
  });

  it.each([1, 2, 3, 4, 5])("can be a scrape apart, even in a burst (seed %d)", async (seed) => {
    const counter = accumulate(inflate(generateTruth(seed).total, 50_000));
    const random = keyedRandom(seed);
    const total = counter.map((value, minute) => (random.unit(3, minute) < 0.5 ? value : (counter[minute - 1] ?? 0)));
    const { reason, budget } = await backtest(specs.Pyrra, writeTable({ shop_total: total, shop_good_total: counter }));
    expect([reason, budget?.attained]).toEqual([undefined, 1]);
  });
});

it("names the apiVersion if that's why no SLO was found", async () => {
  const { code, out } = await backtest(pyrra(latency, "v1alpha1"), "");
  expect([code, out]).toEqual([2, expect.stringMatching(/unsupported apiVersion.*pyrra\.dev\/v1alpha1/)]);
});
