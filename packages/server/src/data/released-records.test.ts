import { sql } from "kysely";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import type { Actor } from "../accounts/actor.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { listAllReviews, signReview } from "../reviews/reviews.ts";
import { updateThread } from "../threads/update-thread.ts";
import { reply, startThread } from "../threads/write-threads.ts";
import { backUp, restore } from "./backup.ts";
import { describeEachStore } from "./each-store.fixture.ts";
import { exportThreads } from "./export-threads.ts";
import type { Store } from "./store.ts";

const ben: Actor = { id: "p-ben", name: "Ben", role: "contributor" };
const eve: Actor = { id: "p-eve", name: "Eve", role: "editor" };
const chapter = "operate/queues";
const memos = [
  "**Decided: SQS.**\n\n|  | SQS (chosen) | Kafka |",
  "**Proposed: Kafka.**\n\n|  | SQS | Kafka (proposed) |",
  "**Proposed: Kafka, from March.**\n\n|  | SQS (proposed) | Kafka |",
  "Let's use a queue.",
];

const readRecords = async (store: Store) => ({
  threads: await exportThreads(store),
  reviews: await listAllReviews(store),
});

describeEachStore(({ migratedSettings }) => {
  it("keeps 0.6.0's memos and reviews through an upgrade or a restore", async () => {
    const [upgraded, restored] = [await migratedSettings(), await migratedSettings()];
    const old = await openFieldbookStore(upgraded);
    for (const body of memos) {
      const { threadId } = await startThread(old, ben, { kind: "decision", chapter, body });
      await reply(old, eve, threadId, memos[0]!);
      await updateThread(old, eve, threadId, 1, { outcome: "accepted" });
    }
    await signReview(old, ben, { chapter, checked: "Not safe to use." });
    const before = await readRecords(old);
    expect(before.threads.map(({ thread }) => thread.option)).toEqual(["SQS", "Kafka", undefined, undefined]);
    expect(before.reviews).toMatchObject([{ resetsClock: true }]);
    await old.db.schema.alterTable("thread").dropColumn("option_name").execute();
    await old.db.schema.alterTable("signed_review").dropColumn("resets_clock").execute();
    for (const table of ["build_notice", "answer_notice"]) await old.db.schema.dropTable(table).execute();
    await sql`delete from fieldbook_migration where name like '07%'`.execute(old.db);
    const backup = join(upgraded.dataDir, "backup");
    await backUp(old, backup);
    await old.close();

    await restore(backup, restored, openFieldbookStore);
    for (const settings of [upgraded, restored]) {
      const store = await openFieldbookStore(settings);
      onTestFinished(() => store.close());
      expect(await readRecords(store)).toEqual(before);
    }
  });
});
