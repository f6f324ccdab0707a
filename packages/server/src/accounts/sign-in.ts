import { betterAuth } from "better-auth";
import type { BetterAuthPlugin } from "better-auth";
import { isAPIError } from "better-auth/api";
import { genericOAuth } from "better-auth/plugins/generic-oauth";
import type { GenericOAuthConfig } from "better-auth/plugins/generic-oauth";
import type { Kysely } from "kysely";
import type { Store } from "../data/store.ts";
import { getAccountDatabase, userFields } from "./account-tables.ts";
import type { AccountTables } from "./account-tables.ts";
import type { RoleRules } from "./sync-profile.ts";
import type { OidcSettings } from "./oidc-client.ts";
import type { SessionLimits } from "./session-limits.ts";
import { maxPasswordLength, PasswordHasher, minPasswordLength } from "./passwords.ts";

export interface SignInSettings {
  /** For example, "https://handbook.example.org". */
  readonly publicUrl: string;
  /** Signs cookies. At least 32 characters. */
  readonly secret: string;
  readonly oidc?: OidcSettings;
  /** The users who can sign in with a password. Default: all. */
  readonly passwords?: "all" | "owners";
  /** Default: the process-wide shared hasher. */
  readonly hasher?: PasswordHasher;
  /** Default: 30 days, or one day for SSO users. */
  readonly sessionLimits?: SessionLimits;
  /** Default: only invited and existing users can use SSO. */
  readonly roleRules?: RoleRules;
  /** Only set for SSO requests, so that sessions and passwords keep working while the provider is down. */
  readonly provider?: GenericOAuthConfig;
  /** Called with better-auth's errors. */
  readonly onProblem?: (problem: string, cause: unknown) => void;
}

const sessionSeconds = 7 * 24 * 60 * 60;
const renewSeconds = 24 * 60 * 60;

const cookiePrefix = "fieldbook";

/** Returns the name that better-auth gives the session cookie. */
export const getSessionCookieName = (publicUrl: string): string =>
  `${publicUrl.startsWith("https:") ? "__Secure-" : ""}${cookiePrefix}.session_token`;

/** Shared so that the memory limit applies across all sign-ins. */
export const sharedHasher = new PasswordHasher();

/** We never call the provider on a user's behalf, so storing its tokens would only be a risk. */
const withoutTokens = {
  before: async () => ({ data: { accessToken: null, refreshToken: null, idToken: null } }),
};

/**
 * Configures better-auth, which manages users, passwords, and sessions. It shares the store's Kysely instance, because
 * on SQLite, a second instance on the same connection would write into the store's transactions.
 *
 * @param db A transaction to join.
 * @param passwordHash A precomputed password hash, so that the transaction doesn't wait for hashing.
 */
function makeSignIn(
  store: Store,
  { publicUrl, secret, provider, hasher = sharedHasher, onProblem }: SignInSettings,
  db: Kysely<AccountTables> = getAccountDatabase(store),
  passwordHash?: string,
) {
  const plugins: BetterAuthPlugin[] = provider === undefined ? [] : [genericOAuth({ config: [provider] })];
  return betterAuth({
    baseURL: publicUrl,
    basePath: "/api/auth",
    secret,
    telemetry: { enabled: false },
    logger:
      onProblem === undefined
        ? { disabled: true }
        : { level: "error", log: (_, message, ...details) => onProblem(message, details[0]) },
    database: { db, type: store.kind, transaction: false },
    ...userFields,
    emailAndPassword: {
      enabled: true,
      minPasswordLength,
      maxPasswordLength,
      password: {
        hash: async (password) => passwordHash ?? hasher.hash(password),
        verify: ({ password, hash }) => hasher.verify(password, hash),
      },
    },
    // better-auth would link any identity with a matching verified address. See sso-links.ts.
    account: { accountLinking: { enabled: false } },
    databaseHooks: { account: { create: withoutTokens, update: withoutTokens } },
    session: { expiresIn: sessionSeconds, updateAge: renewSeconds },
    rateLimit: { enabled: false },
    advanced: {
      useSecureCookies: publicUrl.startsWith("https:"),
      cookiePrefix,
      // By default, another application's TEST or NODE_ENV=test would turn the check off.
      disableOriginCheck: false,
      // Schema validation needs a separate connection, which isn't available inside a transaction.
      database: { validateSchema: !db.isTransaction },
    },
    plugins,
  });
}

/**
 * Converts better-auth's 4xx errors to undefined. A full disk or a database outage must not look like a wrong password.
 *
 * @throws Any other error.
 */
export function ignoreClientError(error: unknown): undefined {
  if (!isAPIError(error) || error.statusCode >= 500) throw error;
}

export type SignIn = ReturnType<typeof makeSignIn>;
export const createSignIn: (...args: Parameters<typeof makeSignIn>) => SignIn = makeSignIn;
