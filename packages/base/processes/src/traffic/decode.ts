// Turns a client's message into a typed call. Code that decides anything reads the call, never its display text.
import { isSafeMethod } from "./http.ts";
import { frameType, splitFrames } from "./postgres-wire.ts";
import { splitCommands } from "./redis-wire.ts";
import { listTargets } from "./sql-targets.ts";
import type { Dialect } from "./sql-targets.ts";
import { blankQuoted, mayWrite, quoted, splitStatements, standardizeMysql } from "./sql-text.ts";

interface SqlStatement {
  /** The statement without its comments. It's empty for a prepared statement whose SQL wasn't seen. */
  readonly sql: string;
  /** The statement as it was sent, for display. In a MySQL query, the first statement has the whole text. */
  readonly source: string;
  /** Its first word, in lowercase. It's `commit` for any statement that commits a transaction, such as END. */
  readonly verb: string;
  readonly isWrite: boolean;
  readonly locksRows: boolean;
  /** The tables that it names as targets of a write, without their schemas. */
  readonly targets: readonly string[];
}

interface RedisCommand {
  /** In lowercase. */
  readonly name: string;
  readonly args: readonly string[];
  /** The arguments that are keys, if the server was asked. */
  readonly keys?: readonly string[];
  readonly isWrite: boolean;
}

export type DecodedCall = { readonly isWrite: boolean } & (
  | { readonly kind: "postgres" | "mysql"; readonly statements: readonly SqlStatement[] }
  | { readonly kind: "redis"; readonly commands: readonly RedisCommand[] }
  | { readonly kind: "http"; readonly method: string; readonly url: string }
  /** The rest of a streamed body, or another protocol. It counts as a write, because it may be one. */
  | { readonly kind: "data" }
);

/** The SQL of one session's prepared statements, by name. A driver only sends it once. */
export interface PreparedStatements {
  get(name: string): string | undefined;
  set(name: string, sql: string): unknown;
}

/** The common reads, for when there's no server to ask. Any other command may write. */
const redisReads = new Set(
  `get mget getrange strlen exists type ttl pttl scan keys hget hgetall hmget hlen hexists hkeys hvals hscan
  llen lrange lindex scard smembers sismember smismember sscan zcard zcount zscore zrank zrevrank zscan
  zrange zrangebyscore zrangebylex zrevrange zrevrangebyscore zrevrangebylex xlen xrange xrevrange xread
  ping auth select subscribe psubscribe`.split(/\s+/),
);
const redisHandshake = new Set(["hello", "info", "client"]);
const writeVerbs = new Set(["commit", "truncate", "replace", "refresh"]);
/** In MySQL, these commit the transaction that's open. */
const implicitCommit = /^(begin\b(?!\s+not\b)|start\s+transaction\b|set\b[^]*\bautocommit\s*:?=\s*'?(1|on|true)\b)/i;

function decodeStatement(text: string, dialect: Dialect, inTransaction = false): SqlStatement {
  const sql = text.replaceAll(quoted, (part) => (/^[-/]/.test(part) ? " " : part)).trim();
  const code = blankQuoted(sql);
  const first = /\w+/.exec(code)?.[0].toLowerCase() ?? "";
  const commits = dialect === "postgres" ? first === "end" : inTransaction && implicitCommit.test(sql);
  const verb = commits ? "commit" : first;
  const targets = listTargets(sql, dialect);
  const isBulkLoad = (verb === "copy" || verb === "load") && targets.length > 0;
  // MySQL's SELECT INTO only sets variables.
  const fillsTable = dialect === "postgres" && /\binto\b/i.test(code);
  const isWrite = writeVerbs.has(verb) || isBulkLoad || fillsTable || mayWrite(sql);
  return {
    sql,
    source: text,
    verb,
    isWrite,
    locksRows: /\bfor\s+(no\s+key\s+)?update\b/i.test(code),
    targets: isWrite ? targets : [],
  };
}

function decodePostgres(bytes: Buffer, prepared: PreparedStatements): DecodedCall | undefined {
  const statements = splitFrames(bytes).frames.flatMap((frame) => {
    const type = frameType(frame);
    if (!"PQB".includes(type)) return [];
    const [first = "", second = ""] = frame.toString("utf8", 5).split("\0", 2);
    if (type === "P") prepared.set(first, second);
    return type === "Q" ? splitStatements(first) : type === "B" ? [prepared.get(second) ?? ""] : [];
  });
  if (statements.length === 0) return undefined;
  const decoded = statements.map((sql) => decodeStatement(sql, "postgres"));
  return { kind: "postgres", statements: decoded, isWrite: decoded.some(({ isWrite }) => isWrite) };
}

/** Decodes the text of a MySQL query. An empty text stands for a prepared statement whose SQL wasn't seen. */
export function decodeMysql(text: string, inTransaction = false): Extract<DecodedCall, { statements: unknown }> {
  const [first = "", ...others] = splitStatements(standardizeMysql(text));
  const statements = [first, ...others].map((sql, index) => ({
    ...decodeStatement(sql, "mysql", inTransaction),
    source: index === 0 ? text : "",
  }));
  return { kind: "mysql", statements, isWrite: statements.some(({ isWrite }) => isWrite) };
}

function decodeRedis(bytes: Buffer): DecodedCall | undefined {
  const parts: string[][] = [];
  const isCutOff = splitCommands(bytes.toString("latin1"), parts) !== "";
  const commands = parts
    .map(([name, ...args]) => ({ name: name!.toLowerCase(), args, isWrite: !redisReads.has(name!.toLowerCase()) }))
    .filter(({ name }) => !redisHandshake.has(name));
  if (commands.length === 0) return isCutOff ? { kind: "data", isWrite: true } : undefined;
  return { kind: "redis", commands, isWrite: isCutOff || commands.some(({ isWrite }) => isWrite) };
}

/** Decodes one message from a client. It returns `undefined` for a handshake, or a message that runs nothing. */
export function decodeCall(
  protocol: "postgres" | "redis" | undefined,
  bytes: Buffer,
  prepared: PreparedStatements = new Map<string, string>(),
): DecodedCall | undefined {
  if (protocol === "postgres") return decodePostgres(bytes, prepared);
  if (protocol === "redis") return decodeRedis(bytes);
  const [, method, url = ""] = /^([A-Z]+) (\S+) HTTP\/1\.[01]/.exec(bytes.toString("latin1", 0, 16_384)) ?? [];
  if (method === undefined) return { kind: "data", isWrite: true };
  return { kind: "http", method, url, isWrite: !isSafeMethod(method) };
}

/** Returns the SQLSTATE of the first error in a PostgreSQL server's message. */
export function readSqlState(bytes: Buffer): string | undefined {
  const error = splitFrames(bytes).frames.find((frame) => frameType(frame) === "E");
  const fields = error?.toString("latin1", 5).split("\0");
  return fields?.find((field) => field.startsWith("C"))?.slice(1);
}
