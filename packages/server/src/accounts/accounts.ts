import type { Transaction } from "kysely";
import { createHmac } from "node:crypto";
import { isRejectedStatement } from "../data/dialects.ts";
import type { Tables } from "../data/schema.ts";
import type { Store } from "../data/store.ts";
import { upsertPerson } from "../threads/people.ts";
import { endAllShares } from "../tracks/share-tables.ts";
import { AccountError } from "./account-error.ts";
import { getAccountDatabase } from "./account-tables.ts";
import type { AccountTables, InvitationTable } from "./account-tables.ts";
import { isAtLeast } from "./actor.ts";
import type { Actor, Role } from "./actor.ts";
import { canUsePassword } from "./admission-rules.ts";
import { lockAudit, recordAuditEvent } from "./audit-log.ts";
import type { AuditEvent } from "./audit-log.ts";
import { assertNotCommon } from "./common-passwords.ts";
import { becomeOwner, updateProfile } from "./update-profile.ts";
import { listUsers } from "./list-users.ts";
import type { TeamUser } from "./list-users.ts";
import { findActor } from "./find-actor.ts";
import { assertAddressIsFree, assertPasswordLength } from "./join-problems.ts";
import { parseResetUserId, buildInvitationEvent, createInvitation } from "./create-invitation.ts";
import type { OpenInvitation } from "./create-invitation.ts";
import { cancelResetLinks, revokeAccess } from "./revoke-access.ts";
import { hashSecret } from "./secrets.ts";
import { hasEnded, listSessions } from "./sessions.ts";
import type { SessionSummary } from "./sessions.ts";
import { sharedHasher, createSignIn, ignoreClientError } from "./sign-in.ts";
import type { SignIn, SignInSettings } from "./sign-in.ts";
import { approveLink } from "./sso-links.ts";

export interface NewUser {
  readonly name: string;
  readonly email: string;
  readonly password: string;
}

type Tx = Transaction<AccountTables>;

const forbidden = "Your role doesn't allow that.";
const ssoOnly = "Only owners can use a password. Open the sign-in page and sign in with your organization.";

/** Manages a team's users, invitations, and sessions. */
export class Accounts {
  readonly #store: Store;
  readonly #settings: SignInSettings;
  readonly #signIn: SignIn;

  constructor(store: Store, settings: SignInSettings) {
    this.#store = store;
    this.#settings = settings;
    this.#signIn = createSignIn(store, settings);
  }

  /** Whether only owners can use a password. */
  get limitsPasswords(): boolean {
    return this.#settings.passwords === "owners";
  }

