import { selectEvents } from "@fieldbook/lab/internal";
import type { SceneEvent } from "@fieldbook/lab/internal";

/** Returns the last value of each state whose name matches. */
export function readFinalValues(events: readonly SceneEvent[], pattern: RegExp): (number | string)[] {
  const matches = selectEvents(events, "state").filter(({ of }) => pattern.test(of));
  return [...new Map(matches.map(({ of, value }) => [of, value])).values()];
}

export const countMarks = (events: readonly SceneEvent[], name: string): number =>
  selectEvents(events, "mark").filter((mark) => mark.name === name).length;

export const sum = (values: readonly (number | string)[]): number =>
  values.reduce<number>((total, value) => total + Number(value), 0);
