/**
 * An animation of requests moving between servers. It starts with one server, and each scene adds one element. Times
 * are in ms since the start of the run.
 */
export type AnimationData = readonly AnimationScene[];

export interface AnimationScene {
  /** One sentence describing what this scene adds. */
  readonly says: string;
  readonly servers: readonly AnimationServer[];
  /** The part of the run that is shown. */
  readonly from: number;
  readonly until: number;
  readonly requests: readonly AnimatedRequest[];
}

export interface AnimationServer {
  /** Empty if there are many identical servers. */
  readonly label: string;
  /** When it starts failing all requests. Omitted for a healthy server. */
  readonly brokenFrom?: number | undefined;
}

export interface AnimatedRequest {
  /** When it reaches the server. */
  readonly at: number;
  /** Index into the scene's servers. */
  readonly server: number;
  /** When the response is sent or the customer gives up. */
  readonly until: number;
  readonly fails: boolean;
}
