/** One line of a counterexample's timeline. */
export interface TimelineLine {
  /** Virtual time, in µs. */
  readonly time: number;
  /** Endpoint names such as "n1" or "n1, n3", or a label such as "fault:". */
  readonly where: string;
  readonly description: string;
}
