import { readMemoOptions } from "@fieldbook/content/discussion";
import type { Kysely } from "kysely";
import type { Tables } from "../data/schema.ts";

export interface AcceptedDecision {
  readonly threadId: string;
  /** The ID of the page that it was proposed on. Empty for the whole handbook. */
  readonly chapter: string;
  readonly title: string | null;
  /** Null unless the memo names exactly one option. */
  readonly option: string | null;
  readonly memo: string;
  readonly acceptedBy: string;
  /** Unix time in milliseconds. */
  readonly acceptedAt: number;
  /** The editor's comment, which may be empty. */
  readonly reason: string;
}

/** Reads the decision block's ID from a memo's last link: `broker` in `#numbers:broker.chosen-option=a`. */
const findBlockId = (memo: string): string | undefined =>
  /[:&]([\w-]+)\.chosen-option=/.exec(memo.match(/#numbers:[^\s)]*/g)?.at(-1) ?? "")?.[1];

/**
 * Keeps the newest memo for each decision block, as the decision's page does. Block IDs are only unique within a page,
 * so two memos also need the same title (the block may have moved) or the same page (it may have been reworded).
 */
function removeSuperseded(newestFirst: readonly AcceptedDecision[]): readonly AcceptedDecision[] {
  const newerByBlock = new Map<string, readonly AcceptedDecision[]>();
  return newestFirst.filter((decision) => {
    const block = findBlockId(decision.memo);
    if (block === undefined) return true;
    const newer = newerByBlock.get(block) ?? [];
    newerByBlock.set(block, [...newer, decision]);
    return !newer.some(
      ({ title, chapter, memo }) =>
        title === decision.title || (chapter === decision.chapter && readMemoOptions(memo).hasHeadline),
    );
  });
}

/** Returns the decisions in force, most recently accepted first. */
export async function listAcceptedDecisions(db: Kysely<Tables>): Promise<readonly AcceptedDecision[]> {
  const rows = await db
    .selectFrom("thread")
    .innerJoin("post", "post.thread_id", "thread.id")
    .innerJoin("thread_event as verdict", "verdict.thread_id", "thread.id")
    .innerJoin("person", "person.id", "verdict.person_id")
    .select(["thread.id as threadId", "thread.chapter", "thread.title", "thread.option_name as option"])
    .select(["post.body as memo", "person.name as acceptedBy", "verdict.at as acceptedAt", "verdict.reason"])
    .where("thread.kind", "=", "decision")
    .where("thread.outcome", "=", "accepted")
    // Erasing a user's text empties their memos.
    .where("post.body", "!=", "")
    .where("post.id", "=", ({ selectFrom }) =>
      selectFrom("post as sibling")
        .select(({ fn }) => fn.min("sibling.id").as("id"))
        .whereRef("sibling.thread_id", "=", "thread.id"),
    )
    .where("verdict.id", "=", ({ selectFrom }) =>
      selectFrom("thread_event as event")
        .select(({ fn }) => fn.max("event.id").as("id"))
        .whereRef("event.thread_id", "=", "thread.id")
        .where("event.outcome", "=", "accepted"),
    )
    .orderBy("verdict.id", "desc")
    .execute();
  return removeSuperseded(rows);
}
