import type { MessageEvent, Recorder, Tone } from "@fieldbook/lab/internal";

type Period = readonly [at: number, until: number];

/** Shorthand for the events that a timeline scene draws. */
export interface TimelineRecorder {
  /** Names a moment for a caption, or a period for shading. */
  mark(name: string, at: number, until?: number): void;
  bar(lane: string, period: Period, label: string, tone?: Tone): void;
  moment(lane: string, at: number, label: string, tone?: Tone): void;
  value(of: string, at: number, value: number | string, tone?: Tone): void;
  arrow(
    from: string,
    to: string,
    period: Period,
    style: Pick<MessageEvent, "label" | "tone" | "isRejected" | "undoneAt">,
  ): void;
}

export const createTimeline = (record: Recorder): TimelineRecorder => ({
  mark: (name, at, until) => record({ kind: "mark", name, at, ...(until !== undefined && { until }) }),
  bar: (of, [at, until], label, tone = "ok") => record({ kind: "mark", name: "bar", of, at, until, label, tone }),
  moment: (of, at, label, tone = "ok") => record({ kind: "mark", name: "moment", of, at, label, tone }),
  value: (of, at, value, tone) => record({ kind: "state", of, at, value, ...(tone && { tone }) }),
  arrow: (from, to, [at, end], style) => record({ kind: "message", from, to, at, end, ...style }),
});
