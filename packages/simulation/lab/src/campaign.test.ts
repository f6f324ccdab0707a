import { describe, expect, it } from "vitest";
import { chunksOf, mergeTallies, runChunk } from "./campaign.ts";
import { coin } from "./coin.fixture.ts";

describe("a campaign", () => {
  it("gives the same tally with and without chunking", () => {
    const fullRun = runChunk(coin, { heads: 30 }, 1, 230);
    const parts = chunksOf(230).map(({ firstSeed, count }) => runChunk(coin, { heads: 30 }, firstSeed, count));
    const merged = parts.reduce(mergeTallies);
    expect(merged).toMatchObject({ firstSeed: 1, runs: 230, events: 230, digest: fullRun.digest });
    expect(merged.properties).toEqual(fullRun.properties);
    expect(merged.metrics["height"]!.mean).toBeCloseTo(fullRun.metrics["height"]!.mean, 10);
    expect(merged.metrics["height"]!.squares).toBeCloseTo(fullRun.metrics["height"]!.squares, 6);
  });

  it("has a digest that changes if any run does", () => {
    const tally = runChunk(coin, {}, 1, 100);
    expect(runChunk(coin, {}, 1, 100).digest).toBe(tally.digest);
    expect(runChunk(coin, {}, 2, 100).digest).not.toBe(tally.digest);
  });

  it("keeps the first violating seeds and counts unknown verdicts separately", () => {
    const tally = runChunk(coin, { heads: 100, unsure: true }, 1, 40);
    expect(tally.properties["tails"]).toEqual({
      holds: 0,
      violated: 36,
      unknown: 4,
      violatedSeeds: [1, 2, 3, 4, 5, 6, 7, 8, 9, 11],
      unknownSeeds: [10, 20, 30, 40],
    });
    expect(tally.properties["tossed"]).toMatchObject({ holds: 40 });
  });

  it("only checks the requested properties", () => {
    expect(Object.keys(runChunk(coin, {}, 1, 5, ["tossed"]).properties)).toEqual(["tossed"]);
  });

  it("only merges adjacent ranges", () => {
    const first = runChunk(coin, {}, 1, 10);
    expect(() => mergeTallies(first, runChunk(coin, {}, 12, 10))).toThrow(/seeds up to 10 can't be followed by 12/);
  });

  it("covers every seed once", () => {
    expect(chunksOf(120)).toEqual([
      { firstSeed: 1, count: 50 },
      { firstSeed: 51, count: 50 },
      { firstSeed: 101, count: 20 },
    ]);
  });
});
