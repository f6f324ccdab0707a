/**
 * An item's version vector: each browser's latest write to it, newest first, as in "k3f:12 9xq:4". A later time doesn't
 * show that one version builds on another, because restoring a backup forks the item's history.
 */
import type { WorkItem } from "@fieldbook/content/browser";

type Version = Pick<WorkItem, "changedAt" | "lineage">;

export interface Write {
  readonly browser: string;
  readonly sequence: number;
}

/** A version from a browser that has dropped off the list looks like a conflict, so it's kept. */
const maxBrowsers = 30;

/** 0.5.0 stored no lineage, so its versions count as writes by one unnamed browser. */
const listWrites = ({ changedAt, lineage }: Version): readonly Write[] =>
  (lineage ?? `:${changedAt}`).split(" ").map((text) => {
    const [browser = "", sequence] = text.split(":");
    return { browser, sequence: Number(sequence) };
  });

export const getNextWrite = (last: Write | undefined): Write => ({
  browser: last?.browser ?? crypto.getRandomValues(new Uint32Array(1))[0]!.toString(36),
  sequence: (last?.sequence ?? 0) + 1,
});

export const extendLineage = (version: Version, write: Write): string =>
  [write, ...listWrites(version).filter(({ browser }) => browser !== write.browser)]
    .slice(0, maxBrowsers)
    .map(({ browser, sequence }) => `${browser}:${sequence}`)
    .join(" ");

export function descendsFrom(version: Version, ancestor: Version): boolean {
  const last = listWrites(ancestor)[0]!;
  return (
    version.changedAt > ancestor.changedAt &&
    listWrites(version).some(({ browser, sequence }) => browser === last.browser && sequence >= last.sequence)
  );
}
