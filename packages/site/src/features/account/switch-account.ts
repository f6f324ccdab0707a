/**
 * Handles a new user in a browser that wasn't cleared, as after an expired session. The previous user's work mustn't
 * reach this account, so its unsaved part is set aside until they return.
 */
import { isBrowserWork } from "../../shared/browser-work.ts";
import { listKeys } from "../../shared/storage.ts";
import { getParkedKey } from "../../shared/parked-work.ts";
import { lastVisitKey } from "../course/last-visit.ts";
import { createState, listUnsaved, loadState, storeState } from "./sync-state.ts";
import type { SyncState } from "./sync-state.ts";
import { upgradeStorage } from "./upgrade-storage.ts";
import { isWork, writeItem } from "./work-items.ts";

interface ParkedWork {
  readonly state: SyncState;
  readonly items: ReturnType<typeof listUnsaved>;
}

function park(storage: Storage, state: SyncState, owner: string): void {
  const browserKeys = listKeys(storage).filter(isBrowserWork);
  const items = [...listUnsaved(storage, state), ...browserKeys.map((key) => [key, storage.getItem(key)] as const)];
  const unsaved = new Set(items.map(([key]) => key));
  const known = Object.fromEntries(Object.entries(state.known).filter(([key]) => unsaved.has(key)));
  const editedAt = Object.fromEntries(Object.entries(state.editedAt).filter(([key]) => unsaved.has(key)));
  for (const key of [...listKeys(storage).filter(isWork), ...browserKeys, lastVisitKey]) storage.removeItem(key);
  if (items.length > 0)
    storage.setItem(
      getParkedKey(owner),
      JSON.stringify({ state: { ...state, known, editedAt }, items } satisfies ParkedWork),
    );
}

function unpark(storage: Storage, account: string): SyncState | undefined {
  const parked = JSON.parse(storage.getItem(getParkedKey(account)) ?? "null") as ParkedWork | null;
  storage.removeItem(getParkedKey(account));
  for (const [key, value] of parked?.items ?? []) writeItem(storage, key, value);
  return parked?.state;
}

/**
 * Makes `storage` hold this user's work. Work without an owner becomes theirs.
 *
 * @returns Whether the owner changed.
 * @throws If storage is full, after restoring it.
 */
export function switchAccount(storage: Storage, account: string): boolean {
  const previous = loadState(storage);
  if (previous.account === account) return false;
  const original = listKeys(storage).map((key) => [key, storage.getItem(key)!] as const);
  try {
    if (previous.account !== undefined) park(storage, previous, previous.account);
    const state = unpark(storage, account) ?? (previous.account === undefined ? previous : createState());
    storeState(storage, { ...state, account, lastWrite: undefined, revision: previous.revision + 1 });
    // Parked work is in the format that it was parked in.
    upgradeStorage(storage);
    return true;
  } catch (error) {
    storage.clear();
    for (const [key, value] of original) storage.setItem(key, value);
    throw error;
  }
}
