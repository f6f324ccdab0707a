import type { ColumnDataType, Generated, Kysely } from "kysely";
import { sql } from "kysely";
import { getBinaryTextType } from "../data/dialects.ts";
import type { Migration } from "../data/migrations.ts";
import type { Store } from "../data/store.ts";
import type { Role, TokenScope } from "./actor.ts";
import { createSignInTables } from "./sign-in-tables.ts";

/* Invitations and API tokens are stored as SHA-256 hashes. They have 256 random bits, so they need no salt. */

/** The provider's ID in the redirect URL, /api/auth/callback/oidc. */
export const oidcProvider = "oidc";

/** better-auth's user table, plus `role` and `shutOut`. */
export interface UserTable {
  readonly id: string;
  /** Unique, with ASCII letters in lowercase. */
  readonly email: string;
  /** Required by better-auth. Only the migration to `sso_approval` reads it. */
  readonly emailVerified: boolean | 0 | 1;
  readonly name: string;
  readonly role: Role;
  /** Whether the user is blocked. */
  readonly shutOut: boolean | 0 | 1;
}

/** Managed by better-auth. */
export interface SessionTable {
  readonly id: string;
  readonly userId: string;
  readonly token: string;
  /** Shown in the session list. */
  readonly userAgent: string | null;
  /** Our column: "oidc" if SSO started the session. Null for a password, or if it wasn't recorded. */
  readonly provider: string | null;
  readonly createdAt: Date | string;
  readonly expiresAt: Date | string;
}

/** better-auth's table of sign-in methods. */
export interface AccountTable {
  readonly id: string;
  readonly userId: string;
  /** The user's ID for a password; the issuer and subject for SSO (see `getIdentity`). */
  readonly accountId: string;
  readonly createdAt: Date | string;
  readonly updatedAt: Date | string;
  /** "credential" for a password, or "oidc" for SSO. */
  readonly providerId: string;
  /** The password hash. Null for SSO. */
  readonly password: string | null;
}

export interface InvitationTable {
  readonly id: string;
  readonly secret_hash: string;
  /**
   * The new account's role, or the user whose password is being reset. `owner-password` also makes that user an owner.
   */
  readonly role: Role | `${"new" | "owner"}-password:${string}`;
  /** Null for the first owner's link, links from the CLI, and self-service password resets. */
  readonly invited_by: string | null;
  /** The invitee's address, if one was given. */
  readonly email: string | null;
  readonly created_at: number;
  readonly expires_at: number;
  readonly used_at: number | null;
  /** Null unless the email was queued. The three columns work like those of a notification. */
  readonly mail_state: "wanted" | "sent" | "failed" | "not-wanted" | null;
  readonly mail_attempts: Generated<number>;
  readonly mail_after: Generated<number>;
}

export interface ApiTokenTable {
  readonly id: string;
  readonly secret_hash: string;
  /** The token's first characters, which identify it in the list. */
  readonly prefix: string;
  readonly user_id: string;
  readonly name: string;
  readonly scope: TokenScope;
  readonly created_at: number;
  readonly used_at: number | null;
  /** Null for a token that never expires. Every new token does. */
  readonly expires_at: number | null;
}

export interface AuditTable {
  /** Starts at 1 and has no gaps. */
  readonly sequence: number;
  readonly at: number;
  readonly actor_id: string;
  readonly action: string;
  readonly subject: string;
  readonly detail: string;
  /** The previous entry's hash, or 64 zeros for the first entry. */
  readonly previous: string;
  readonly hash: string;
}

export interface FailedSignInTable {
  readonly id: string;
  readonly at: number;
  /** Null if the address is unknown. The submitted text isn't stored, because it may be a password. */
  readonly user_id: string | null;
  readonly ip_address: string;
  readonly reason: string;
}

/** An owner's one-time approval to link an SSO identity to an existing account. */
interface SsoApprovalTable {
  readonly user_id: string;
  /** Null for an approval that a migration created. */
  readonly approved_by: string | null;
  readonly expires_at: number;
}

/** The SSO identity or address of a blocked person who has no account. */
interface BlockedIdentityTable {
  readonly identity_hash: string;
  /** Empty in new rows. */
  readonly user_id: string;
}

export const ssoApprovalMs = 30 * 24 * 60 * 60 * 1_000;

/** An address that the SSO provider verified, or that an owner confirmed. It only counts while the user has it. */
interface ConfirmedAddressTable {
  readonly user_id: string;
  readonly email: string;
  readonly confirmed_at: number;
}

export interface AccountTables {
  readonly confirmed_address: ConfirmedAddressTable;
  readonly sso_approval: SsoApprovalTable;
  readonly blocked_identity: BlockedIdentityTable;
  readonly user: UserTable;
  readonly account: AccountTable;
  readonly invitation: InvitationTable;
  readonly session: SessionTable;
  /** State of SSO sign-ins in progress, managed by better-auth. */
  readonly verification: { readonly expiresAt: Date | string };
  readonly api_token: ApiTokenTable;
  readonly audit_entry: AuditTable;
  readonly failed_sign_in: FailedSignInTable;
}

/** Returns the store's database, typed with the account tables. */
export const getAccountDatabase = (store: Store): Kysely<AccountTables> => store.db as unknown as Kysely<AccountTables>;

/** Our columns in better-auth's user table. Users can't set them. */
export const userFields = {
  user: {
    additionalFields: {
      role: { type: "string", input: false, required: true, defaultValue: "reader" },
      shutOut: { type: "boolean", input: false, required: true, defaultValue: false },
    },
  },
} as const;

