/**
 * An item's version vector: each browser's latest write to it, newest first, as in "k3f:12 9xq:4". A later time doesn't
 * show that one version builds on another, because restoring a backup forks the item's history. In ":1800000000000",
 * the browser is unknown, and the sequence number is the version's time.
 */
import type { WorkItem } from "@fieldbook/content/browser";

type Version = Pick<WorkItem, "changedAt" | "lineage">;

export interface Write {
  readonly browser: string;
  readonly sequence: number;
}

/** A version from a browser that has dropped off the list looks like a conflict, so it's kept. */
const maxBrowsers = 30;

/** The version of an item that the server doesn't have. */
export const noVersion: Version = { changedAt: 0, lineage: "" };

const listWrites = ({ lineage }: Version): readonly Write[] =>
  (lineage.match(/\S+/g) ?? []).map((text) => {
    const [browser = "", sequence] = text.split(":");
    return { browser, sequence: Number(sequence) };
  });

/** Versions from unknown browsers are only ordered by time, so they can be on different sides of a fork. */
export const hasKnownWriter = (version: Version): boolean => (listWrites(version)[0]?.browser ?? "") !== "";

export const includesWrite = (version: Version, write: Write): boolean =>
  listWrites(version).some(({ browser, sequence }) => browser === write.browser && sequence >= write.sequence);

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
  const [last] = listWrites(ancestor);
  return version.changedAt > ancestor.changedAt && last !== undefined && includesWrite(version, last);
}
