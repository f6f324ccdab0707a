import type { ColumnDataType, Kysely } from "kysely";
import { sql } from "kysely";
import { getBinaryTextType } from "../data/dialects.ts";
import type { Migration } from "../data/migrations.ts";
import type { WorkTables } from "../saved-work/work-tables.ts";

/** A learner's consent to one lead seeing their progress in one track. */
interface TrackShareTable {
  readonly user_id: string;
  readonly track: string;
  /** An account, and not an address, so that nobody inherits a share by taking over an address or a track. */
  readonly lead_id: string;
  readonly given_at: number;
}

interface ShareTables extends WorkTables {
  readonly track_share: TrackShareTable;
}

export const toShareDatabase = <Tables>(db: Kysely<Tables>): Kysely<ShareTables> =>
  db as unknown as Kysely<ShareTables>;

export const shareMigration: Migration = {
  name: "1101-track-shares",
  up: async (db, kind) => {
    const text = sql.raw(getBinaryTextType(kind)) as unknown as ColumnDataType;
    await db.schema
      .createTable("track_share")
      .addColumn("user_id", text, (column) => column.notNull().references("user.id").onDelete("cascade"))
      .addColumn("track", text, (column) => column.notNull())
      .addColumn("lead_id", text, (column) => column.notNull().references("user.id").onDelete("cascade"))
      .addColumn("given_at", "bigint", (column) => column.notNull())
      .addPrimaryKeyConstraint("track_share_key", ["user_id", "track", "lead_id"])
      .execute();
    await db.schema.createIndex("track_share_by_lead").on("track_share").columns(["lead_id", "track"]).execute();
  },
};

/** Ends everything that a user shares, and everything that's shared with them. */
export async function endAllShares<Tables>(db: Kysely<Tables>, userId: string): Promise<void> {
  await toShareDatabase(db)
    .deleteFrom("track_share")
    .where((eb) => eb.or([eb("user_id", "=", userId), eb("lead_id", "=", userId)]))
    .execute();
}
