/**
 * Counts the insertions, deletions, substitutions, and swaps of adjacent characters that turn one string into the other
 * (restricted Damerau–Levenshtein distance). Takes O(a.length × b.length) time.
 *
 * @example
 * editDistance("tiemout", "timeout"); // 1
 */
export function editDistance(a: string, b: string): number {
  let twoBack: readonly number[] = [];
  let previous = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (let i = 1; i <= a.length; i += 1) {
    const row = [i];
    for (let j = 1; j <= b.length; j += 1) {
      const substitution = previous[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      row.push(Math.min(substitution, previous[j]! + 1, row[j - 1]! + 1, isSwap ? twoBack[j - 2]! + 1 : Infinity));
    }
    [twoBack, previous] = [previous, row];
  }
  return previous[b.length]!;
}
