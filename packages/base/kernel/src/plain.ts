import type { Frozen } from "./cached-hash.ts";
import { rememberedHash } from "./cached-hash.ts";
import { spreadOf } from "./spread.ts";

/**
 * Deep-copies plain data (JSON values, Map, and Set), so that one node can't see another's mutations. `frozen` data is
 * shared instead.
 *
 * @param name The data's name in errors, such as "The message write".
 * @throws TypeError with the path of the first value that isn't plain data.
 */
export function copyPlain<Value>(value: Value, name: string): Value {
  try {
    return copy(value, name.length) as Value;
  } catch (error) {
    if (!(error instanceof NotPlainError)) throw error;
    // Find the path only on failure, because tracking it would slow down every copy.
    throw new TypeError(
      `${findNonPlainPath(value, name)} is a ${error.found}; state and messages hold JSON values, Map and Set.`,
      { cause: error },
    );
  }
}

class NotPlainError extends Error {
  readonly found: string;
  constructor(found: string) {
    super(found);
    this.found = found;
  }
}

function isPlainScalar(value: unknown): boolean {
  return typeof value !== "function" && typeof value !== "symbol" && typeof value !== "bigint";
}

function isRecord(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

/** @param site A cheap proxy for the record's shape: the length of the key it was found under. */
function copy(value: unknown, site: number): unknown {
  if (typeof value !== "object" || value === null) {
    if (!isPlainScalar(value)) throw new NotPlainError(typeof value);
    return value;
  }
  if ((value as Frozen)[rememberedHash] !== undefined) return value;
  if (Array.isArray(value)) return copyArray(value, site);
  if (value instanceof Map) {
    const result = new Map<unknown, unknown>();
    for (const [key, item] of value) result.set(copy(key, site), copy(item, site));
    return result;
  }
  if (value instanceof Set) {
    const result = new Set<unknown>();
    for (const item of value) result.add(copy(item, site));
    return result;
  }
  if (!isRecord(value)) throw new NotPlainError(value.constructor.name);
  // Spread first and recurse only where needed. An object of scalars is then copied in one step and keeps its shape.
  const result = spreadOf(site)(value as Record<string, unknown>);
  for (const key in result) {
    const item = result[key];
    if (typeof item === "object" ? item !== null : !isPlainScalar(item)) result[key] = copy(item, key.length);
  }
  return result;
}

function copyArray(array: readonly unknown[], site: number): unknown[] {
  const result = array.slice();
  for (let index = 0; index < result.length; index += 1) {
    const item = result[index];
    if (typeof item === "object" && item !== null) {
      if ((item as Frozen)[rememberedHash] === undefined) result[index] = copy(item, site);
    } else if (!isPlainScalar(item)) throw new NotPlainError(typeof item);
  }
  return result;
}

/** Returns the path of the first value that isn't plain data. */
function findNonPlainPath(value: unknown, path: string): string | undefined {
  if (typeof value !== "object" || value === null) return isPlainScalar(value) ? undefined : path;
  if (value instanceof Map || value instanceof Set) {
    return [...value.entries()].flat().some((item) => findNonPlainPath(item, path) !== undefined) ? path : undefined;
  }
  if (!Array.isArray(value) && !isRecord(value)) return path;
  for (const [key, item] of Object.entries(value)) {
    const found = findNonPlainPath(item, Array.isArray(value) ? `${path}[${key}]` : `${path}.${key}`);
    if (found !== undefined) return found;
  }
  return undefined;
}
