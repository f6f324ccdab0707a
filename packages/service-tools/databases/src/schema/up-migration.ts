/** The comment that starts the undo half of a migration in dbmate, goose, sql-migrate, and node-pg-migrate. */
const downMarker = /^[ \t]*--[ \t]*(?:migrate:down|\+(?:goose|migrate)[ \t]+down|down migration)\b/im;
const upMarker = /^[ \t]*--[ \t]*(?:migrate:up|\+(?:goose|migrate)[ \t]+up|up migration)\b/im;

/** Blanks out a migration's undo half, which would drop what the other half creates. Line numbers stay the same. */
export function keepUpMigration(sql: string): string {
  const [up, down] = [sql.search(upMarker), sql.search(downMarker)];
  if (up < 0 || down < 0) return sql;
  return up < down ? sql.slice(0, down) : sql.slice(0, up).replaceAll(/[^\n]/g, "") + sql.slice(up);
}
