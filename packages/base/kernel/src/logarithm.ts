const scratch = new DataView(new ArrayBuffer(8));
const sqrtHalf = Math.SQRT1_2;
const ln2 = Math.LN2;
/** 1/23, 1/21, …, 1. */
const coefficients = Float64Array.from({ length: 12 }, (_, term) => 1 / (23 - 2 * term));

/**
 * Computes the natural logarithm identically on every JavaScript engine.
 *
 * `Math.log` is implementation-defined, so two browsers could differ in the last bit and produce different runs. This
 * function only uses IEEE 754 arithmetic and comparisons, which are the same everywhere. It writes x as m·2^e with m in
 * [√½, √2), then sums the series for ln m = 2·artanh((m−1)/(m+1)). The error is under 2 ulp.
 *
 * @param x Positive, finite, and not subnormal.
 * @throws RangeError for any other x.
 */
export function naturalLogarithm(x: number): number {
  if (!(x >= 2.2250738585072014e-308 && x < Infinity)) {
    throw new RangeError(`The logarithm's argument must be positive, finite, and not subnormal; got ${x}.`);
  }
  scratch.setFloat64(0, x);
  const high = scratch.getUint32(0);
  let exponent = (high >>> 20) - 1023;
  scratch.setUint32(0, (high & 0x000f_ffff) | 0x3fe0_0000);
  let mantissa = scratch.getFloat64(0);
  exponent += 1;
  if (mantissa < sqrtHalf) {
    mantissa *= 2;
    exponent -= 1;
  }
  const s = (mantissa - 1) / (mantissa + 1);
  const square = s * s;
  let sum = 0;
  for (let term = 0; term < coefficients.length; term += 1) sum = sum * square + coefficients[term]!;
  return exponent * ln2 + 2 * s * sum;
}

const intervals = 256;
const centers = Array.from({ length: intervals }, (_, index) => 1 + (index + 0.5) / intervals);
const inverses = Float64Array.from(centers, (center) => 1 / center);
const logarithms = Float64Array.from(centers, naturalLogarithm);

/** The maximum absolute error of `approxLogarithm`. */
export const approxLogarithmError = 1e-12;

/**
 * Approximates the natural logarithm of an integer from 1 to 2^32 − 1, three times as fast as `naturalLogarithm`. It
 * starts from the nearest of 256 table entries and adds four terms of the series for ln(1 + x), with |x| < 1/512.
 */
export function approxLogarithm(x: number): number {
  const shift = Math.clz32(x);
  const bits = x << shift;
  const mantissa = (bits >>> 0) / 0x8000_0000;
  const index = (bits >>> 23) & (intervals - 1);
  const remainder = mantissa * inverses[index]! - 1;
  return (
    (31 - shift) * ln2 +
    logarithms[index]! +
    remainder * (1 - remainder * (1 / 2 - remainder * (1 / 3 - remainder / 4)))
  );
}
