import { createHash } from "node:crypto";
import { formatAtom } from "../atom.ts";
import { chapterUrl } from "../chapter.ts";
import { dueTask } from "./calendar.ts";
import type { BaseUrl } from "./calendar.ts";
import type { DueItem } from "./due.ts";
import { describeLastCheck, isDated } from "./due.ts";
import type { Ledger, LedgerEntry } from "./ledger.ts";

export interface DatedEntry {
  /** A unique name, used to derive the entry's ID. */
  readonly name: string;
  readonly title: string;
  /** A root-relative URL. */
  readonly url: string;
  /** YYYY-MM-DD. */
  readonly day: string;
  readonly author: string;
  readonly text: string;
}

/** Returns a name-based UUID (RFC 9562, version 8), so an entry has the same ID in every build. */
function deriveUuid(name: string): string {
  const hex = createHash("sha256").update(`fieldbook ${name}`).digest("hex");
  const variant = "89ab".charAt(Number.parseInt(hex.charAt(16), 16) % 4);
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-8${hex.slice(13, 16)}-${variant}${hex.slice(17, 20)}-${hex.slice(20, 32)}`;
}

/**
 * Formats an Atom feed (RFC 4287). Links are root-relative if the site's URL isn't known.
 *
 * @param page The equivalent web page.
 */
export function formatFeed(
  title: string,
  path: string,
  entries: readonly DatedEntry[],
  baseUrl: BaseUrl,
  page = path.replace(/\.atom$/, "/"),
): string {
  const toFullUrl = (url: string): string => `${baseUrl ?? ""}${url}`;
  return formatAtom({
    id: `urn:uuid:${deriveUuid(path)}`,
    title,
    self: toFullUrl(path),
    page: toFullUrl(page),
    entries: entries.map((entry) => ({
      id: `urn:uuid:${deriveUuid(entry.name)}`,
      title: entry.title,
      url: toFullUrl(entry.url),
      author: entry.author,
      updated: `${entry.day}T00:00:00Z`,
      type: "text",
      content: entry.text,
    })),
  });
}

/** Formats the items that have a due date as a feed. Each entry is dated by its last review, check, or pass. */
export const dueFeed = (items: readonly DueItem[], baseUrl: BaseUrl): string =>
  formatFeed(
    "Fieldbook: upcoming reviews",
    "/due.atom",
    items.filter(isDated).map((item) => ({
      name: `${item.kind} ${item.id} ${item.due}`,
      title: `${dueTask(item)} by ${item.due}`,
      url: item.url,
      day: item.since,
      // An entry needs an author (RFC 4287, section 4.1.2), and not every chapter has an owner.
      author: item.owners.length === 0 ? "Fieldbook" : item.owners.join(", "),
      text: describeLastCheck(item),
    })),
    baseUrl,
  );

/**
 * Formats a ring change, such as "trial → ready for production".
 *
 * @param getName Returns a ring's display name.
 */
export function moveOf(
  { from, to }: Pick<LedgerEntry, "from" | "to">,
  getName: (ring: LedgerEntry["to"]) => string = (ring) => ring,
): string {
  if (from === undefined) return `entered as ${getName(to)}`;
  return from === to ? `confirmed as ${getName(to)}` : `${getName(from)} → ${getName(to)}`;
}

/** Formats the ledger as a feed, newest decision first. */
export const changesFeed = (ledger: Ledger, titleOf: (practice: string) => string, baseUrl: BaseUrl): string =>
  formatFeed(
    "Fieldbook: what changed",
    "/changes.atom",
    ledger.toReversed().map((entry) => ({
      name: `change ${entry.date} ${entry.practice} ${entry.from ?? ""} ${entry.to}`,
      title: `${titleOf(entry.practice)}: ${moveOf(entry)}`,
      url: entry.to === "withdrawn" ? "/changes/" : chapterUrl(entry.practice),
      day: entry.date,
      author: entry.who,
      text: entry.why,
    })),
    baseUrl,
  );
