// Records how long each slow file takes, and starts the longest first, so that no run ends with one long file alone.
import { existsSync, writeFileSync } from "node:fs";
import { relative } from "node:path";
import { BaseSequencer } from "vitest/node";
import type { TestModule, TestSpecification } from "vitest/node";
import { repoPath, root } from "../shared/paths.mjs";
import { getTier, listSlowFiles, readTimes, timesFile } from "./tiers.mjs";
import type { Tier } from "./tiers.mjs";

/** Wall-clock seconds, by file. */
type Times = Readonly<Record<string, number>>;

/** Shorter files stay grouped by project, because a worker is only reused within one. */
const minLongSeconds = 20;

const getSeconds = ({ moduleId }: { readonly moduleId: string }, times: Times): number =>
  times[relative(root, moduleId)] ?? minLongSeconds;

export function sortLongestFirst<File extends { readonly moduleId: string }>(
  files: readonly File[],
  times: Times,
): File[] {
  const getWeight = (file: File): number => {
    const seconds = getSeconds(file, times);
    return seconds < minLongSeconds ? 0 : seconds;
  };
  return files.toSorted((a, b) => getWeight(b) - getWeight(a));
}

/** Divides files into shards of about equal time, by giving the longest remaining file to the shortest shard. */
export function shardByTime<File extends { readonly moduleId: string }>(
  files: readonly File[],
  times: Times,
  count: number,
): File[][] {
  // Each shard runs on its own machine, so ties can't depend on the order in which the files were found.
  const longestFirst = files.toSorted(
    (a, b) => getSeconds(b, times) - getSeconds(a, times) || a.moduleId.localeCompare(b.moduleId, "en"),
  );
  const shards = Array.from({ length: count }, () => ({ files: [] as File[], seconds: 0 }));
  for (const file of longestFirst) {
    const shortest = shards.reduce((best, shard) => (shard.seconds < best.seconds ? shard : best));
    shortest.files.push(file);
    shortest.seconds += getSeconds(file, times);
  }
  return shards.map((shard) => shard.files);
}

/** Lists a shard's files, including the skipped ones: machines that skip different files must agree on the shards. */
export function listShard({ index, count }: { readonly index: number; readonly count: number }): string[] {
  const files = listSlowFiles().map((file) => ({ file, moduleId: repoPath(file) }));
  return shardByTime(files, readTimes(), count)[index - 1]!.map(({ file }) => file);
}

export class LongestFirstSequencer extends BaseSequencer {
  override shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const shard = listShard(this.ctx.config.shard!);
    return Promise.resolve(files.filter(({ moduleId }) => shard.includes(relative(root, moduleId))));
  }

  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return sortLongestFirst(await super.sort(files), readTimes());
  }
}

/**
 * Replaces the times of a tier's files, and keeps only the files that belong in the slow tier.
 *
 * The slow tier also runs some fast files against the installed package. Those times are ignored, because they're far
 * longer than what the files cost `npm test`.
 */
export function mergeTimes(recorded: Times, measured: Times, tier: Tier): Times {
  const inTier = Object.entries(measured).filter(([file]) => getTier(file, recorded[file] ?? 0) === tier);
  const slow = Object.entries({ ...recorded, ...Object.fromEntries(inTier) }).filter(
    ([file, seconds]) => getTier(file, seconds) === "slow",
  );
  return Object.fromEntries(slow.toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

export function recordTimes(files: readonly TestModule[], tier: Tier): void {
  // Imports aren't counted, because the first file in a worker pays for all the others'.
  const measured = files.map(
    (file) => [file.relativeModuleId, Math.round(file.diagnostic().duration / 1_000)] as const,
  );
  const recorded = Object.entries(readTimes()).filter(([file]) => existsSync(repoPath(file)));
  const times = mergeTimes(Object.fromEntries(recorded), Object.fromEntries(measured), tier);
  writeFileSync(timesFile, `${JSON.stringify(times, null, 2)}\n`);
}
