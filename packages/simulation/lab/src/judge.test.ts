import { describe, expect, it } from "vitest";
import { runChunk } from "./campaign.ts";
import { agrees, differs, holds, violated } from "./claim.ts";
import { coin } from "./coin.fixture.ts";
import { count, describeMetric, judge } from "./judge.ts";

const tally = (values: object, seeds: number) => runChunk(coin, { ...values }, 1, seeds);

describe("holds", () => {
  const noViolations = tally({ heads: 0 }, 200);
  it("is met when every run holds", () => {
    expect(judge(coin, holds("tails", { seeds: 200 }), noViolations)).toMatchObject({
      met: true,
      message: "held in all 200 runs (violated in at most 1.9% of runs, 95% confidence)",
      shownSeed: 1,
    });
  });
  it("isn't met if a single run is violated or unknown", () => {
    expect(judge(coin, holds("tails", { seeds: 200 }), tally({ heads: 1 }, 200)).met).toBe(false);
    const inconclusive = judge(coin, holds("tails", { seeds: 200 }), tally({ heads: 0, unsure: true }, 200));
    expect(inconclusive).toMatchObject({ met: false, shownSeed: 10 });
    expect(inconclusive.message).toContain("held in 180 of 200 runs");
    expect(inconclusive.message).toContain("unknown in 20");
  });
  it("can't be met with too few runs", () => {
    expect(() => judge(coin, holds("tails", { seeds: 201 }), noViolations)).toThrow(/covers seeds 1 to 201/);
  });
});

describe("violated", () => {
  it("is met by enough violations and reports the count with an interval", () => {
    const results = tally({ heads: 50 }, 1_000);
    const { violated: times } = results.properties["tails"]!;
    expect(judge(coin, violated("tails", { seeds: 1_000, atLeast: times }), results).met).toBe(true);
    expect(judge(coin, violated("tails", { seeds: 1_000, atLeast: times + 1 }), results).met).toBe(false);
    expect(judge(coin, violated("tails", { seeds: 1_000 }), results).message).toMatch(
      /^violated in \d+ of 1,000 runs \(4\d\.\d% to 5\d\.\d%\)$/,
    );
  });
  it("isn't met when nothing is violated", () => {
    expect(judge(coin, violated("tails", { seeds: 100 }), tally({ heads: 0 }, 100)).met).toBe(false);
  });
});

describe("agrees and differs", () => {
  const results = tally({}, 1_000);
  const makePrediction = (value: number) => ({ value, formula: "100 + 20/2", seeds: 1_000 });
  it("agrees with the true mean, within an interval that is narrow enough", () => {
    const checked = judge(coin, agrees("height", { ...makePrediction(110), within: 0.6 }), results);
    expect(checked.met).toBe(true);
    expect(checked.message).toMatch(
      /^mean height 1\d\d\.\d cm \(.* 1,000 runs\); expected 110\.0 cm \(100 \+ 20\/2\)$/,
    );
  });
  it("doesn't agree with a different value, or with too few samples", () => {
    expect(judge(coin, agrees("height", { ...makePrediction(111), within: 0.6 }), results).met).toBe(false);
    expect(judge(coin, agrees("height", { ...makePrediction(110), within: 0.1 }), results).met).toBe(false);
  });
  it("differs from a wrong value by the given margin, but not from the true one", () => {
    expect(judge(coin, differs("height", { ...makePrediction(115), by: 3 }), results).met).toBe(true);
    expect(judge(coin, differs("height", { ...makePrediction(115), by: 6 }), results).met).toBe(false);
    expect(judge(coin, differs("height", { ...makePrediction(110), by: 0 }), results).met).toBe(false);
  });
});

it("describes a metric that has no samples, or too few for an interval", () => {
  const results = tally({}, 12);
  expect(describeMetric(coin.metrics, results, "height")).toMatch(
    /^mean height 1\d\d\.\d cm \(12 runs, too few for an interval\)$/,
  );
  expect(describeMetric(coin.metrics, { ...results, metrics: {} }, "height")).toBe("no run measured the height");
});

it("formats counts with thousands separators", () => {
  expect([7, 999, 1_000, 1_234_567].map(count)).toEqual(["7", "999", "1,000", "1,234,567"]);
});

it("doesn't round a high percentage to 100%", () => {
  const results = { ...tally({}, 40), metrics: { up: { count: 40, mean: 99.998, squares: 0.000_01 } } };
  expect(describeMetric({ up: { label: "uptime", unit: "%", digits: 2 } }, results, "up")).toBe(
    "mean uptime 99.998% (99.998 to 99.998%, 99% confidence, 40 runs)",
  );
});
