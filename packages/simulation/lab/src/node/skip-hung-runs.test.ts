import { expect, it } from "vitest";
import type { SystemChunk, SystemTally } from "../systems/system-campaign.ts";
import { createEmptyTally } from "../systems/system-campaign.ts";
import { HungRunError } from "./campaign-error.ts";
import { maxHungRuns, runSkippingHungRuns } from "./skip-hung-runs.ts";

/** Runs seeds 1 to 50 as one chunk, in which the given seeds hang. */
const runWith = (...hungSeeds: readonly number[]): Promise<SystemTally> =>
  runSkippingHungRuns({ settings: {}, firstSeed: 1, count: 50, checked: 0 }, async (part: SystemChunk) => {
    const { firstSeed, count } = part;
    const stuck = hungSeeds.find((seed) => seed >= firstSeed && seed < firstSeed + count);
    if (stuck !== undefined) throw new HungRunError(stuck, "A handler doesn't return");
    return Promise.resolve({ ...createEmptyTally(firstSeed), runs: count });
  });

it.each([[[]], [[1]], [[50]], [[7, 8, 30]], [[1, 2, 4, 5, 49, 50]]])(
  "continues past the hung seeds %j",
  async (seeds) => {
    expect(await runWith(...seeds)).toMatchObject({ runs: 50, violated: seeds.length, endlessSeeds: seeds });
  },
);

it("stops after several hung runs in a row", async () => {
  expect(maxHungRuns).toBe(3);
  expect(await runWith(5, 20, 21, 22, 23)).toMatchObject({ runs: 22, endlessSeeds: [5, 20, 21, 22] });
});
