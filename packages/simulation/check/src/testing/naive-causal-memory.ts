import type { History, Value } from "../history.ts";

/**
 * Checks causal memory directly from the definition in Ahamad et al. (1995). Each process needs an order of its own
 * operations and all writes that respects causality and explains its reads. It tries every order, so it handles about
 * seven operations. Values must be unique for each key.
 */
export function isCausalMemoryByDefinition(history: History): boolean {
  const indexes = [...history.keys()];
  const causes = indexes.map((i) =>
    indexes.map((j) => {
      const before = history[i]!;
      const after = history[j]!;
      if (i !== j && before.process === after.process) return i < j;
      return before.f === "write" && after.f === "read" && before.key === after.key && before.input === after.output;
    }),
  );
  for (const k of indexes)
    for (const i of indexes) for (const j of indexes) causes[i]![j] ||= causes[i]![k]! && causes[k]![j]!;
  if (indexes.some((index) => causes[index]![index])) return false;

  const isExplained = (remaining: readonly number[], state: ReadonlyMap<Value | undefined, Value>): boolean =>
    remaining.length === 0 ||
    remaining.some((next) => {
      if (remaining.some((j) => causes[j]![next])) return false;
      const { f, key, input, output } = history[next]!;
      if (f === "read" && (state.get(key) ?? null) !== output) return false;
      const rest = remaining.filter((j) => j !== next);
      return isExplained(rest, f === "write" ? new Map(state).set(key, input) : state);
    });
  return [...new Set(history.map(({ process }) => process))].every((process) =>
    isExplained(
      indexes.filter((index) => history[index]!.process === process || history[index]!.f === "write"),
      new Map(),
    ),
  );
}
