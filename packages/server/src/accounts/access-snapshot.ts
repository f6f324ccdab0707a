import { parseSigned } from "hono/utils/cookie";
import type { Store } from "../data/store.ts";
import { getAccountDatabase, oidcProvider } from "./account-tables.ts";
import { readBearerToken, usesBearerToken } from "./identify-request.ts";
import { selectForbiddenSessions } from "./password-sessions.ts";
import { hashSecret } from "./secrets.ts";
import { defaultSessionLimits, getMaxAgeMs } from "./session-limits.ts";
import { getSessionCookieName } from "./sign-in.ts";
import type { SignInSettings } from "./sign-in.ts";

/** Renewing a session isn't in the audit log, so the snapshot is also read again at this age. */
const maxSnapshotAgeMs = 30_000;

interface Grant {
  readonly userId: string;
  /** Unix time in milliseconds. */
  readonly endsAt: number;
}

const findUserId = (grant: Grant | undefined, now: number): string | undefined =>
  grant !== undefined && now < grant.endsAt ? grant.userId : undefined;

/**
 * A copy in memory of who has access, for use while the database is down. It has every valid session, and not only the
 * ones that this process has seen, because a reader may have been away for days, or served by another replica.
 */
export class AccessSnapshot {
  readonly #store: Store;
  readonly #settings: SignInSettings;
  /** Keyed by the session's token. */
  #sessions = new Map<string, Grant>();
  /** Keyed by the token's hash. */
  #ownerTokens = new Map<string, Grant>();
  /** The newest audit entry's hash at the last read, and that read's `performance.now()`. */
  #lastRead: { readonly auditHash: string | undefined; readonly at: number } | undefined;

  constructor(store: Store, settings: SignInSettings) {
    this.#store = store;
    this.#settings = settings;
  }

  /** Brings the snapshot up to date. Every change of access is audited, so this usually takes one small query. */
  async refresh(): Promise<void> {
    const entries = getAccountDatabase(this.#store).selectFrom("audit_entry").select("hash");
    const auditHash = (await entries.orderBy("sequence", "desc").limit(1).executeTakeFirst())?.hash;
    const at = performance.now();
    const last = this.#lastRead;
    if (last !== undefined && last.auditHash === auditHash && at - last.at < maxSnapshotAgeMs) return;
    this.#sessions = await this.#readSessions();
    this.#ownerTokens = await this.#readOwnerTokens();
    this.#lastRead = { auditHash, at };
  }

  /** Returns the ID of the user whose unexpired session made the request. */
  async findReader({ headers }: Request): Promise<string | undefined> {
    if (usesBearerToken(headers)) return undefined;
    const name = getSessionCookieName(this.#settings.publicUrl);
    const { [name]: token } = await parseSigned(headers.get("Cookie") ?? "", this.#settings.secret, name);
    return typeof token === "string" ? findUserId(this.#sessions.get(token), Date.now()) : undefined;
  }

  hasOwnerToken({ headers }: Request): boolean {
    const token = readBearerToken(headers);
    return token !== undefined && findUserId(this.#ownerTokens.get(hashSecret(token)), this.#store.now()) !== undefined;
  }

  async #readSessions(): Promise<Map<string, Grant>> {
    const { sessionLimits = defaultSessionLimits, passwords } = this.#settings;
    const db = getAccountDatabase(this.#store);
    const rows = await db
      .selectFrom("session")
      .innerJoin("user", "user.id", "session.userId")
      .leftJoin("account as sso", (join) =>
        join.onRef("sso.userId", "=", "user.id").on("sso.providerId", "=", oidcProvider),
      )
      .select(["token", "session.userId", "session.createdAt", "expiresAt", "shutOut", "sso.id as ssoLink"])
      .$if(passwords === "owners", (query) => query.where("session.id", "not in", selectForbiddenSessions(db)))
      .execute();
    const sessions = new Map<string, Grant>();
    for (const { token, userId, createdAt, expiresAt, shutOut, ssoLink } of rows) {
      const limitAt = new Date(createdAt).getTime() + getMaxAgeMs(sessionLimits, ssoLink !== null);
      if (!shutOut) sessions.set(token, { userId, endsAt: Math.min(new Date(expiresAt).getTime(), limitAt) });
    }
    return sessions;
  }

  async #readOwnerTokens(): Promise<Map<string, Grant>> {
    const rows = await getAccountDatabase(this.#store)
      .selectFrom("api_token")
      .innerJoin("user", "user.id", "api_token.user_id")
      .select(["secret_hash", "user_id", "expires_at", "shutOut"])
      .where("role", "=", "owner")
      .execute();
    const usable = rows.filter(({ shutOut }) => !shutOut);
    return new Map(usable.map((row) => [row.secret_hash, { userId: row.user_id, endsAt: row.expires_at ?? Infinity }]));
  }
}
