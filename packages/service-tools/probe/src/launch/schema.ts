import { existsSync } from "node:fs";
import { relative, resolve } from "node:path";
import { readSqlFiles } from "@fieldbook/databases/launchers";
import { NoVerdict } from "../backend.ts";
import type { SqlServer } from "../servers/server.ts";

export async function applySchema(database: SqlServer, schema: string, cwd: string): Promise<void> {
  const path = resolve(cwd, schema);
  if (!existsSync(path)) throw new NoVerdict(`${schema} doesn't exist. Check --schema.`);
  const scripts = readSqlFiles(path);
  if (scripts.length === 0) throw new NoVerdict(`${schema} has no .sql files. For other migrations, use --migrate.`);
  for (const { name, sql } of scripts) {
    await database.runScript(sql).catch(({ position, message }: Error & { position?: string }) => {
      const line = position === undefined ? "" : `:${sql.slice(0, Number(position)).split("\n").length}`;
      throw new NoVerdict(
        `${relative(cwd, name)}${line} was rejected: ${message}\nIf it's for another database, set --database.`,
      );
    });
  }
}
