/** Upgrades the work in this browser, along with its sync state, so that a converted item doesn't count as an edit. */
import { listKeys } from "../../shared/storage.ts";
import { syncStateKey } from "../../shared/page-account.ts";
import { decisionsKey } from "../decision/entry-keys.ts";
import { findLaterDay, getQuestionKey, mergeAnswers, parseAnswers } from "../practice/saved-answers.ts";
import { convertDays, getOldAnswersKey, groupOldAnswerKeys, isOldAnswerKey } from "../upgrade/old-answers.ts";
import { upgradeEntries } from "../upgrade/upgrade-entries.ts";
import { extendLineage, noVersion } from "./lineage.ts";
import { fingerprint, getLastChangeTime, isUnsaved, listUnsaved, loadState, storeState } from "./sync-state.ts";
import type { KnownVersion, SyncState } from "./sync-state.ts";
import { describeConversion } from "./upgrade-account.ts";
import { isDecision, toItems, toStorageKey } from "./work-items.ts";

/** Gives a version that was stored without a lineage the one that the server gives it. */
function addLineages({ known }: SyncState): void {
  for (const [key, version] of Object.entries(known)) {
    const { changedAt, lineage } = version as Partial<KnownVersion>;
    if (lineage === undefined) known[key] = { ...version, lineage: changedAt === 0 ? "" : `:${changedAt}` };
  }
}

/** Moves an edit time that covers a whole storage key to that key's unsaved items. */
function splitEditTimes(storage: Storage, state: SyncState): void {
  const storageKeys = Object.keys(state.editedAt).filter((key) => !toItems(key, "{}").has(key));
  for (const storageKey of storageKeys) {
    // The time may be another decision's, so a choice is dated by its signature instead.
    for (const [key] of listUnsaved(storage, state))
      if (toStorageKey(key) === storageKey && !isDecision(key)) state.editedAt[key] ??= state.editedAt[storageKey]!;
    delete state.editedAt[storageKey];
  }
}

function getLastDay(text: string | null): string {
  const answers = parseAnswers(text);
  return findLaterDay(answers?.rightOn, answers?.wrongOn) ?? "";
}

/**
 * Returns a question's answers after adding the converted ones, and moves the old keys' state to its key. It can have
 * both formats if a tab stayed open during the upgrade, or if the reader used an old page from the offline cache.
 */
function adoptAnswers(
  storage: Storage,
  state: SyncState,
  { id, oldKeys, converted }: { id: string; oldKeys: readonly string[]; converted: string | null },
): string | null {
  const key = getQuestionKey(id);
  const current = storage.getItem(key);
  const isEdited = (oldKey: string): boolean => isUnsaved(state, oldKey, storage.getItem(oldKey));
  // Repeating an answer on a later day only changes the day, and that's all that gets parked.
  const unsavedDays = convertDays(id, (oldKey) => (isEdited(oldKey) ? storage.getItem(oldKey) : null));
  const isFirstConversion = current === null && state.known[key] === undefined;
  // The account has the old answers, and the next sync adds them unless they were reset since.
  if (!isFirstConversion && !isEdited(getOldAnswersKey(id))) return mergeAnswers(current, unsavedDays) ?? current;
  const editedAt = state.editedAt[getOldAnswersKey(id)];
  // Without an account, edits have no times.
  const isOlder =
    editedAt === undefined
      ? getLastDay(converted) !== "" && getLastDay(converted) < getLastDay(current)
      : editedAt + state.clockOffset < getLastChangeTime(state, key, current);
  if (editedAt !== undefined) state.editedAt[key] = Math.max(editedAt, state.editedAt[key] ?? 0);
  if (!isFirstConversion)
    return isOlder || converted === null ? mergeAnswers(converted, current) : mergeAnswers(current, converted);
  // Parked work can have a day without its answers. With a version, the missing answers would count as a reset.
  const { changedAt } = state.known[getOldAnswersKey(id)] ?? noVersion;
  if (changedAt > 0) {
    const write = describeConversion(oldKeys.map((oldKey) => state.known[oldKey] ?? noVersion));
    // This is the version that converting the account's copy gives, so a later version simply replaces a saved one.
    const lineage = extendLineage(noVersion, write);
    state.known[key] = { changedAt, lineage, fingerprint: oldKeys.some(isEdited) ? "unknown" : fingerprint(converted) };
  }
  return converted ?? unsavedDays;
}

/**
 * Returns the values to store by key, where null deletes a key, and updates `state` to match. Each question's new key
 * comes just before its old ones, so a tab can be closed at any point, and the upgrade needs little extra room.
 */
function planChanges(storage: Storage, state: SyncState): ReadonlyMap<string, string | null> {
  const keys = listKeys(storage).filter((key) => key === decisionsKey || isOldAnswerKey(key));
  const upgraded = upgradeEntries(new Map(keys.map((key) => [key, storage.getItem(key)!])), (id) => {
    const oldKey = getOldAnswersKey(id);
    const value = storage.getItem(oldKey);
    const time = isUnsaved(state, oldKey, value)
      ? getLastChangeTime(state, oldKey, value)
      : state.known[oldKey]?.changedAt;
    // Beside converted answers, an undated one can only have come later.
    return time || (storage.getItem(getQuestionKey(id)) === null ? 0 : Date.now());
  });
  const changes = new Map<string, string | null>([...upgraded].filter(([key]) => key === decisionsKey));
  for (const [id, oldKeys] of groupOldAnswerKeys([...keys, ...Object.keys({ ...state.known, ...state.editedAt })])) {
    const converted = upgraded.get(getQuestionKey(id)) ?? null;
    changes.set(getQuestionKey(id), adoptAnswers(storage, state, { id, oldKeys, converted }));
    for (const oldKey of oldKeys) {
      changes.set(oldKey, null);
      delete state.known[oldKey];
      delete state.editedAt[oldKey];
    }
  }
  return new Map([...changes].filter(([key, value]) => value !== storage.getItem(key)));
}

function storeOrDelete(storage: Storage, key: string, value: string | null): void {
  if (value === null) storage.removeItem(key);
  else storage.setItem(key, value);
}

/**
 * Converts whatever isn't in today's format.
 *
 * @returns Whether any work changed.
 * @throws If storage is full, after restoring it.
 */
export function upgradeStorage(storage: Storage): boolean {
  const state = loadState(storage);
  const originalState = JSON.stringify(state);
  addLineages(state);
  splitEditTimes(storage, state);
  const changes = planChanges(storage, state);
  const original = [...changes.keys(), syncStateKey].map((key) => [key, storage.getItem(key)] as const);
  try {
    for (const [key, value] of changes) storeOrDelete(storage, key, value);
    if (JSON.stringify(state) !== originalState) storeState(storage, state);
  } catch (error) {
    for (const [key] of original) storage.removeItem(key);
    for (const [key, value] of original) storeOrDelete(storage, key, value);
    throw error;
  }
  return changes.size > 0;
}
