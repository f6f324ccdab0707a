import { isAtLeast } from "../accounts/actor.ts";
import type { Actor } from "../accounts/actor.ts";
import type { Store } from "../data/store.ts";
import { toNoticeDatabase } from "./notice-tables.ts";

export interface BuildNotice {
  readonly id: string;
  readonly createdAt: number;
  readonly readAt: number | null;
  /** The latest build's errors. */
  readonly failure: string;
}

const maxFailureLength = 4_000;

/** Lists the users who can see a failed build. */
export async function listEditors(store: Store): Promise<readonly { readonly id: string; readonly email: string }[]> {
  const users = toNoticeDatabase(store.db).selectFrom("user").select(["id", "email", "shutOut"]);
  return (await users.where("role", "in", ["owner", "editor"]).execute()).filter(({ shutOut }) => !shutOut);
}

/**
 * The result of this server's latest build. Every start builds, so the errors aren't stored. The notices are, which
 * limits each owner and editor to one until a build succeeds, regardless of retries and restarts.
 */
export class BuildStatus {
  readonly #store: Store;
  #failure: string | undefined;
  /** Whether a build has succeeded since the stored notices were created. */
  #hasStaleNotices = false;

  constructor(store: Store) {
    this.#store = store;
  }

  get failure(): string | undefined {
    return this.#failure;
  }

  /** @param failure The build's errors, or `undefined` if it succeeded. */
  record(failure: string | undefined): void {
    this.#hasStaleNotices ||= failure === undefined;
    this.#failure =
      failure !== undefined && failure.length > maxFailureLength
        ? `${failure.slice(0, maxFailureLength)}…\nThe rest is in the server's output.`
        : failure;
  }

  /** Brings the stored notices up to date with the recorded builds. Call it again if it fails. */
  async saveNotices(): Promise<void> {
    const store = this.#store;
    const db = toNoticeDatabase(store.db);
    if (this.#hasStaleNotices) {
      await db.transaction().execute((tx) => tx.deleteFrom("build_notice").execute());
      this.#hasStaleNotices = false;
    }
    if (this.#failure === undefined) return;
    const rows = (await listEditors(store)).map(({ id }) => ({
      id: store.newId(),
      person_id: id,
      created_at: store.now(),
      mail_state: store.sendsMail ? ("wanted" as const) : ("not-wanted" as const),
      mail_attempts: 0,
      mail_after: 0,
    }));
    if (rows.length === 0) return;
    await db.transaction().execute((tx) =>
      tx
        .insertInto("build_notice")
        .values(rows)
        .onConflict((conflict) => conflict.doNothing())
        .execute(),
    );
  }

  /** Returns the errors if the user can see them. They can quote unpublished files. */
  getFailureFor(actor: Actor): string | undefined {
    return isAtLeast(actor, "editor") ? this.#failure : undefined;
  }

  async readNotice(actor: Actor): Promise<BuildNotice | undefined> {
    const failure = this.getFailureFor(actor);
    if (failure === undefined) return undefined;
    const row = await toNoticeDatabase(this.#store.db)
      .selectFrom("build_notice")
      .select(["id", "created_at as createdAt", "read_at as readAt"])
      .where("person_id", "=", actor.id)
      .executeTakeFirst();
    return row && { ...row, failure };
  }

  /** Marks a user's notice as read, unless it's newer than the notification `upTo`. */
  async markRead(actor: Actor, upTo: string): Promise<void> {
    await toNoticeDatabase(this.#store.db)
      .transaction()
      .execute((tx) =>
        tx
          .updateTable("build_notice")
          .set({ read_at: this.#store.now() })
          .where("person_id", "=", actor.id)
          .where("id", "<=", upTo)
          .execute(),
      );
  }
}
