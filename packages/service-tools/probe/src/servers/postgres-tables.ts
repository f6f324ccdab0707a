// Copies PostgreSQL's rows, and puts them back while the service stays connected.
import type { Client } from "pg";
import type { Row } from "../data/effects.ts";
import { parseRow } from "./postgres-queries.ts";

interface Table {
  /** The name and the columns are quoted. Generated columns are left out. */
  readonly name: string;
  readonly columns: string;
  readonly isView: boolean;
  /** The triggers that fire even on a replica. */
  readonly triggers: readonly [name: string, mode: "always" | "replica"][];
}

interface Copy extends Table {
  /** It changes with every write to the table. */
  readonly version: string;
  /** An array literal, which keeps the values that JSON would change. */
  readonly literal: string;
  readonly rows: readonly Row[];
}

export type Copies = ReadonlyMap<string, Copy>;

const listTables = `select c.oid::regclass::text as name, relkind = 'm' as "isView",
    string_agg(quote_ident(attname), ',' order by attnum) as columns,
    array(select array[quote_ident(tgname), case tgenabled when 'A' then 'always' else 'replica' end]
      from pg_trigger where tgrelid = c.oid and tgenabled in ('A', 'R')) as triggers
  from pg_class c join pg_attribute on attrelid = c.oid and attnum > 0 and not attisdropped and attgenerated = ''
  where relkind in ('r', 'm') and relispopulated and relpersistence <> 't' and c.oid >= 16384
  group by c.oid, relkind order by c.oid`;

export class PostgresTables {
  readonly #client: Client;
  #latest: Copies = new Map();

  constructor(client: Client) {
    this.#client = client;
  }

  /** Only fetches the tables that changed since the last call. */
  async read(): Promise<Copies> {
    await this.#client.query("begin isolation level repeatable read");
    try {
      const tables = (await this.#client.query<Table>({ name: "tables", text: listTables })).rows;
      const selects = tables.map(
        ({ name }) => `(select md5(concat(array_agg(xmin), array_agg(ctid))) from only ${name})`,
      );
      const result = await this.#client.query<{ hashes: string[] }>(
        `select array[${selects.join()}]::text[] as hashes`,
      );
      const copies = new Map<string, Copy>();
      for (const [index, table] of tables.entries()) {
        const version = `${result.rows[0]!.hashes[index]} ${table.columns}`;
        const known = this.#latest.get(table.name);
        copies.set(table.name, known?.version === version ? known : await this.#copy(table, version));
      }
      return (this.#latest = copies);
    } finally {
      await this.#client.query("rollback");
    }
  }

  async #copy(table: Table, version: string): Promise<Copy> {
    const result = await this.#client.query<{ literal: string; json: string[] | null }>(
      `select coalesce(array_agg(t.*)::text, '{}') as literal, array_agg(to_json(t.*)::text) as json
       from only ${table.name} t`,
    );
    const { literal, json } = result.rows[0]!;
    // A materialized view is derived from other rows, so it's restored but not compared.
    const rows = table.isView ? [] : (json ?? []).map((text): Row => [table.name.replaceAll('"', ""), parseRow(text)]);
    return { ...table, version, literal, rows };
  }

  async restore(wanted: Copies): Promise<void> {
    const current = await this.read();
    const dropped = [...wanted.keys()].find((name) => !current.has(name));
    if (dropped !== undefined) throw new Error(`the service dropped ${dropped}.`);
    const statements = [...current.values()].flatMap((copy) => {
      const literal = wanted.get(copy.name)?.literal ?? "{}";
      return literal === copy.literal ? [] : this.#buildRewrite(copy, literal);
    });
    // A replica skips foreign keys and ordinary triggers. The statements of one query are one transaction.
    if (statements.length > 0)
      await this.#client.query(["set local session_replication_role = replica", ...statements].join(";"));
  }

  #buildRewrite({ name, columns, isView, triggers }: Table, literal: string): string[] {
    const rewrite = [
      ...triggers.map(([trigger]) => `alter table only ${name} disable trigger ${trigger}`),
      // Unlike TRUNCATE, DELETE doesn't wait for readers.
      `delete from only ${name}`,
      `insert into ${name} (${columns}) overriding system value
       select ${columns} from unnest(${this.#client.escapeLiteral(literal)}::${name}[])`,
      ...triggers.map(([trigger, mode]) => `alter table only ${name} enable ${mode} trigger ${trigger}`),
    ];
    // REFRESH can't bring back a stale view, so the view becomes a table until just before the commit.
    const setKind = (kind: string): string =>
      `update pg_class set relkind = '${kind}', relhasrules = ${kind === "m"}
       where oid = ${this.#client.escapeLiteral(name)}::regclass`;
    return isView ? [setKind("r"), ...rewrite, setKind("m")] : rewrite;
  }
}
