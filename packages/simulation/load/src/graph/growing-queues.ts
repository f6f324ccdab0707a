import type { GraphRun, Series } from "./graph-run.ts";

/** Queues shorter than this are ignored. */
const minQueueLength = 20;
/** The factor by which a queue must grow in each quarter of the run. */
const minGrowth = 1.25;

/**
 * Returns the services whose queues grow in every quarter after the warm-up. This catches load that the declaration
 * doesn't show, such as retries, blocked servers, and failed instances.
 */
export function findGrowingQueues({
  services,
  slice,
  warmUp,
}: Pick<GraphRun, "services" | "slice" | "warmUp">): string[] {
  return Object.keys(services).filter((name) => keepsGrowing(services[name]!.use.waiting, warmUp / slice));
}

/** Warns about message queues whose consumers don't keep up, which no source's metrics show. */
export const listBacklogWarnings = ({
  queues = [],
  slice,
  warmUp,
}: Pick<GraphRun, "queues" | "slice" | "warmUp">): string[] =>
  queues
    .filter(({ series }) => keepsGrowing(series.backlog, warmUp / slice))
    .map(({ from, to }) => `${from} → ${to}: the backlog grows throughout the run, so ${to} isn't keeping up.`);

function keepsGrowing(series: Series, firstSlice: number): boolean {
  const waiting = series.subarray(Math.round(firstSlice));
  const quarter = Math.floor(waiting.length / 4);
  if (quarter === 0) return false;
  const means = [0, 1, 2, 3].map(
    (index) =>
      waiting.subarray(index * quarter, (index + 1) * quarter).reduce((sum, value) => sum + value, 0) / quarter,
  );
  return (
    means.every((mean, index) => index === 0 || mean > minGrowth * means[index - 1]!) && means[3]! >= minQueueLength
  );
}
