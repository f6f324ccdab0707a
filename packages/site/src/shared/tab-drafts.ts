/** Unsent text. Each tab has its own, and the latest is also parked under its author's ID, so it outlasts the tab. */
import { getPageAccount, hasAccount, isPageStale, readStorageOwner } from "./page-account.ts";
import { getParkedKey } from "./parked-work.ts";
import { listKeys } from "./storage.ts";

/** Every draft's name starts with this. */
const draftPrefix = "fieldbook-draft";
const ownerKey = "fieldbook-tab-account";
const sharedKey = "fieldbook-tab-shared";

const listDrafts = (): readonly string[] => listKeys(sessionStorage).filter((key) => key.startsWith(draftPrefix));

/** A tab that nobody has claimed belongs to the owner of the browser's work. */
const readTabOwner = (): string => sessionStorage.getItem(ownerKey) ?? readStorageOwner() ?? getPageAccount() ?? "";

export function discardDrafts(): void {
  for (const name of listDrafts()) sessionStorage.removeItem(name);
}

/** Moves this tab's drafts to local storage, where they outlast the tab. */
export function parkDrafts(): void {
  for (const name of listDrafts()) {
    const text = sessionStorage.getItem(name)!;
    if (text !== "") localStorage.setItem(getParkedKey(readTabOwner(), name), text);
    sessionStorage.removeItem(name);
  }
}

/** Gives the tab to this page's user. Returns whether anyone else has used it. */
export function claimTab(): boolean {
  const pageAccount = getPageAccount();
  if (pageAccount === undefined) return false;
  if (readTabOwner() !== pageAccount) {
    parkDrafts();
    sessionStorage.setItem(sharedKey, "1");
  }
  sessionStorage.setItem(ownerKey, pageAccount);
  return sessionStorage.getItem(sharedKey) !== null;
}

export function loadDraft(name: string): string | null {
  if (isPageStale()) return null;
  try {
    claimTab();
    return sessionStorage.getItem(name) || localStorage.getItem(getParkedKey(getPageAccount() ?? "", name));
  } catch {
    // Storage is blocked or full, so the tab may still hold someone else's drafts.
    return null;
  }
}

/** Stores a draft, or deletes it if the text is empty. */
export function saveDraft(name: string, text: string): void {
  const store = (storage: Storage, key: string): void =>
    text === "" ? storage.removeItem(key) : storage.setItem(key, text);
  try {
    store(sessionStorage, name);
    const account = getPageAccount();
    // After a sign-out, nothing of this user's may return to the browser's storage.
    const mayKeep = account === undefined ? !hasAccount() : !isPageStale();
    if (mayKeep) store(localStorage, getParkedKey(account ?? "", name));
  } catch {
    // Storage is blocked or full, but the text is still in its field.
  }
}
