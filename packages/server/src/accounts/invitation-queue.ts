import type { Kysely, Selectable } from "kysely";
import { createHmac } from "node:crypto";
import type { Store } from "../data/store.ts";
import { mailLeaseMs } from "../mail/mail-server.ts";
import type { Mail } from "../mail/mail-server.ts";
import { computeNextMailState, stopsRound, tryToSend } from "../mail/retry.ts";
import type { DeliveryOptions, DeliveryResult } from "../mail/retry.ts";
import { AccountError } from "./account-error.ts";
import { getAccountDatabase } from "./account-tables.ts";
import type { AccountTables } from "./account-tables.ts";
import { isAtLeast } from "./actor.ts";
import type { Actor, Role } from "./actor.ts";
import { lockAudit } from "./audit-log.ts";
import { formatInvitationMail, formatPasswordResetMail, buildSecretUrl } from "./link-emails.ts";
import { createInvitation, parseResetUserId } from "./create-invitation.ts";
import { hashSecret } from "./secrets.ts";
import { foldAddress } from "./email-address.ts";

/** The result for one address of a bulk invitation. */
export type InvitationResult =
  | { readonly email: string; readonly status: "member" | "already-invited" }
  | { readonly email: string; readonly status: "queued" | "created"; readonly link: string };

/** A link's row, while one process holds the lease to send it. */
export type LeasedLink = Selectable<AccountTables["invitation"]>;

interface QueueOptions {
  readonly store: Store;
  readonly publicUrl: string;
  /** `FIELDBOOK_SECRET`. */
  readonly secret: string;
  readonly sendsMail: boolean;
}

/** Emails invitations and password reset links. The queue is in the database, so it survives restarts. */
export class InvitationQueue {
  readonly #options: QueueOptions;

  constructor(options: QueueOptions) {
    this.#options = options;
  }

