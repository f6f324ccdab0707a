import type {
  Person,
  Post,
  PostVersion,
  Thread,
  ThreadEvent,
  ThreadKind,
  ThreadState,
} from "@fieldbook/content/discussion";
import { sql } from "kysely";
import type { ExpressionBuilder, Kysely, SqlBool, Expression } from "kysely";
import type { Tables } from "../data/schema.ts";
import { normalizeForSearch } from "./mentions.ts";
import { sanitizeName } from "./sanitize-name.ts";
import { ThreadError } from "./thread-error.ts";

type Database = Kysely<Tables>;

export interface ThreadFilter {
  readonly kind?: ThreadKind;
  readonly state?: ThreadState;
  readonly lens?: string;
  readonly chapter?: string;
  /** Every word must appear in the title or in an undeleted post. */
  readonly text?: string;
}

export interface ThreadPage {
  readonly threads: readonly Thread[];
  /** The cursor to pass as `after`. Absent on the last page. */
  readonly next?: string;
}

const defaultPageSize = 50;
const maxPageSize = 200;
const maxWords = 8;
/** Stays below the limit on bound parameters. */
const maxIds = 5_000;

const toPerson = (row: { person_id: string; person_name: string; person_handle: string }): Person => ({
  id: row.person_id,
  name: sanitizeName(row.person_name),
  handle: row.person_handle,
});

const threadColumns = [
  "thread.id",
  "thread.kind",
  "thread.state",
  "thread.outcome",
  "thread.option_name",
  "thread.chapter",
  "thread.lens",
  "thread.title",
  "thread.anchor",
  "thread.run",
  "thread.created_at",
  "thread.active_at",
  "thread.active_clock",
  "thread.version",
  "thread.post_count",
  "person.id as person_id",
  "person.name as person_name",
  "person.handle as person_handle",
] as const;

const selectThreads = (db: Database) =>
  db.selectFrom("thread").innerJoin("person", "person.id", "thread.author_id").select(threadColumns);

type ThreadRow = Awaited<ReturnType<ReturnType<typeof selectThreads>["execute"]>>[number];

/** The text around a quote stays on the server. No page shows it, so nobody would notice if it had a removed secret. */
const blankContext = (key: string, value: unknown): unknown => (key === "prefix" || key === "suffix" ? "" : value);

/** Parses a stored anchor for a response or an export. */
export const parsePublicAnchor = (stored: string): unknown => JSON.parse(stored, blankContext);

const toThread = (row: ThreadRow): Thread => ({
  id: row.id,
  kind: row.kind,
  state: row.state,
  ...(row.outcome !== null && { outcome: row.outcome }),
  ...(row.kind === "decision" && row.option_name !== null && { option: row.option_name }),
  chapter: row.chapter,
  lens: row.lens,
  title: row.title,
  anchor: row.anchor === null ? null : parsePublicAnchor(row.anchor),
  run: row.run === null ? null : (JSON.parse(row.run) as unknown),
  author: toPerson(row),
  createdAt: row.created_at,
  activeAt: row.active_clock ?? row.active_at,
  version: row.version,
  postCount: row.post_count,
});

/** Escapes LIKE wildcards. */
const toLikePattern = (word: string): string => `%${word.replaceAll(/[\\%_]/g, (char) => `\\${char}`)}%`;

function matches(builder: ExpressionBuilder<Tables, "thread">, filter: ThreadFilter): Expression<SqlBool> {
  const conditions: Expression<SqlBool>[] = [];
  for (const field of ["kind", "state", "lens", "chapter"] as const) {
    const value = filter[field];
    if (value !== undefined) conditions.push(builder(`thread.${field}`, "=", value));
  }
  const words = normalizeForSearch(filter.text ?? "")
    .split(/\s+/)
    .filter((word) => word !== "");
  for (const word of words.slice(0, maxWords)) {
    const like = (column: "thread.search_text" | "post.search_text") =>
      sql<SqlBool>`${sql.ref(column)} like ${toLikePattern(word)} escape '\\'`;
    const inPost = builder
      .selectFrom("post")
      .select("post.id")
      .whereRef("post.thread_id", "=", "thread.id")
      .where(like("post.search_text"));
    conditions.push(builder.or([like("thread.search_text"), builder.exists(inPost)]));
  }
  return builder.and(conditions);
}

/**
 * Lists threads, most recently active first. It uses keyset pagination, so concurrent inserts don't duplicate or skip
 * results.
 *
 * @throws ThreadError if `after` is invalid.
 */
export async function listThreads(
  db: Database,
  filter: ThreadFilter = {},
  page: { readonly after?: string | undefined; readonly size?: number | undefined } = {},
): Promise<ThreadPage> {
  const size = Math.min(page.size ?? defaultPageSize, maxPageSize);
  let query = selectThreads(db).where((builder) => matches(builder, filter));
  if (page.after !== undefined) {
    const { at, id } = readCursor(page.after);
    query = query.where(({ or, and, eb }) =>
      or([eb("thread.active_at", "<", at), and([eb("thread.active_at", "=", at), eb("thread.id", "<", id)])]),
    );
  }
  const rows = await query
    .orderBy("thread.active_at", "desc")
    .orderBy("thread.id", "desc")
    .limit(size + 1)
    .execute();
  const threads = rows.slice(0, size).map(toThread);
  const last = rows[size - 1];
  return rows.length > size && last !== undefined ? { threads, next: `${last.active_at}_${last.id}` } : { threads };
}

