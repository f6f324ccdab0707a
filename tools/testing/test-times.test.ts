import fc from "fast-check";
import { expect, it } from "vitest";
import { repoPath } from "../shared/paths.mjs";
import { listShard, mergeTimes, shardByTime, sortLongestFirst } from "./test-times.ts";
import { listSlowFiles } from "./tiers.mjs";

it("starts the longest files first, then new ones, and keeps the short ones in order", () => {
  const files = ["short", "long", "new", "medium", "longest"].map((name) => ({ name, moduleId: repoPath(name) }));
  const sorted = sortLongestFirst(files, { short: 1, medium: 9, long: 60, longest: 300 });
  expect(sorted.map(({ name }) => name)).toEqual(["longest", "long", "new", "short", "medium"]);
});

it("puts each file in one shard, in any order, and balances the shards to within one file", () => {
  const durations = fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1, maxLength: 40, size: "max" });
  fc.assert(
    fc.property(durations, fc.integer({ min: 1, max: 5 }), (all, count) => {
      const files = all.map((seconds, index) => ({ index, seconds, moduleId: repoPath(String(index)) }));
      const times = Object.fromEntries(all.entries());
      const shards = shardByTime(files, times, count);
      expect(shards.flat().toSorted((a, b) => a.index - b.index)).toEqual(files);
      expect(shardByTime(files.toReversed(), times, count)).toEqual(shards);
      const totals = shards.map((shard) => shard.reduce((sum, { seconds }) => sum + seconds, 0));
      const longest = shards[totals.indexOf(Math.max(...totals))]!;
      expect(Math.max(...totals) - Math.min(...totals)).toBeLessThanOrEqual(longest.at(-1)!.seconds);
    }),
    { seed: 1 },
  );
});

it("divides the whole slow tier among the shards", () => {
  const shards = [1, 2].flatMap((index) => listShard({ index, count: 2 }));
  expect(shards.toSorted()).toEqual(listSlowFiles());
});

it("keeps the times of the slow tier's files, and moves a file between tiers by its new time", () => {
  const recorded = { "faster.test.ts": 5, "other.test.ts": 3, "named.slow.test.ts": 9 };
  const afterFast = mergeTimes(recorded, { "slower.test.ts": 2, "tests/book/evidence.test.ts": 9 }, "fast");
  const afterSlow = mergeTimes(afterFast, { "faster.test.ts": 1, "named.slow.test.ts": 0 }, "slow");
  expect(afterSlow).toEqual({ "named.slow.test.ts": 0, "other.test.ts": 3, "slower.test.ts": 2 });
});

it("keeps a file in the fast tier when it's only slow against the installed package", () => {
  expect(mergeTimes({}, { "cli.test.ts": 30, "new.slow.test.ts": 4 }, "slow")).toEqual({ "new.slow.test.ts": 4 });
});
