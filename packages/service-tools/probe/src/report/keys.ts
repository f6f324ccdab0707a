// A key reads "CHECK ROUTE @REQUEST [with RIVAL] [(COLUMNS)] [for review]".
import type { Alarm } from "../checks/alarm.ts";
import { listWrongColumns } from "../data/columns.ts";
import { listTables } from "../data/effects.ts";
import { percentEncode } from "../requests/bytes.ts";
import type { Step } from "../types.ts";

export const reviewSuffix = " for review";

/** Encodes the characters that would end a key's line, list, or item. */
const escape = (name: string): string => name.replaceAll(/[\p{C}\s#,]/gu, percentEncode).replaceAll("(", "%28");

export function parseKey(key: string): { head: string; items: string[]; isForReview: boolean } {
  const isForReview = key.endsWith(reviewSuffix);
  const text = isForReview ? key.slice(0, -reviewSuffix.length) : key;
  const at = text.endsWith(")") ? text.lastIndexOf(" (") : -1;
  if (at < 0) return { head: text, items: [], isForReview };
  return { head: text.slice(0, at), items: text.slice(at + 2, -1).split(", "), isForReview };
}

export const isResponse = (item: string): boolean => item.startsWith("responses:");

/** Whether a key names everything that another does. A key for review never covers a failure. */
export function covers(key: string, other: string): boolean {
  const [whole, part] = [parseKey(key), parseKey(other)];
  return (
    whole.head === part.head &&
    part.items.every((item) => whole.items.includes(item)) &&
    (part.isForReview || !whole.isForReview)
  );
}

const listNames = ({ route, labels = [] }: Step): string[] =>
  labels.length === 0 ? [route] : labels.map((label) => `${route} @${escape(label)}`);

function listSubjects(step: Step, { pair }: Alarm): string[] {
  if (pair === undefined) return listNames(step);
  const [ones, others] = [listNames(pair[0]), listNames(pair[1])];
  if (ones[0] === others[0]) return ones.map((name) => `${name} with itself`);
  return ones.flatMap((one) => others.map((other) => [one, other].sort().join(" with ")));
}

function listItems({ changes = [], compared, topic, detail }: Alarm): string[] {
  if (topic !== undefined) return [`responses:${escape(topic)}`];
  if (changes.length === 0) return parseKey(` ${detail}`).items;
  return listTables(changes)
    .flatMap((table) => (compared ? listWrongColumns(compared, table) : table))
    .map(escape);
}

/** Returns an alarm's key, followed by the spellings that it had before its requests were named. */
export function listKeys(step: Step, alarm: Alarm): string[] {
  const items = listItems(alarm);
  const tail = (items.length > 0 ? ` (${items.join(", ")})` : "") + (alarm.needsReview ? reviewSuffix : "");
  // A race without its pair still names its rival's route.
  const rival = alarm.pair ? "" : parseKey(` ${alarm.detail}`).head.trimEnd();
  return listSubjects(step, alarm).map((subject) => `${alarm.check} ${subject}${rival}${tail}`);
}
