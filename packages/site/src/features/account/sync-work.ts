/** Exchanges changes with the server until both sides agree. */
import type { SavedWork, WorkChange, WorkUpdate } from "@fieldbook/content/browser";
import { parseFields } from "../../shared/storage.ts";
import { parseAnswers } from "../practice/saved-answers.ts";
import { isQuestion, shiftFirstAnswer } from "./first-answers.ts";
import { extendLineage, getNextWrite, noVersion } from "./lineage.ts";
import { isSameChoice } from "./merge-decision.ts";
import { mergeWork } from "./merge-work.ts";
import { fingerprint, getEditTime, listUnsaved, loadState, storeState } from "./sync-state.ts";
import type { SyncState } from "./sync-state.ts";
import { upgradeAccount } from "./upgrade-account.ts";
import { upgradeStorage } from "./upgrade-storage.ts";
import { isDecision, isNumbers, isWork, toItems } from "./work-items.ts";

/** Sends an update, or only reads if there is none. */
export type Exchange = (update?: WorkUpdate) => Promise<SavedWork>;

/** In characters of JSON. At three bytes each, a batch still fits the server's limit of 1 MB. */
const maxBatchLength = 300_000;
const maxBatchChanges = 1_000;
/** Enough to fill an account, with rounds to spare for conflicts. */
const maxRounds = 20;

/** Dates the items that differ from the `previous` stored value. */
export function recordEdit(storage: Storage, storageKey: string, previous: string | null): void {
  if (!isWork(storageKey)) return;
  const state = loadState(storage);
  if (isQuestion(storageKey) && parseAnswers(previous) === undefined)
    shiftFirstAnswer(storage, storageKey, state.clockOffset);
  const before = toItems(storageKey, previous);
  const after = toItems(storageKey, storage.getItem(storageKey));
  for (const key of new Set([...before.keys(), ...after.keys()])) {
    if (before.get(key) === after.get(key)) continue;
    if (isDecision(key) && isSameChoice(parseFields(before.get(key)), parseFields(after.get(key)))) continue;
    state.editedAt[key] = Date.now();
  }
  storeState(storage, state);
}

/** Picks the next batch, and marks it as sent in `state`. Adds items that can never be sent to `rejected`. */
function takeBatch(storage: Storage, state: SyncState, rejected: Set<string>): WorkChange[] {
  const batch: WorkChange[] = [];
  let length = 0;
  state.lastWrite = getNextWrite(state.lastWrite);
  for (const [key, value] of listUnsaved(storage, state)) {
    if (rejected.has(key) || (isNumbers(key) && !state.keepsNumbers)) continue;
    const known = state.known[key] ?? { ...noVersion, fingerprint: "" };
    const changedAt = Math.max(known.changedAt + 1, getEditTime(state, key, value));
    const lineage = extendLineage(known, state.lastWrite);
    const change = { key, value, changedAt, lineage, replaces: known.changedAt, replacesLineage: known.lineage };
    const size = JSON.stringify(change).length;
    if (size > maxBatchLength) rejected.add(key);
    if (length + size > maxBatchLength || batch.length === maxBatchChanges) continue;
    length += size;
    batch.push(change);
    state.known[key] = { ...known, sent: [...new Set(known.sent).add(fingerprint(value))].slice(-20) };
  }
  return batch;
}

interface SyncOptions {
  readonly exchange: Exchange;
  /** Whether to learn who's signed in, and what they've agreed to, before sending anything. */
  readonly readsFirst: boolean;
  /** Called as soon as a merge has changed the browser's work, before the reader can edit a stale copy. */
  readonly onChange: () => void;
}

/**
 * Saves the browser's work and fetches the account's.
 *
 * @returns The keys of the items that are too large to save.
 * @throws The errors of `exchange` and `storage`. Nothing is lost, and the next call continues.
 */
export async function syncWork(
  storage: Storage,
  { exchange, readsFirst, onChange }: SyncOptions,
): Promise<ReadonlySet<string>> {
  const rejected = new Set<string>();
  let needsRead = readsFirst;
  for (let round = 0; round < maxRounds; round += 1) {
    // A tab that was opened before an upgrade can write at any time.
    if (upgradeStorage(storage)) onChange();
    const state = loadState(storage);
    let update: WorkUpdate | undefined;
    if (!needsRead && state.account !== undefined) {
      update = { account: state.account, changes: takeBatch(storage, state, rejected) };
      if (update.changes.length === 0) break;
      storeState(storage, state);
    }
    const saved = await upgradeAccount(await exchange(update), exchange);
    const current = loadState(storage);
    // If another tab merged or signed out in the meantime, this response may be stale.
    needsRead = current.revision !== state.revision;
    if (!needsRead && mergeWork(storage, saved)) onChange();
    for (const key of saved.rejected) rejected.add(key);
  }
  return rejected;
}
