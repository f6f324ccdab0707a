import type { DecisionOutcome, ThreadKind, ThreadState } from "@fieldbook/content/discussion";
import type { Transaction } from "kysely";
import type { Actor } from "../accounts/actor.ts";
import type { Tables } from "../data/schema.ts";
import type { Store } from "../data/store.ts";
import { listChapterRecipients } from "./chapter-followers.ts";
import { findFirstPostId } from "./first-post.ts";
import { normalizeForSearch } from "./mentions.ts";
import { subscribe, upsertPerson } from "./people.ts";
import { canEditThread, canResolve } from "./permissions.ts";
import { ThreadError } from "./thread-error.ts";
import { buildActivityUpdate, createConflictError, createNotAllowedError, notify } from "./write-threads.ts";

export interface ThreadUpdate {
  readonly kind?: ThreadKind;
  readonly lens?: string | null;
  readonly title?: string | null;
  readonly state?: ThreadState;
  /** Accepts or rejects a decision, which also resolves it. */
  readonly outcome?: DecisionOutcome;
  /** The reason for a state change. */
  readonly reason?: string;
}

interface ThreadStatus {
  readonly authorId: string;
  readonly kind: ThreadKind;
  readonly state: ThreadState;
  readonly outcome: DecisionOutcome | null;
}

/** @throws ThreadError if the actor lacks permission or the change is invalid for this kind of thread. */
function checkChange(actor: Actor, thread: ThreadStatus, { kind, lens, title, state, reason }: ThreadUpdate): void {
  const newKind = kind ?? thread.kind;
  if (newKind !== thread.kind && [newKind, thread.kind].includes("counterexample")) {
    throw new ThreadError(
      "invalid",
      "A thread can't be changed to or from a counterexample, which needs a run.",
      "kind",
    );
  }
  if (state !== undefined && thread.kind === "counterexample" && (reason ?? "").trim() === "") {
    const hint = "Enter a reason. It's stored with the disputed claim.";
    throw new ThreadError("invalid", hint, "reason");
  }
  const editsFields = kind !== undefined || lens !== undefined || title !== undefined;
  if (editsFields && !canEditThread(actor, thread))
    throw createNotAllowedError("Only the author or an editor can change a thread.");
  const canResolveAs = (candidate: ThreadKind): boolean => canResolve(actor, { ...thread, kind: candidate });
  // Block both workarounds: turning a decision into a question to resolve it, and turning a resolved question into a
  // decision.
  if (newKind !== thread.kind && !(canResolveAs(thread.kind) && (thread.state === "open" || canResolveAs(newKind)))) {
    throw createNotAllowedError(
      "Only an editor can resolve a decision. An open thread can become a decision; only an editor can undo that.",
    );
  }
  if (state !== undefined && !(canResolveAs(thread.kind) && canResolveAs(newKind))) {
    throw createNotAllowedError(
      "Only the author or an editor can resolve or reopen a thread; for decisions and disputed claims, only an editor.",
    );
  }
}

/** @throws ThreadError if the outcome doesn't fit the thread, or the change would alter a settled decision. */
function checkOutcome(thread: ThreadStatus, { kind = thread.kind, title, state, outcome }: ThreadUpdate): void {
  if (outcome !== undefined && kind !== "decision")
    throw new ThreadError(
      "invalid",
      "Only a decision can be accepted or rejected. Resolve this thread instead.",
      "outcome",
    );
  if (outcome !== undefined && state === "open")
    throw new ThreadError("invalid", "An open decision has no outcome. Send either a state or an outcome.", "outcome");
  if (thread.outcome !== null && state !== "open" && (kind !== thread.kind || title !== undefined))
    throw createNotAllowedError(
      `This decision was ${thread.outcome}. An editor has to reopen it before it can change.`,
    );
}

/** Notifies the editors of a thread that has become a decision, as if it were new. */
async function announceProposal(
  store: Store,
  tx: Transaction<Tables>,
  threadId: string,
  chapter: string,
  actorId: string,
): Promise<void> {
  for (const id of await listChapterRecipients(tx, { chapter, kind: "decision" }, actorId))
    await subscribe(tx, threadId, id);
  const postId = (await findFirstPostId(tx, threadId)) ?? null;
  await notify(store, tx, { threadId, postId, reason: "reply" }, actorId, new Set());
}

/**
 * Edits, resolves, or reopens a thread, or accepts or rejects a decision.
 *
 * @param postCount Set it if the change must not follow a new post, which doesn't change the version.
 * @returns The new version.
 * @throws ThreadError if the thread doesn't exist, the actor lacks permission, or the version or post count is stale.
 */
export async function updateThread(
  store: Store,
  actor: Actor,
  threadId: string,
  version: number,
  update: ThreadUpdate,
  postCount?: number,
): Promise<number> {
  const { kind, lens, title, reason } = update;
  const state = update.state ?? (update.outcome === undefined ? undefined : "resolved");
  return store.db.transaction().execute(async (tx) => {
    const row = await tx
      .selectFrom("thread")
      .select(["author_id as authorId", "kind", "state", "outcome", "chapter", "version"])
      .where("id", "=", threadId)
      .executeTakeFirst();
    if (row === undefined) throw new ThreadError("not-found", "Thread not found.");
    checkChange(actor, row, { ...update, state });
    checkOutcome(row, update);
    // The checks only hold for the version that they read.
    if (row.version !== version) throw createConflictError();
    const outcome = state === "open" ? null : (update.outcome ?? row.outcome);
    const now = store.now();
    const { numUpdatedRows } = await tx
      .updateTable("thread")
      .set({
        version: version + 1,
        // Undefined columns are left unchanged.
        kind,
        lens,
        title,
        search_text: title === undefined ? undefined : normalizeForSearch(title ?? ""),
        state,
        outcome,
        ...(state && buildActivityUpdate(now)),
      })
      .where("id", "=", threadId)
      .where("version", "=", version)
      .$if(postCount !== undefined, (query) => query.where("post_count", "=", postCount!))
      .executeTakeFirst();
    if (numUpdatedRows === 0n) throw createConflictError();
    if (kind === "decision" && row.kind !== "decision" && outcome === null)
      await announceProposal(store, tx, threadId, row.chapter, actor.id);
    if (state !== undefined && (state !== row.state || outcome !== row.outcome)) {
      await upsertPerson(tx, actor);
      const event = {
        id: store.newId(),
        thread_id: threadId,
        person_id: actor.id,
        state,
        outcome,
        reason: reason ?? "",
        at: now,
      };
      await tx.insertInto("thread_event").values(event).execute();
      await notify(store, tx, { threadId, postId: null, reason: "state" }, actor.id, new Set());
    }
    return version + 1;
  });
}
