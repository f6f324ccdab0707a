/** Reminds a page's owner of an overdue review. A reminder is a thread, so it's delivered and retried like any other. */
import { reminderAuthor } from "../accounts/actor.ts";
import type { PublishedPage, PublishedText } from "../anchors/published-text.ts";
import { startJob } from "../background-job.ts";
import type { Store } from "../data/store.ts";
import { listReviews } from "../reviews/reviews.ts";
import { ThreadError } from "../threads/thread-error.ts";
import { updateThread } from "../threads/update-thread.ts";
import { startThread } from "../threads/write-threads.ts";
import { announceOutdatedAnswers } from "./outdated-answers.ts";
import { findOwners } from "./page-owners.ts";
import { toPageDatabase } from "./page-tables.ts";

const hourMs = 3_600_000;

const toDay = (time: number): string => new Date(time).toISOString().slice(0, 10);

/** Another process got there first. */
function ignoreConflict(error: unknown): void {
  if (!(error instanceof ThreadError && error.problem === "changed")) throw error;
}

async function remind(store: Store, { id, owner }: PublishedPage, due: string): Promise<void> {
  const body = `This page was due for review on ${due}. Check that it's still right, and then choose **Review this page** at its end.`;
  const thread = { kind: "question", chapter: id, title: "Review overdue", body, owner } as const;
  await startThread(store, reminderAuthor, thread, async (tx) => {
    const { numUpdatedRows } = await toPageDatabase(tx)
      .updateTable("published_page")
      .set({ reminded: due })
      .where("id", "=", id)
      .where("reminded", "!=", due)
      .executeTakeFirst();
    if (numUpdatedRows === 0n) throw new ThreadError("changed", "The owner has already been reminded.");
  }).catch(ignoreConflict);
}

/** Resolves a page's open reminders. */
export async function closeReminders(store: Store, page: string): Promise<void> {
  const threads = await store.db
    .selectFrom("thread")
    .select(["id", "version"])
    .where("chapter", "=", page)
    .where("author_id", "=", reminderAuthor.id)
    .where("kind", "=", "question")
    .where("state", "=", "open")
    .execute();
  const update = { state: "resolved", reason: "The review is no longer overdue." } as const;
  for (const { id, version } of threads)
    await updateThread(store, reminderAuthor, id, version, update).catch(ignoreConflict);
}

/** Returns the time of a page's last review, or else of its publication. */
function findClockStart({ reviewed, published }: PublishedPage, signedAt: number | undefined): number | undefined {
  if (reviewed !== undefined) return Math.max(Date.parse(reviewed), signedAt ?? -Infinity);
  return signedAt ?? (published === undefined ? undefined : Date.parse(published));
}

/** Sends one reminder for each missed due date. A review that was signed here counts before it's in the ledger. */
export async function sendReminders(store: Store, pages: readonly PublishedPage[]): Promise<void> {
  const signed = new Map((await listReviews(store)).map(({ chapter, signedAt }) => [chapter, signedAt]));
  const rows = await toPageDatabase(store.db).selectFrom("published_page").select(["id", "reminded"]).execute();
  const reminded = new Map(rows.map((row) => [row.id, row.reminded]));
  for (const page of pages) {
    const { id, owner, reviewEveryDays } = page;
    const last = findClockStart(page, signed.get(id));
    if (owner === undefined || last === undefined) continue;
    const due = toDay(last + reviewEveryDays * 24 * hourMs);
    if (due >= toDay(store.now())) {
      if (reminded.get(id) !== "") await closeReminders(store, id);
    } else if (reminded.get(id) !== due) {
      const owners = await findOwners(store.db, owner);
      if (owners.length > 0) await remind(store, page, due);
    }
  }
}

/** Checks now, and then every hour. Returns a function that stops it. */
export function startReminders(
  store: Store,
  { pages = [], outdatedAnswers = [] }: Pick<PublishedText, "pages" | "outdatedAnswers">,
  onError: (error: unknown) => void,
): () => Promise<void> {
  if (pages.length === 0 && outdatedAnswers.length === 0) return async () => {};
  const check = async (): Promise<void> => {
    await sendReminders(store, pages);
    await announceOutdatedAnswers(store, outdatedAnswers);
  };
  return startJob(check, onError, hourMs);
}
