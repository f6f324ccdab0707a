// Reads the databases from inside the simulation.
import { connect } from "node:net";
import type { PostgresDatabase } from "../api.ts";
import { encode, send } from "../databases/redis-wire.ts";
import { NoVerdictError } from "../errors.ts";
import { parseCommands, parseKeys, parseRow, readCommands, readKeys } from "@fieldbook/probe";
import type { RedisCommands, Row } from "@fieldbook/probe";

const listTables = `select format('select %L as name, to_json(t.*)::text as fields from only %s t',
    replace(oid::regclass::text, '"', ''), oid::regclass) as sql
  from pg_class where relkind = 'r' and relpersistence <> 't' and oid >= 16384 order by oid`;

export async function readPostgres(database: PostgresDatabase): Promise<Row[]> {
  const selects = (await database.query<{ sql: string }>(listTables)).map(({ sql }) => sql);
  if (selects.length === 0) return [];
  const rows = await database.query<{ name: string; fields: string }>(selects.join(" union all "));
  return rows.map(({ name, fields }) => [name, parseRow(fields)]);
}

async function runScript(script: string, subject: string): Promise<string> {
  const socket = connect(6379, "redis");
  const reply = await send(socket, encode(["EVAL", script, "0"]));
  socket.end();
  if (!reply.startsWith("$")) throw new NoVerdictError(`Redis's ${subject} can't be read: ${reply}`);
  return reply.split("\r\n")[1]!;
}

export const readRedis = async (lastingKeys: Set<string> | undefined): Promise<{ rows: Row[]; expiring: Row[] }> =>
  parseKeys(await runScript(readKeys, "keys"), lastingKeys);

export const readRedisCommands = async (): Promise<RedisCommands> =>
  parseCommands(await runScript(readCommands, "commands"));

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
