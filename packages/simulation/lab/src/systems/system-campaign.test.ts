import { findSystem } from "@fieldbook/systems";
import { keyedRandom } from "@fieldbook/kernel";
import { expect, it } from "vitest";
import { createEmptyTally, tallyHungRun, mergeSystemTallies, runSystemChunk } from "./system-campaign.ts";
import type { SystemTally } from "./system-campaign.ts";

const runs = 100;
/** One tally per seed. One of the runs hangs. */
const tallies = Array.from({ length: runs }, (_, index): SystemTally => {
  const firstSeed = index + 1;
  if (firstSeed === 40) return tallyHungRun(firstSeed, "A handler doesn't return");
  const settings = { mutant: "no-tie-break" };
  return runSystemChunk(findSystem("lamport-mutual-exclusion"), { settings, firstSeed, count: 1, checked: 0 });
});
const merge = (parts: readonly SystemTally[]): SystemTally =>
  parts.reduce(mergeSystemTallies, createEmptyTally(parts[0]!.firstSeed));

it("gives the same tally however the campaign is split", () => {
  const merged = merge(tallies);
  expect(merged).toMatchObject({ firstSeed: 1, runs, endlessSeeds: [40] });
  expect(merged.violated).toBeGreaterThan(1);
  const random = keyedRandom(1);
  for (let trial = 0; trial < 50; trial += 1) {
    const parts: SystemTally[] = [];
    for (let from = 0; from < runs;) {
      const size = 1 + random.below(40, trial, from);
      parts.push(merge(tallies.slice(from, from + size)));
      from += size;
    }
    // Compare as text, because equal campaigns must write identical files.
    expect(JSON.stringify(merge(parts))).toBe(JSON.stringify(merged));
  }
});
