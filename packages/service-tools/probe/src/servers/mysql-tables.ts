// Copies the rows in MySQL or MariaDB, and puts them back while the service stays connected.
import { standardizeMysql } from "@fieldbook/processes/traffic";
import type { Connection } from "mysql2/promise";
import type { CatalogEntry } from "../catalog.ts";
import type { Row } from "../data/effects.ts";
import { parseBody } from "../responses.ts";

interface Column {
  readonly owner: string;
  readonly name: string;
  readonly type: string;
  readonly isGenerated: number;
  readonly isKey: number;
}

interface Copy {
  readonly rows: readonly Row[];
  /** The statement that inserts these rows. It's empty if there are none. */
  readonly insert: string;
}

export type Copies = ReadonlyMap<string, Copy>;

const listColumns = `select table_name as owner, column_name as name, data_type as type, column_key = 'PRI' as isKey,
    coalesce(generation_expression, '') <> '' as isGenerated
  from information_schema.columns where table_schema = database() order by table_name, ordinal_position`;
const listTables = `select table_name as name from information_schema.tables
  where table_schema = database() and table_type in ('BASE TABLE', 'SYSTEM VERSIONED') order by table_name`;
const listTriggers = `select trigger_name as name, event_object_table as owner from information_schema.triggers
  where trigger_schema = database() and event_manipulation <> 'UPDATE' order by action_order`;
/** The server stores a view's definition with every table's name qualified and quoted. */
const listCatalog = `select v.table_name as name, t.table_name as target, view_definition as body
    from information_schema.views v join information_schema.tables t on t.table_schema = v.table_schema
    where v.table_schema = database() and instr(view_definition, concat(database(), '\`.\`', t.table_name, '\`'));
  select r.referenced_table_name as name, r.table_name as target, column_name as body, true as isCascade
    from information_schema.referential_constraints r
      join information_schema.key_column_usage k using (constraint_schema, constraint_name, table_name)
    where r.constraint_schema = database() and delete_rule in ('CASCADE', 'SET NULL');
  select event_object_table as name, action_statement as body
    from information_schema.triggers where trigger_schema = database();
  select concat(lower(routine_name), '()') as name, routine_definition as body
    from information_schema.routines where routine_schema = database()`;

/** Accepts any value that the service could have stored, including an ID of 0. */
export const restoreMode = "set sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES'";

const quote = (name: string): string => `\`${name.replaceAll("`", "``")}\``;

function selectExactly({ name, type }: Column): string {
  // The server rounds a FLOAT to six digits, and the driver would parse shapes and vectors.
  if (type === "float") return `${quote(name)} + 0e0`;
  return /geom|point|linestring|polygon|vector/.test(type) ? `cast(${quote(name)} as binary)` : quote(name);
}

/** Gives a value the type that it would have in a PostgreSQL row. */
function toField(value: unknown, { type }: Column): unknown {
  if (Buffer.isBuffer(value)) return `\\x${value.toString("hex")}`;
  if (typeof value !== "string") return value;
  if (type === "decimal") return value.replace(/(\.\d*?)0+$/, "$1").length > 15 ? value : Number(value);
  if (type === "datetime" || type === "timestamp") return value.replace(" ", "T");
  // MariaDB's JSON type is an alias for LONGTEXT.
  return type === "json" || (type === "longtext" && /^[[{]/.test(value)) ? parseBody(value) : value;
}

export class MysqlTables {
  readonly #connection: Connection;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  async query<Fields>(sql: string, rowsAsArray = false): Promise<Fields[]> {
    return (await this.#connection.query({ sql, rowsAsArray }))[0] as Fields[];
  }

  async list(): Promise<[table: string, columns: Column[]][]> {
    const tables = new Map((await this.query<Column>(listTables)).map(({ name }) => [name, [] as Column[]]));
    for (const column of await this.query<Column>(listColumns)) tables.get(column.owner)?.push(column);
    return [...tables];
  }

  async readCatalog(): Promise<CatalogEntry[]> {
    const entries = (await this.query<CatalogEntry[]>(listCatalog)).flat();
    return entries.map((entry) => ({ ...entry, body: entry.body && standardizeMysql(entry.body) }));
  }

  async read(): Promise<Copies> {
    const tables = await this.list();
    const results = await this.#transact(
      tables.map(([name, columns]) => `select ${columns.map(selectExactly).join()} from ${quote(name)}`),
    );
    return new Map(tables.map(([name, columns], index) => [name, this.#copy(name, columns, results[index]!)]));
  }

  async #transact(statements: readonly string[]): Promise<unknown[][][]> {
    try {
      return (await this.query<unknown[][]>(["begin", ...statements, "commit"].join(";"), true)).slice(1);
    } catch (error) {
      await this.query("rollback");
      throw error;
    }
  }

  #copy(table: string, columns: readonly Column[], records: readonly unknown[][]): Copy {
    const rows = records.map((values): Row => [
      table,
      Object.fromEntries(columns.map((column, index) => [column.name, toField(values[index], column)])),
    ]);
    const isStored = (_: unknown, index: number): boolean => !columns[index]!.isGenerated;
    const names = columns.filter(isStored).map(({ name }) => quote(name));
    const values = this.#connection.escape(records.map((record) => record.filter(isStored)));
    return { rows, insert: rows.length === 0 ? "" : `insert into ${quote(table)} (${names.join()}) values ${values}` };
  }

  async restore(wanted: Copies): Promise<void> {
    const current = await this.read();
    const dropped = [...wanted.keys()].find((name) => !current.has(name));
    if (dropped !== undefined) throw new Error(`the service dropped ${dropped}.`);
    const getInsert = (name: string): string => wanted.get(name)?.insert ?? "";
    const changed = [...current.keys()].filter((name) => current.get(name)!.insert !== getInsert(name));
    if (changed.length === 0) return;
    const statements = changed.flatMap((name) => [`delete from ${quote(name)}`, getInsert(name)]).filter(Boolean);
    await this.#withoutTriggers(changed, () => this.#transact(statements));
  }

  /** Triggers can't be disabled, so this drops them and creates them again. */
  async #withoutTriggers(tables: readonly string[], job: () => Promise<unknown>): Promise<void> {
    const dropped: string[][] = [];
    try {
      for (const { name, owner } of await this.query<Column>(listTriggers)) {
        if (!tables.includes(owner)) continue;
        const definition = await this.query<string[]>(`show create trigger ${quote(name)}`, true);
        await this.query(`drop trigger ${quote(name)}`);
        dropped.push(...definition);
      }
      await job();
    } finally {
      for (const [, mode, create] of dropped)
        for (const sql of [`set sql_mode = ${this.#connection.escape(mode)}`, create!, restoreMode])
          await this.query(sql);
    }
  }

  async skipIds(): Promise<void> {
    const tables = await this.query<{ name: string; next: string }>(`select table_name as name, auto_increment as next
      from information_schema.tables where table_schema = database() and auto_increment is not null
      and table_name in (select table_name from information_schema.columns
        where table_schema = database() and extra like '%auto_increment%' and data_type in ('int', 'bigint'))
      order by table_name`);
    for (const [rank, { name, next }] of tables.entries())
      await this.query(`alter table ${quote(name)} auto_increment = ${BigInt(next) + BigInt(500 + 7 * (rank % 100))}`);
  }
}
