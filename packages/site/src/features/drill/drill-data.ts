import type { Drill, Outcomes } from "@fieldbook/drills";

/** The data embedded in a drill's page. */
export interface DrillData {
  /** For example, "nobody-can-open-the-shop". */
  readonly id: string;
  readonly drill: Drill;
  readonly outcomes: Outcomes;
  /** The related chapter. */
  readonly chapter: { readonly url: string; readonly name: string };
}

/** Returns the local storage key for a played drill's impact. */
export const getPlayedKey = (id: string): string => `on-call:${id}`;

/** Returns the local storage key for the number of a drill's next attempt. */
export const getAttemptKey = (id: string): string => `fieldbook-drill-attempt:${id}`;

/** Returns the local storage key for a `DrillResult`. */
export const getResultKey = (id: string): string => `fieldbook-drill-result:${id}`;

/** Returns the local storage key for the URL fragment of the latest run. It's synced and reset along with the result. */
export const getRunKey = (id: string): string => `${getResultKey(id)}:run`;

/** The reader's latest finished run, for the end of its unit. */
export interface DrillResult {
  readonly headline: string;
  readonly won: boolean;
  /** Such as "4,410 failed requests". */
  readonly impact: string;
  /** Percentages, over the whole drill. */
  readonly failureRates: readonly number[];
  /** The URL fragments of the debrief and of a challenge. */
  readonly moves: string;
  readonly challenge: string;
}
