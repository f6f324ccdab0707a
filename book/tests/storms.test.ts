/** Checks what the book says about the recorded storms, so that a new recording can't leave its text behind. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { readStorms, simulateStorm } from "./storms.fixture.ts";

const chapter = readFileSync(new URL("../robust/metastable-failure.md", import.meta.url), "utf8");

/** Averages the last 30 seconds, which begin 15 seconds after the mitigation. */
const getFinalRate = (rates: Iterable<number>): number => [...rates].slice(-30).reduce((sum, rate) => sum + rate) / 30;

it("simulates the same collapse that the real shop had", () => {
  for (const { attempts, goodput } of readStorms("untouched").flatMap((storm) => [storm, simulateStorm(storm)])) {
    expect(getFinalRate(goodput)).toBe(0);
    expect(Math.abs(getFinalRate(attempts) - 96)).toBeLessThan(3);
  }
});

it("quotes the charges from the storm in the figure", () => {
  const { gaveUp, chargedAnyway } = readStorms("untouched")[0]!;
  const [failed, charged] = [gaveUp, chargedAnyway].map((count) => count.toLocaleString("en-US"));
  expect(chapter).toContain(`Of the ${failed} orders that got only errors, ${charged} were charged`);
});

it.each([
  ["restart-without-backoff", 2],
  ["restart", 1],
  ["restart-with-long-backoff", 0],
  ["limit-attempts", 2],
  ["limit-customers", 0],
])("%s ended %i of two storms", (scenario, count) => {
  const storms = readStorms(scenario);
  expect(storms).toHaveLength(2);
  expect(storms.filter(({ goodput }) => getFinalRate(goodput) > 19)).toHaveLength(count);
});
