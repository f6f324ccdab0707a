/** Decisions that a team shares. Each is a decision thread whose first post is the memo. */
import { matchOptionName, readMemoOptions } from "@fieldbook/content/discussion";
import type { Thread, ThreadEvent } from "@fieldbook/content/discussion";
import { listDecisionThreads, readFullThread } from "../threads/api.ts";
import type { DecisionData } from "./decision-data.ts";
import { getRecordKey, parseFragment, readRecord } from "./entries.ts";
import type { DecisionRecord, Entries } from "./entries.ts";
import { omitKeys } from "./entry-keys.ts";

export interface TeamRecord {
  readonly thread: Thread;
  /** The numbers and the choice, as they were when the memo was posted. A memo that contradicts itself has no choice. */
  readonly entries: Entries;
  /** The acceptance or rejection. Without one, the memo is a proposal. */
  readonly verdict: ThreadEvent | undefined;
}

export interface TeamRecords {
  /** Each decision's memos, by its ID. The first is the one that the roll-up shows, and the rest are proposals. */
  readonly memos: ReadonlyMap<string, readonly TeamRecord[]>;
  /** The decision threads that people wrote themselves. */
  readonly others: readonly Thread[];
}

export const getChapter = ({ path, parent }: DecisionData): string => (parent?.path ?? path).slice(1, -1);

export const hasChoice = ({ id }: DecisionData, entries: Entries): boolean =>
  getRecordKey(id, "chosen-option") in entries;

/**
 * Checks that the option ID in a memo's link stands for the name that the server stored, which is what an editor accepts.
 *
 * @param columns The option names in the memo's table.
 */
function isSameOption({ options }: DecisionData, id: string, name: string, columns: readonly string[]): boolean {
  const linkedName = options.find((option) => option.id === id)?.name;
  const currentNames = options.map((option) => option.name);
  const named = matchOptionName(name, currentNames);
  if (named !== undefined) return named === linkedName;
  // The option has since been renamed or removed, unless the table has the linked option in another column.
  return columns.includes(name) && !columns.some((column) => column === linkedName);
}

/** A memo links to its decision with all of its entries. A reason can contain a link too, but comes before it. */
function readMemo(decision: DecisionData, { title, option }: Thread, memo: string): Entries | undefined {
  const entries = parseFragment([decision], memo.match(/#numbers:[^\s)]*/g)?.at(-1) ?? "") ?? {};
  const key = getRecordKey(decision.id, "chosen-option");
  const chosen = entries[key];
  const { hasHeadline, columns } = readMemoOptions(memo);
  if (chosen === undefined || !(hasHeadline || title === decision.question)) return undefined;
  // A memo without a choice still counts, because accepting it replaces the earlier decision.
  return option !== undefined && isSameOption(decision, chosen, option, columns) ? entries : omitKeys(entries, [key]);
}

/** Puts the last memo to be accepted before the open proposals. A closed memo only shows if there's nothing else. */
function selectMemos(records: readonly TeamRecord[]): readonly TeamRecord[] {
  // IDs sort by creation time.
  const getOrder = ({ thread, verdict }: TeamRecord): string => (verdict ?? thread).id;
  const newestFirst = records.toSorted((a, b) => (getOrder(a) < getOrder(b) ? 1 : -1));
  const current = [
    ...newestFirst.filter(({ verdict }) => verdict?.outcome === "accepted").slice(0, 1),
    ...newestFirst.filter(({ thread }) => thread.state === "open"),
  ];
  return current.length > 0 ? current : newestFirst.slice(0, 1);
}

/** @throws ApiError */
export async function loadTeamRecords(decisions: readonly DecisionData[]): Promise<TeamRecords> {
  const threads = await listDecisionThreads();
  // A later release may reword a question or move it to another chapter, but rarely both.
  const isAbout = (thread: Thread, decision: DecisionData): boolean =>
    thread.title === decision.question || thread.chapter === getChapter(decision);
  const relevant = threads.filter((thread) => decisions.some((decision) => isAbout(thread, decision)));
  const loaded = await Promise.all(relevant.map(({ id }) => readFullThread(id)));
  const memos = new Map<string, readonly TeamRecord[]>();
  const unlisted = new Set(loaded.filter(({ posts }) => posts[0]?.body === "").map(({ thread }) => thread.id));
  for (const decision of decisions) {
    const records = loaded.flatMap(({ thread, posts, events }) => {
      const entries = isAbout(thread, decision) ? readMemo(decision, thread, posts[0]?.body ?? "") : undefined;
      const verdict = thread.outcome && events.findLast(({ outcome }) => outcome === thread.outcome);
      return entries === undefined ? [] : [{ thread, entries, verdict }];
    });
    for (const { thread } of records) unlisted.add(thread.id);
    memos.set(decision.id, selectMemos(records));
  }
  return { memos, others: threads.filter(({ id }) => !unlisted.has(id)) };
}

/** Formats a time as the local YYYY-MM-DD. */
export const formatDay = (time: number): string => new Date(time).toLocaleDateString("sv");

/** Reads a memo's status. Anyone can type a name into a memo, so only the verdict says who decided. */
export function readTeamRecord(
  decision: DecisionData,
  { thread, entries, verdict }: TeamRecord,
  today: string,
): DecisionRecord {
  const date = formatDay(verdict?.at ?? thread.createdAt);
  const linked = readRecord(decision, entries, date);
  // An option may have been renamed since, and the record shows the name that was accepted.
  const record = {
    ...linked,
    option: linked.option && { ...linked.option, name: thread.option ?? linked.option.name },
  };
  if (verdict?.outcome !== "accepted")
    return { ...record, by: "", status: verdict === undefined ? "Proposed" : "Rejected" };
  if (!hasChoice(decision, entries)) return { ...record, by: "", status: "Open" };
  // The price may no longer be the one in the memo.
  if (record.lapsed !== undefined) return { ...record, status: "Review due" };
  return { ...record, by: verdict.person.name, date, status: record.revisit < today ? "Review due" : "Decided" };
}
