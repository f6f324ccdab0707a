import { seconds } from "@fieldbook/kernel";
import type { ServedAttempt, ServiceGraph } from "@fieldbook/load";
import { timeline } from "./fault.ts";
import { listFaults } from "./faults.ts";
import { startNormalDay } from "./normal-day.ts";
import { ExperimentError } from "./record-experiment.ts";

const maxAttempts = 200_000;

/**
 * Repeats the run of `recordExperiment`, and lists the attempts that reach a service or one of its instances.
 *
 * @throws ExperimentError if there are too many.
 */
export function recordAttempts(
  graph: ServiceGraph,
  faultIds: readonly string[],
  service: string,
  instance?: number,
): ServedAttempt[] {
  const attempts: ServedAttempt[] = [];
  const onServed = (attempt: ServedAttempt): void => {
    if (attempt.service !== service || attempt.instance !== (instance ?? attempt.instance)) return;
    if (attempts.push(attempt) > maxAttempts)
      throw new ExperimentError(`${service} gets over 200,000 requests, which is too many to draw. Lower the load.`);
  };
  const live = startNormalDay(graph, {
    faults: listFaults(graph).filter(({ id }) => faultIds.includes(id)),
    seed: 1,
    onServed,
  });
  // An attempt is only reported when it ends, so end the ones that are still queued once the experiment is over.
  const end = seconds(timeline.end);
  live.act({ kind: "down", service, at: end, until: end + 2 });
  live.continueTo(end + 1);
  return attempts.toSorted((a, b) => a.arrivedAt - b.arrivedAt);
}
