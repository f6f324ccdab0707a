/** Short windows are summed directly to match Prometheus's rounding. Longer ones use prefix sums. */
const maxDirectSamples = 64;

/** Returns prefix sums of `transform(value)`, starting with 0. */
function computePrefixSums(values: Readonly<Float64Array>, transform: (value: number) => number): Float64Array {
  const sums = new Float64Array(values.length + 1);
  for (let index = 0; index < values.length; index += 1) sums[index + 1] = sums[index]! + transform(values[index]!);
  return sums;
}

/**
 * Returns a function that sums any range of samples. NaN and infinity are counted separately, so that they only affect
 * the windows that contain them.
 */
export function createRangeSum(values: Readonly<Float64Array>): (first: number, last: number) => number {
  const finite = computePrefixSums(values, (value) => (Number.isFinite(value) ? value : 0));
  const isFinite = values.every((value) => Number.isFinite(value));
  const [nanCounts, positiveInfCounts, negativeInfCounts] = isFinite
    ? []
    : [Number.isNaN, (value: number) => value === Infinity, (value: number) => value === -Infinity].map((test) =>
        computePrefixSums(values, (value) => (test(value) ? 1 : 0)),
      );
  const has = (counts: Float64Array | undefined, first: number, last: number): boolean =>
    counts !== undefined && counts[last + 1]! > counts[first]!;
  return (first, last) => {
    const hasPositiveInf = has(positiveInfCounts, first, last);
    const hasNegativeInf = has(negativeInfCounts, first, last);
    if (has(nanCounts, first, last) || (hasPositiveInf && hasNegativeInf)) return NaN;
    if (hasPositiveInf || hasNegativeInf) return hasPositiveInf ? Infinity : -Infinity;
    if (last - first >= maxDirectSamples) return finite[last + 1]! - finite[first]!;
    let sum = 0;
    for (let index = first; index <= last; index += 1) sum += values[index]!;
    return sum;
  };
}
