import type { MarkEvent, StateEvent, Tone } from "@fieldbook/lab/internal";

/** Short constructors for the events that grids and logs read. */

export const state = (at: number, of: string | number, value: string | number, tone?: Tone): StateEvent => ({
  kind: "state",
  at,
  of: String(of),
  value,
  ...(tone && { tone }),
});

export const mark = (at: number, name: string, rest: Pick<MarkEvent, "until" | "of" | "label"> = {}): MarkEvent => ({
  kind: "mark",
  at,
  name,
  ...rest,
});
