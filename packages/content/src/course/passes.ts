/** A reader's passes at rehearsals, as the command line, the browser, and the server all see them. */

/** Starts the storage key of a pass. Its value is a day, such as "2027-01-05", or `undatedPass`. */
export const passPrefix = "fieldbook-pass:";

/** Stands in for the day of a pass that was recorded without one. */
export const undatedPass = "undated";

/** Returns the later of two passes' days. Any day is later than `undatedPass`. */
export const findLaterPass = (first: string, second: string): string =>
  first === undatedPass || (second !== undatedPass && second > first) ? second : first;
