import { naturalLogarithm } from "./logarithm.ts";

const scratch = new DataView(new ArrayBuffer(8));
/** ln 2, split in two. The high part has few enough digits that multiplying it by a small integer is exact. */
const ln2High = 0.6931471803691238;
const ln2Low = 1.9082149292705877e-10;
const terms = 14;

/**
 * Computes e^x identically on every JavaScript engine, which `Math.exp` doesn't guarantee. It writes x as k·ln 2 + r
 * with |r| ≤ ½ ln 2, then sums the Taylor series of e^r. The error is under 2 ulp.
 *
 * @param x From −700 to 700.
 * @throws RangeError for any other x.
 */
export function naturalExponential(x: number): number {
  if (!(x >= -700 && x <= 700)) throw new RangeError(`The exponent must be from −700 to 700; got ${x}.`);
  const k = Math.round(x / Math.LN2);
  const remainder = x - k * ln2High - k * ln2Low;
  let sum = 1;
  for (let term = terms; term >= 1; term -= 1) sum = 1 + (remainder * sum) / term;
  scratch.setUint32(0, (k + 1023) << 20);
  scratch.setUint32(4, 0);
  return sum * scratch.getFloat64(0);
}

const stepsPerUnit = 16;
const approxLimit = 16;
const powers = Float64Array.from({ length: 2 * approxLimit * stepsPerUnit + 1 }, (_, step) =>
  naturalExponential(step / stepsPerUnit - approxLimit),
);

/**
 * Computes `Math.round(scale * naturalExponential(x))`, about five times as fast on Node 24 for x from −3 to 3. It
 * starts from the nearest table entry and adds six terms of the series, for a relative error under 10^−13. It only does
 * the exact calculation if that error could change the rounding.
 */
export function roundedExponential(scale: number, x: number): number {
  if (Math.abs(x) < approxLimit) {
    // Unlike `Math.round`, adding 0.5 has no branch to mispredict.
    const step = Math.floor(x * stepsPerUnit + 0.5);
    const r = x - step / stepsPerUnit;
    const series = 1 + r * (1 + r * (1 / 2 + r * (1 / 6 + r * (1 / 24 + r * (1 / 120 + r * (1 / 720))))));
    const approx = scale * powers[step + approxLimit * stepsPerUnit]! * series;
    const rounded = Math.floor(approx + 0.5);
    if (Math.abs(approx - rounded) < 0.5 - Math.abs(approx) * 1e-12) return rounded;
  }
  return Math.round(scale * naturalExponential(x));
}

/**
 * Computes base^exponent identically on every JavaScript engine. The relative error grows with the result's logarithm.
 * It's under 10^−13 for results between 10^−60 and 10^60.
 *
 * @throws RangeError if the base isn't positive or the result is beyond e^±700.
 */
export const power = (base: number, exponent: number): number => naturalExponential(exponent * naturalLogarithm(base));
