// Turns Redis's keys into rows, for both back ends.
import { tableOfKey } from "../data/effects.ts";
import type { Row } from "../data/effects.ts";
import { parseBody } from "../responses.ts";

/** A script that returns every key, for `parseKeys`. */
export const readKeys = `local keys = {}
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

/** The keys where Celery, RQ, and Sidekiq register their workers and count their jobs. */
const workerKeys = [
  /^_kombu\.|\.pidbox\b|^unacked_mutex$/,
  /^rq:(workers?|queues|clean_\w+|scheduler-lock)\b/,
  /^stat:(processed|failed)(:[\d-]+)?$|^[jh]\|.*\d$|:\d+:[\da-f]{12}(:work(ers)?)?$/,
];

/** Checks for a running worker's own state, which must be neither compared nor rolled back. */
export const isWorkerState = (key: string): boolean => workerKeys.some((pattern) => pattern.test(key));

function toRows({ key, kind, value }: Key): Row[] {
  if (isWorkerState(key)) return [];
  const table = tableOfKey(key);
  const items = value as string[];
  if (table === "redis:bull") {
    // A queue's counters, events, and locks are bookkeeping. Only its jobs are data.
    const { name, data } = Object.fromEntries(kind === "hash" ? toPairs(items) : []);
    return data === undefined ? [] : [[table, { queue: key.split(":")[1], name, data }]];
  }
  if (kind === "hash") return [[table, { key, value: Object.fromEntries(toPairs(items)) }]];
  if (kind === "zset") return toPairs(items).map(([member, score]) => [table, { key, member, score }]);
  // Sidekiq lists its workers in "processes".
  if (kind === "set")
    return items
      .filter((member) => key !== "processes" || !isWorkerState(member))
      .map((member) => [table, { key, member }]);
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
export function parseKeys(reply: string, lastingKeys: Set<string> | undefined): { rows: Row[]; expiring: Row[] } {
  const keys = JSON.parse(Buffer.from(reply, "latin1").toString()) as Key[];
  if (lastingKeys === undefined) return { rows: keys.flatMap(toRows), expiring: [] };
  for (const { key, ttl } of keys) if (ttl > minLastingSeconds) lastingKeys.add(key);
  return {
    rows: keys.filter(({ ttl }) => ttl < 0).flatMap(toRows),
    expiring: keys.filter(({ key, ttl }) => ttl >= 0 && lastingKeys.has(key)).flatMap(toRows),
  };
}
