import { MailError } from "../mail/mail-error.ts";
import type { MailFailure } from "../mail/mail-error.ts";
import type { Deliver, Mail } from "../mail/mail-server.ts";
import { stopsRound, tryToSend } from "../mail/retry.ts";
import { isRejectedStatement } from "../data/dialects.ts";
import type { Store } from "../data/store.ts";
import { RateLimiter } from "../security/rate-limiter.ts";
import { getAccountDatabase } from "./account-tables.ts";
import type { Accounts } from "./accounts.ts";
import type { Actor, Role } from "./actor.ts";
import { formatInvitationMail, buildSecretUrl, formatPasswordResetMail } from "./link-emails.ts";
import { createInvitation } from "./create-invitation.ts";

/** A one-time link for a single recipient. */
export interface IssuedLink {
  readonly secret: string;
  readonly link: string;
  /** Null if the link wasn't emailed. */
  readonly mail: SendResult | null;
}

/** The result of sending an email. */
export interface SendResult {
  readonly to: string;
  /** Whether the mail server accepted it. */
  readonly accepted: boolean;
  /** The reason it wasn't accepted. */
  readonly problem?: string;
  readonly failure?: MailFailure;
}

export interface AccountMailerOptions {
  readonly store: Store;
  readonly accounts: Accounts;
  /** The handbook's public URL, without a trailing slash. */
  readonly publicUrl: string;
  /** Default: no email is sent, and owners share links themselves. */
  readonly deliver?: Deliver;
  /** How long a request waits for the mail server. Default: 15,000, well below the usual proxy timeout. */
  readonly requestWaitMs?: number;
  readonly onError: (error: unknown) => void;
}

/**
 * Anyone can request a reset, so this limit protects the recipient's inbox: a burst of three, then one every 20
 * minutes.
 */
const resetLimit = { burst: 3, perMinute: 1 / 20 };
const resetTtlMs = 60 * 60 * 1_000;
const resetRetryMs = 60_000;

/** Creates invitation and password reset links, and emails them if a mail server is configured. */
export class AccountMailer {
  readonly #options: AccountMailerOptions;
  readonly #resetLimiter = new RateLimiter(resetLimit);
  #inFlight = Promise.resolve();
  /** Held only in memory because the links are secret. After a restart, users request a new one. */
  readonly #unsent: { readonly mail: Mail; readonly until: number; readonly retryAt: number }[] = [];
  /** Reset requests that have no link yet, because the database was down. Their deadlines, by address. */
  readonly #pendingResets = new Map<string, number>();

  constructor(options: AccountMailerOptions) {
    this.#options = options;
  }

  get sendsMail(): boolean {
    return this.#options.deliver !== undefined;
  }

  /**
   * @param email The address to send the link to.
   * @throws AccountError if the actor isn't an owner.
   */
  async invite(actor: Actor, role: Role, email?: string): Promise<IssuedLink> {
    const { accounts, publicUrl } = this.#options;
    const secret = await accounts.invite(actor, role, email);
    const link = buildSecretUrl(publicUrl, "invitation", secret);
    if (email === undefined) return { secret, link, mail: null };
    return {
      secret,
      link,
      mail: await this.#sendWithTimeout(formatInvitationMail(email, actor.name, publicUrl, secret)),
    };
  }

  /** @throws AccountError if the actor isn't an owner or the user doesn't exist. */
  async issuePasswordReset(actor: Actor, personId: string): Promise<IssuedLink> {
    const { accounts, publicUrl } = this.#options;
    const secret = await accounts.issuePasswordReset(actor, personId);
    const link = buildSecretUrl(publicUrl, "new-password", secret);
    const user = (await accounts.listUsers()).find(({ id }) => id === personId);
    if (user === undefined) return { secret, link, mail: null };
    return {
      secret,
      link,
      mail: await this.#sendWithTimeout(formatPasswordResetMail(user.email, link, "seven days")),
    };
  }

  /** Sends a test email to the actor. Returns null if email isn't configured. */
  async sendTest(actor: Actor): Promise<SendResult | null> {
    const { store, publicUrl } = this.#options;
    const account = getAccountDatabase(store).selectFrom("user").select("email").where("id", "=", actor.id);
    const to = (await account.executeTakeFirst())?.email;
    const text = `Email works. This message was sent by the handbook at ${publicUrl}/\n`;
    return to === undefined ? null : this.#sendWithTimeout({ to, subject: "[Fieldbook] Test email", text });
  }

