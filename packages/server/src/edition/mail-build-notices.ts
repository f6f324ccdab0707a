import type { Store } from "../data/store.ts";
import { mailLeaseMs } from "../mail/mail-server.ts";
import { readMailChoice } from "../mail/mail-tables.ts";
import { computeNextMailState, stopsRound, tryToSend } from "../mail/retry.ts";
import type { DeliveryOptions } from "../mail/retry.ts";
import { toNoticeDatabase } from "./notice-tables.ts";
import { listEditors } from "./build-status.ts";
import type { BuildStatus } from "./build-status.ts";

const formatMail = (failure: string, site: string) => ({
  subject: "[Fieldbook] The latest build failed",
  text: `Edits won't be published until this is fixed. The previous site is still up.\n\n${failure}\n\nYou won't get another email about this until a build has succeeded. Current status: ${site}/threads/news/\n\n-- \nEmail preferences: ${site}/account/\n`,
});

/** Emails the queued notices of a failed build. Each is leased first, so that only one process sends it. */
export async function mailBuildNotices(
  store: Store,
  { failure }: BuildStatus,
  options: DeliveryOptions,
): Promise<void> {
  if (failure === undefined) return;
  const notices = toNoticeDatabase(store.db).updateTable("build_notice");
  for (const { id, email } of await listEditors(store)) {
    const leased = await notices
      .set(({ eb }) => ({ mail_after: store.now() + mailLeaseMs, mail_attempts: eb("mail_attempts", "+", 1) }))
      .where("person_id", "=", id)
      .where("mail_state", "=", "wanted")
      .where("mail_after", "<=", store.now())
      .returning(["id", "created_at", "mail_attempts"])
      .executeTakeFirst();
    if (leased === undefined) continue;
    const mail = { ...formatMail(failure, options.site), to: email, key: leased.id };
    const result = (await readMailChoice(store, id)) === "everything" ? await tryToSend(mail, options) : "not-wanted";
    const change = computeNextMailState(result, leased, store.now());
    await notices.set(change).where("id", "=", leased.id).execute();
    if (change.mail_state === "failed") options.onGiveUp?.("Gave up on an email about a failed build.");
    if (stopsRound(result)) return;
  }
}
