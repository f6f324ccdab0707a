import type { Difficulty } from "@fieldbook/content/internal/runbook-steps";

/** The text that a player reads before, during, and after an incident. */
export interface Teaching {
  readonly difficulty: Difficulty;
  /** One line for the list of incidents. */
  readonly summary: string;
  /** The text of the page that wakes you up. */
  readonly alert: string;
  /** A description of the servers, and the commands for looking around. */
  readonly notes: string;
  /** The handbook's runbook, as `CHAPTER#HEADING`. */
  readonly runbook: string;
  /** The title of the runbook's step that prevents each failed check, by the check's name. */
  readonly preventedBy: Readonly<Record<string, string>>;
}
