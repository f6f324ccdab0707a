/** A limitation of the records, in full sentences. */
export interface Warning {
  readonly id: string;
  readonly message: string;
}
