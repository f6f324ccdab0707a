import { normalQuantile } from "../graph/durations/normal-quantile.ts";

/** Up to here, the distribution is summed exactly. Above it, the expansion is accurate to about 10^−11. */
const exactUpTo = 200;
const halvings = 4;
const arctangentTerms = 15;

/** Returns arctan(x) for x ≥ 0, using only arithmetic and square roots so that every JavaScript engine agrees. */
function arctangent(x: number): number {
  let reduced = x;
  // arctan x = 2 arctan(x / (1 + √(1 + x²))); applying this four times makes x smaller than 0.1.
  for (let step = 0; step < halvings; step += 1) reduced /= 1 + Math.sqrt(1 + reduced * reduced);
  const square = reduced * reduced;
  let sum = 0;
  for (let term = arctangentTerms; term >= 1; term -= 2) sum = 1 / term - square * sum;
  return 2 ** halvings * reduced * sum;
}

/**
 * P(|T| ≤ t) for Student's t: Abramowitz and Stegun, "Handbook of Mathematical Functions" (1964), 26.7.3 and 26.7.4.
 *
 * @param t At least 0.
 * @param df The degrees of freedom, a positive integer. The sum has half as many terms.
 * @throws RangeError if either is out of range.
 */
export function studentTCentralProbability(t: number, df: number): number {
  checkDegreesOfFreedom(df);
  if (!(t >= 0)) throw new RangeError(`t can't be negative; got ${t}.`);
  if (t === Infinity) return 1;
  const root = Math.sqrt(df + t * t);
  const sine = t / root;
  const cosine = Math.sqrt(df) / root;
  const isOdd = df % 2 === 1;
  let term = isOdd ? cosine : 1;
  let sum = df === 1 ? 0 : term;
  for (let k = isOdd ? 3 : 2; k <= df - 2; k += 2) {
    term *= ((k - 1) / k) * cosine * cosine;
    sum += term;
  }
  return isOdd ? (2 / Math.PI) * (arctangent(t / Math.sqrt(df)) + sine * sum) : sine * sum;
}

/**
 * Returns a quantile of Student's t ("The Probable Error of a Mean", Biometrika 6, 1908). It bisects the exact sum up
 * to 200 degrees of freedom, and uses Abramowitz and Stegun 26.7.5 above that. The relative error is below 10^−9.
 *
 * @param probability From 0.0001 to 0.9999. Use 0.975 for a two-sided 95% interval.
 * @param df The degrees of freedom, a positive integer.
 * @throws RangeError if either is out of range.
 */
export function studentTQuantile(probability: number, df: number): number {
  checkDegreesOfFreedom(df);
  if (!(probability >= 0.0001 && probability <= 0.9999)) {
    throw new RangeError(`The probability must be from 0.0001 to 0.9999; got ${probability}.`);
  }
  if (probability < 0.5) return -studentTQuantile(1 - probability, df);
  if (probability === 0.5) return 0;
  if (df > exactUpTo) return expansion(normalQuantile(probability), df);
  const target = 2 * probability - 1;
  let low = 0;
  let high = 1;
  while (studentTCentralProbability(high, df) < target) {
    low = high;
    high *= 2;
  }
  for (;;) {
    const middle = (low + high) / 2;
    if (middle <= low || middle >= high) return middle;
    if (studentTCentralProbability(middle, df) < target) low = middle;
    else high = middle;
  }
}

function expansion(z: number, df: number): number {
  const square = z * z;
  const first = (z * (square + 1)) / 4;
  const second = (z * ((5 * square + 16) * square + 3)) / 96;
  const third = (z * (((3 * square + 19) * square + 17) * square - 15)) / 384;
  const fourth = (z * ((((79 * square + 776) * square + 1482) * square - 1920) * square - 945)) / 92_160;
  return z + (first + (second + (third + fourth / df) / df) / df) / df;
}

function checkDegreesOfFreedom(df: number): void {
  if (!(Number.isSafeInteger(df) && df >= 1)) {
    throw new RangeError(`Degrees of freedom must be a positive integer; got ${df}.`);
  }
}
