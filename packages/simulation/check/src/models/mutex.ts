import type { History, Value } from "../history.ts";
import { illegal } from "../model.ts";
import type { NamedModel, RefutedOrder } from "../model.ts";
import type { Contradiction } from "../verdict.ts";
import { countWhile } from "./count-while.ts";
import { ModelError, createUnknownOperationError } from "./register.ts";

const operations = { acquire: "nothing", release: "nothing", lock: "nothing", unlock: "nothing" } as const;

/** An exclusive lock. As in Knossos, any process may release it. */
export const mutex: NamedModel<Value> = {
  name: "mutex",
  title: "Mutex",
  describe: "A lock, initially free: acquire (or lock) takes it, release (or unlock) frees it.",
  operations,
  keyed: false,
  initial: false,
  step(isHeld, call) {
    if (!Object.hasOwn(operations, call.f)) throw createUnknownOperationError("mutex", call, operations);
    return isHeld === isAcquire(call.f) ? illegal : isAcquire(call.f);
  },
  stateKey: (isHeld) => isHeld === true,
  partition: (call) => call.key ?? null,
  refute,
  startingWith(initial) {
    if (typeof initial === "boolean") return { ...mutex, initial };
    throw new ModelError("A mutex's initial state is true (held) or false (free).");
  },
};

const isAcquire = (f: string): boolean => f === "acquire" || f === "lock";

/**
 * Finds an acquire while the lock was definitely held, or a release while it was definitely free. The two must
 * alternate, so this compares their counts.
 */
function refute(
  this: NamedModel<Value>,
  history: History,
  indexes: readonly number[],
  ordering: RefutedOrder,
): Contradiction | undefined {
  if (ordering === "process") return undefined;
  const possible = indexes.filter((index) => history[index]!.outcome !== "fail");
  const ended = possible.filter((index) => history[index]!.outcome === "ok");
  ended.sort((a, b) => history[a]!.returned - history[b]!.returned);
  for (const acquiring of [true, false]) {
    const opposites = possible.filter((index) => isAcquire(history[index]!.f) !== acquiring);
    const sameKind = ended.filter((index) => isAcquire(history[index]!.f) === acquiring);
    const headStart = acquiring === this.initial ? 0 : 1;
    const byCall = sameKind.toSorted((a, b) => a - b);
    const startedOpposites = sameKind.map((index) =>
      countWhile(opposites, (other) => history[other]!.called <= history[index]!.returned),
    );
    const startedByIndex = new Map(sameKind.map((index, position) => [index, startedOpposites[position]!]));
    let before = 0;
    for (const index of byCall) {
      while (before < sameKind.length && history[sameKind[before]!]!.returned < history[index]!.called) before += 1;
      if (before < startedByIndex.get(index)! + headStart) continue;
      const message = acquiring
        ? "The lock was acquired while it was already held."
        : "The lock was released while it wasn't held.";
      return {
        operations: before === 0 ? [index] : [sameKind[before - 1]!, index].sort((a, b) => a - b),
        says: message,
      };
    }
  }
  return undefined;
}
