/** On a team server, several people may use one browser. A page belongs to the user who was signed in when it loaded. */
import type { AccountCookie, SignedOut } from "@fieldbook/content/browser";

const cookieName: AccountCookie = "fieldbook-account";
export const signedOut: SignedOut = "signed-out";

export const syncStateKey = "fieldbook-sync";

/** Whether the page comes from a team server, which also saves the reader's work to their account. */
export const hasAccount = (): boolean =>
  typeof document !== "undefined" && "account" in document.documentElement.dataset;

/** The state is large, and every read of the reader's work checks it. */
let lastRead: { readonly text: string | null; readonly account?: string } = { text: null };

/** Returns the user whose work is in local storage. */
export function readStorageOwner(): string | undefined {
  try {
    const text = localStorage.getItem(syncStateKey);
    if (text !== lastRead.text)
      lastRead = { text, account: (JSON.parse(text ?? "{}") as { account?: string }).account };
    return lastRead.account;
  } catch {
    // Blocked or damaged storage has no owner.
    return undefined;
  }
}

/** Returns the ID of the last user to sign in, even if their session has expired, or `signedOut`. */
export const readLastAccount = (): string | undefined =>
  new RegExp(`(?:^|; )(?:__Secure-)?${cookieName}=([^;]+)`).exec(document.cookie)?.[1] ?? readStorageOwner();

/** Returns this page's user. The first call, which comes before any use of storage, fixes it. */
export function getPageAccount(): string | undefined {
  if (!hasAccount()) return undefined;
  return (document.documentElement.dataset["account"] ||= readLastAccount() ?? "") || undefined;
}

/** Whether this page's user has signed out, or someone else has signed in. */
export function isPageStale(): boolean {
  const account = getPageAccount();
  return account !== undefined && (account === signedOut || (readLastAccount() ?? account) !== account);
}

/** Whether local storage is off limits, because it may hold another user's work. */
export function isStorageForeign(): boolean {
  const account = getPageAccount();
  return account !== undefined && (isPageStale() || (readStorageOwner() ?? account) !== account);
}
