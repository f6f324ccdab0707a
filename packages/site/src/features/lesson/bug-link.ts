/** A moment in a lab's lesson, or in one of its bugs. */
interface Moment {
  readonly mutant: string | undefined;
  /** In simulated ms. Without it, the run plays from its start. */
  readonly time?: number | undefined;
}

/** Returns the URL fragment for a moment, such as "#bug=stale-read&t=120". */
export function encodeBugLink({ mutant, time }: Moment): string {
  const fields = { ...(mutant !== undefined && { bug: mutant }), ...(time !== undefined && { t: String(time) }) };
  return `#${new URLSearchParams(fields).toString()}`;
}

/** Returns `undefined` for any other fragment, such as a heading's ID. */
export function decodeBugLink(fragment: string): Moment | undefined {
  const fields = new URLSearchParams(fragment.slice(1));
  const time = Number.parseFloat(fields.get("t") ?? "");
  if (!fields.has("bug") && Number.isNaN(time)) return undefined;
  return { mutant: fields.get("bug") ?? undefined, time: Number.isNaN(time) ? undefined : time };
}
