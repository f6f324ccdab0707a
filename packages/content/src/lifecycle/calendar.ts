import { addDays } from "../date.ts";
import type { DatedItem, DueItem } from "./due.ts";
import { describeLastCheck, isDated } from "./due.ts";

/** Returns a short description of the task. */
export const dueTask = ({ kind, title }: DueItem): string =>
  ({ review: `Review “${title}”`, source: `Check the source ${title}`, test: `Test “${title}”` })[kind];

/** The handbook's public URL without a trailing slash, or `undefined` if it's unknown at build time. */
export type BaseUrl = string | undefined;

const octetsPerLine = 75;

/** Escapes commas, semicolons, backslashes, and newlines (RFC 5545, section 3.3.11). */
const escapeText = (text: string): string =>
  text.replaceAll(/[\\;,]/g, (char) => `\\${char}`).replaceAll(/\r?\n/g, String.raw`\n`);

/** Folds a line at 75 octets without splitting a character (RFC 5545, section 3.1). */
function fold(line: string): string {
  let folded = "";
  let octets = 0;
  for (const character of line) {
    const size = Buffer.byteLength(character);
    if (octets + size > octetsPerLine) {
      folded += "\r\n ";
      octets = 1;
    }
    folded += character;
    octets += size;
  }
  return folded;
}

const formatDate = (day: string): string => day.replaceAll("-", "");

const formatOwners = (owners: readonly string[]): string =>
  owners.length === 0 ? "" : ` ${owners.join(", ")} ${owners.length === 1 ? "is" : "are"} responsible for it.`;

function formatEvent(item: DatedItem, baseUrl: BaseUrl): readonly string[] {
  const description = `${describeLastCheck(item)}${formatOwners(item.owners)}`;
  return [
    "BEGIN:VEVENT",
    // The UID includes the due date, so a completed review stays done and the next one is a new event.
    `UID:${item.kind}-${item.id.replaceAll("/", "-")}-${item.due}@fieldbook.invalid`,
    // Use a date from the data rather than the build time, so the output is reproducible.
    `DTSTAMP:${formatDate(item.since)}T000000Z`,
    `DTSTART;VALUE=DATE:${formatDate(item.due)}`,
    `DTEND;VALUE=DATE:${formatDate(addDays(item.due, 1))}`,
    `SUMMARY:${escapeText(dueTask(item))}`,
    `DESCRIPTION:${escapeText(description)}`,
    ...(baseUrl === undefined ? [] : [`URL:${baseUrl}${item.url}`]),
    `CATEGORIES:${item.kind.toUpperCase()}`,
    "TRANSP:TRANSPARENT",
    "END:VEVENT",
  ];
}

/** Formats the items that have a due date as an iCalendar feed (RFC 5545), with one all-day event each. */
export function dueCalendar(items: readonly DueItem[], baseUrl: BaseUrl): string {
  const lines = [
    "BEGIN:VCALENDAR",
    "VERSION:2.0",
    "PRODID:-//Fieldbook//Reviews and sources//EN",
    "CALSCALE:GREGORIAN",
    "METHOD:PUBLISH",
    "NAME:Fieldbook: upcoming reviews",
    "X-WR-CALNAME:Fieldbook: upcoming reviews",
    ...items.filter(isDated).flatMap((item) => formatEvent(item, baseUrl)),
    "END:VCALENDAR",
  ];
  return lines.map((line) => `${fold(line)}\r\n`).join("");
}