function readCursor(cursor: string): { readonly at: number; readonly id: string } {
  const [, at, id] = /^(\d{1,15})_([0-9a-f-]{36})$/.exec(cursor) ?? [];
  if (at === undefined || id === undefined) {
    throw new ThreadError("invalid", "Invalid cursor. Use the `next` value of the previous page.", "after");
  }
  return { at: Number(at), id };
}

export interface ThreadCounts {
  readonly open: number;
  readonly resolved: number;
}

/** Counts matching threads by state, ignoring the filter's `state`. */
export async function countThreads(db: Database, filter: ThreadFilter = {}): Promise<ThreadCounts> {
  const rows = await db
    .selectFrom("thread")
    .select(["thread.state", (builder) => builder.fn.countAll<number>().as("count")])
    .where((builder) => matches(builder, { ...filter, state: undefined }))
    .groupBy("thread.state")
    .execute();
  const getCount = (state: ThreadState): number => rows.find((row) => row.state === state)?.count ?? 0;
  return { open: getCount("open"), resolved: getCount("resolved") };
}

/** @throws ThreadError if it doesn't exist. */
export async function readThread(db: Database, id: string): Promise<Thread> {
  const row = await selectThreads(db).where("thread.id", "=", id).executeTakeFirst();
  if (row === undefined) throw new ThreadError("not-found", "Thread not found.");
  return toThread(row);
}

/** Returns a thread's anchor with the text around its quote, which must never be sent to a client. */
export async function readWholeAnchor(db: Database, id: string): Promise<unknown> {
  const row = await db.selectFrom("thread").select("anchor").where("id", "=", id).executeTakeFirst();
  if (row === undefined) throw new ThreadError("not-found", "Thread not found.");
  return JSON.parse(row.anchor ?? "null");
}

/** Returns the threads that exist among `ids`, most recently active first. */
export async function readThreadsById(db: Database, ids: readonly string[], max: number): Promise<readonly Thread[]> {
  const all: ThreadRow[] = [];
  for (let start = 0; start < ids.length; start += maxIds) {
    const rows = await selectThreads(db)
      .where("thread.id", "in", ids.slice(start, start + maxIds))
      .execute();
    all.push(...rows);
  }
  const byRecentActivity = (a: ThreadRow, b: ThreadRow): number => b.active_at - a.active_at || (a.id < b.id ? 1 : -1);
  return all.sort(byRecentActivity).slice(0, max).map(toThread);
}

/** The handles a post mentioned, separated by spaces. Handles have no spaces and never change. */
export const mentionedHandles = sql<string | null>`(select string_agg(person.handle, ' ' order by person.handle)
  from mention inner join person on person.id = mention.person_id where mention.post_id = post.id)`;

export const splitHandles = (handles: string | null): readonly string[] => handles?.split(" ") ?? [];

const selectPosts = (db: Database) =>
  db
    .selectFrom("post")
    .innerJoin("person", "person.id", "post.author_id")
    .select([
      "post.id",
      "post.thread_id",
      "post.body",
      "post.created_at",
      "post.edited_at",
      "post.deleted_at",
      "post.version",
      "person.id as person_id",
      "person.name as person_name",
      "person.handle as person_handle",
      mentionedHandles.as("reached"),
    ]);

type PostRow = Awaited<ReturnType<ReturnType<typeof selectPosts>["execute"]>>[number];

const toPost = (row: PostRow): Post => ({
  id: row.id,
  threadId: row.thread_id,
  author: toPerson(row),
  body: row.body,
  reached: splitHandles(row.reached),
  createdAt: row.created_at,
  editedAt: row.edited_at,
  deletedAt: row.deleted_at,
  version: row.version,
});

/** Returns a thread's posts, oldest first. */
export async function readPosts(db: Database, threadId: string): Promise<readonly Post[]> {
  return (await selectPosts(db).where("post.thread_id", "=", threadId).orderBy("post.id").execute()).map(toPost);
}

/** @throws ThreadError if it doesn't exist. */
export async function readPost(db: Database, id: string): Promise<Post> {
  const row = await selectPosts(db).where("post.id", "=", id).executeTakeFirst();
  if (row === undefined) throw new ThreadError("not-found", "Post not found.");
  return toPost(row);
}

/** Returns a post's earlier versions, oldest first. */
export async function readPostVersions(db: Database, postId: string): Promise<readonly PostVersion[]> {
  const rows = await db
    .selectFrom("post_version")
    .select(["version", "body", "replaced_at"])
    .where("post_id", "=", postId)
    .orderBy("version")
    .execute();
  return rows.map((row) => ({ version: row.version, body: row.body, replacedAt: row.replaced_at }));
}

/** Returns a thread's state changes, oldest first. */
export async function readEvents(db: Database, threadId: string): Promise<readonly ThreadEvent[]> {
  const rows = await db
    .selectFrom("thread_event")
    .innerJoin("person", "person.id", "thread_event.person_id")
    .select(["thread_event.id", "thread_event.state", "thread_event.outcome", "thread_event.reason", "thread_event.at"])
    .select(["person.id as person_id", "person.name as person_name", "person.handle as person_handle"])
    .where("thread_event.thread_id", "=", threadId)
    .orderBy("thread_event.id")
    .execute();
  return rows.map((row) => ({
    id: row.id,
    person: toPerson(row),
    state: row.state,
    ...(row.outcome !== null && { outcome: row.outcome }),
    reason: row.reason,
    at: row.at,
  }));
}
