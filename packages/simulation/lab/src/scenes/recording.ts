/**
 * The events that a model reports while it runs, so that a scene can draw the run. Times are in the unit of the scene's
 * clock.
 */

/** The color of a thing in a scene: blue, amber, hollow, red, or gray. */
export type Tone = "ok" | "retry" | "abandoned" | "bad" | "idle";

/** One attempt at a request. */
export interface AttemptEvent {
  readonly kind: "attempt";
  /** When it arrives. */
  readonly at: number;
  /** When work on it starts. Default: when it arrives. */
  readonly start?: number;
  /** When work on it ends, or it's rejected. */
  readonly end: number;
  /** `late` means that the client had given up. */
  readonly outcome: "ok" | "late" | "rejected" | "error";
  /** When the client gave up. */
  readonly abandonedAt?: number;
  /** The index of the server that got it. Default: 0. */
  readonly server?: number;
  /** The number of earlier attempts at the same request. Default: 0. */
  readonly retry?: number;
  /** The request's class or tenant. */
  readonly group?: string;
}

/** A new value for something that the scene shows, which holds until the next one. */
export interface StateEvent {
  readonly kind: "state";
  readonly at: number;
  readonly of: string;
  readonly value: number | string;
  readonly tone?: Tone;
}

export interface MessageEvent {
  readonly kind: "message";
  readonly at: number;
  readonly end: number;
  readonly from: string;
  readonly to: string;
  readonly label: string;
  readonly tone?: Tone;
  /** Whether the receiver rejects it. */
  readonly isRejected?: boolean;
  /** When its effect is erased, after it was accepted. */
  readonly undoneAt?: number;
}

/** A named moment or period. Captions and shading refer to it by name. */
export interface MarkEvent {
  readonly kind: "mark";
  readonly at: number;
  readonly until?: number;
  readonly name: string;
  /** The lane, row, or cell that it belongs to. Default: the whole scene. */
  readonly of?: string;
  readonly label?: string;
  readonly tone?: Tone;
}

export type SceneEvent = AttemptEvent | StateEvent | MessageEvent | MarkEvent;

/** Receives a run's events, in any order. Calling it must not change the run. */
export type Recorder = (event: SceneEvent) => void;

/** A run's events, sorted by `at`, and its result. */
export interface Recording {
  readonly events: readonly SceneEvent[];
  readonly metrics: Readonly<Record<string, number>>;
  readonly traceHash: string;
}

/** Returns the events of one kind. */
export const selectEvents = <Kind extends SceneEvent["kind"]>(
  events: readonly SceneEvent[],
  kind: Kind,
): Extract<SceneEvent, { kind: Kind }>[] =>
  events.filter((event): event is Extract<SceneEvent, { kind: Kind }> => event.kind === kind);
