import type { Recorder } from "@fieldbook/lab/internal";
import { seconds } from "@fieldbook/kernel";
import type { GraphRun, ServedAttempt, ServiceGraph } from "@fieldbook/load";
import { simulateGraph } from "@fieldbook/load";
import { mark, state } from "../../modeling/scene-events.ts";

/** The index of the first instance in each of the three waves, and then the number of instances. */
const bounds = [0, 1, 5, 20];

const toWave = (instance: number): number => bounds.findLastIndex((first) => first <= instance);
const toCell = (instance: number): string => `${toWave(instance)}/${instance - bounds[toWave(instance)]!}`;

/** Simulates a release, and records each instance's version and failure count. Times are in seconds. */
export function recordRelease(graph: ServiceGraph, seed: number, record: Recorder): GraphRun {
  const failures = Array.from({ length: bounds.at(-1)! }, () => 0);
  const onServed = ({ instance, endedAt, hasFailed }: ServedAttempt): void => {
    if (!hasFailed) return;
    const [at, wave] = [endedAt / seconds(1), toWave(instance)];
    failures[instance]! += 1;
    const total = failures.slice(bounds[wave], bounds[wave + 1]).reduce((sum, count) => sum + count);
    record(state(at, `${toCell(instance)}/text`, failures[instance]!));
    record(state(at, wave, `${total.toLocaleString("en-US")} failed`, "bad"));
    if (failures[instance] !== 1) return;
    record(state(at, toCell(instance), "failing"));
    record(mark(at, "failure"));
  };
  const run = simulateGraph(graph, seed, { onServed });
  const { waves } = graph.rollouts![0]!;
  let updated = 0;
  for (const [index, event] of run.events.filter(({ kind }) => kind === "rollout").entries()) {
    const at = event.at / seconds(1);
    if (event.description.startsWith("Wave")) {
      record(mark(at, `wave-${index + 1}`));
      for (; updated < waves[index]! * failures.length; updated += 1) record(state(at, toCell(updated), "new"));
    } else {
      record(mark(at, "fail", { of: String(toWave(updated - 1)) }));
      for (let instance = 0; instance < updated; instance += 1) record(state(at, toCell(instance), "old"));
    }
  }
  // The metric counts every request that didn't succeed, including any that the end of the run cut short.
  const { totals } = run.sources["users"]!;
  const failed = Object.values(totals.failures).reduce((sum, count) => sum + count, 0);
  record(state(run.duration / seconds(1), "unfinished", totals.requests - totals.successes - failed));
  record(mark(run.duration / seconds(1), "noticed"));
  return run;
}
