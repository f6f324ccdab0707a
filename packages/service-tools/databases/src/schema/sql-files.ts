import { decodeText } from "@fieldbook/input/decode-text";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { keepUpMigration } from "./up-migration.ts";

/** Reads a SQL file, or a directory's "up" migrations in order. */
export function readSqlFiles(path: string): { name: string; sql: string }[] {
  if (statSync(path).isFile()) {
    const sql = keepUpMigration(decodeText(readFileSync(path), path));
    // pg_dump wraps its output in commands that only psql understands.
    return [{ name: path, sql: sql.replaceAll(/^\\(un)?restrict .*/gm, "") }];
  }
  return readdirSync(path, { recursive: true, encoding: "utf8" })
    .filter((name) => /(?<!(\b|_)down)\.sql$/.test(name))
    .sort(new Intl.Collator("en", { numeric: true }).compare)
    .flatMap((name) => readSqlFiles(join(path, name)));
}
