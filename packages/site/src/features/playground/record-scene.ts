import type { PoolPicture, QueuePicture, SceneEvent } from "@fieldbook/lab/internal";
import type { ServedAttempt, ServiceGraph } from "@fieldbook/load";
import { computeCallerTimeout, formatNumber, recordAttempts, timeline } from "@fieldbook/playground";

export type SceneName = "queue" | "pool";

/** One service's part of an experiment. Times are in ms. */
export interface ServiceScene {
  readonly picture: QueuePicture | PoolPicture;
  readonly events: readonly SceneEvent[];
}

const maxDots = 600;

function toEvent({
  arrivedAt,
  startedAt,
  endedAt,
  hasFailed,
  isAbandoned,
  instance,
  retry,
}: ServedAttempt): SceneEvent {
  const isRejected = startedAt === undefined && endedAt === arrivedAt;
  const isUnfinished = endedAt >= timeline.end * 1e6;
  const outcome = isRejected ? "rejected" : isAbandoned ? "late" : hasFailed && !isUnfinished ? "error" : "ok";
  return {
    kind: "attempt",
    at: arrivedAt / 1e3,
    start: (startedAt ?? endedAt) / 1e3,
    end: endedAt / 1e3,
    outcome,
    server: instance,
    retry,
  };
}

function buildQueuePicture(
  graph: ServiceGraph,
  service: string,
  attempts: readonly ServedAttempt[],
  load: string,
): QueuePicture {
  const waits = attempts
    .map(({ arrivedAt, startedAt, endedAt }) => [arrivedAt, startedAt ?? endedAt] as const)
    .filter(([from, to]) => to > from);
  let [head, longest] = [0, 80];
  for (const [index, [arrivedAt]] of waits.entries()) {
    while (waits[head]![1] <= arrivedAt) head += 1;
    longest = Math.max(longest, index + 1 - head);
  }
  const bound = graph.services[service]!.queue?.bound ?? Infinity;
  const step = 5;
  const bars = [...Map.groupBy(attempts, ({ arrivedAt }) => Math.floor(arrivedAt / (step * 1e6))).values()];
  const perDot = Math.ceil(longest / maxDots);
  return {
    kind: "queue",
    // A full queue is drawn at half width, which leaves room for the path of rejected requests.
    ...(longest >= bound ? { room: 2 * longest, limit: bound } : { room: longest }),
    perDot,
    workers: Number(graph.services[service]!.concurrency),
    timeout: computeCallerTimeout(graph, service) / 1e3,
    hasRetries: attempts.some(({ retry }) => retry > 0),
    labels: {
      clients: "Callers",
      load,
      queue: perDot > 1 ? `1 dot = ${perDot} requests` : "Queue",
      workers: "Workers",
      comparison: "Wait: #",
    },
    chart: {
      shows: "arrivals",
      from: 0,
      until: timeline.end * 1e3,
      step: step * 1e3,
      max: Math.max(1, ...bars.map(({ length }) => length / step)),
    },
  };
}

/** Records the queue of a service's first instance, or the requests at each of its instances. */
export function recordScene(
  graph: ServiceGraph,
  faults: readonly string[],
  service: string,
  name: SceneName,
): ServiceScene {
  const attempts = recordAttempts(graph, faults, service, name === "queue" ? 0 : undefined);
  const usual = attempts.filter(({ arrivedAt }) => arrivedAt < timeline.faultStart * 1e6).length / timeline.faultStart;
  const load = `usually ${formatNumber(usual)}/s`;
  const servers = attempts.reduce(
    (count, { instance }) => Math.max(count, instance + 1),
    graph.services[service]!.instances,
  );
  const picture =
    name === "queue"
      ? buildQueuePicture(graph, service, attempts, load)
      : ({ kind: "pool", shows: "requests", servers, load: "" } as const);
  return { picture, events: attempts.map(toEvent) };
}
