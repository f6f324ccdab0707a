import { reminderAuthor } from "../accounts/actor.ts";
import type { OutdatedAnswer } from "../anchors/published-text.ts";
import type { Store } from "../data/store.ts";
import { upsertPerson } from "../threads/people.ts";
import { insertThread } from "../threads/write-threads.ts";
import { listEditors } from "./build-status.ts";
import { toNoticeDatabase } from "./notice-tables.ts";

/** Starts one thread for each change to a replaced answer. It goes to the editors if the owner has no account. */
export async function announceOutdatedAnswers(store: Store, answers: readonly OutdatedAnswer[]): Promise<void> {
  // A new server has no one to notify yet.
  if (answers.length === 0 || (await listEditors(store)).length === 0) return;
  for (const { file, baseHash, url, owner = "" } of answers) {
    await store.db.transaction().execute(async (tx) => {
      const inserted = await toNoticeDatabase(tx)
        .insertInto("answer_notice")
        .values({ file, base_hash: baseHash })
        .onConflict((conflict) => conflict.doNothing())
        .returning("file")
        .executeTakeFirst();
      if (inserted === undefined) return;
      const title = `The handbook's advice changed: ${file}`;
      const body = `The answer that \`${file}\` replaces has changed. [Compare it with yours](${url}), and then set \`basedOn: "${baseHash}"\` in that file.`;
      await upsertPerson(tx, reminderAuthor);
      await insertThread(
        store,
        tx,
        reminderAuthor,
        { kind: "question", chapter: "", title, body, owner },
        async () => {},
      );
    });
  }
}
