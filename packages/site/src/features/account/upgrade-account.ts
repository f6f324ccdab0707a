/**
 * Upgrades the answers in an account. The server doesn't interpret work, so the first browser that sees them does it:
 *
 * 1. It converts a question's old items, and merges the result into the question's item.
 * 2. That item's lineage records the conversion, so it's only repeated if an old item changes.
 * 3. The old items stay until the reader resets the question. A browser that's still on the old format would take their
 *    deletion for a reset, and drop an answer that it hasn't saved yet.
 */
import type { SavedWork, WorkChange, WorkItem, WorkUpdate } from "@fieldbook/content/browser";
import { getQuestionKey, mergeAnswers } from "../practice/saved-answers.ts";
import { getOldAnswersKey, groupOldAnswerKeys, isOldAnswerKey } from "../upgrade/old-answers.ts";
import { upgradeEntries } from "../upgrade/upgrade-entries.ts";
import { extendLineage, includesWrite, noVersion } from "./lineage.ts";
import type { Write } from "./lineage.ts";

/** The server's limit for one update. */
const maxChanges = 1_000;
/** Enough for a full account. Whatever is left is converted again by the next sync. */
const maxRounds = 12;

/** Returns the write that converts these old items. Every browser gets the same one, and any change raises it. */
export const describeConversion = (items: readonly Pick<WorkItem, "changedAt">[]): Write => ({
  browser: "v1",
  sequence: items.reduce((sum, { changedAt }) => sum + changedAt, 0),
});

const replace = (item: WorkItem, value: string | null, changedAt: number, write: Write): WorkChange => ({
  key: item.key,
  value,
  changedAt: Math.max(changedAt, item.changedAt + 1),
  lineage: extendLineage(item, write),
  replaces: item.changedAt,
  replacesLineage: item.lineage,
});

function planQuestion(id: string, oldItems: readonly WorkItem[], current: WorkItem): readonly WorkChange[] {
  const answers = oldItems.find(({ key }) => key === getOldAnswersKey(id));
  if (answers === undefined) return [];
  const write = describeConversion(oldItems);
  const entries = new Map(oldItems.flatMap(({ key, value }) => (value === null ? [] : [[key, value] as const])));
  if (includesWrite(current, write))
    return current.value === null
      ? oldItems.filter(({ value }) => value !== null).map((item) => replace(item, null, 0, write))
      : [];
  const converted = upgradeEntries(entries, () => answers.changedAt).get(current.key) ?? null;
  const isNewer = answers.changedAt > current.changedAt;
  const merged = isNewer ? mergeAnswers(current.value, converted) : mergeAnswers(converted, current.value);
  // A day can be saved before its answer, so a later day doesn't make these answers any newer.
  return [replace(current, merged, answers.changedAt, write)];
}

function planChanges(saved: SavedWork): readonly WorkChange[] {
  const items = new Map(saved.items.map((item) => [item.key, item]));
  return [...groupOldAnswerKeys(items.keys())].flatMap(([id, oldKeys]) => {
    const key = getQuestionKey(id);
    const oldItems = oldKeys.map((oldKey) => items.get(oldKey)!);
    return planQuestion(id, oldItems, items.get(key) ?? { key, value: null, ...noVersion });
  });
}

/** Returns the account's work in today's format, after saving whatever had to be converted. */
export async function upgradeAccount(
  original: SavedWork,
  save: (update: WorkUpdate) => Promise<SavedWork>,
): Promise<SavedWork> {
  let saved = original;
  const rejected = new Set<string>();
  for (let round = 0; round < maxRounds; round += 1) {
    const changes = planChanges(saved).filter(({ key }) => !rejected.has(key));
    if (changes.length === 0) break;
    saved = await save({ account: saved.account, changes: changes.slice(0, maxChanges) });
    for (const key of saved.rejected) rejected.add(key);
  }
  // If the account is too full for a converted item, the reader still gets its answers.
  const unsaved = planChanges(saved).map(({ key, value, replaces, replacesLineage }) => ({
    key,
    value,
    changedAt: replaces,
    lineage: replacesLineage,
  }));
  const items = new Map([...saved.items, ...unsaved].map((item) => [item.key, item]));
  return {
    ...saved,
    items: [...items.values()].filter(({ key }) => !isOldAnswerKey(key)),
    rejected: original.rejected,
  };
}
