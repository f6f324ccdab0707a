/** A write's version: a counter, with the writer's name to break ties. */
export interface Version {
  readonly counter: number;
  readonly writer: string;
}

/** The initial version, which is older than any write. */
export const noVersion: Version = { counter: 0, writer: "" };

export function isNewer(a: Version, b: Version): boolean {
  return a.counter > b.counter || (a.counter === b.counter && a.writer > b.writer);
}
