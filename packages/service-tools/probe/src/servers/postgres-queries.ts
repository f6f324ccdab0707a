// The PostgreSQL queries that both back ends use.
import { anyTable } from "../catalog.ts";
import type { CatalogEntry } from "../catalog.ts";
import type { Row } from "../data/effects.ts";

export interface Queryable {
  query<Fields extends object>(sql: string): Promise<Fields[]>;
}

/** Keeps the digits of numbers that a double would round. */
export const parseRow = (text: string): Row[1] =>
  JSON.parse(text, (_key, value: unknown, context?: { source?: string }) =>
    typeof value === "number" && (context?.source?.length ?? 0) > 15 ? context!.source : value,
  ) as Row[1];

/** Counts open transactions and advisory locks. */
export async function countHeld(database: Queryable): Promise<number> {
  const sql = `select 1 from pg_stat_activity where state like 'idle in transaction%'
    union all select 1 from pg_locks where locktype = 'advisory'`;
  return (await database.query(sql)).length;
}

/** Returns each table's primary key, or its serial columns if it has none. */
export async function readKeyColumns(database: Queryable): Promise<[table: string, columns: string[]][]> {
  const rows = await database.query<{ name: string; columns: string[] }>(`
    select replace(c.oid::regclass::text, '"', '') as name, array_agg(attname::text) as columns
    from pg_class c join pg_attribute on attrelid = c.oid and attnum > 0 and not attisdropped
      left join pg_constraint k on conrelid = c.oid and contype = 'p'
    where relkind = 'r' and c.oid >= 16384
      and coalesce(attnum = any(conkey), pg_get_serial_sequence(c.oid::regclass::text, attname) is not null)
    group by c.oid`);
  return rows.map(({ name, columns }) => [name, columns]);
}

/** Lists partitions, the tables behind views and rules, cascades, triggers, and the service's routines that may write. */
export const readCatalog = (database: Queryable): Promise<CatalogEntry[]> =>
  database.query(`
    select c.relname::text as name, t.relname::text as target, body, is_cascade as "isCascade"
    from (select inhparent, inhrelid, null::text, false from pg_inherits
        union select confrelid, conrelid, pg_get_constraintdef(oid), true from pg_constraint
          where confdeltype in ('c', 'n', 'd')
        union select ev_class, refobjid, pg_get_ruledef(r.oid), false from pg_rewrite r
          join pg_depend on classid = 'pg_rewrite'::regclass and objid = r.oid and refclassid = 'pg_class'::regclass
          where ev_class >= 16384
      ) links (parent, child, body, is_cascade) join pg_class c on c.oid = parent join pg_class t on t.oid = child
    where c.oid >= 16384
    union all select relname::text, lower(proname) || '()', null, false
    from pg_trigger join pg_class c on c.oid = tgrelid join pg_proc p on p.oid = tgfoid where not tgisinternal
    union all select lower(proname) || '()', case when lanname not in ('sql', 'plpgsql') then '${anyTable}' end,
      coalesce(nullif(prosrc, ''), pg_get_functiondef(p.oid)), false
    from pg_proc p join pg_language l on l.oid = prolang
    where p.oid >= 16384 and provolatile = 'v' and lanname not in ('c', 'internal')`);

/** Makes the next serial IDs differ from those of other runs, and from those of other tables. It never uses up a small sequence. */
export async function skipIds(database: Queryable): Promise<void> {
  await database.query(`select count(nextval(oid))
    from (select oid, row_number() over (order by oid) as rank from pg_class join pg_sequence on seqrelid = oid
        where seqmax - 20000 > coalesce(pg_sequence_last_value(oid), 0)) sequences,
      generate_series(1, 500 + 7 * (rank % 100))`);
}
