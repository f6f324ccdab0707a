import type { DatabaseSync } from "node:sqlite";
import * as v from "valibot";

export const stampSchema = v.object({ team: v.string(), takenAt: v.number() });

/** Says which journal a backup needs: its team's, from `takenAt` or later. Not every backup has one. */
export type BackupStamp = v.InferOutput<typeof stampSchema>;

/** The table isn't one of `ownTables`, so a restore doesn't copy it. */
export function writeSqliteStamp(database: DatabaseSync, { team, takenAt }: BackupStamp): void {
  database.exec("drop table if exists fieldbook_backup; create table fieldbook_backup (team text, takenAt integer)");
  database.prepare("insert into fieldbook_backup values (?, ?)").run(team, takenAt);
}

export function readSqliteStamp(database: DatabaseSync): BackupStamp | undefined {
  if (database.prepare("select 1 from sqlite_master where name = 'fieldbook_backup'").get() === undefined)
    return undefined;
  return v.parse(stampSchema, database.prepare("select team, takenAt from fieldbook_backup").get());
}
