import type { History, Value } from "../history.ts";
import { illegal } from "../model.ts";
import type { NamedModel, RefutedOrder } from "../model.ts";
import type { Contradiction } from "../verdict.ts";
import { ModelError, createUnknownOperationError } from "./register.ts";

const operations = { acquire: "value", release: "value" } as const;

const getPermitCount = (input: Value): number => (typeof input === "number" ? input : 1);

/** A counting semaphore. */
export const semaphore: NamedModel<Value> = {
  name: "semaphore",
  title: "Semaphore",
  describe: "Permits, initially one: acquire takes one (or n), which must be available, and release returns it.",
  operations,
  keyed: false,
  initial: 1,
  step(free, call) {
    if (!Object.hasOwn(operations, call.f)) throw createUnknownOperationError("semaphore", call, operations);
    const remaining = (free as number) + (call.f === "acquire" ? -1 : 1) * getPermitCount(call.input);
    return remaining < 0 ? illegal : remaining;
  },
  stateKey: (free) => free as number,
  partition: (call) => call.key ?? null,
  refute,
  startingWith(initial) {
    if (typeof initial === "number" && Number.isInteger(initial) && initial >= 0) return { ...semaphore, initial };
    throw new ModelError("A semaphore's initial state is its number of free permits, such as 3.");
  },
};

/** Finds a point when more permits had been acquired than could have been available. */
function refute(
  this: NamedModel<Value>,
  history: History,
  indexes: readonly number[],
  ordering: RefutedOrder,
): Contradiction | undefined {
  if (ordering === "process") return undefined;
  const permits = this.initial as number;
  const releases = indexes.filter((index) => history[index]!.f === "release" && history[index]!.outcome !== "fail");
  const acquires = indexes.filter((index) => history[index]!.f === "acquire" && history[index]!.outcome === "ok");
  acquires.sort((a, b) => history[a]!.returned - history[b]!.returned);
  let taken = 0;
  let released = 0;
  let cursor = 0;
  for (const [position, index] of acquires.entries()) {
    const { returned, input } = history[index]!;
    taken += getPermitCount(input);
    for (; cursor < releases.length && history[releases[cursor]!]!.called <= returned; cursor += 1) {
      released += getPermitCount(history[releases[cursor]!]!.input);
    }
    if (taken - released <= permits) continue;
    const held = findUnreleased(history, acquires.slice(0, position + 1), releases.slice(0, cursor));
    const count = held.reduce((sum, acquire) => sum + getPermitCount(history[acquire]!.input), 0);
    const limitText = `there ${permits === 1 ? "is only 1" : `are only ${permits}`}`;
    return count === taken - released
      ? { operations: held, says: `${count} permits were held at the same time, although ${limitText}.` }
      : {
          operations: [index],
          says: `${taken} permits had been acquired by the end of this acquire and at most ${released} released, although ${limitText}.`,
        };
  }
  return undefined;
}

/** Lists each process's latest acquires that it hasn't released. */
function findUnreleased(history: History, acquires: readonly number[], releases: readonly number[]): readonly number[] {
  const free = new Map<number, number>();
  for (const index of releases) {
    const { process, input } = history[index]!;
    free.set(process, (free.get(process) ?? 0) + getPermitCount(input));
  }
  return acquires
    .toSorted((a, b) => a - b)
    .filter((index) => {
      const { process, input } = history[index]!;
      const remaining = free.get(process) ?? 0;
      free.set(process, Math.max(0, remaining - getPermitCount(input)));
      return remaining < getPermitCount(input);
    });
}
