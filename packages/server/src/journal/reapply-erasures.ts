import type { Transaction } from "kysely";
import type { AccountTables } from "../accounts/account-tables.ts";
import { recordAuditEvent, serverCommandActor } from "../accounts/audit-log.ts";
import type { Tables } from "../data/schema.ts";
import type { Store } from "../data/store.ts";
import { asUntypedDatabase } from "../personal-data/personal-rows.ts";
import { toRemovalDatabase } from "../personal-data/removal-tables.ts";
import { erasePerson } from "../personal-data/remove-person.ts";
import { deleteNumbers, numbersDeleted } from "../saved-work/saved-work.ts";
import type { WorkTables } from "../saved-work/work-tables.ts";
import { erasePost, eraseThread } from "../threads/delete-content.ts";
import { getPersonKey, union } from "./journal.ts";
import type { Journal } from "./journal.ts";
import { byRestore } from "./read-access.ts";

export interface ReappliedErasures {
  readonly posts: number;
  readonly threads: number;
  readonly people: number;
}

/** If the restored audit log already has a user's last deletion, they saved their numbers after it, so those stay. */
async function reapplyNumberDeletions(store: Store, tx: Transaction<Tables>, journal: Journal): Promise<void> {
  const accounts = tx as unknown as Transaction<AccountTables>;
  const deletions = accounts.selectFrom("audit_entry").select("at").where("action", "=", numbersDeleted);
  for (const { id } of await accounts.selectFrom("user").select("id").execute()) {
    const at = journal.erasedNumbers?.[id];
    if (at === undefined) continue;
    if ((await deletions.where("subject", "=", id).where("at", ">=", at).executeTakeFirst()) !== undefined) continue;
    await deleteNumbers(tx as unknown as Transaction<WorkTables>, id);
    const event = { actorId: serverCommandActor, action: numbersDeleted, subject: id, detail: byRestore };
    await recordAuditEvent(store, accounts, event);
  }
}

/** Erases whatever the journal lists and the restored data still has, even the last owner. */
export async function reapplyErasures(
  store: Store,
  tx: Transaction<Tables>,
  journal: Journal,
  team: string,
): Promise<ReappliedErasures> {
  const listIds = async (table: string): Promise<readonly string[]> =>
    (await asUntypedDatabase(tx).selectFrom(table).select("id").execute()).map(({ id }) => String(id));
  const counts = { posts: 0, threads: 0, people: 0 };
  for (const id of journal.erasedThreads) {
    if (await eraseThread(store, tx, id, serverCommandActor)) counts.threads += 1;
  }
  for (const id of new Set(journal.erasedPosts).intersection(new Set(await listIds("post")))) {
    if (await erasePost(store, tx, id, serverCommandActor)) counts.posts += 1;
  }
  const removals = await toRemovalDatabase(tx).selectFrom("removed_person").select(["person_id", "texts"]).execute();
  const erased = new Map(removals.map(({ person_id, texts }) => [person_id, texts]));
  for (const personId of union(await listIds("user"), await listIds("person"))) {
    // Entries from `erasures.txt` have no team.
    const texts = journal.erasedPeople[getPersonKey(team, personId)] ?? journal.erasedPeople[personId];
    if (texts === undefined || erased.get(personId) === texts || erased.get(personId) === "deleted") continue;
    await erasePerson(store, tx, { personId, by: serverCommandActor, texts });
    counts.people += 1;
  }
  await reapplyNumberDeletions(store, tx, journal);
  return counts;
}
