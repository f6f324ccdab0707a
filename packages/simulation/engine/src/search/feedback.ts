import { keyedRandom } from "@fieldbook/kernel";
import type { System, SystemRun } from "../system/define-system.ts";
import type { SystemSettings } from "../plans/plan.ts";
import type { PrioritySchedule } from "../simulation/priority-schedule.ts";
import { runSystem } from "../system/run-system.ts";
import { streams } from "../determinism/random-streams.ts";

export interface FeedbackResult {
  readonly found: SystemRun | undefined;
  readonly runs: number;
  readonly events: number;
  /** The number of runs without a verdict. */
  readonly unknown: number;
  /** The number of distinct states reached, based on each node's `view`. */
  readonly situations: number;
  /** The number of runs that reached a new state. */
  readonly fruitful: number;
}

interface CorpusEntry {
  readonly seed: number;
  readonly schedule: PrioritySchedule;
}

/** The corpus size. The oldest schedule is evicted first. */
const maxCorpusSize = 64;

/**
 * Runs a coverage-guided search over priority schedules. Half of the runs use a new random schedule, which preserves
 * the schedule's probabilistic guarantee. The other half mutate a schedule that found new coverage, to reach states
 * that random seeds rarely do. The search mutates priorities because mutating random delays tends to get stuck.
 *
 * Deterministic: the same arguments produce the same search.
 */
export function searchWithFeedback(
  system: System,
  settings: SystemSettings,
  firstSeed: number,
  count: number,
): FeedbackResult {
  const random = keyedRandom(firstSeed);
  const corpus: CorpusEntry[] = [];
  const covered = new Set<number>();
  let events = 0;
  let fruitful = 0;
  let unknown = 0;
  for (let index = 0; index < count; index += 1) {
    const draw = (bound: number, part: number): number => random.below(bound, streams.feedback, index, part);
    const parent = draw(2, 0) === 0 ? undefined : corpus[draw(Math.max(1, corpus.length), 1)];
    const runSettings: SystemSettings & { readonly seed: number } =
      parent === undefined
        ? { ...settings, schedule: "priorities", seed: firstSeed + index }
        : { ...settings, schedule: mutate(parent.schedule, draw), seed: parent.seed };
    const result = runSystem(system, runSettings, { situations: true });
    events += result.run.events;
    const before = covered.size;
    for (const state of result.run.situations) covered.add(state);
    if (covered.size > before && result.plan.schedule !== undefined) {
      fruitful += 1;
      corpus.push({ seed: runSettings.seed, schedule: result.plan.schedule });
      if (corpus.length > maxCorpusSize) corpus.shift();
    }
    if (result.verdict === "unknown") unknown += 1;
    if (result.verdict === "violated") {
      return { found: result, runs: index + 1, events, unknown, situations: covered.size, fruitful };
    }
  }
  return { found: undefined, runs: count, events, unknown, situations: covered.size, fruitful };
}

/** Mutates a schedule by moving, adding, or removing one change point, or by changing its priorities. */
function mutate(schedule: PrioritySchedule, draw: (bound: number, part: number) => number): PrioritySchedule {
  const changes = [...schedule.changes];
  const at = draw(Math.max(1, changes.length), 3);
  const latest = Math.max(100, ...changes) * 2;
  switch (draw(4, 2)) {
    case 0:
      return { ...schedule, salt: draw(0x1_0000_0000, 4) };
    case 1:
      return { ...schedule, changes: [...changes, 1 + draw(latest, 5)] };
    case 2:
      return { ...schedule, changes: changes.filter((_, index) => index !== at) };
    default:
      changes[at] = Math.max(1, (changes[at] ?? draw(latest, 5)) - 10 + draw(21, 6));
      return { ...schedule, changes };
  }
}
