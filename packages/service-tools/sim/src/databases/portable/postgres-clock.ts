// PostgreSQL keeps the real time. SQL's clock functions are replaced with ones that read a file, and timeouts are
// disarmed here and fired by `PortablePostgres`. Any other use of the clock that can be recognized has no verdict.
import { renameSync, writeFileSync } from "node:fs";
import type { Client } from "pg";
import { blankQuoted, quoted } from "@fieldbook/processes/traffic";
import { NoVerdictError } from "../../errors.ts";
import { epochMs } from "../../internals/clocks.ts";

export const timeoutNames = ["statement_timeout", "lock_timeout", "idle_in_transaction_session_timeout"] as const;
/** In virtual microseconds. Zero means none. */
export type Timeouts = Partial<Record<(typeof timeoutNames)[number], number>>;

const keywordTypes = {
  current_timestamp: "timestamptz",
  localtimestamp: "timestamp",
  current_date: "date",
  current_time: "timetz",
  localtime: "time",
};
const keywords = Object.keys(keywordTypes).join("|");
const keywordOrQuote = new RegExp(`${quoted.source}|(?<![\\w.$]|\\bas\\s+)(${keywords})\\b(\\s*\\()?`, "gi");
const setTimeout = new RegExp(
  `\\b(?:set\\s+(local\\s+|session\\s+)?(${timeoutNames.join("|")})\\s*(?:=|to)\\s*('[^']*'|\\w+))`,
  "gi",
);
const relativeTime = "\\s*(now(\\(\\))?|today|tomorrow|yesterday)\\s*";
const realClock = new RegExp(
  `'${relativeTime}'|'[[(]now,|\\b(commit|rollback)\\s+and\\s+chain\\b|(?<!fieldbook\\.)\\b(${timeoutNames.join("|")}|(transaction|idle_session|deadlock)_timeout)\\b|` +
    `\\b(xact_start|query_start|backend_start|state_change|pg_postmaster_start_time|pg_xact_commit_timestamp)\\b|` +
    `\\b(uuidv7|uuid_generate_v1\\w*|timeofday|moddatetime)\\s*\\(|\\b(execute|as)\\s+(format\\s*\\(\\s*)?'[^']*\\b(${keywords})\\b`,
  "i",
);
const clockParameter = new RegExp(`\\0\\0\\0[\\x03-\\x23](${relativeTime}|${timeoutNames.join("|")})\\0`, "i");
const anyKeyword = new RegExp(`\\b(${keywords})\\b`, "i");

const usesRealClock = (what: string): NoVerdictError =>
  new NoVerdictError(`${what} uses PostgreSQL's real clock, which isn't simulated. Use now() or a plain SET.`);

