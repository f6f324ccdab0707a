import type { CalculatorInput } from "@fieldbook/content/calculators";

/** A mapping between slider steps and values. */
export interface Slider {
  readonly steps: number;
  toValue(step: number): number;
  toStep(value: number): number;
}

const fineSteps = 200;
/** For ranges this wide, a linear scale would squeeze out the small values. */
const wideRange = 500;

/** Builds a slider's scale. Wide ranges are logarithmic, and values are rounded to two significant digits. */
export function createSlider({ min, max, value }: Pick<CalculatorInput, "min" | "max" | "value">): Slider {
  const isInteger = [min, max, value].every(Number.isInteger);
  // A log scale can't reach 0, so 0 gets the first step and the scale starts at 1.
  const logMin = min === 0 && isInteger ? 1 : min;
  const isLogarithmic = logMin > 0 && max / logMin >= wideRange;
  if (isInteger && !isLogarithmic && max - min <= fineSteps) {
    return { steps: max - min, toValue: (step) => min + step, toStep: (input) => input - min };
  }
  /** Rounds a value, except at the ends of the range. */
  const round = (input: number): number => {
    if (input >= max) return max;
    const rounded = Number(input.toPrecision(2));
    return Math.min(max, Math.max(min, isInteger ? Math.round(rounded) : rounded));
  };
  if (!isLogarithmic) {
    return {
      steps: fineSteps,
      toValue: (step) => round(min + ((max - min) * step) / fineSteps),
      toStep: (input) => Math.round(((input - min) / (max - min)) * fineSteps),
    };
  }
  const ratio = max / logMin;
  return {
    steps: fineSteps,
    toValue: (step) => (step === 0 ? min : round(step === fineSteps ? max : logMin * ratio ** (step / fineSteps))),
    toStep: (input) =>
      input <= min ? 0 : Math.max(1, Math.round((Math.log(input / logMin) / Math.log(ratio)) * fineSteps)),
  };
}