  /**
   * Returns the first owner's setup secret, or undefined if there's already an owner. Processes that share a
   * `FIELDBOOK_SECRET` return the same secret until it's used or a week old.
   */
  async setUp(): Promise<string | undefined> {
    const deriveSecret = (id: string): string =>
      createHmac("sha256", this.#settings.secret).update(`first owner ${id}`).digest("base64url");
    return this.#write(async (tx) => {
      await lockAudit(this.#store, tx);
      const owner = await tx.selectFrom("user").select("id").where("role", "=", "owner").executeTakeFirst();
      if (owner !== undefined) return undefined;
      const open = tx.selectFrom("invitation").select(["id", "secret_hash"]).where("used_at", "is", null);
      const pending = await open.where("expires_at", ">", this.#store.now()).execute();
      const existing = pending.find(({ id, secret_hash }) => hashSecret(deriveSecret(id)) === secret_hash);
      if (existing !== undefined) return deriveSecret(existing.id);
      await this.#cancelSetupLinks(tx);
      return createInvitation(this.#store, tx, { role: "owner", invitedBy: null, deriveSecret });
    });
  }

  /** Cancels any unused setup links. */
  async #cancelSetupLinks(tx: Tx): Promise<void> {
    const open = tx.deleteFrom("invitation").where("invited_by", "is", null).where("used_at", "is", null);
    await open.where("role", "=", "owner").execute();
  }

  /**
   * @param email Identifies the invitation in the list.
   * @returns A single-use secret that expires in seven days.
   * @throws AccountError if the actor isn't an owner.
   */
  async invite(actor: Actor, role: Role, email?: string): Promise<string> {
    if (!isAtLeast(actor, "owner")) throw new AccountError(forbidden, "not-allowed");
    return this.#write((tx) => createInvitation(this.#store, tx, { role, invitedBy: actor.id, email }));
  }

  /**
   * Redeems an invitation or a password reset link, atomically.
   *
   * @param newUser For a password reset, the name is empty.
   * @returns Headers that set the session cookie.
   * @throws AccountError if the link is used, expired, or unknown, or the account can't be created.
   */
  async accept(secret: string, newUser: NewUser, headers: Headers): Promise<Headers> {
    await assertNotCommon(newUser.password);
    const hash = await (this.#settings.hasher ?? sharedHasher).hash(newUser.password);
    try {
      const joined = await this.#write(async (tx) => {
        const invitation = await this.#redeemInvitation(tx, secret, newUser.name === "" ? "secret" : "invitation");
        const { publicUrl, secret: key } = this.#settings;
        const signIn = createSignIn(this.#store, { publicUrl, secret: key }, tx, hash);
        const resetUserId = parseResetUserId(invitation.role);
        if (resetUserId === undefined && newUser.name === "") {
          throw new AccountError("This is an invitation, not a password reset link. Use it to join.");
        }
        if (resetUserId === undefined) return this.#join(tx, signIn, invitation, newUser, headers);
        if (invitation.role.startsWith("owner-")) await becomeOwner(this.#store, tx, resetUserId);
        return this.#resetPassword(tx, signIn, resetUserId, newUser, hash);
      });
      return joined ?? (await this.signIn(newUser.email, newUser.password, headers)) ?? new Headers();
    } catch (error) {
      if (error instanceof AccountError) throw error;
      if (!isRejectedStatement(error)) ignoreClientError(error);
      throw new AccountError("The account couldn't be created. Check the name and email address, and try again.");
    }
  }

  /** Marks an invitation as used in a single statement, so that only one concurrent request wins. */
  async #redeemInvitation(tx: Tx, secret: string, linkKind: string): Promise<Pick<InvitationTable, "id" | "role">> {
    const now = this.#store.now();
    const invitation = await tx
      .updateTable("invitation")
      .set({ used_at: now })
      .where("secret_hash", "=", hashSecret(secret))
      .where("used_at", "is", null)
      .where("expires_at", ">", now)
      .returning(["id", "role", "invited_by"])
      .executeTakeFirst();
    // An invitation lapses when its author is no longer an owner.
    const inviter = invitation?.invited_by ?? null;
    if (invitation === undefined || (inviter !== null && !isAtLeast(await findActor(tx, inviter), "owner"))) {
      throw new AccountError(`This ${linkKind} was already used or has expired. Ask an owner for a new one.`);
    }
    return invitation;
  }

  async #join(
    tx: Tx,
    signIn: SignIn,
    invitation: Pick<InvitationTable, "id" | "role">,
    newUser: NewUser,
    headers: Headers,
  ): Promise<Headers> {
    if (!canUsePassword(this.#settings, invitation.role)) throw new AccountError(ssoOnly);
    // In the other order, a short password would let an invitee test addresses without ever using up the link.
    assertPasswordLength(newUser.password);
    await assertAddressIsFree(tx, newUser.email);
    const created = await signIn.api.signUpEmail({ body: { ...newUser }, headers, returnHeaders: true });
    const { id } = created.response.user;
    const role = invitation.role as Role;
    await tx.updateTable("user").set({ role }).where("id", "=", id).execute();
    if (role === "owner") await this.#cancelSetupLinks(tx);
    const detail = `${role} by ${invitation.id}`;
    await this.#audit(tx, { actorId: id, action: "person.joined", subject: id, detail });
    // This makes new members available for mentions before their first post.
    await upsertPerson(tx as unknown as Transaction<Tables>, { id, name: newUser.name });
    return created.headers;
  }

  /** Lists all users, sorted by email address. */
  async listUsers(): Promise<readonly TeamUser[]> {
    return listUsers(this.#store);
  }

  /** Lists usable invitations, newest first. */
  async listInvitations(): Promise<readonly OpenInvitation[]> {
    return getAccountDatabase(this.#store)
      .selectFrom("invitation")
      .select(["id", "role", "email", "expires_at as expiresAt"])
      .where("used_at", "is", null)
      .where("expires_at", ">", this.#store.now())
      .orderBy("id", "desc")
      .execute();
  }

  /** @throws AccountError if the actor isn't an owner. */
  async revokeInvitation(actor: Actor, invitationId: string): Promise<void> {
    if (!isAtLeast(actor, "owner")) throw new AccountError(forbidden, "not-allowed");
    await this.#write(async (tx) => {
      const open = tx.deleteFrom("invitation").where("id", "=", invitationId).where("used_at", "is", null);
      const revoked = await open.returning(["id", "role"]).executeTakeFirst();
      if (revoked === undefined) return;
      await this.#audit(tx, { actorId: actor.id, ...buildInvitationEvent(revoked, "revoked") });
    });
  }

  /** Sets a user's password and ends their sessions. SSO-only users get their first password this way. */
  async #resetPassword(
    tx: Tx,
    signIn: SignIn,
    id: string,
    { email, password }: NewUser,
    hash: string,
  ): Promise<undefined> {
    const user = await tx.selectFrom("user").select(["email", "role"]).where("id", "=", id).executeTakeFirst();
    if (user?.email !== email) throw new AccountError("Enter the email address of the account that this link is for.");
    assertPasswordLength(password);
    if (!canUsePassword(this.#settings, user.role)) throw new AccountError(ssoOnly);
    const { internalAdapter } = await signIn.$context;
    const signInMethods = tx.selectFrom("account").select("userId").where("userId", "=", id);
    const hasPassword = await signInMethods.where("providerId", "=", "credential").executeTakeFirst();
    if (hasPassword !== undefined) await internalAdapter.updatePassword(id, hash);
    else await internalAdapter.createAccount({ userId: id, accountId: id, providerId: "credential", password: hash });
    await revokeAccess(tx, id);
    await this.#audit(tx, { actorId: id, action: "password.renewed", subject: id });
  }

  /**
   * @returns The secret for resetting the password at /new-password/.
   * @throws AccountError if the actor isn't an owner or the user doesn't exist.
   */
  async issuePasswordReset(actor: Actor, personId: string): Promise<string> {
    if (!isAtLeast(actor, "owner")) throw new AccountError(forbidden, "not-allowed");
    return this.#write(async (tx) => {
      const user = await tx.selectFrom("user").select("id").where("id", "=", personId).executeTakeFirst();
      if (user === undefined) throw new AccountError("User not found.", "not-found");
      return createInvitation(this.#store, tx, { role: `new-password:${personId}`, invitedBy: actor.id });
    });
  }

  /**
   * Changes the actor's password, ends their other sessions, and revokes their tokens.
   *
   * @returns Headers that set the cookie for the continuing session.
   * @throws AccountError if the current password is wrong, or the new one is too short or too common.
   */
  async changePassword(actor: Actor, current: string, newPassword: string, headers: Headers): Promise<Headers> {
    if (!canUsePassword(this.#settings, actor.role)) throw new AccountError(ssoOnly);
    await assertNotCommon(newPassword);
    const body = { currentPassword: current, newPassword, revokeOtherSessions: true };
    const result = await this.#signIn.api
      .changePassword({ body, headers, returnHeaders: true })
      .catch(ignoreClientError);
    if (result === undefined) {
      throw new AccountError("The current password is wrong, or the new one isn't 12 to 256 characters long.");
    }
    await this.#write(async (tx) => {
      await tx.deleteFrom("api_token").where("user_id", "=", actor.id).execute();
      await cancelResetLinks(tx, actor.id);
      await this.#audit(tx, { actorId: actor.id, action: "password.changed", subject: actor.id });
    });
    return result.headers;
  }

  /** @returns Headers that set the session cookie, or undefined for a wrong password or an unknown address. */
  async signIn(email: string, password: string, headers: Headers): Promise<Headers | undefined> {
    const body = { email, password };
    const result = await this.#signIn.api.signInEmail({ body, headers, returnHeaders: true }).catch(ignoreClientError);
    if (result === undefined) return undefined;
    const { id } = result.response.user;
    const actor = await findActor(getAccountDatabase(this.#store), id);
    if (actor === undefined || !canUsePassword(this.#settings, actor.role)) {
      await getAccountDatabase(this.#store).deleteFrom("session").where("token", "=", result.response.token).execute();
      return undefined;
    }
    await this.#write((tx) => this.#audit(tx, { actorId: id, action: "session.began", subject: id }));
    return result.headers;
  }

  /** Ends the request's session. */
  async signOut(headers: Headers): Promise<Headers> {
    const actor = await this.identify(headers);
    const ended = await this.#signIn.api.signOut({ headers, returnHeaders: true });
    if (actor !== undefined) {
      const { id } = actor;
      await this.#write((tx) => this.#audit(tx, { actorId: id, action: "session.ended", subject: id }));
    }
    return ended.headers;
  }

  /** Returns the user for the session cookie in `headers`. */
  async identify(headers: Headers): Promise<Actor | undefined> {
    return (await this.authenticate(headers)).actor;
  }

  /**
   * Returns the session's user and any renewed cookies. Active sessions are renewed daily. Without the new cookie, the
   * browser would drop the session after a week.
   */
  async authenticate(
    headers: Headers,
  ): Promise<{ readonly actor: Actor | undefined; readonly cookies: readonly string[] }> {
    const { response, headers: responseHeaders } = await this.#signIn.api.getSession({ headers, returnHeaders: true });
    if (response === null) return { actor: undefined, cookies: [] };
    if (await hasEnded(this.#store, this.#settings, response.session)) {
      await getAccountDatabase(this.#store).deleteFrom("session").where("id", "=", response.session.id).execute();
      return { actor: undefined, cookies: [] };
    }
    const actor = await findActor(getAccountDatabase(this.#store), response.user.id);
    return { actor, cookies: actor === undefined ? [] : responseHeaders.getSetCookie() };
  }

  /** Returns the ID of the request's session. */
  async findSessionId(headers: Headers): Promise<string | undefined> {
    return (await this.#signIn.api.getSession({ headers }))?.session.id;
  }

  /** Lists the actor's active sessions, newest first. */
  async listSessions(actor: Actor): Promise<readonly SessionSummary[]> {
    return listSessions(this.#store, this.#settings, actor.id);
  }

  /** Ends one of the actor's sessions. Ignores other users' sessions. */
  async revokeSession(actor: Actor, sessionId: string): Promise<void> {
    await this.#write(async (tx) => {
      const ownSession = tx.deleteFrom("session").where("id", "=", sessionId).where("userId", "=", actor.id);
      const { numDeletedRows } = await ownSession.executeTakeFirstOrThrow();
      if (numDeletedRows === 0n) return;
      await this.#audit(tx, { actorId: actor.id, action: "session.revoked", subject: sessionId });
    });
  }

  /**
   * Changes a user's role, or blocks them. Blocking ends their sessions and sharing, and revokes their tokens.
   *
   * @throws AccountError if the actor isn't an owner, or no owner would remain.
   */
  async updateUser(actor: Actor, personId: string, change: Role | "shut-out"): Promise<void> {
    if (!isAtLeast(actor, "owner")) throw new AccountError(forbidden, "not-allowed");
    await this.#write(async (tx) => {
      // Write the audit entry first, because its lock serializes changes to users.
      await this.#audit(tx, { actorId: actor.id, action: "person.changed", subject: personId, detail: change });
      const changes =
        change === "shut-out" ? { shutOut: this.#dbBoolean(true) } : { role: change, shutOut: this.#dbBoolean(false) };
      const updated = await tx.updateTable("user").set(changes).where("id", "=", personId).executeTakeFirstOrThrow();
      if (updated.numUpdatedRows === 0n) throw new AccountError("User not found.", "not-found");
      const owners = tx.selectFrom("user").select("id").where("role", "=", "owner");
      const remainingOwner = await owners.where("shutOut", "=", this.#dbBoolean(false)).executeTakeFirst();
      if (remainingOwner === undefined)
        throw new AccountError("A handbook needs an owner. Make someone else an owner first.");
      if (change !== "owner") {
        // Their unused links would let them regain access.
        const issuedLinks = tx.deleteFrom("invitation").where("invited_by", "=", personId).where("used_at", "is", null);
        await issuedLinks.execute();
        await tx.deleteFrom("sso_approval").where("approved_by", "=", personId).execute();
      }
      if (change !== "shut-out") return;
      await revokeAccess(tx, personId);
      await endAllShares(tx, personId);
    });
  }

  /**
   * Changes a user's name or email address.
   *
   * @throws AccountError if the actor lacks permission or another account has the address.
   */
  async updateProfile(actor: Actor, personId: string, { name, email }: Omit<NewUser, "password">): Promise<void> {
    if (actor.id !== personId && !isAtLeast(actor, "owner")) throw new AccountError(forbidden, "not-allowed");
    await this.#write((tx) => updateProfile(this.#store, tx, actor.id, { id: personId, name, email }));
  }

  /**
   * Approves one SSO link: the next identity that signs in with the user's email address gets their account.
   *
   * @throws AccountError if the actor isn't an owner or the user doesn't exist.
   */
  async allowSingleSignOn(actor: Actor, personId: string): Promise<void> {
    if (!isAtLeast(actor, "owner")) throw new AccountError(forbidden, "not-allowed");
    await this.#write((tx) => approveLink(this.#store, tx, actor.id, personId));
  }

  /** better-auth stores booleans as integers in SQLite and as booleans in PostgreSQL. */
  #dbBoolean(value: boolean): boolean | 0 | 1 {
    return this.#store.kind === "postgres" ? value : value ? 1 : 0;
  }

  #write<Result>(work: (tx: Tx) => Promise<Result>): Promise<Result> {
    return getAccountDatabase(this.#store).transaction().execute(work);
  }

  #audit(tx: Tx, event: AuditEvent): Promise<void> {
    return recordAuditEvent(this.#store, tx, event);
  }
}
