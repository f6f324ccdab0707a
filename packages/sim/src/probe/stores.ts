// Reads the databases from inside the simulation.
import { connect } from "node:net";
import type { PostgresDatabase } from "../api.ts";
import { encode, send } from "../databases/redis-wire.ts";
import { NoVerdictError } from "../errors.ts";
import { parseBody } from "@fieldbook/probe";
import type { Row } from "@fieldbook/probe";

const listTables = `select format('select %L as name, to_json(t.*)::text as fields from only %s t',
    replace(oid::regclass::text, '"', ''), oid::regclass) as sql
  from pg_class where relkind = 'r' and relpersistence <> 't' and oid >= 16384 order by oid`;

/** Keeps the digits of numbers that a double would round. */
const parseRow = (text: string): Row[1] =>
  JSON.parse(text, (_key, value: unknown, context?: { source?: string }) =>
    typeof value === "number" && (context?.source?.length ?? 0) > 15 ? context!.source : value,
  ) as Row[1];

export async function readPostgres(database: PostgresDatabase): Promise<Row[]> {
  const selects = (await database.query<{ sql: string }>(listTables)).map(({ sql }) => sql);
  if (selects.length === 0) return [];
  const rows = await database.query<{ name: string; fields: string }>(selects.join(" union all "));
  return rows.map(({ name, fields }) => [name, parseRow(fields)]);
}

/** Counts open transactions and advisory locks. */
export async function countHeld(database: PostgresDatabase): Promise<number> {
  const sql = `select 1 from pg_stat_activity where state like 'idle in transaction%'
    union all select 1 from pg_locks where locktype = 'advisory'`;
  return (await database.query(sql)).length;
}

/** Returns each table's primary key, or its serial columns if it has none. */
export async function readKeyColumns(database: PostgresDatabase): Promise<[table: string, columns: string[]][]> {
  const rows = await database.query<{ name: string; columns: string[] }>(`
    select replace(c.oid::regclass::text, '"', '') as name, array_agg(attname::text) as columns
    from pg_class c join pg_attribute on attrelid = c.oid and attnum > 0 and not attisdropped
      left join pg_constraint k on conrelid = c.oid and contype = 'p'
    where relkind = 'r' and c.oid >= 16384
      and coalesce(attnum = any(conkey), pg_get_serial_sequence(c.oid::regclass::text, attname) is not null)
    group by c.oid`);
  return rows.map(({ name, columns }) => [name, columns]);
}

/** Makes the next serial IDs differ from those of other runs, and from those of other tables. */
export async function skipIds(database: PostgresDatabase): Promise<void> {
  await database.query(`select count(nextval(oid))
    from (select oid, row_number() over (order by oid) as rank from pg_class where relkind = 'S') sequences,
      generate_series(1, 500 + 7 * (rank % 100))`);
}

const readKeys = `local keys = {}
  local readers = { string = {'get'}, hash = {'hgetall'}, set = {'smembers'}, list = {'lrange', 0, -1},
    zset = {'zrange', 0, -1, 'withscores'}, stream = {'xrange', '-', '+'} }
  for db = 0, 15 do redis.call('select', db)
    for _, key in ipairs(redis.call('keys', '*')) do
      local kind = redis.call('type', key).ok
      local value = readers[kind] and redis.call(readers[kind][1], key, unpack(readers[kind], 2)) or kind
      keys[#keys + 1] = { key = key, kind = kind, value = value, ttl = redis.call('ttl', key) }
  end end
  return #keys > 0 and cjson.encode(keys) or '[]'`;

interface Key {
  readonly key: string;
  readonly kind: string;
  readonly value: unknown;
  /** In seconds. It's negative if the key doesn't expire. */
  readonly ttl: number;
}

const toPairs = (items: readonly string[]): [string, unknown][] =>
  items.flatMap((item, index) => (index % 2 === 0 ? [[item, parseBody(items[index + 1]!)]] : []));

function toRows({ key, kind, value }: Key): Row[] {
  const table = `redis:${/^[a-z_-]+(?=:)/i.exec(key)?.[0] ?? "keys"}`;
  const items = value as string[];
  if (table === "redis:bull") {
    // A queue's counters, events, and locks are bookkeeping. Only its jobs are data.
    const { name, data } = Object.fromEntries(kind === "hash" ? toPairs(items) : []);
    return data === undefined ? [] : [[table, { queue: key.split(":")[1], name, data }]];
  }
  if (kind === "hash") return [[table, { key, value: Object.fromEntries(toPairs(items)) }]];
  if (kind === "zset") return toPairs(items).map(([member, score]) => [table, { key, member, score }]);
  if (kind === "set") return items.map((member) => [table, { key, member }]);
  if (kind === "stream")
    return Object.values(value as [string, string[]][]).map(([, entry]) => [
      table,
      { key, entry: Object.fromEntries(toPairs(entry)) },
    ]);
  return [[table, { key, value: kind === "list" ? items.map(parseBody) : parseBody(String(value)) }]];
}

/** A key with less time left, such as a lock or a rate limit, may be gone or not depending on when a case looks. */
const minLastingSeconds = 600;

/** @param lastingKeys If it's given, keys that expire are listed separately, and only once they've been added to it. */
export async function readRedis(lastingKeys: Set<string> | undefined): Promise<{ rows: Row[]; expiring: Row[] }> {
  const socket = connect(6379, "redis");
  const reply = await send(socket, encode(["EVAL", readKeys, "0"]));
  socket.end();
  if (!reply.startsWith("$")) throw new NoVerdictError(`Redis's keys can't be read: ${reply}`);
  const keys = JSON.parse(Buffer.from(reply.split("\r\n")[1]!, "latin1").toString()) as Key[];
  if (lastingKeys === undefined) return { rows: keys.flatMap(toRows), expiring: [] };
  for (const { key, ttl } of keys) if (ttl > minLastingSeconds) lastingKeys.add(key);
  return {
    rows: keys.filter(({ ttl }) => ttl < 0).flatMap(toRows),
    expiring: keys.filter(({ key, ttl }) => ttl >= 0 && lastingKeys.has(key)).flatMap(toRows),
  };
}

/** Gives an extension's UUID functions the simulator's seeded one, whenever the service creates the extension. */
export const seedLateExtensions = `
  create function pg_catalog.fieldbook_seed_uuids() returns event_trigger language plpgsql as $$
  declare f regprocedure; begin
    for f in select oid from pg_proc where proname in ('uuid_generate_v4', 'gen_random_uuid') and probin is not null loop
      execute format('create or replace function %s returns uuid language sql as %L', f, 'select pg_catalog.gen_random_uuid()');
    end loop;
  end $$;
  create event trigger fieldbook_seed_uuids on ddl_command_end when tag in ('CREATE EXTENSION')
    execute function pg_catalog.fieldbook_seed_uuids()`;
