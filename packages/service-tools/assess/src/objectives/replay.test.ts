import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { readMetrics } from "./read-metrics.ts";
import { readObjectives } from "./read-objectives.ts";
import { replay } from "./replay.ts";

const text = `version: prometheus/v1
service: shop
slos:
  - name: availability
    objective: 99.9
    sli:
      events:
        error_query: sum(rate(hits{job="shop",code=~"5.."}[{{.window}}]))
        total_query: sum(rate(hits{job="shop"}[{{.window}}]))
`;
const objectives = readObjectives([{ path: "slo.yaml", text }]).map((objective) => [objective]);

interface Series {
  readonly metric: Readonly<Record<string, string>>;
  readonly values: readonly (readonly [number, string])[];
}

const start = 1_764_547_200;
const series = (metric: Series["metric"], values: readonly number[]): Series => ({
  metric,
  values: values.map((value, minute) => [start + minute * 60, String(value)] as const),
});
const counter = (perMinute: readonly number[]): readonly number[] => {
  let sum = 0;
  return [0, ...perMinute.map((count) => (sum += count))];
};

const makeResponse = (result: readonly Series[]): string => JSON.stringify({ data: { resultType: "matrix", result } });
const evaluateSlo = (...responses: readonly (readonly Series[])[]) => {
  const files = responses.map((result, index) => ({
    path: `part-${index}`,
    text: makeResponse(result),
    as: undefined,
  }));
  const [report] = replay(objectives, readMetrics(files), {
    incidents: undefined,
    numbers: "counters",
    release: "3.0",
  });
  return report!;
};

const good = counter(Array<number>(400).fill(50));
const bad = counter(Array.from({ length: 400 }, (_, minute) => (minute > 200 && minute < 230 ? 10 : 0)));
const makeHitsLabels = (code: string): Series["metric"] => ({ __name__: "hits", job: "shop", code });
const baseline = evaluateSlo([series(makeHitsLabels("200"), good), series(makeHitsLabels("500"), bad)]);