  /** Derives the link's secret, so that it never has to be stored. */
  readonly #deriveSecret = (id: string): string =>
    createHmac("sha256", this.#options.secret).update(`invitation ${id}`).digest("base64url");

  /**
   * Invites every address that has neither an account nor an open invitation, in one transaction.
   *
   * @param emails Distinct addresses in lowercase.
   * @throws AccountError if the actor isn't an owner.
   */
  async invite(actor: Actor, role: Role, emails: readonly string[]): Promise<readonly InvitationResult[]> {
    if (!isAtLeast(actor, "owner")) throw new AccountError("Only an owner can invite people.", "not-allowed");
    const { store, publicUrl, sendsMail } = this.#options;
    return getAccountDatabase(store)
      .transaction()
      .execute(async (tx) => {
        await lockAudit(store, tx);
        const members = new Set((await tx.selectFrom("user").select("email").execute()).map(({ email }) => email));
        const open = tx
          .selectFrom("invitation")
          .select("email")
          .where("used_at", "is", null)
          .where("expires_at", ">", store.now());
        const invited = new Set((await open.execute()).map(({ email }) => foldAddress(email ?? "")));
        const results: InvitationResult[] = [];
        for (const email of emails) {
          if (members.has(email) || invited.has(email)) {
            results.push({ email, status: members.has(email) ? "member" : "already-invited" });
            continue;
          }
          const invitation = {
            role,
            invitedBy: actor.id,
            email,
            queueMail: sendsMail,
            deriveSecret: this.#deriveSecret,
          };
          const link = buildSecretUrl(publicUrl, "invitation", await createInvitation(store, tx, invitation));
          results.push({ email, status: sendsMail ? "queued" : "created", link });
        }
        return results;
      });
  }

  /** Returns the state of each open invitation's email that hasn't been sent, keyed by invitation ID. */
  async listUnsent(): Promise<ReadonlyMap<string, "queued" | "failed">> {
    const open = getAccountDatabase(this.#options.store).selectFrom("invitation").where("used_at", "is", null);
    const rows = await open.select(["id", "mail_state"]).where("mail_state", "in", ["wanted", "failed"]).execute();
    return new Map(rows.map(({ id, mail_state }) => [id, mail_state === "wanted" ? "queued" : "failed"]));
  }

  /**
   * Queues the email for a link that nobody has seen yet, and leases it to the caller for `sendLeased`. Only a hash of its
   * random secret is stored, so it gets a derived secret instead, which a later attempt can compute again.
   */
  async enqueue(
    randomSecret: string,
    db: Kysely<AccountTables> = getAccountDatabase(this.#options.store),
  ): Promise<{ readonly secret: string; readonly leased: LeasedLink }> {
    const link = db.selectFrom("invitation").select("id").where("secret_hash", "=", hashSecret(randomSecret));
    const { id } = await link.executeTakeFirstOrThrow();
    const secret = this.#deriveSecret(id);
    const lease = {
      mail_state: "wanted",
      mail_after: this.#options.store.now() + mailLeaseMs,
      mail_attempts: 1,
    } as const;
    const update = db.updateTable("invitation").set({ secret_hash: hashSecret(secret), ...lease });
    return { secret, leased: await update.where("id", "=", id).returningAll().executeTakeFirstOrThrow() };
  }

  /** Sends the emails that are due. Each is leased first, so that only one process sends it. */
  async send(options: DeliveryOptions): Promise<void> {
    const { store } = this.#options;
    const db = getAccountDatabase(store);
    const due = await db
      .selectFrom("invitation")
      .select("id")
      .where("mail_state", "=", "wanted")
      .where("mail_after", "<=", store.now())
      .where("used_at", "is", null)
      .where("expires_at", ">", store.now())
      // Password resets expire first, so they don't wait behind a bulk invitation.
      .orderBy("expires_at")
      .orderBy("id")
      .execute();
    for (const { id } of due) {
      const leased = await db
        .updateTable("invitation")
        .set(({ eb }) => ({ mail_after: store.now() + mailLeaseMs, mail_attempts: eb("mail_attempts", "+", 1) }))
        .where("id", "=", id)
        .where("mail_state", "=", "wanted")
        .where("mail_after", "<=", store.now())
        .returningAll()
        .executeTakeFirst();
      if (leased !== undefined && stopsRound(await this.sendLeased(leased, options))) return;
    }
  }

  /** Makes one attempt, and records when to make the next. */
  async sendLeased(leased: LeasedLink, options: DeliveryOptions): Promise<DeliveryResult | "not-wanted"> {
    const { store } = this.#options;
    const mail = await this.#buildMail(leased);
    const result = mail === undefined ? "not-wanted" : await tryToSend(mail, options);
    const isReset = parseResetUserId(leased.role) !== undefined;
    // The wait after a deferral grows with the email's age. Someone is waiting for a reset, so its wait stays short.
    const queued = isReset ? { ...leased, created_at: store.now() } : leased;
    const change =
      mail === undefined ? ({ mail_state: "failed" } as const) : computeNextMailState(result, queued, store.now());
    await getAccountDatabase(store).updateTable("invitation").set(change).where("id", "=", leased.id).execute();
    if (change.mail_state === "failed")
      options.onGiveUp?.(
        isReset ? "Gave up on a password reset email." : "Gave up on an invitation email. /people/ shows which one.",
      );
    return result;
  }

  /** Returns undefined if the address was removed, or if `FIELDBOOK_SECRET` changed and the link can't be derived. */
  async #buildMail({ id, role, email, invited_by, secret_hash }: LeasedLink): Promise<Mail | undefined> {
    const { store, publicUrl } = this.#options;
    const secret = this.#deriveSecret(id);
    const resetUserId = parseResetUserId(role);
    const users = getAccountDatabase(store).selectFrom("user").select(["name", "email"]);
    const user = await users.where("id", "=", resetUserId ?? invited_by ?? "").executeTakeFirst();
    if (user === undefined || hashSecret(secret) !== secret_hash) return undefined;
    if (resetUserId === undefined)
      return email === null ? undefined : formatInvitationMail(email, user.name, publicUrl, secret);
    const link = buildSecretUrl(publicUrl, "new-password", secret);
    return formatPasswordResetMail(user.email, link, invited_by === null ? "an hour" : "seven days");
  }
}
