import type { Store } from "../data/store.ts";
import { getAccountDatabase } from "./account-tables.ts";

/** The maximum age of a session, regardless of activity. */
export interface SessionLimits {
  readonly passwordMaxAgeMs: number;
  /** For SSO users, who may have been removed at the provider. */
  readonly ssoMaxAgeMs: number;
}

const hourMs = 60 * 60 * 1_000;
export const defaultSessionLimits: SessionLimits = { passwordMaxAgeMs: 30 * 24 * hourMs, ssoMaxAgeMs: 24 * hourMs };

export const getMaxAgeMs = (limits: SessionLimits, usesSso: boolean): number =>
  usesSso ? limits.ssoMaxAgeMs : limits.passwordMaxAgeMs;

/** Whether a session has exceeded its maximum age. */
export async function isExpired(
  store: Store,
  limits: SessionLimits,
  { userId, createdAt }: { readonly userId: string; readonly createdAt: Date | string },
): Promise<boolean> {
  // Use the system clock, as better-auth did when it created the session.
  const age = Date.now() - new Date(createdAt).getTime();
  if (age > Math.max(limits.passwordMaxAgeMs, limits.ssoMaxAgeMs)) return true;
  if (age <= Math.min(limits.passwordMaxAgeMs, limits.ssoMaxAgeMs)) return false;
  const signInMethods = getAccountDatabase(store).selectFrom("account").select("userId").where("userId", "=", userId);
  const usesSso = (await signInMethods.where("providerId", "=", "oidc").executeTakeFirst()) !== undefined;
  return age > getMaxAgeMs(limits, usesSso);
}
