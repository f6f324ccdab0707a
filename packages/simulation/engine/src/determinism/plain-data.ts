/**
 * Explains why a value can't be stored in node state or a message, such as "state.last is NaN". Returns undefined for
 * plain data.
 *
 * @param ancestors The value's ancestors, for detecting cycles.
 */
function validateData(value: unknown, path: string, ancestors: readonly object[] = []): string | undefined {
  if (typeof value === "number") return Number.isNaN(value) ? `${path} is NaN` : undefined;
  if (typeof value === "function" || typeof value === "symbol" || typeof value === "bigint") {
    return `${path} is a ${typeof value}`;
  }
  if (typeof value !== "object" || value === null) return undefined;
  if (ancestors.includes(value)) return `${path} contains itself`;
  const lineage = [...ancestors, value];
  if (value instanceof Map || value instanceof Set) {
    const parts = [...value.entries()].flat();
    return findFirstProblem(parts, (item) => validateData(item, `an entry of ${path}`, lineage));
  }
  if (Array.isArray(value)) {
    return findFirstProblem([...value.entries()], ([index, item]) => validateData(item, `${path}[${index}]`, lineage));
  }
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) return `${path} is a ${value.constructor.name}`;
  return findFirstProblem(Object.entries(value), ([name, item]) => validateData(item, `${path}.${name}`, lineage));
}

function findFirstProblem<Item>(
  items: readonly Item[],
  problem: (item: Item) => string | undefined,
): string | undefined {
  for (const item of items) {
    const found = problem(item);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** @throws TypeError with the path of the first value that isn't plain data. */
export function assertPlainData(value: unknown, path: string): void {
  const problem = validateData(value, path);
  if (problem !== undefined) throw new TypeError(`${problem}; state and messages hold JSON values, Map and Set.`);
}
