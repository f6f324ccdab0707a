import type { SystemChunk, SystemTally } from "../systems/system-campaign.ts";
import { createEmptyTally, tallyHungRun, mergeSystemTallies } from "../systems/system-campaign.ts";
import { HungRunError } from "./campaign-error.ts";

/** Stop after this many consecutive hung runs, because the rest would probably hang too. */
export const maxHungRuns = 3;

/**
 * Runs a chunk, continuing past hung runs until `maxHungRuns` occur in a row. A terminated thread loses its tally, so
 * the seeds before each hung run are repeated.
 *
 * @param run Runs part of the chunk, and throws `HungRunError` at the first hung run.
 */
export async function runSkippingHungRuns<Chunk extends SystemChunk>(
  chunk: Chunk,
  run: (part: Chunk) => Promise<SystemTally>,
): Promise<SystemTally> {
  const end = chunk.firstSeed + chunk.count;
  const hungRuns = new Map<number, SystemTally>();
  let tally = createEmptyTally(chunk.firstSeed);
  let consecutive = 0;
  while (tally.runs < chunk.count && consecutive < maxHungRuns) {
    const firstSeed = chunk.firstSeed + tally.runs;
    const hung = hungRuns.get(firstSeed);
    if (hung !== undefined) {
      tally = mergeSystemTallies(tally, hung);
      consecutive += 1;
      continue;
    }
    const count = Math.min(end, ...[...hungRuns.keys()].filter((seed) => seed > firstSeed)) - firstSeed;
    try {
      tally = mergeSystemTallies(tally, await run({ ...chunk, firstSeed, count }));
      consecutive = 0;
    } catch (error) {
      if (!(error instanceof HungRunError)) throw error;
      hungRuns.set(error.seed, tallyHungRun(error.seed, error.reason));
    }
  }
  return tally;
}