describe("a backtest", () => {
  it("counts events exactly and finds the outage", () => {
    const [{ result }] = baseline.results as [(typeof baseline.results)[number]];
    expect(result.budget).toMatchObject({ events: 20_290, bad: 290 });
    expect(result.pages).toHaveLength(1);
    expect((result.pages[0]!.from / 1_000 - start) / 60).toBe(206);
  });

  it("gives the same result for reordered series and overlapping parts", () => {
    const split = fc.tuple(fc.integer({ min: 1, max: 399 }), fc.integer({ min: 0, max: 60 }), fc.boolean());
    fc.assert(
      fc.property(split, ([at, overlap, isReversed]) => {
        const allSeries = [series(makeHitsLabels("200"), good), series(makeHitsLabels("500"), bad)];
        const sliceSeries = (from: number, to?: number): readonly Series[] =>
          allSeries.map(({ metric, values }) => ({ metric, values: values.slice(from, to) }));
        const parts = [sliceSeries(0, at), sliceSeries(Math.max(0, at - overlap))];
        expect(evaluateSlo(...(isReversed ? parts.toReversed().map((part) => part.toReversed()) : parts))).toEqual(
          baseline,
        );
      }),
      { seed: 4, numRuns: 20 },
    );
  });

  it("gives the same result for an export summed by one label", () => {
    const summed = evaluateSlo([series({ code: "200" }, good), series({ code: "500" }, bad)]);
    expect({ ...summed, columns: undefined }).toEqual(baseline);
  });

  it("evaluates an SLO even if another in the file has no metrics", () => {
    const second = text.slice(text.indexOf("  - name")).replace("availability", "others").replaceAll("hits", "misses");
    const both = readObjectives([{ path: "slo.yaml", text: text + second }]).map((objective) => [objective]);
    const metrics = readMetrics([
      { path: "h", text: makeResponse([series(makeHitsLabels("200"), good)]), as: undefined },
    ]);
    const reports = replay(both, metrics, { incidents: undefined, numbers: undefined, release: "3.0" });
    expect(reports.map(({ results }) => results.length)).toEqual([1, 0]);
    expect(reports[1]!.unknownReason?.message).toMatch(/^The query needs misses\{.*; the history has hits\{/);
  });

  it("is unknown if the export dropped the label that identifies errors", () => {
    const { results, unknownReason } = evaluateSlo([series({}, good)]);
    expect(results).toEqual([]);
    expect(unknownReason?.message).toMatch(/no label "code" for hits, which the query uses to identify bad events/);
  });

  it("treats a missing error series as no errors, and says so", () => {
    const [{ result }] = evaluateSlo([series(makeHitsLabels("200"), good)]).results as [
      (typeof baseline.results)[number],
    ];
    expect(result.budget).toMatchObject({ events: 20_000, bad: 0, attained: 1, isSilent: true });
  });

  it("flags pages that chance alone would cause", () => {
    const quiet = counter(Array<number>(400).fill(1));
    const once = counter(Array.from({ length: 400 }, (_, minute) => (minute === 200 ? 1 : 0)));
    const [{ result, problems }] = evaluateSlo([
      series(makeHitsLabels("200"), quiet),
      series(makeHitsLabels("500"), once),
    ]).results as [(typeof baseline.results)[number]];
    expect(result).toMatchObject({ forNothing: 1, pages: [{ isByChance: true }] });
    expect(problems.map(({ kind }) => kind)).toContain("too-little-traffic");
    expect(baseline.results[0]!.result.forNothing).toBe(0);
  });

  const evaluateText = (query: string, ...allSeries: readonly Series[]) => {
    const objective = `version: prometheus/v1\nservice: shop\nslos:\n  - name: availability\n    objective: 99\n    sli:\n      events:\n${query}`;
    const parsed = readObjectives([{ path: "slo.yaml", text: objective }]).map((item) => [item]);
    const history = readMetrics([{ path: "h", text: makeResponse(allSeries), as: undefined }]);
    return replay(parsed, history, { incidents: undefined, numbers: undefined, release: "3.0" })[0]!;
  };
  const bucket = (le: string) => series({ __name__: "lat_bucket", le }, good);
  const latency = `        error_query: 'sum(rate(lat_count[{{.window}}])) - sum(rate(lat_bucket{le="1"}[{{.window}}]))'
        total_query: sum(rate(lat_count[{{.window}}]))
`;

  it("reports a bucket that Prometheus 3 spells differently as a blind spot", () => {
    const total = series(
      { __name__: "lat_count" },
      good.map((value) => value * 2),
    );
    const { results, unknownReason } = evaluateText(latency, bucket("1.0"), total);
    expect(results).toEqual([]);
    expect(unknownReason).toMatchObject({ isBlind: true, hint: expect.stringContaining('le=~"1(') as string });
    expect(unknownReason?.message).toContain('lat_bucket{le="1"}, which no series matches; the history has le="1.0"');
    expect(evaluateText(latency, bucket("1"), total).results[0]!.result.budget.attained).toBeCloseTo(0.5, 9);
  });

  it.each([
    [
      "a label value that doesn't match the recorded errors",
      'hits{job="shop",code="5xx"}',
      makeHitsLabels("500"),
      /the history has hits\{code="500"\}/,
    ],
    ["another metric", "errors", makeHitsLabels("200"), /The query needs errors; the history has hits/],
    ["a differently spelled service", 'hits{job="shops",code="500"}', makeHitsLabels("200"), /job="shops"/],
  ])("doesn't assume zero errors if the query could be missing them: %s", (_, failures, metric, message) => {
    const query = `        error_query: sum(rate(${failures}[{{.window}}]))\n        total_query: sum(rate(hits{job="shop"}[{{.window}}]))\n`;
    const { results, unknownReason } = evaluateText(query, series(metric, good));
    expect(results).toEqual([]);
    expect(unknownReason?.message).toMatch(message);
  });

  it("requires sum() on both sides, since otherwise each series is divided by itself", () => {
    const query =
      '        error_query: rate(hits{code="500"}[{{.window}}])\n        total_query: rate(hits[{{.window}}])\n';
    const { unknownReason } = evaluateText(
      query,
      series(makeHitsLabels("200"), good),
      series(makeHitsLabels("500"), bad),
    );
    expect(unknownReason?.message).toContain("has no sum()");
  });
});
