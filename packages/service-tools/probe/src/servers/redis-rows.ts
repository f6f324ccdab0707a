// Turns Redis's keys into rows, for both back ends.
import { decodeBytes } from "../data/bytes.ts";
import { tableOfKey } from "../data/effects.ts";
import type { Row } from "../data/effects.ts";
import { parseRow } from "./postgres-queries.ts";

/** A script that returns every key, for `parseKeys`. */
export const readKeys = `local keys = {}
  local readers = { string = {'get'}, hash = {'hgetall'}, set = {'smembers'}, list = {'lrange', 0, -1},
    zset = {'zrange', 0, -1, 'withscores'}, stream = {'xrange', '-', '+'} }
  for db = 0, 15 do redis.call('select', db)
    for _, key in ipairs(redis.call('keys', '*')) do
      local kind = redis.call('type', key).ok
      local value = readers[kind] and redis.call(readers[kind][1], key, unpack(readers[kind], 2)) or redis.call('dump', key)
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

const decodeKeys = (reply: string): Key[] =>
  JSON.parse(reply, (_name, value: unknown) => (typeof value === "string" ? decodeBytes(value) : value)) as Key[];

/** JSON is compared field by field, so that a time in it doesn't mask the rest. */
function parseValue(text: string): unknown {
  try {
    return parseRow(text);
  } catch {
    return text;
  }
}

const toPairs = (items: readonly string[]): [string, unknown][] =>
  items.flatMap((item, index) => (index % 2 === 0 ? [[item, parseValue(items[index + 1]!)]] : []));

/** The sets where Celery and RQ register queues. A client only adds to them once, so they can't be rolled back. */
const queueRegistry = /^_kombu\.binding\.|\.pidbox\b|^rq:queues$/;
const workerRegistry = /^unacked_mutex$|^rq:(workers?|clean_\w+|scheduler-lock)\b/;
const sidekiqStats = /^stat:(processed|failed)(:[\d-]+)?$|^[jh]\|.*\d$/;
const sidekiqProcess = /:\d+:[\da-f]{12}$/;

export const hasWorkerName = (key: string): boolean => workerRegistry.test(key) || sidekiqStats.test(key);

const isHeartbeat = ({ key, kind, value }: Key): boolean =>
  kind === "hash" && sidekiqProcess.test(key) && ["beat", "busy"].every((field) => (value as string[]).includes(field));

/** Sidekiq's keys have no prefix, so a name only counts as one of them beside a process's heartbeat. */
function findWorkerKeys(keys: readonly Key[]): Set<string> {
  const processes = new Set(keys.filter(isHeartbeat).map(({ key }) => key));
  const isSidekiq = (key: string): boolean =>
    processes.has(key.replace(/:work(ers)?$/, "")) ||
    (processes.size > 0 && (key === "processes" || sidekiqStats.test(key)));
  const names = keys.map(({ key }) => key);
  return new Set(names.filter((key) => queueRegistry.test(key) || workerRegistry.test(key) || isSidekiq(key)));
}

/** Lists the keys with running workers' own state, which must be neither compared nor rolled back. */
export const listWorkerKeys = (reply: string): Set<string> => findWorkerKeys(decodeKeys(reply));

/** @param queues The key prefix of each Bull or BullMQ queue. */
function toRows({ key, kind, value }: Key, queues: readonly string[]): Row[] {
  const table = tableOfKey(key);
  const items = value as string[];
  if (queues.some((prefix) => key.startsWith(prefix))) {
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
  return [[table, { key, value: kind === "list" ? items.map(parseValue) : parseValue(String(value)) }]];
}

/** A key with less time left, such as a lock or a rate limit, may be gone or not depending on when a case looks. */
const minLastingSeconds = 600;

/** @param lastingKeys If it's given, keys that expire are listed separately, and only once they've been added to it. */
export function parseKeys(reply: string, lastingKeys: Set<string> | undefined): { rows: Row[]; expiring: Row[] } {
  const all = decodeKeys(reply);
  const workerKeys = findWorkerKeys(all);
  const keys = all.filter(({ key }) => !workerKeys.has(key));
  const queues = keys.flatMap(({ key }) => /^(bull:.+:)(id|meta|events|repeat|stalled-check)$/.exec(key)?.[1] ?? []);
  const read = (key: Key): Row[] => toRows(key, queues);
  if (lastingKeys === undefined) return { rows: keys.flatMap(read), expiring: [] };
  for (const { key, ttl } of keys) if (ttl > minLastingSeconds) lastingKeys.add(key);
  return {
    rows: keys.filter(({ ttl }) => ttl < 0).flatMap(read),
    expiring: keys.filter(({ key, ttl }) => ttl >= 0 && lastingKeys.has(key)).flatMap(read),
  };
}
