import type { DecisionOutcome, ThreadKind, ThreadState } from "@fieldbook/content/discussion";

/*
 * The schema, which is the same on SQLite and PostgreSQL. IDs are strings that sort by creation time, times are Unix
 * milliseconds, booleans are 0 or 1, and JSON is stored as text and validated on read.
 */

/** The public profile of anyone who has posted, subscribed, or been mentioned. Accounts are stored separately. */
export interface PersonTable {
  readonly id: string;
  readonly name: string;
  /** The unique name used in @-mentions. */
  readonly handle: string;
}

export interface ThreadTable {
  readonly id: string;
  readonly kind: ThreadKind;
  readonly state: ThreadState;
  /** Null unless it's a decision that was accepted or rejected. */
  readonly outcome: DecisionOutcome | null;
  /** The option that the first post proposes. Null unless it's a memo that names exactly one. */
  readonly option_name: string | null;
  /** A chapter ID such as "operate/queues". Empty for threads about the whole handbook. */
  readonly chapter: string;
  readonly lens: string | null;
  readonly title: string | null;
  /** A W3C Web Annotation target, as JSON. */
  readonly anchor: string | null;
  /** The run attached to a counterexample or field report, as JSON. */
  readonly run: string | null;
  readonly author_id: string;
  readonly created_at: number;
  /** The sort key for recent activity: the current time, or the previous maximum plus one if a clock was ahead. */
  readonly active_at: number;
  /** The wall-clock time of the last activity. If it's null, it equals `active_at`. */
  readonly active_clock: number | null;
  /** Incremented whenever the thread's own fields change, or a decision's memo does. */
  readonly version: number;
  readonly post_count: number;
  /** The title in lowercase. */
  readonly search_text: string;
}

export interface PostTable {
  readonly id: string;
  readonly thread_id: string;
  readonly author_id: string;
  /** Markdown. Empty once deleted. */
  readonly body: string;
  readonly created_at: number;
  readonly edited_at: number | null;
  readonly deleted_at: number | null;
  readonly deleted_by: string | null;
  readonly version: number;
  /** The body in lowercase. */
  readonly search_text: string;
}

/** An earlier version of an edited post. */
export interface PostVersionTable {
  readonly post_id: string;
  readonly version: number;
  readonly body: string;
  readonly replaced_at: number;
  readonly replaced_by: string;
}

/** A change to a thread's state, with its reason. */
export interface ThreadEventTable {
  readonly id: string;
  readonly thread_id: string;
  readonly person_id: string;
  readonly state: ThreadState;
  readonly outcome: DecisionOutcome | null;
  readonly reason: string;
  readonly at: number;
}

export interface MentionTable {
  readonly post_id: string;
  readonly person_id: string;
}

export interface SubscriptionTable {
  readonly thread_id: string;
  readonly person_id: string;
  /** 0 if the user unsubscribed. Posting again doesn't resubscribe them. */
  readonly active: number;
  /** The secret for unsubscribing without signing in. */
  readonly token: string;
}

/** Whether a user follows a chapter. Without a row, their role determines the default. */
export interface ChapterFollowerTable {
  readonly person_id: string;
  readonly chapter: string;
  /** 0 if the user unfollowed it. */
  readonly active: number;
}

export interface NotificationTable {
  readonly id: string;
  readonly person_id: string;
  readonly thread_id: string;
  readonly post_id: string | null;
  readonly reason: "mention" | "reply" | "state";
  readonly created_at: number;
  readonly read_at: number | null;
  readonly mail_state: "wanted" | "sent" | "failed" | "not-wanted";
  readonly mail_attempts: number;
  /** The earliest time for the next attempt, or the end of the current lease. */
  readonly mail_after: number;
}

/** An idempotency record. */
export interface IdempotencyTable {
  readonly person_id: string;
  /** The SHA-256 of the idempotency key. Unique per user. */
  readonly key: string;
  /** The SHA-256 of the request. */
  readonly digest: string;
  /** The result, as JSON. */
  readonly answer: string;
  readonly at: number;
}

export interface Tables {
  readonly person: PersonTable;
  readonly thread: ThreadTable;
  readonly post: PostTable;
  readonly post_version: PostVersionTable;
  readonly thread_event: ThreadEventTable;
  readonly mention: MentionTable;
  readonly subscription: SubscriptionTable;
  readonly chapter_follower: ChapterFollowerTable;
  readonly notification: NotificationTable;
  readonly sending: IdempotencyTable;
}
