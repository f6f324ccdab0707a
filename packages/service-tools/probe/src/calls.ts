// Identifies the service's outgoing calls by their contents, so that a trap finds its call in any run.
import type { DecodedCall } from "@fieldbook/processes/traffic";
import { decodeBytes } from "./data/bytes.ts";
import { tableOfKey } from "./data/effects.ts";

/** A decoded message from the service. */
export interface Outgoing {
  readonly to: string;
  /** Whether it came from a process that takes no requests. */
  readonly isFromWorker?: boolean;
  readonly decoded: DecodedCall | { readonly kind: "mail"; readonly isWrite: true };
  /** For display only. */
  readonly text: string;
  /** The number of its writes that commit without waiting for another message. */
  readonly commits: number;
}

export interface Call extends Outgoing {
  /** The destination and the command, without its values. */
  readonly label: string;
  /** The number of earlier calls with this label. */
  readonly nth: number;
  /** The first SQL keyword, Redis command, or HTTP method. */
  readonly verb: string;
  /** Whether it may change data or lock rows. */
  readonly isWrite: boolean;
  /** The database's error code, which is set when the reply arrives. */
  sqlState?: string;
}

function readHead({ decoded, text }: Outgoing): [verb: string, head: string] {
  if ("statements" in decoded)
    return [decoded.statements[0]!.verb, decoded.statements.map(({ sql }) => sql).join("; ")];
  if (decoded.kind === "http") return [decoded.method, `${decoded.method} ${decoded.url}`];
  // Opaque bytes have nothing but their summary to go by.
  if (decoded.kind !== "redis") return [decoded.kind, text.split(" ", 2).join(" ")];
  const { name, args } = decoded.commands[0]!;
  // A Redis key may be random, so only its prefix counts.
  return [name, `${name} ${/^[^\s:]+:/.exec(args[0] ?? "")?.[0] ?? ""}`];
}

/** The calls of one run. */
export class CallLog {
  readonly calls: Call[] = [];
  readonly #counts = new Map<string, number>();
  readonly #lastCalls = new Map<string, Call>();

  add(connection: string, outgoing: Outgoing): Call {
    const { to, decoded } = outgoing;
    const [verb, head] = readHead(outgoing);
    // Otherwise, the commits of different transactions would look like a loop.
    const context = verb === "commit" ? ` after ${this.findLast(connection)?.label}` : "";
    const route = outgoing.isFromWorker ? `worker to ${to}` : to;
    const label = `${route}: ${head.replaceAll(/'[^']*'|[\w-]+/g, (word) => (/['\d]/.test(word) ? "?" : word))}${context}`;
    const nth = this.#counts.get(label) ?? 0;
    const mayLock = listStatements(outgoing).some(({ sql, locksRows }) => locksRows || !sql);
    const call = { ...outgoing, label, nth, verb, isWrite: decoded.isWrite || mayLock };
    this.#counts.set(label, nth + 1);
    this.#lastCalls.set(connection, call);
    this.calls.push(call);
    return call;
  }

  findLast(connection: string): Call | undefined {
    return this.#lastCalls.get(connection);
  }
}

/** Matches a call across runs by its label and occurrence, such as the second `update orders`. */
export const isSameCall = (one: Call, other?: Call): boolean => one.label === other?.label && one.nth === other.nth;

export const listStatements = ({ decoded }: Outgoing) => ("statements" in decoded ? decoded.statements : []);

/** Whether the call writes data. A SQL write with no target, such as COMMIT, doesn't. */
export const changesData = ({ decoded }: Call): boolean =>
  decoded.isWrite && (!("statements" in decoded) || decoded.statements.some(({ targets }) => targets.length > 0));

export const isHttp = ({ decoded }: Call): boolean => decoded.kind === "http" || decoded.kind === "data";

/** Whether the call makes a change that survives the service's death. A write inside a transaction doesn't. */
export const isDurable = ({ decoded, commits }: Call): boolean =>
  "statements" in decoded ? commits > 0 || decoded.statements.some(({ verb }) => verb === "commit") : decoded.isWrite;

/** Whether the call names a table, a Redis key prefix, or an outside host as the target of a write. */
export function writesTo(call: Call, table: string): boolean {
  const { to, decoded } = call;
  const name = table.split(/[.:]/).at(-1)!;
  if ("statements" in decoded) return decoded.statements.some(({ targets }) => targets.includes(name));
  if (decoded.kind !== "redis") return decoded.isWrite && to === table;
  // Any value looks like a key without a prefix, so only its position can tell.
  if (listWrittenKeys([call]).map(tableOfKey).includes(table)) return true;
  return decoded.commands.some(({ isWrite, args }) => isWrite && args.some((arg) => arg.split(":").includes(name)));
}

/** Whether the call may read or write a table, a Redis key, or an outside host. */
export function mayTouch({ to, decoded }: Call, table: string): boolean {
  if (decoded.kind === "redis") return table.startsWith("redis:");
  if (!("statements" in decoded)) return to === table;
  const name = table.split(".").at(-1)!.toLowerCase();
  return decoded.statements.some(({ sql }) => sql === "" || sql.toLowerCase().includes(name));
}

/** Lists the Redis commands in some calls. */
export const listCommands = (calls: readonly Call[]) =>
  calls.flatMap(({ decoded }) => (decoded.kind === "redis" ? decoded.commands : []));

export function listWrittenKeys(calls: readonly Call[]): string[] {
  const written = listCommands(calls).flatMap(({ isWrite, name, args, keys }) => {
    if (!isWrite || /^(publish|script)$/.test(name)) return [];
    return /^(eval|fcall)/.test(name) ? args.slice(2, 2 + Number(args[1])) : (keys ?? args.slice(0, 1));
  });
  return [...new Set(written)].map(decodeBytes);
}

/** Lists the Redis keys that were read and then overwritten twice, so that each value may build on the last. */
export function listRewrittenKeys(calls: readonly Call[]): string[] {
  const [read, rewrites] = [new Set<string>(), new Map<string, number>()];
  for (const { name, args, isWrite } of listCommands(calls)) {
    const [key = ""] = args;
    if (!isWrite) read.add(key);
    else if (!/del|unlink|expire/.test(name) && read.delete(key)) rewrites.set(key, (rewrites.get(key) ?? 0) + 1);
  }
  return [...rewrites].filter(([, count]) => count > 1).map(([key]) => decodeBytes(key));
}

export const overwritesKey = ({ decoded }: Call): boolean =>
  decoded.kind === "redis" && decoded.commands.some(({ name }) => /^(h?m?set|p?setex)$/.test(name));