const accounts: Migration = {
  name: "0100-accounts",
  up: async (db, kind) => {
    const text = sql.raw(getBinaryTextType(kind)) as unknown as ColumnDataType;
    await createSignInTables(db, kind);
    await db.schema
      .createTable("invitation")
      .addColumn("id", text, (column) => column.primaryKey())
      .addColumn("secret_hash", text, (column) => column.notNull().unique())
      .addColumn("role", text, (column) => column.notNull())
      .addColumn("invited_by", "text", (column) => column.references("user.id"))
      .addColumn("created_at", "bigint", (column) => column.notNull())
      .addColumn("expires_at", "bigint", (column) => column.notNull())
      .addColumn("used_at", "bigint")
      .execute();
    await addTokens(db, text);
    await db.schema
      .createTable("audit_entry")
      .addColumn("sequence", "bigint", (column) => column.primaryKey())
      .addColumn("at", "bigint", (column) => column.notNull())
      .addColumn("actor_id", "text", (column) => column.notNull())
      .addColumn("action", "text", (column) => column.notNull())
      .addColumn("subject", "text", (column) => column.notNull())
      .addColumn("detail", "text", (column) => column.notNull())
      .addColumn("previous", "text", (column) => column.notNull())
      .addColumn("hash", "text", (column) => column.notNull())
      .execute();
  },
};

async function addTokens(db: Kysely<unknown>, text: ColumnDataType): Promise<void> {
  await db.schema
    .createTable("api_token")
    .addColumn("id", text, (column) => column.primaryKey())
    .addColumn("secret_hash", text, (column) => column.notNull().unique())
    .addColumn("prefix", "text", (column) => column.notNull())
    .addColumn("user_id", "text", (column) => column.notNull().references("user.id"))
    .addColumn("name", "text", (column) => column.notNull())
    .addColumn("scope", "text", (column) => column.notNull())
    .addColumn("created_at", "bigint", (column) => column.notNull())
    .addColumn("used_at", "bigint")
    .execute();
}

const invitationEmail: Migration = {
  name: "0101-invitations-for-whom",
  up: async (db) => db.schema.alterTable("invitation").addColumn("email", "text").execute(),
};

const tokenExpiry: Migration = {
  name: "0102-access-ends",
  up: async (db) => {
    await db.schema.alterTable("api_token").addColumn("expires_at", "bigint").execute();
    // Nothing uses the provider's tokens.
    await sql`update account set "accessToken" = null, "refreshToken" = null, "idToken" = null`.execute(db);
  },
};

const failedSignIns: Migration = {
  name: "0103-failed-sign-ins",
  up: async (db, kind) => {
    const text = sql.raw(getBinaryTextType(kind)) as unknown as ColumnDataType;
    await db.schema
      .createTable("failed_sign_in")
      .addColumn("id", text, (column) => column.primaryKey())
      .addColumn("at", "bigint", (column) => column.notNull())
      .addColumn("user_id", text)
      .addColumn("ip_address", "text", (column) => column.notNull())
      .addColumn("reason", "text", (column) => column.notNull())
      .execute();
  },
};

const ssoApprovals: Migration = {
  name: "0420-sso-approvals",
  up: async (db) => {
    await db.schema
      .createTable("sso_approval")
      .addColumn("user_id", "text", (column) => column.primaryKey().references("user.id"))
      .addColumn("approved_by", "text")
      .addColumn("expires_at", "bigint", (column) => column.notNull())
      .execute();
    // Without this table, a pending approval is a verified address that has no link.
    await sql`insert into sso_approval (user_id, expires_at)
      select id, ${sql.lit(Date.now() + ssoApprovalMs)} from "user"
      where "emailVerified" and id not in (select "userId" from account where "providerId" = 'oidc')`.execute(db);
  },
};

const invitationQueue: Migration = {
  name: "0421-invitation-queue",
  up: async (db) => {
    const table = db.schema.alterTable("invitation");
    await table.addColumn("mail_state", "text").execute();
    await table.addColumn("mail_attempts", "integer", (column) => column.notNull().defaultTo(0)).execute();
    await table.addColumn("mail_after", "bigint", (column) => column.notNull().defaultTo(0)).execute();
  },
};

const blockedIdentities: Migration = {
  name: "0423-blocked-identities",
  up: async (db) => {
    await db.schema
      .createTable("blocked_identity")
      .addColumn("identity_hash", "text", (column) => column.primaryKey())
      .addColumn("user_id", "text", (column) => column.notNull())
      .execute();
  },
};

const sessionProvider: Migration = {
  name: "0424-session-provider",
  up: async (db) => db.schema.alterTable("session").addColumn("provider", "text").execute(),
};

const confirmedAddresses: Migration = {
  name: "1100-confirmed-addresses",
  up: async (db, kind) => {
    const text = sql.raw(getBinaryTextType(kind)) as unknown as ColumnDataType;
    await db.schema
      .createTable("confirmed_address")
      .addColumn("user_id", text, (column) => column.primaryKey().references("user.id").onDelete("cascade"))
      .addColumn("email", "text", (column) => column.notNull())
      .addColumn("confirmed_at", "bigint", (column) => column.notNull())
      .execute();
  },
};

/** These run even if accounts are disabled, so that every store has the same schema. */
export const accountMigrations: readonly Migration[] = [
  accounts,
  invitationEmail,
  tokenExpiry,
  failedSignIns,
  ssoApprovals,
  invitationQueue,
  blockedIdentities,
  sessionProvider,
  confirmedAddresses,
];
