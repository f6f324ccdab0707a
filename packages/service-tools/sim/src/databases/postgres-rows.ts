// Rolls a database back while hosts stay connected to it. The saved rows are in this session's temporary tables.
import type { Client } from "pg";
import type { Rollback } from "../model.ts";

const listTables = `select c.oid::regclass::text as name, relkind = 'r' as "isTable",
    coalesce(string_agg(quote_ident(attname), ',' order by attnum), '') as columns
  from pg_class c left join pg_attribute on attrelid = c.oid and attnum > 0 and not attisdropped and attgenerated = ''
  where relkind in ('r', 'm') and relpersistence <> 't' and c.oid >= 16384 group by c.oid, relkind order by c.oid`;

const listSequences = `select format('select setval(%L, %s, %L)', format('%I.%I', schemaname, sequencename),
  coalesce(last_value, start_value), last_value is not null) as sql from pg_sequences`;

/** Every write gives a row a higher transaction ID, and every deletion lowers the count. */
const readVersion = (table: string): string =>
  `(select concat(count(*), ' ', max(xmin::text::int8)) from only ${table})`;

/** State that a rollback can't restore. */
const fixedState = [
  ...["class", "attribute", "proc", "trigger", "constraint", "type", "enum", "policy", "rewrite", "largeobject"].map(
    (catalog) => readVersion(`pg_${catalog}`),
  ),
  "(select count(*)::text from pg_locks where locktype = 'advisory')",
];

export async function saveRows(client: Client): Promise<Rollback> {
  const { rows: relations } = await client.query<{ name: string; isTable: boolean; columns: string }>(listTables);
  const tables = relations.filter(({ isTable, columns }) => isTable && columns !== "");
  const others = relations.filter((relation) => !tables.includes(relation)).map(({ name }) => readVersion(name));
  const sequences = (await client.query<{ sql: string }>(listSequences)).rows.map(({ sql }) => sql);
  const copies = tables.map(
    ({ name, columns }, index) => `create temp table fieldbook_${index} as select ${columns} from only ${name}`,
  );
  // As a replica, this session doesn't fire triggers or check foreign keys.
  await client.query(["set session_replication_role = replica", "set lock_timeout = '1s'", ...copies].join(";"));
  const text = `select concat_ws(',', ${fixedState.join()}) || array[${others.join()}]::text[]::text as fixed,
    array[${tables.map(({ name }) => readVersion(name)).join()}]::text[] as versions`;
  const read = async () => (await client.query<{ fixed: string; versions: string[] }>({ name: "read", text })).rows[0]!;
  let saved = await read();
  return async () => {
    const { fixed, versions } = await read();
    if (fixed !== saved.fixed) return false;
    const restores = tables.flatMap(({ name, columns }, index) =>
      versions[index] === saved.versions[index]
        ? []
        : `delete from only ${name}; insert into ${name} (${columns}) overriding system value table fieldbook_${index}`,
    );
    await client.query([...restores, ...sequences].join(";"));
    if (restores.length > 0) saved = await read();
    return true;
  };
}
