import { kindNames, replaceSuggestion } from "@fieldbook/content/discussion";
import type { ThreadKind } from "@fieldbook/content/discussion";
import { describeStateChange } from "../threads/notifications.ts";
import type { NotificationDetails } from "../threads/notifications.ts";
import { sanitizeName } from "../threads/sanitize-name.ts";
import { findSuggestedChange } from "../threads/suggestions.ts";
import type { Mail } from "./mail-server.ts";

/** A post or state change to include in an email. */
export interface MailedNotification extends Pick<
  NotificationDetails,
  "reason" | "author" | "becomes" | "outcome" | "why"
> {
  readonly post_id: string | null;
  readonly body: string | null;
}

export interface MailedThread {
  readonly thread_id: string;
  readonly kind: ThreadKind;
  readonly title: string | null;
  readonly chapter: string;
  readonly pageTitle?: string | undefined;
  /** The passage that the thread is about, and the URL of its editor. */
  readonly quote?: string | undefined;
  readonly editUrl?: string | undefined;
}

/** Mail servers reject much larger messages, so link to the thread for the rest. */
const maxTextLength = 50_000;

/** Replaces a post's suggestion with a diff. */
function formatBody(body: string, { quote, editUrl }: MailedThread): string {
  const change = findSuggestedChange(quote, body);
  if (change === undefined) return body;
  const diff = `${change.before.replaceAll(/^/gm, "- ")}\n${change.after.replaceAll(/^/gm, "+ ")}`;
  const text = replaceSuggestion(body, `Suggested change:\n\n${diff}`).trimEnd();
  return editUrl === undefined ? text : `${text}\n\nTo apply it, open the file on your Git host: ${editUrl}`;
}

function formatNotification(item: MailedNotification, thread: MailedThread): string {
  if (item.reason === "state") return describeStateChange(item, "this thread");
  const author = sanitizeName(item.author ?? "Someone");
  return `${author} ${item.reason === "mention" ? "mentioned you" : "wrote"}:\n\n${formatBody(item.body ?? "", thread)}`;
}

/**
 * Formats one email with a thread's new activity.
 *
 * @param items At least one item, oldest first.
 * @param token The unsubscribe token.
 */
export function formatNotificationMail(
  thread: MailedThread,
  items: readonly MailedNotification[],
  token: string,
  site: string,
  to: string,
): Mail {
  const { title, kind, chapter, pageTitle } = thread;
  const subject =
    pageTitle === undefined
      ? (title ?? `${kindNames[kind]}${chapter === "" ? "" : ` on ${chapter}`}`)
      : `${pageTitle}: ${title ?? kindNames[kind]}`;
  const lead = pageTitle === undefined ? "" : `Page: ${pageTitle}\n${site}/${chapter}/\n\n`;
  const url = `${site}/threads/${thread.thread_id}/`;
  const parts: string[] = [];
  let length = 0;
  for (const item of items) {
    const part = `${formatNotification(item, thread)}\n\n${url}${item.post_id === null ? "" : `#post-${item.post_id}`}`;
    length += part.length;
    if (parts.length > 0 && length > maxTextLength) break;
    parts.push(part);
  }
  const omitted = items.length - parts.length;
  if (omitted > 0) parts.push(`And ${omitted} more: ${url}`);
  const unsubscribe = `${site}/threads/unsubscribe?token=${token}`;
  return {
    to,
    subject: `[Fieldbook] ${subject}`.replaceAll(/[\r\n]+/g, " "),
    text: `${lead}${parts.join("\n\n* * *\n\n")}\n\n-- \nUnsubscribe from this thread: ${unsubscribe}\n`,
    unsubscribe,
  };
}
