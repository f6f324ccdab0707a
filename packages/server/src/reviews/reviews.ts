import type { SignedReview } from "@fieldbook/content/discussion";
import type { Kysely, Transaction } from "kysely";
import type { Actor } from "../accounts/actor.ts";
import { localUser } from "../accounts/actor.ts";
import type { Tables } from "../data/schema.ts";
import type { Store } from "../data/store.ts";
import { toIdempotentRequest, runOnce } from "../threads/idempotency.ts";
import { upsertPerson } from "../threads/people.ts";
import { ThreadError } from "../threads/thread-error.ts";
import type { ReviewTables } from "./review-tables.ts";

export interface NewReview {
  readonly chapter: string;
  /** The signer's name, if accounts are disabled. */
  readonly name?: string;
  readonly checked: string;
}

const toReviewDatabase = (db: Kysely<Tables>): Kysely<ReviewTables> => db;

/**
 * Returns the name to sign with.
 * @throws ThreadError for an API token or an invalid name.
 */
export function resolveSignerName(actor: Actor, name: string | undefined): string {
  if (actor.scope !== undefined) {
    throw new ThreadError("not-allowed", "Only a person can sign a review. API tokens can't.");
  }
  const trimmed = name?.trim() ?? "";
  if (actor.id !== localUser.id) {
    if (trimmed === "" || trimmed === actor.name) return actor.name;
    throw new ThreadError("invalid", `You're signing as ${actor.name}, the name on your account.`, "name");
  }
  if (trimmed !== "") return trimmed;
  throw new ThreadError("invalid", "Enter your name to sign the review.", "name");
}

interface ReviewEffect {
  readonly resetsClock: boolean;
  /** Extra writes for the same transaction. */
  readonly addRelated?: (tx: Transaction<Tables>) => Promise<void>;
}

/**
 * Stores a signed review, with the effect that `submitReview` chose for it. It doesn't change the chapter's ring, which
 * comes from the book's ledger.
 *
 * @param key An idempotency key.
 * @throws ThreadError if the signer is invalid or the key was used for another request.
 */
export async function signReview(
  store: Store,
  actor: Actor,
  review: NewReview,
  key?: string,
  { resetsClock, addRelated }: ReviewEffect = { resetsClock: true },
): Promise<Required<SignedReview>> {
  const name = resolveSignerName(actor, review.name);
  const request = toIdempotentRequest(key, review);
  const result = await store.db.transaction().execute(async (tx: Transaction<Tables>) => {
    await upsertPerson(tx, actor);
    return runOnce<SignedReview>(store, tx, actor.id, request, async () => {
      const signed = { id: store.newId(), chapter: review.chapter, name, checked: review.checked.trim() };
      const signedAt = store.now();
      await toReviewDatabase(tx)
        .insertInto("signed_review")
        .values({ ...signed, person_id: actor.id, signed_at: signedAt, resets_clock: resetsClock ? 1 : 0 })
        .execute();
      await addRelated?.(tx);
      return { ...signed, signedAt, resetsClock };
    });
  });
  // A retry returns the stored result, which may lack `resetsClock`.
  return { ...result, resetsClock: result.resetsClock ?? true };
}

/** Lists reviews in signing order, including those that didn't reset the clock. */
export async function listAllReviews(store: Store, chapter?: string): Promise<readonly Required<SignedReview>[]> {
  const all = toReviewDatabase(store.db).selectFrom("signed_review").selectAll().orderBy("signed_at").orderBy("id");
  const rows = await (chapter === undefined ? all : all.where("chapter", "=", chapter)).execute();
  return rows.map((row) => ({
    id: row.id,
    chapter: row.chapter,
    name: row.name,
    checked: row.checked,
    signedAt: row.signed_at,
    resetsClock: row.resets_clock === 1,
  }));
}

/** Lists the reviews that reset the clock, in signing order. */
export const listReviews = async (store: Store, chapter?: string): Promise<readonly SignedReview[]> =>
  (await listAllReviews(store, chapter)).filter(({ resetsClock }) => resetsClock);
