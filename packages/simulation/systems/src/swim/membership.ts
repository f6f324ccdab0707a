/** Membership state and the precedence of updates, from section 4.2 of the SWIM paper. */

export type Status = "alive" | "suspect" | "faulty";

/** A membership update, such as "Suspect M_j: inc". */
export interface Update {
  readonly member: string;
  /** M_j's incarnation number, which it alone increments. */
  readonly incarnation: number;
  readonly status: Status;
}

/** One member's view of another. */
export interface Belief extends Update {
  /** The local protocol period in which this was adopted. */
  readonly since: number;
  /** The number of times it has been piggybacked. */
  told: number;
}

const precedence: Readonly<Record<Status, number>> = { alive: 0, suspect: 1, faulty: 2 };

/** Whether an update overrides the current belief: by incarnation, then faulty over suspect over alive. */
export function overrides(update: Update, belief: Update): boolean {
  if (update.incarnation !== belief.incarnation) return update.incarnation > belief.incarnation;
  return precedence[update.status] > precedence[belief.status];
}
