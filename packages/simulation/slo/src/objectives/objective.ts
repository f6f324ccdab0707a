import { UserError } from "@fieldbook/kernel";

/** A service level objective (SLO) over a rolling window. */
export interface Objective {
  /** Letters, digits, and underscores, so that it's valid in Prometheus names. */
  readonly name: string;
  /** The fraction of events that must be good, such as 0.999. Between 0 and 1, exclusive. */
  readonly target: number;
  /** The length of the rolling window. */
  readonly days: number;
}

/** An invalid SLO or alert policy. The message names the field and the fix. */
export class ObjectiveError extends UserError {
  override readonly name = "ObjectiveError";
}

/** @throws ObjectiveError with the invalid field and the fix. */
export function checkObjective({ name, target, days }: Objective): void {
  if (!/^[a-zA-Z_][a-zA-Z0-9_]*$/.test(name)) {
    throw new ObjectiveError(
      `name: "${name}" has characters that Prometheus doesn't allow; use letters, digits, and _.`,
    );
  }
  if (!(target > 0 && target < 1)) {
    throw new ObjectiveError(`target: expected a number between 0 and 1; got ${target}. Use 0.999 for 99.9%.`);
  }
  if (!(days > 0 && days <= 366)) {
    throw new ObjectiveError(`days: expected a number above 0 and up to 366; got ${days}.`);
  }
}

/** Event counts for a period. */
export interface Counts {
  readonly total: number;
  readonly bad: number;
}

/** The state of an error budget. */
export interface Budget {
  /** The fraction of events that were good. NaN if there were no events. */
  readonly attained: number;
  /** The number of bad events that the target allows. */
  readonly allowed: number;
  readonly used: number;
  /** The fraction of the budget that remains. Negative if it's overspent. */
  readonly left: number;
  readonly isMet: boolean;
}

/**
 * Computes an event-based error budget ("Occurrences" in OpenSLO).
 *
 * @example
 * budgetOf({ name: "shop", target: 0.999, days: 30 }, { total: 1_000_000, bad: 250 }).left; // about 0.75
 */
export function budgetOf({ target }: Objective, { total, bad }: Counts): Budget {
  const allowed = total * (1 - target);
  return {
    attained: total === 0 ? NaN : 1 - bad / total,
    allowed,
    used: bad,
    left: allowed === 0 ? (bad === 0 ? 1 : -Infinity) : 1 - bad / allowed,
    isMet: bad <= allowed,
  };
}

/** Returns the burn rate: the error rate divided by the allowed error rate. */
export const burnRate = ({ target }: Objective, { total, bad }: Counts): number =>
  total === 0 ? 0 : bad / total / (1 - target);

/** Returns the error budget in minutes of total outage: 43.2 for 99.9% over 30 days. */
export const budgetMinutes = ({ target, days }: Objective): number => (1 - target) * days * 1_440;
