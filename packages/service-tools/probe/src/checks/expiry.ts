// A Redis key that gets its TTL from a separate command lasts forever if that command is lost.
import { listCommands } from "../calls.ts";
import type { Effect } from "../data/effects.ts";
import type { Normalizer } from "../data/normalizer.ts";
import { raise } from "./alarm.ts";
import type { Alarm } from "./alarm.ts";
import type { FaultRun, Run } from "./runs.ts";

const listKeys = ({ added }: Effect): string[] =>
  added.flatMap(([table, { key }]) => (table.startsWith("redis:") ? [String(key)] : []));

/** Lists the keys that a clean run gives a TTL, and that `effect` leaves without one. */
export function listPermanentKeys(once: Run, effect: Effect): string[] {
  const expiring = new Set(
    listCommands(once.calls).flatMap(({ name, args }) => (/^p?expire(at)?$/.test(name) ? args[0]! : [])),
  );
  const usual = new Set(listKeys(once.effect));
  return listKeys(effect).filter((key) => expiring.has(key) && !usual.has(key));
}

/** A key lost its TTL, and the next request used it without setting one. Example: a rate limit that never resets. */
export function findMissingTtl(normalizer: Normalizer, once: Run, { next }: FaultRun): Alarm | undefined {
  if (next === undefined) return undefined;
  const used = new Set(listCommands(next.calls).map(({ args }) => args[0]));
  const keys = new Set<unknown>(listPermanentKeys(once, next.effect).filter((key) => used.has(key)));
  const added = next.effect.added.filter(([table, { key }]) => table.startsWith("redis:") && keys.has(key));
  const changes = normalizer.apply({ added, removed: [] });
  if (changes.length === 0) return undefined;
  const fix = "Write the key and its TTL in one step, with SET EX, MULTI, or a script.";
  return {
    ...raise("stuck", "leaves a Redis key without its TTL, and the next request doesn't set one", changes),
    fix,
  };
}
