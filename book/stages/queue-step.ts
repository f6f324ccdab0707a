import type { QueuePicture } from "@fieldbook/lab/internal";
import type { QueueStep, QueueValues } from "./stage.ts";

/** Every step starts this many ms into its run, when the queue has warmed up. */
export const warmUp = 20_000;

interface QueueStepOptions {
  readonly values: QueueValues;
  /** The simulated ms that the chart covers. */
  readonly span: number;
  /** The chart's metric, and the top of its scale. */
  readonly chart: readonly [shows: QueuePicture["chart"]["shows"], max: number];
  readonly room: number;
  /** Whether no value changes. Playback then starts with a third of the chart drawn. */
  readonly isSteady?: boolean;
  readonly labels?: Partial<QueuePicture["labels"]>;
  readonly picture?: Partial<QueuePicture>;
}

/** Builds the run and the picture of a step that uses the stage's queue model. */
export function queueStep(options: QueueStepOptions): Omit<QueueStep, "title" | "captions"> {
  const { values, span, room, labels, picture } = options;
  const [shows, max] = options.chart;
  const { workers, timeoutMs, retries = 0 } = values;
  const [from, until] = [warmUp, warmUp + span];
  return {
    values,
    description: `Requests arrive at random and wait in a queue for ${workers === 1 ? "one server" : `${workers} workers`}.`,
    picture: {
      kind: "queue",
      room,
      workers,
      ...(timeoutMs !== undefined && { timeout: timeoutMs }),
      hasRetries: retries > 0,
      labels: {
        clients: "Clients",
        load: "{load}/s",
        queue: "Queue",
        workers: "Workers",
        comparison: timeoutMs === undefined ? "Wait: #." : `Wait: #. Clients leave after **${timeoutMs / 1_000} s**.`,
        ...labels,
      },
      chart: {
        shows,
        from,
        until,
        step: span / 40,
        max,
        recent: 8,
        settledAt: options.isSteady === true ? from : from + span / 2,
      },
      ...picture,
    },
    clock: { unit: "ms", show: timeoutMs === undefined && span <= 20_000 ? "ms" : "s", zero: warmUp },
    from: options.isSteady === true ? from + span * 0.35 : from,
    until,
    seconds: 16,
  };
}

/** Makes a step run for a long time at `speed` times real time. */
export function keepRunning(step: Omit<QueueStep, "title" | "captions">, speed: number): typeof step {
  const { from } = step;
  const seconds = 300;
  const clock = { unit: "ms", show: "s", zero: from } as const;
  // The reader can change a value at any time, so the run never settles.
  const picture =
    step.picture.kind === "queue"
      ? { ...step.picture, chart: { ...step.picture.chart, settledAt: undefined } }
      : step.picture;
  return { ...step, picture, clock, still: from, until: from + seconds * speed * 1_000, seconds };
}
