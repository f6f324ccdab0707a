/** Values that the user supplied, so they don't have to be estimated. */
export interface KnownFacts {
  readonly name: string;
  readonly dependency: string;
  readonly instances: number | undefined;
  /** The total concurrency across all instances. */
  readonly servers: number | undefined;
  /** In µs. */
  readonly timeout: number | undefined;
  readonly attempts: number | undefined;
}
