/** A component that alternates between failure and repair. The times are independent and use the same unit. */
export interface RenewalPart {
  readonly meanTimeToFailure: number;
  readonly meanTimeToRepair: number;
}

/**
 * Returns the long-run availability, MTTF / (MTTF + MTTR), for any distributions, by the renewal-reward theorem.
 * Barlow and Proschan, "Mathematical Theory of Reliability" (1965); Ross, "Stochastic Processes", 2nd edition (1996),
 * section 3.4.
 */
export function renewalAvailability({ meanTimeToFailure, meanTimeToRepair }: RenewalPart): number {
  return meanTimeToFailure / (meanTimeToFailure + meanTimeToRepair);
}