  /**
   * Handles a forgotten password in the background, so that neither the response nor its timing reveals whether the
   * account exists.
   */
  requestPasswordReset(email: string): void {
    if (this.#resetLimiter.take(email) > 0) return;
    const deadline = this.#options.store.now() + resetTtlMs;
    this.#inFlight = this.#inFlight.then(() => this.#tryPasswordReset(email, deadline));
  }

  /** Waits for background work to finish. */
  async idle(): Promise<void> {
    await this.#inFlight;
  }

  async #tryPasswordReset(email: string, deadline: number): Promise<void> {
    try {
      await this.#sendPasswordReset(email);
    } catch (error) {
      this.#options.onError(error);
      // The user has already been told to check their inbox.
      if (!isRejectedStatement(error)) this.#pendingResets.set(email, deadline);
    }
  }

  async #sendPasswordReset(email: string): Promise<void> {
    const { store, publicUrl } = this.#options;
    const db = getAccountDatabase(store);
    const user = await db
      .selectFrom("user")
      .innerJoin("account", "account.userId", "user.id")
      .select(["user.id", "user.shutOut"])
      .where("user.email", "=", email)
      // SSO-only users have no password.
      .where("account.password", "is not", null)
      .executeTakeFirst();
    if (user === undefined || Boolean(user.shutOut)) return;
    const invite = { role: `new-password:${user.id}`, invitedBy: null, ttlMs: resetTtlMs } as const;
    const secret = await db.transaction().execute((tx) => createInvitation(store, tx, invite));
    const mail = formatPasswordResetMail(email, buildSecretUrl(publicUrl, "new-password", secret), "an hour");
    const until = store.now() + resetTtlMs;
    const sent = await this.#send(mail);
    if (isTemporary(sent?.failure)) this.#unsent.push({ mail, until, retryAt: store.now() + resetRetryMs });
  }

  /** Retries password reset emails that failed temporarily, until their links expire. */
  async sendUnsent(): Promise<void> {
    const { store, deliver, publicUrl } = this.#options;
    if (deliver === undefined) return;
    const now = store.now();
    const pending = [...this.#pendingResets].filter(([, deadline]) => deadline > now);
    this.#pendingResets.clear();
    for (const [email, deadline] of pending) await this.#tryPasswordReset(email, deadline);
    const valid = this.#unsent.splice(0).filter(({ until }) => until > now);
    const waiting = valid.filter(({ retryAt }) => retryAt <= now);
    this.#unsent.push(...valid.filter(({ retryAt }) => retryAt > now));
    for (const [index, entry] of waiting.entries()) {
      // The first failure is already in the log.
      const result = await tryToSend(entry.mail, { site: publicUrl, deliver });
      if (isTemporary(result)) this.#unsent.push({ ...entry, retryAt: store.now() + resetRetryMs });
      if (!stopsRound(result)) continue;
      this.#unsent.push(...waiting.slice(index + 1));
      return;
    }
  }

  /** Sends an email during a request. If the mail server is slow, this returns early and the delivery continues. */
  async #sendWithTimeout(mail: Mail): Promise<SendResult | null> {
    const { requestWaitMs = 15_000 } = this.#options;
    const problem = `The mail server hasn't responded in ${requestWaitMs / 1_000} s, but may still deliver the email. If it doesn't, check the host and port in FIELDBOOK_SMTP_URL.`;
    const slow = Promise.withResolvers<SendResult>();
    const timer = setTimeout(() => slow.resolve({ to: mail.to, accepted: false, problem }), requestWaitMs);
    return Promise.race([this.#send(mail), slow.promise]).finally(() => clearTimeout(timer));
  }

  async #send(mail: Mail): Promise<SendResult | null> {
    const { deliver, onError } = this.#options;
    if (deliver === undefined) return null;
    try {
      await deliver(mail);
      return { to: mail.to, accepted: true };
    } catch (error) {
      const problem = error instanceof Error ? error.message : String(error);
      onError(problem);
      return {
        to: mail.to,
        accepted: false,
        problem,
        failure: error instanceof MailError ? error.failure : "rejected",
      };
    }
  }
}

const isTemporary = (result: string | undefined): boolean => result === "unavailable" || result === "deferred";
