/**
 * Delta debugging (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", IEEE TSE 2002). Returns
 * a failing subset of `items` from which no single item can be removed, if the budget allows. It removes later items
 * first, because they're more often irrelevant.
 *
 * @param fails Tests whether a subset still fails. The full list is known to fail. May throw `BudgetExceededError`.
 */
export function reduceList<Item>(items: readonly Item[], fails: (part: readonly Item[]) => boolean): readonly Item[] {
  if (items.length === 0 || fails([])) return [];
  let remaining = items;
  for (let size = Math.ceil(remaining.length / 2); size >= 1; size = Math.floor(size / 2)) {
    let end = remaining.length;
    while (end > 0) {
      const start = Math.max(0, end - size);
      const rest = [...remaining.slice(0, start), ...remaining.slice(end)];
      if (rest.length > 0 && fails(rest)) remaining = rest;
      end = start;
    }
  }
  return remaining;
}
