/** A reader's passes at rehearsals, as the command line, the browser, and the server all see them. */

/** Starts the storage key of a pass. Its value is a day, such as "2027-01-05", or `undatedPass`. */
export const passPrefix = "fieldbook-pass:";

/** Stands in for the day of a pass that was recorded without one. */
export const undatedPass = "undated";

/** Returns the later of two passes' days. Any day is later than `undatedPass`. */
export const findLaterPass = (first: string, second: string): string =>
  first === undatedPass || (second !== undatedPass && second > first) ? second : first;

/** Whether a value is a real day in the form "2027-01-05", or `undatedPass`. */
export function isPassDay(value: unknown): value is string {
  if (value === undatedPass) return true;
  const time = typeof value === "string" ? Date.parse(value) : Number.NaN;
  return !Number.isNaN(time) && /^\d{4}-/.test(String(value)) && new Date(time).toISOString().slice(0, 10) === value;
}

/**
 * Returns the start of the keys of an incident's passes. The variation's name follows it.
 *
 * @param id A stock incident's name, or a page's ID.
 */
export const getPassPrefix = (id: string): string => `${passPrefix}${id}:`;

export interface Pass {
  /** The argument to `fieldbook rehearse`, or the result of `toStockPassName`. */
  readonly incident: string;
  readonly variation: string;
  readonly day: string;
}

/** Returns a stock Markdown incident's name in a link. The plain name is for an edition's page, which can have it too. */
export const toStockPassName = (name: string): string => `stock:${name}`;

const linkStart = "#passed:";

/** Returns a link that offers passes to a track's page. They're in the fragment, so no server sees them. */
export function formatPassLink(pageUrl: string, passes: readonly Pass[]): string {
  const entries = passes.map(({ incident, variation, day }) => [`${incident}:${variation}`, day]);
  return new URL(linkStart + new URLSearchParams(entries).toString(), pageUrl).href;
}

/** Reads a URL's fragment. Returns `undefined` if it isn't a pass link's. */
export function parsePassLink(fragment: string): readonly Pass[] | "damaged" | undefined {
  if (!fragment.startsWith(linkStart)) return undefined;
  const passes: Pass[] = [];
  for (const [name, day] of new URLSearchParams(fragment.slice(linkStart.length))) {
    // A page's name can have colons, but a variation's can't.
    const [, incident, variation] = /^(.+):([\w-]{1,80})$/su.exec(name) ?? [];
    if (incident === undefined || variation === undefined || !isPassDay(day)) return "damaged";
    passes.push({ incident, variation, day });
  }
  return passes.length === 0 ? "damaged" : passes;
}
