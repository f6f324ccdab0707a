// Records how long each slow file takes, and starts the longest first, so that no run ends with one long file alone.
import { readFileSync, writeFileSync } from "node:fs";
import { relative } from "node:path";
import { BaseSequencer } from "vitest/node";
import type { TestModule, TestSpecification } from "vitest/node";
import { repoPath, root } from "../shared/paths.mjs";

/** Wall-clock seconds, by file. */
type Times = Readonly<Record<string, number>>;

const timesFile = repoPath("tools", "testing", "slow-test-times.json");
const readTimes = (): Times => JSON.parse(readFileSync(timesFile, "utf8")) as Times;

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

export class LongestFirstSequencer extends BaseSequencer {
  override shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard!;
    return Promise.resolve(shardByTime(files, readTimes(), count)[index - 1]!);
  }

  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return sortLongestFirst(await super.sort(files), readTimes());
  }
}

export function recordTimes(files: readonly TestModule[]): void {
  const times = files.map((file) => {
    const { collectDuration, duration } = file.diagnostic();
    return [file.relativeModuleId, Math.ceil((collectDuration + duration) / 1_000)] as const;
  });
  writeFileSync(timesFile, `${JSON.stringify(Object.fromEntries(times.toSorted(([, a], [, b]) => b - a)), null, 2)}\n`);
}
