import type { MailFailure } from "../mail/mail-error.ts";
import type { Deliver } from "../mail/mail-server.ts";
import { tryToSend } from "../mail/retry.ts";
import type { DeliveryOptions, DeliveryResult } from "../mail/retry.ts";
import { isRejectedStatement } from "../data/dialects.ts";
import type { Store } from "../data/store.ts";
import { RateLimiter } from "../security/rate-limiter.ts";
import { getAccountDatabase } from "./account-tables.ts";
import type { Accounts } from "./accounts.ts";
import type { Actor, Role } from "./actor.ts";
import { buildSecretUrl } from "./link-emails.ts";
import { createInvitation } from "./create-invitation.ts";
import type { InvitationQueue } from "./invitation-queue.ts";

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
  /** Holds each link's email until the mail server accepts it. */
  readonly invitations: InvitationQueue;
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

type Attempt = (options: DeliveryOptions) => Promise<DeliveryResult | "not-wanted">;

/** Creates invitation and password reset links, and emails them if a mail server is configured. */
export class AccountMailer {
  readonly #options: AccountMailerOptions;
  readonly #resetLimiter = new RateLimiter(resetLimit);
  #inFlight = Promise.resolve();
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
    return this.#issue("invitation", await this.#options.accounts.invite(actor, role, email), email);
  }

  /** @throws AccountError if the actor isn't an owner or the user doesn't exist. */
  async issuePasswordReset(actor: Actor, personId: string): Promise<IssuedLink> {
    const { accounts } = this.#options;
    const secret = await accounts.issuePasswordReset(actor, personId);
    return this.#issue("new-password", secret, (await accounts.listUsers()).find(({ id }) => id === personId)?.email);
  }

  /** Queues a new link's email, and makes the first attempt right away, so that the owner sees the result. */
  async #issue(page: "invitation" | "new-password", randomSecret: string, to: string | undefined): Promise<IssuedLink> {
    const { invitations, publicUrl } = this.#options;
    if (to === undefined || !this.sendsMail)
      return { secret: randomSecret, link: buildSecretUrl(publicUrl, page, randomSecret), mail: null };
    const { secret, leased } = await invitations.enqueue(randomSecret);
    const mail = await this.#sendWithTimeout(to, (options) => invitations.sendLeased(leased, options));
    return { secret, link: buildSecretUrl(publicUrl, page, secret), mail };
  }

  /** Sends a test email to the actor. Returns null if email isn't configured. */
  async sendTest(actor: Actor): Promise<SendResult | null> {
    const { store, publicUrl } = this.#options;
    const account = getAccountDatabase(store).selectFrom("user").select("email").where("id", "=", actor.id);
    const to = (await account.executeTakeFirst())?.email;
    const text = `Email works. This message was sent by the handbook at ${publicUrl}/\n`;
    if (to === undefined) return null;
    return this.#sendWithTimeout(to, (options) => tryToSend({ to, subject: "[Fieldbook] Test email", text }, options));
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
    const { store, invitations } = this.#options;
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
    const { leased } = await db
      .transaction()
      .execute(async (tx) => invitations.enqueue(await createInvitation(store, tx, invite), tx));
    await this.#send(email, (options) => invitations.sendLeased(leased, options));
  }

  /** Retries the password resets that were requested while the database was down, for up to an hour. */
  async sendUnsent(): Promise<void> {
    const now = this.#options.store.now();
    const pending = [...this.#pendingResets].filter(([, deadline]) => deadline > now);
    this.#pendingResets.clear();
    for (const [email, deadline] of pending) await this.#tryPasswordReset(email, deadline);
  }

  /** Sends an email during a request. If the mail server is slow, this returns early and the delivery continues. */
  async #sendWithTimeout(to: string, attempt: Attempt): Promise<SendResult | null> {
    const { requestWaitMs = 15_000 } = this.#options;
    const problem = `The mail server hasn't responded in ${requestWaitMs / 1_000} s, but may still deliver the email. If it doesn't, check the host and port in FIELDBOOK_SMTP_URL.`;
    const slow = Promise.withResolvers<SendResult>();
    const timer = setTimeout(() => slow.resolve({ to, accepted: false, problem }), requestWaitMs);
    return Promise.race([this.#send(to, attempt), slow.promise]).finally(() => clearTimeout(timer));
  }

  /** Makes the first attempt. If the queue's database fails, the email stays leased, and is sent once that expires. */
  async #send(to: string, attempt: Attempt): Promise<SendResult | null> {
    const { deliver, publicUrl, onError } = this.#options;
    if (deliver === undefined) return null;
    let outcome: SendResult = { to, accepted: false };
    const onAttempt = (problem: string | undefined): void => {
      if (problem !== undefined) onError(problem);
      outcome = problem === undefined ? { to, accepted: true } : { to, accepted: false, problem };
    };
    const result = await attempt({ site: publicUrl, deliver, onAttempt, onGiveUp: onError }).catch(onError);
    return typeof result !== "string" || result === "sent" || result === "not-wanted"
      ? outcome
      : { ...outcome, failure: result };
  }
}
