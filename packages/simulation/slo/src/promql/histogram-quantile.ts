import { groupBy } from "@fieldbook/kernel";
import type { Column } from "./time-series.ts";
import { absent, getSeriesKey, pickLabels } from "./time-series.ts";

interface Bucket {
  readonly upperBound: number;
  count: number;
}

/** Interpolates linearly within a bucket, like Prometheus's `bucketQuantile`. */
function bucketQuantile(q: number, buckets: readonly Bucket[]): number {
  const last = buckets.length - 1;
  if (last < 1 || buckets[last]!.upperBound !== Infinity || Number.isNaN(q)) return NaN;
  if (q < 0) return -Infinity;
  if (q > 1) return Infinity;
  let max = 0;
  // Buckets scraped at slightly different times can be non-monotonic, so force them to be cumulative.
  for (const bucket of buckets) {
    max = Math.max(max, bucket.count);
    bucket.count = max;
  }
  if (max === 0) return NaN;
  const rank = q * max;
  const bucketIndex = buckets.findIndex(({ count }, index) => index === last || count >= rank);
  if (bucketIndex === last) return buckets[last - 1]!.upperBound;
  const { upperBound, count } = buckets[bucketIndex]!;
  if (bucketIndex === 0) return upperBound <= 0 ? upperBound : (upperBound * rank) / count;
  const previous = buckets[bucketIndex - 1]!;
  return (
    previous.upperBound + (upperBound - previous.upperBound) * ((rank - previous.count) / (count - previous.count))
  );
}

/** Evaluates `histogram_quantile` on classic histograms, grouping series that differ only in `le`. */
export function histogramQuantile(
  quantileAt: (index: number) => number,
  columns: readonly Column[],
): readonly Column[] {
  const isKept = (label: string): boolean => label !== "le" && label !== "__name__";
  const bounded = columns.flatMap((column) => {
    const text = column.labels["le"];
    const upperBound = text === undefined ? NaN : Number(text.replace(/^\+?Inf$/i, "Infinity"));
    return Number.isNaN(upperBound) ? [] : [{ column, upperBound }];
  });
  return [...groupBy(bounded, ({ column }) => getSeriesKey(column.labels, isKept)).values()].map((group) => {
    const sorted = group.toSorted((a, b) => a.upperBound - b.upperBound);
    const values = sorted[0]!.column.values.map((_, index) => {
      const buckets: Bucket[] = [];
      for (const { column, upperBound } of sorted) {
        const count = column.values[index]!;
        if (count === absent) continue;
        // Merge different spellings of the same bound, such as 1 and 1.0.
        if (buckets.at(-1)?.upperBound === upperBound) buckets.at(-1)!.count += count;
        else buckets.push({ upperBound, count });
      }
      return buckets.length === 0 ? absent : bucketQuantile(quantileAt(index), buckets);
    });
    return { labels: pickLabels(sorted[0]!.column.labels, isKept), values };
  });
}
