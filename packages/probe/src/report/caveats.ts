// Says what a run couldn't tell. It's a note, so it never changes a verdict.
import type { Result, Step } from "../types.ts";

const prefix = "Couldn't tell whether this is a bug: ";

/** Names a request. Several can share a route. */
export const nameRequest = ({ route, location }: Step): string =>
  location === undefined ? route : `${route} (${location})`;

/** Returns one note that names all of these requests, or no note if there aren't any. */
export function describeCaveats(noOps: readonly string[], lostBehindError: readonly string[]): string[] {
  const describe = (names: readonly string[], problem: string): string[] =>
    names.length > 0 ? [`${[...new Set(names)].join(", ")} ${problem}`] : [];
  const parts = [
    ...describe(noOps, "changed nothing"),
    ...describe(lostBehindError, "lost a write behind a 2xx whose body looks like an error"),
  ];
  return parts.length > 0 ? [`${prefix}${parts.join("; ")}.`] : [];
}

export const listCaveats = ({ notes }: Pick<Result, "notes">): string[] =>
  notes.filter((note) => note.startsWith(prefix));
