/** Counts the leading items that satisfy a predicate, by binary search. Matching items must all come first. */
export function countWhile<Item>(items: readonly Item[], matches: (item: Item) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (matches(items[middle]!)) low = middle + 1;
    else high = middle;
  }
  return low;
}
