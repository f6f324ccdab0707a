import { accountMigrations } from "./accounts/account-tables.ts";
import { shareMigration } from "./tracks/share-tables.ts";
import { anchorMigrations } from "./anchors/anchor-tables.ts";
import { counterexampleMigrations } from "./counterexamples/counterexample-tables.ts";
import { reviewMigrations } from "./reviews/review-tables.ts";
import { serviceMigrations } from "./services/service-tables.ts";
import { mailMigrations } from "./mail/mail-tables.ts";
import { removalMigrations } from "./personal-data/removal-tables.ts";
import { workMigrations } from "./saved-work/work-tables.ts";
import { chapterMigrations } from "./threads/chapter-followers.ts";
import { storeIdMigration } from "./data/store-id.ts";
import { openStore } from "./data/store.ts";
import type { Store, StoreSettings } from "./data/store.ts";
import { noticeMigration } from "./edition/notice-tables.ts";
import { pageMigrations } from "./edition/page-tables.ts";
import { titleMigration } from "./threads/restore-titles.ts";

/** Every migration except the thread migrations, which `openStore` always applies. */
export const allMigrations = [
  ...accountMigrations,
  ...anchorMigrations,
  ...counterexampleMigrations,
  ...reviewMigrations,
  ...serviceMigrations,
  ...chapterMigrations,
  ...mailMigrations,
  ...removalMigrations,
  ...workMigrations,
  ...pageMigrations,
  noticeMigration,
  storeIdMigration,
  shareMigration,
  titleMigration,
];

/**
 * Opens the store with the full schema.
 *
 * @throws StoreError in the same cases as `openStore`.
 * @example
 * const store = await openFieldbookStore(readSettings(process.env));
 */
export const openFieldbookStore = (settings: StoreSettings): Promise<Store> => openStore(settings, allMigrations);
