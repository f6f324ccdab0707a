import type { DecisionOutcome, ThreadKind, ThreadState } from "@fieldbook/content/discussion";
import type { Kysely } from "kysely";
import type { Tables } from "../data/schema.ts";
import type { Store } from "../data/store.ts";
import { sanitizeName } from "./sanitize-name.ts";

export interface Notification {
  readonly id: string;
  readonly threadId: string;
  readonly postId: string | null;
  readonly reason: "mention" | "reply" | "state";
  readonly createdAt: number;
  readonly readAt: number | null;
}

const maxNotifications = 100;

/** Returns a user's latest 100 notifications, newest first. */
export async function readNotifications(db: Kysely<Tables>, personId: string): Promise<readonly Notification[]> {
  const rows = await db
    .selectFrom("notification")
    .select(["id", "thread_id", "post_id", "reason", "created_at", "read_at"])
    .where("person_id", "=", personId)
    .orderBy("id", "desc")
    .limit(maxNotifications)
    .execute();
  return rows.map((row) => ({
    id: row.id,
    threadId: row.thread_id,
    postId: row.post_id,
    reason: row.reason,
    createdAt: row.created_at,
    readAt: row.read_at,
  }));
}

/** Joins notifications with their thread, and with the post or state change that caused them. */
export const selectNotifications = (db: Kysely<Tables>) =>
  db
    .selectFrom("notification")
    .innerJoin("thread", "thread.id", "notification.thread_id")
    .leftJoin("post", "post.id", "notification.post_id")
    .leftJoin("thread_event", (join) =>
      join.on("notification.reason", "=", "state").on("thread_event.id", "=", ({ selectFrom }) =>
        selectFrom("thread_event as event")
          .select(({ fn }) => fn.max("event.id").as("id"))
          .whereRef("event.thread_id", "=", "notification.thread_id")
          // Compare IDs, which sort by creation order, because two changes can have the same timestamp.
          .whereRef("event.id", "<", "notification.id"),
      ),
    )
    .leftJoin("person", (join) =>
      join.on(({ eb, fn, ref }) =>
        eb("person.id", "=", fn.coalesce(ref("post.author_id"), ref("thread_event.person_id"))),
      ),
    )
    .select(["notification.id", "notification.reason", "thread.title", "thread.kind"])
    .select([
      "person.name as author",
      "thread_event.state as becomes",
      "thread_event.outcome",
      "thread_event.reason as why",
    ]);

/** A notification with the details needed to display it. */
export interface NotificationDetails extends Notification {
  readonly title: string | null;
  readonly kind: ThreadKind;
  /** The user who posted or changed the state. */
  readonly author: string | null;
  /** The thread's new state. Null for a post, as is `why`. */
  readonly becomes: ThreadState | null;
  readonly outcome?: DecisionOutcome | null;
  readonly why: string | null;
}

/** For example, "Ada resolved it: as agreed". */
export function describeStateChange(
  { author, becomes, outcome, why: reason }: Pick<NotificationDetails, "author" | "becomes" | "outcome" | "why">,
  subject: string,
): string {
  const action = `${sanitizeName(author ?? "Someone")} ${outcome ?? (becomes === "open" ? "reopened" : "resolved")} ${subject}`;
  return reason === null || reason === "" ? action : `${action}: ${reason}`;
}

/** Returns a user's latest notifications with their details. */
export async function readNotificationDetails(
  db: Kysely<Tables>,
  personId: string,
): Promise<readonly NotificationDetails[]> {
  return selectNotifications(db)
    .select(["notification.thread_id as threadId", "notification.post_id as postId"])
    .select(["notification.created_at as createdAt", "notification.read_at as readAt"])
    .where("notification.person_id", "=", personId)
    .orderBy("notification.id", "desc")
    .limit(maxNotifications)
    .execute();
}

/** @param exceptThread The ID of a thread whose notifications don't count. */
export async function countUnread(db: Kysely<Tables>, personId: string, exceptThread = ""): Promise<number> {
  const { count } = await db
    .selectFrom("notification")
    .select(({ fn }) => fn.countAll<number>().as("count"))
    .where("person_id", "=", personId)
    .where("read_at", "is", null)
    .where("thread_id", "<>", exceptThread)
    .executeTakeFirstOrThrow();
  return count;
}

/**
 * Marks notifications as read, up to and including `upTo`.
 *
 * @param threadId Default: every thread.
 */
export async function markRead(store: Store, personId: string, upTo: string, threadId?: string): Promise<void> {
  await store.db.transaction().execute(async (tx) => {
    await tx
      .updateTable("notification")
      .set({ read_at: store.now() })
      .where("person_id", "=", personId)
      .where("id", "<=", upTo)
      .$if(threadId !== undefined, (query) => query.where("thread_id", "=", threadId!))
      .where("read_at", "is", null)
      .execute();
  });
}

/** Returns the ID of a user's newest unread notification about a thread. */
export async function findNewestUnread(db: Kysely<Tables>, personId: string, threadId: string) {
  const unread = db
    .selectFrom("notification")
    .select("id")
    .where("person_id", "=", personId)
    .where("read_at", "is", null);
  return (await unread.where("thread_id", "=", threadId).orderBy("id", "desc").limit(1).executeTakeFirst())?.id;
}
