/** Finds out whose tables a PostgreSQL database has, without writing to it. */
import { sql } from "kysely";
import type { QueryExecutorProvider } from "kysely";
import { ownTables } from "./list-tables.ts";

export interface DatabaseContents {
  /** "Fieldbook" if it has our migration records, even if it also has other tables. "nobody" if it's empty. */
  readonly owner: "nobody" | "Fieldbook" | "another application";
  /** Whether migrating it would create a table. */
  readonly lacksOurTables: boolean;
  /** The tables and views that our migrations didn't create, as "schema.name". */
  readonly otherTables: readonly string[];
}

interface Table {
  readonly schema: string;
  readonly name: string;
  /** Whether it's in the schema that a migration would create its tables in. */
  readonly isInCurrentSchema: boolean | null;
}

const migrationTable = "fieldbook_migration";
/** Every release has applied it. */
const firstMigration = "0001-threads";

/**
 * Unlike `information_schema`, the catalog also lists tables that this role can't read. An extension's views, such as
 * `pg_stat_statements`, are left out because hosted services add them to new databases.
 */
async function listAllTables(db: QueryExecutorProvider): Promise<readonly Table[]> {
  const query = sql<Table>`
    select n.nspname as schema, c.relname as name, n.nspname = current_schema() as "isInCurrentSchema"
    from pg_catalog.pg_class c join pg_catalog.pg_namespace n on n.oid = c.relnamespace
    where c.relkind in ('r', 'p', 'f', 'm', 'v') and n.nspname !~ '^pg_' and n.nspname <> 'information_schema'
      and not (c.relkind = 'v' and exists (
        select from pg_catalog.pg_depend d where d.classid = c.tableoid and d.objid = c.oid and d.deptype = 'e'))
    order by 1, 2`;
  return (await query.execute(db)).rows;
}

async function hasMigrationRecords(db: QueryExecutorProvider, tables: readonly Table[]): Promise<boolean> {
  const table = tables.find(({ name, isInCurrentSchema }) => isInCurrentSchema === true && name === migrationTable);
  if (table === undefined) return false;
  // A table with this name that isn't ours may have no `name` column.
  const query = sql`select 1 from ${sql.id(table.schema, table.name)} m where to_jsonb(m) ->> 'name' = ${firstMigration}`;
  return (await query.execute(db)).rows.length > 0;
}

/** Many applications have a `user` or `session` table, so a name only counts if our migration records are next to it. */
export async function readDatabaseContents(db: QueryExecutorProvider): Promise<DatabaseContents> {
  const tables = await listAllTables(db);
  const isMigrated = await hasMigrationRecords(db, tables);
  const isOurs = ({ name, isInCurrentSchema }: Table): boolean =>
    isMigrated && isInCurrentSchema === true && (name === migrationTable || ownTables.has(name));
  const otherTables = tables.filter((table) => !isOurs(table)).map(({ schema, name }) => `${schema}.${name}`);
  if (!isMigrated) {
    return { owner: otherTables.length > 0 ? "another application" : "nobody", lacksOurTables: true, otherTables };
  }
  const ourNames = new Set(tables.filter(isOurs).map(({ name }) => name));
  return { owner: "Fieldbook", lacksOurTables: [...ownTables].some((name) => !ourNames.has(name)), otherTables };
}
