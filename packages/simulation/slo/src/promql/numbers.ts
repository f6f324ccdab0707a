/** Returns a quantile with linear interpolation, like Prometheus's `quantile`. */
export function quantile(q: number, values: Float64Array): number {
  if (values.length === 0 || Number.isNaN(q)) return NaN;
  if (q < 0) return -Infinity;
  if (q > 1) return Infinity;
  // NaN sorts first, as in Prometheus.
  const sorted = values.sort((a, b) => (Number.isNaN(a) ? -1 : Number.isNaN(b) ? 1 : a - b));
  const rank = q * (sorted.length - 1);
  const below = Math.floor(rank);
  const above = Math.min(sorted.length - 1, below + 1);
  const weight = rank - below;
  return sorted[below]! * (1 - weight) + sorted[above]! * weight;
}

export function computeVariance(values: Readonly<Float64Array>): number {
  let mean = 0;
  let sumOfSquares = 0;
  for (let index = 0; index < values.length; index += 1) {
    const delta = values[index]! - mean;
    mean += delta / (index + 1);
    sumOfSquares += delta * (values[index]! - mean);
  }
  return sumOfSquares / values.length;
}

/** Fits a least-squares line. Returns its slope per second and its value at the time `zero`. */
export function linearRegression(
  times: Readonly<Float64Array>,
  values: Readonly<Float64Array>,
  { first, last, zero }: { readonly first: number; readonly last: number; readonly zero: number },
): { readonly slope: number; readonly atZero: number } {
  const count = last - first + 1;
  let sumX = 0;
  let sumY = 0;
  let sumXY = 0;
  let sumXX = 0;
  let isConstant = true;
  for (let index = first; index <= last; index += 1) {
    const x = (times[index]! - zero) / 1_000;
    const y = values[index]!;
    if (y !== values[first]) isConstant = false;
    sumX += x;
    sumY += y;
    sumXY += x * y;
    sumXX += x * x;
  }
  if (isConstant) return { slope: 0, atZero: values[first]! };
  const slope = (sumXY - (sumX * sumY) / count) / (sumXX - (sumX * sumX) / count);
  return { slope, atZero: sumY / count - (slope * sumX) / count };
}