/** Turns keywords such as CURRENT_TIMESTAMP, which can't be replaced, into calls. */
export function rewriteClock(sql: string, isFunctionBody = false): string {
  const [leak] = realClock.exec(sql) ?? [];
  if (leak !== undefined) throw usesRealClock(`"${leak}"`);
  return sql.replaceAll(keywordOrQuote, (text, tag?: string, keyword?: string, open?: string, ...rest) => {
    if (keyword !== undefined) return `pg_catalog."${keyword.toLowerCase()}"${open ?? "()"}`;
    const isCode = tag !== undefined && /\b(as|do|plpgsql|execute)\s*$/i.test(sql.slice(0, rest[0] as number));
    if (isCode) return tag + rewriteClock(text.slice(tag.length, -tag.length), true) + tag;
    // Inside a function, a string may be SQL that runs later.
    if (isFunctionBody && /^[e'$]/i.test(text) && anyKeyword.test(text)) throw usesRealClock(text);
    return text;
  });
}

export function checkParameters(bind: Buffer): void {
  const [, leak] = clockParameter.exec(bind.toString("latin1")) ?? [];
  if (leak !== undefined) throw usesRealClock(`The parameter "${leak}"`);
}

export function parseTimeoutMicros(text: string): number {
  const [, count = "0", unit = "ms"] = /([\d.]+)\s*(us|ms|s|min|h|d)?/.exec(text) ?? [];
  return Number(count) * { us: 1, ms: 1e3, s: 1e6, min: 6e7, h: 36e8, d: 864e8 }[unit]!;
}

/** Records each timeout that `sql` sets, and renames it so that the server ignores it. */
export const disarmTimeouts = (sql: string, session: Timeouts, local: Timeouts): string =>
  sql.replaceAll(setTimeout, (text, scope = "", given: string, value: string, offset: number) => {
    const code = blankQuoted(sql);
    if (code[offset] === " " || !/(^|;)\s*$/.test(code.slice(0, offset))) return text;
    const name = given.toLowerCase() as keyof Timeouts;
    delete local[name];
    (/local/i.test(scope as string) ? local : session)[name] = parseTimeoutMicros(value);
    return `set ${scope}fieldbook.${name} = ${value}`;
  });

/** Sets what one backend sees as the start of its transaction, the start of its statement, and the current time. */
export function writeClock(directory: string, pid: number, times: readonly number[]): void {
  writeFileSync(`${directory}/clock`, times.join(" "));
  renameSync(`${directory}/clock`, `${directory}/clock-${pid}`);
}

/** A built-in function can be renamed but not replaced. Migrations have no clock file, so they see the real time. */
export function replaceClockFunctions(directory: string): string {
  const define = (signature: string, type: string, body: string, kind = "stable"): string =>
    `create function pg_catalog.${signature} returns ${type} language sql ${kind} as $f$ select ${body} $f$;`;
  const replace = (...args: Parameters<typeof define>): string =>
    `alter function pg_catalog.${args[0]} rename to real_${args[0].split("(")[0]}; ${define(...args)}`;
  const file = `pg_read_file($p$${directory}/clock-$p$ || pg_backend_pid(), 0, 99, true)`;
  const virtual = `to_timestamp(${epochMs / 1000}) + split_part(${file}, ' ', $1)::float8 * interval '1 microsecond'`;
  return [
    "set check_function_bodies = off;",
    define("fieldbook_clock(int)", "timestamptz", `coalesce(${virtual}, real_now())`, "security definer"),
    replace("now()", "timestamptz", "fieldbook_clock(1)"),
    replace("transaction_timestamp()", "timestamptz", "fieldbook_clock(1)"),
    replace("statement_timestamp()", "timestamptz", "fieldbook_clock(2)"),
    replace("clock_timestamp()", "timestamptz", "fieldbook_clock(3)", "volatile"),
    ...["timestamptz", "timestamp"].map((type) => replace(`age(${type})`, "interval", `age(now()::date::${type}, $1)`)),
    ...Object.entries(keywordTypes).map(([name, type]) => {
      const cases = [0, 1, 2, 3, 4, 5].map((digits) => `when ${digits} then now()::${type}(${digits})`).join(" ");
      const rounded = define(`"${name}"(int)`, type, `case $1 ${cases} else now()::${type} end`);
      return define(`"${name}"()`, type, `now()::${type}`) + (type === "date" ? "" : rounded);
    }),
    `alter function pg_catalog.pg_sleep rename to real_pg_sleep;
     create function pg_catalog.pg_sleep(float8) returns void strict language plpgsql as $f$
     declare wake timestamptz := clock_timestamp() + $1 * interval '1 second'; begin
       if $1 <= 0 or ${file} is null then return; end if;
       raise info 'fieldbook sleeps %', (extract(epoch from wake - to_timestamp(${epochMs / 1000})) * 1e6)::int8;
       while clock_timestamp() < wake loop perform real_pg_sleep(0.002); end loop;
     end $f$;`,
    replace("pg_sleep_for(interval)", "void", "pg_sleep(extract(epoch from $1))", "volatile"),
    replace("pg_sleep_until(timestamptz)", "void", "pg_sleep_for($1 - clock_timestamp())", "volatile"),
    "reset check_function_bodies;",
  ].join("\n");
}

/** Migrations don't pass through the simulator, so the keywords that they stored are rewritten afterward. */
export async function rewriteStoredClocks(client: Client): Promise<void> {
  const hasKeyword = "~ 'SQLVALUEFUNCTION :op [0-8] '";
  const { rows } = await client.query<{ sql: string }>(`
    select format('alter table only %s alter %I set default %s', adrelid::regclass, attname, pg_get_expr(adbin, adrelid)) as sql
      from pg_attrdef join pg_attribute on (attrelid, attnum) = (adrelid, adnum) where adbin::text ${hasKeyword}
        or pg_get_expr(adbin, adrelid) ~ '''now''|uuidv7|uuid_generate_v1|timeofday'
    union all select format('create or replace view %s as %s', c.oid::regclass, pg_get_viewdef(c.oid))
      from pg_rewrite join pg_class c on c.oid = ev_class
      where c.oid >= 16384 and relkind = 'v' and reloptions is null and ev_action::text ${hasKeyword}
    union all select pg_get_functiondef(p.oid) from pg_proc p join pg_language l on l.oid = prolang
      where p.oid >= 16384 and pronamespace <> 'pg_catalog'::regnamespace and lanname in ('sql', 'plpgsql')`);
  for (const { sql } of rows) if (rewriteClock(sql) !== sql) await client.query(rewriteClock(sql));
  const places = [
    ["pg_constraint", "conname", "conbin"],
    ["pg_policy", "polname", "concat(polqual, polwithcheck)"],
    ["pg_trigger", "tgname", "tgqual"],
    ["pg_type", "typname", "typdefaultbin"],
    ["pg_rewrite", "ev_class::regclass", "ev_action"],
  ].map(
    ([table, name, tree]) => `select ${name}::text from ${table} where oid >= 16384 and ${tree}::text ${hasKeyword}`,
  );
  const settings = "select setconfig::text from pg_db_role_setting where setconfig::text ~ '_timeout'";
  const triggers = "select tgname::text from pg_trigger where tgfoid::regproc::text ~ 'moddatetime'";
  const [left] = (await client.query({ text: [...places, settings, triggers].join(" union all "), rowMode: "array" }))
    .rows;
  if (left !== undefined) throw usesRealClock(`"${left[0]}"`);
}
