import type { History } from "../history.ts";

/**
 * Checks causal consistency (CC) directly from the definition in Bouajjani, Enea, Guerraoui, and Hamza (POPL 2017).
 * There must be a strict partial order that contains process order, such that each operation's result is explained by
 * some linearization of its predecessors, ignoring their results. It tries every order and linearization, so it handles
 * five operations.
 */
export function isCausalByDefinition(history: History): boolean {
  const size = history.length;
  return listPartialOrders(size).some((order) => {
    const precedes = (a: number, b: number): boolean => order[a * size + b] === true;
    const respectsProcessOrder = history.every((operation, j) =>
      history.slice(0, j).every((before, i) => before.process !== operation.process || precedes(i, j)),
    );
    return respectsProcessOrder && history.every((_, index) => isExplained(history, index, precedes));
  });
}

function isExplained(history: History, index: number, precedes: (a: number, b: number) => boolean): boolean {
  const operation = history[index]!;
  if (operation.f !== "read") return true;
  const past = [...history.keys()].filter((j) => precedes(j, index));
  const search = (remaining: readonly number[], value: unknown): boolean => {
    if (remaining.length === 0) return value === operation.output;
    return remaining.some((next) => {
      if (remaining.some((j) => precedes(j, next))) return false;
      const { f, key, input } = history[next]!;
      const after = f === "write" && key === operation.key ? input : value;
      return search(
        remaining.filter((j) => j !== next),
        after,
      );
    });
  };
  return search(past, null);
}

const orderCache = new Map<number, readonly (readonly boolean[])[]>();

/** Lists all strict partial orders on `size` labeled elements, as matrices. There are 1, 1, 3, 19, 219, 4231, …. */
function listPartialOrders(size: number): readonly (readonly boolean[])[] {
  const cached = orderCache.get(size);
  if (cached !== undefined) return cached;
  const orders: boolean[][] = [];
  if (size === 0) orders.push([]);
  else for (const smaller of listPartialOrders(size - 1)) orders.push(...listExtensions(smaller, size));
  orderCache.set(size, orders);
  return orders;
}

/** Extends an order by one element in every way that keeps it transitive. */
function listExtensions(smaller: readonly boolean[], size: number): boolean[][] {
  const last = size - 1;
  const orders: boolean[][] = [];
  for (let choice = 0; choice < 3 ** last; choice += 1) {
    const order = Array.from({ length: size * size }, () => false);
    for (let i = 0; i < last; i += 1) {
      for (let j = 0; j < last; j += 1) order[i * size + j] = smaller[i * last + j]!;
      const role = Math.floor(choice / 3 ** i) % 3;
      if (role === 1) order[i * size + last] = true;
      if (role === 2) order[last * size + i] = true;
    }
    if (isTransitive(order, size)) orders.push(order);
  }
  return orders;
}

function isTransitive(order: readonly boolean[], size: number): boolean {
  for (let i = 0; i < size; i += 1) {
    for (let middle = 0; middle < size; middle += 1) {
      if (order[i * size + middle] !== true) continue;
      for (let j = 0; j < size; j += 1) {
        if (order[middle * size + j] === true && order[i * size + j] !== true) return false;
      }
    }
  }
  return true;
}
