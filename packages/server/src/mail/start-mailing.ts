import type { PublishedText } from "../anchors/published-text.ts";
import type { Store } from "../data/store.ts";
import type { Settings } from "../settings.ts";
import { withoutReply } from "./mail-error.ts";
import { openMailServer } from "./mail-server.ts";
import { cancelUnsentBacklog } from "./mail-tables.ts";
import type { DeliveryOptions } from "./retry.ts";
import { dropExpired, sendNotifications } from "./send-notifications.ts";

/** Sends pending email from an additional queue. */
export type MailRound = (options: DeliveryOptions) => Promise<void>;

export interface MailingOptions {
  /** The handbook's URL, without a trailing slash. */
  readonly site: string;
  readonly company?: string | undefined;
  /** The source of page titles and editor links. */
  readonly text?: PublishedText | undefined;
  /** Returns a user's email address, if they have one. Without this, nothing is sent. */
  readonly lookUpEmail?: (personId: string) => Promise<string | undefined>;
  /** Runs after the notifications in each round. */
  readonly extraRound?: MailRound;
  readonly onError: (error: unknown) => void;
  /** The polling interval. Default: 10,000. */
  readonly intervalMs?: number;
}

export interface Mailing {
  /** Runs a round immediately. */
  sendNow(): Promise<void>;
  /** Stops after the current delivery. */
  stop(): Promise<void>;
}

/** Emails notifications in the background. Does nothing without FIELDBOOK_SMTP_URL. */
export function startMailing(store: Store, { mail }: Pick<Settings, "mail">, options: MailingOptions): Mailing {
  if (mail === undefined || options.lookUpEmail === undefined) {
    return { sendNow: async () => {}, stop: async () => {} };
  }
  const { lookUpEmail, site, company, text, extraRound, onError, intervalMs = 10_000 } = options;
  const { deliver, close } = openMailServer({ ...mail, publicUrl: site, company });
  let inFlight = Promise.resolve();
  let hasCanceledBacklog = false;
  let lastProblem: string | undefined;
  /** Logs an outage once instead of once per email. */
  const onAttempt = (problem: string | undefined): void => {
    if (problem !== undefined && withoutReply(problem) !== lastProblem) onError(problem);
    lastProblem = problem && withoutReply(problem);
  };
  const delivery = { site, deliver, onAttempt, onGiveUp: onError };
  const sendAllNotifications = async (): Promise<void> => {
    if (!hasCanceledBacklog) await cancelUnsentBacklog(store);
    hasCanceledBacklog = true;
    const dropped = await dropExpired(store);
    if (dropped > 0) {
      onError(
        `${dropped} ${dropped === 1 ? "notification" : "notifications"} couldn't be emailed for a week. Users can read them at /threads/news/.`,
      );
    }
    let hasMore = true;
    while (hasMore) hasMore = await sendNotifications(store, { ...delivery, lookUpEmail, text });
  };
  const sendNow = (): Promise<void> => {
    inFlight = inFlight
      .then(() => sendAllNotifications())
      .then(() => extraRound?.(delivery))
      .catch(onError);
    return inFlight;
  };
  // A round can take minutes. Without this check, later rounds would pile up behind it.
  let isSending = false;
  const timer = setInterval(() => {
    if (isSending) return;
    isSending = true;
    void sendNow().finally(() => (isSending = false));
  }, intervalMs);
  timer.unref();
  return {
    sendNow,
    stop: async () => {
      clearInterval(timer);
      await close(inFlight);
    },
  };
}
