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

export function sortLongestFirst<File extends { readonly moduleId: string }>(
  files: readonly File[],
  times: Times,
): File[] {
  const getWeight = ({ moduleId }: File): number => {
    const seconds = times[relative(root, moduleId)] ?? minLongSeconds;
    return seconds < minLongSeconds ? 0 : seconds;
  };
  return files.toSorted((a, b) => getWeight(b) - getWeight(a));
}

export class LongestFirstSequencer extends BaseSequencer {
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
