/** What this browser knows about the account's copy. It's in local storage, so tabs share it and a sign-out clears it. */
import { hashText } from "@fieldbook/kernel";
import { syncStateKey } from "../../shared/page-account.ts";
import { parseFields } from "../../shared/storage.ts";
import type { Write } from "./lineage.ts";
import { getSigningDay } from "./merge-decision.ts";
import { isDecision, readItems } from "./work-items.ts";

/**
 * Written once, so it's missing if a tab stored its state just as a sign-out cleared everything else. Trusting that
 * state would make all of the reader's work look deleted.
 */
const intactKey = "fieldbook-sync-intact";

/** The version of an item that the browser last got from the server. */
export interface KnownVersion {
  readonly changedAt: number;
  readonly lineage: string;
  readonly fingerprint: string;
  /** A form's value, which shows the fields that each side has changed since. */
  readonly base?: string | null;
  /** The fingerprints of values that were sent since, and may have arrived. */
  readonly sent?: readonly string[];
}

export interface SyncState {
  /** The user whose work this browser holds. Absent until the first sync. */
  account?: string;
  keepsNumbers: boolean;
  /** Changes with every merge, so that a tab can tell that another tab overtook its request. */
  revision: number;
  /** The server's clock minus this one, in milliseconds. */
  clockOffset: number;
  /** Cleared when the browser drops its work, because its later writes no longer build on its earlier ones. */
  lastWrite?: Write;
  /** By item key. */
  known: Record<string, KnownVersion>;
  /**
   * The time of the last edit by this browser's clock, by item key. A decision has the time of its choice, so that
   * editing a note can't make an old choice look new.
   */
  editedAt: Record<string, number>;
}

export const createState = (): SyncState => ({
  keepsNumbers: false,
  revision: 0,
  clockOffset: 0,
  known: {},
  editedAt: {},
});

export function loadState(storage: Storage): SyncState {
  try {
    const state = { ...createState(), ...(JSON.parse(storage.getItem(syncStateKey) ?? "{}") as Partial<SyncState>) };
    return storage.getItem(intactKey) === null ? { ...state, known: {}, lastWrite: undefined } : state;
  } catch {
    // Without it, the next sync merges everything, as the first one did.
    return createState();
  }
}

export function storeState(storage: Storage, state: SyncState): void {
  if (storage.getItem(intactKey) === null) storage.setItem(intactKey, "1");
  storage.setItem(syncStateKey, JSON.stringify(state));
}

export const fingerprint = (value: string | null): string =>
  value === null ? "" : `${value.length}-${hashText(value).toString(36)}`;

/** Whether an item differs from the last version that the server sent. */
export const isUnsaved = ({ known }: SyncState, key: string, value: string | null): boolean =>
  fingerprint(value) !== (known[key]?.fingerprint ?? "");

/** Lists the items that were edited or deleted since they were last saved. */
export function listUnsaved(storage: Storage, state: SyncState): (readonly [key: string, value: string | null])[] {
  const items = readItems(storage);
  return [...new Set([...items.keys(), ...Object.keys(state.known)])]
    .map((key) => [key, items.get(key) ?? null] as const)
    .filter(([key, value]) => isUnsaved(state, key, value));
}

/**
 * Returns when an item was edited, by the server's clock. Work that was imported or done without an account has no time,
 * except for a decision's date.
 */
export function getEditTime({ editedAt, clockOffset, known }: SyncState, key: string, value: string | null): number {
  const time = editedAt[key];
  if (time !== undefined) return time + clockOffset;
  const isNew = (known[key]?.changedAt ?? 0) === 0;
  return isNew && isDecision(key) ? getSigningDay(parseFields(value)) : 0;
}

/** Returns when the browser's copy of an item last changed, whether by an edit or by a sync. */
export const getLastChangeTime = (state: SyncState, key: string, value: string | null): number =>
  Math.max(state.known[key]?.changedAt ?? 0, getEditTime(state, key, value));
