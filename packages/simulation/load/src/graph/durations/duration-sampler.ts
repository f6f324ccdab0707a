import type { DrawSeries, KeyedRandom, Microseconds } from "@fieldbook/kernel";
import {
  avalanche,
  drawExponential,
  drawSample,
  naturalLogarithm,
  power,
  roundedExponential,
  uniform,
} from "@fieldbook/kernel";
import type { DurationDistribution } from "./duration-distribution.ts";
import { logNormalSigma, meanDuration } from "./mean-duration.ts";
import { normalQuantile } from "./normal-quantile.ts";

/** Samples durations from one distribution. */
export interface DurationSampler {
  /** The mean in µs, before rounding. */
  readonly mean: number;
  /** Returns a duration for a 32-bit integer key. The same key always gives the same duration. */
  draw(key: number): Microseconds;
}

/** Durations are capped at 100 years so that times stay exact integers. */
const maxDuration = 100 * 365.25 * 86_400 * 1_000_000;
const halfStep = 2 ** -54;

class Fixed implements DurationSampler {
  readonly mean: number;

  constructor(value: Microseconds) {
    this.mean = value;
  }

  draw(): Microseconds {
    return this.mean;
  }
}

class Uniform implements DurationSampler {
  readonly mean: number;
  readonly #distribution: ReturnType<typeof uniform>;
  readonly #series: DrawSeries;

  constructor(min: Microseconds, max: Microseconds, series: DrawSeries) {
    this.mean = (min + max) / 2;
    this.#distribution = uniform(min, max);
    this.#series = series;
  }

  draw(key: number): Microseconds {
    return drawSample(this.#distribution, this.#series, key);
  }
}

class Exponential implements DurationSampler {
  readonly mean: number;
  readonly #series: DrawSeries;

  constructor(mean: Microseconds, series: DrawSeries) {
    this.mean = mean;
    this.#series = series;
  }

  draw(key: number): Microseconds {
    return Math.round(this.mean * drawExponential(this.#series, key));
  }
}

class LogNormal implements DurationSampler {
  readonly mean: number;
  readonly #median: number;
  readonly #sigma: number;
  readonly #series: DrawSeries;

  constructor(median: Microseconds, sigma: number, mean: number, series: DrawSeries) {
    this.mean = mean;
    this.#median = median;
    this.#sigma = sigma;
    this.#series = series;
  }

  draw(key: number): Microseconds {
    const normal = normalQuantile(this.#series.unit(key) + halfStep);
    return Math.min(maxDuration, roundedExponential(this.#median, this.#sigma * normal));
  }
}

/** Samples by inverting the CDF. */
class QuantileSampler implements DurationSampler {
  readonly mean: number;
  readonly #quantile: (p: number) => number;
  readonly #series: DrawSeries;

  constructor(quantile: (p: number) => number, mean: number, series: DrawSeries) {
    this.mean = mean;
    this.#quantile = quantile;
    this.#series = series;
  }

  draw(key: number): Microseconds {
    // Use the midpoint of the random step, so that the value is never exactly 0 or 1.
    return Math.min(maxDuration, Math.round(this.#quantile(this.#series.unit(key) + halfStep)));
  }
}

/** Samples by combining several random values. */
class CompositeSampler implements DurationSampler {
  readonly mean: number;
  readonly #value: (draw: (index: number) => number) => number;
  readonly #series: DrawSeries;

  constructor(value: (draw: (index: number) => number) => number, mean: number, series: DrawSeries) {
    this.mean = mean;
    this.#value = value;
    this.#series = series;
  }

  draw(key: number): Microseconds {
    const draw = (index: number): number =>
      this.#series.unit(avalanche(key + Math.imul(index, 0x9e37_79b1))) + halfStep;
    return Math.min(maxDuration, Math.round(this.#value(draw)));
  }
}

const exponentialQuantile = (p: number): number => -naturalLogarithm(1 - p);

/**
 * @param stream A separate stream for each use, so that uses don't share randomness.
 * @param id An ID within the stream.
 */
export function createDurationSampler(
  distribution: DurationDistribution,
  random: KeyedRandom,
  stream: number,
  id: number,
): DurationSampler {
  const series = random.series(stream, id);
  const mean = meanDuration(distribution);
  const createQuantileSampler = (quantile: (p: number) => number): DurationSampler =>
    new QuantileSampler(quantile, mean, series);
  switch (distribution.kind) {
    case "constant":
      return new Fixed(distribution.value);
    case "uniform":
      return new Uniform(distribution.min, distribution.max, series);
    case "exponential":
      return new Exponential(distribution.mean, series);
    case "erlang":
      return new CompositeSampler((draw) => sampleErlang(distribution.mean, distribution.stages, draw), mean, series);
    case "hyperexponential":
      return new CompositeSampler(
        (draw) => sampleHyperexponential(distribution.means, distribution.shares, draw),
        mean,
        series,
      );
    case "log-normal":
      return new LogNormal(distribution.median, logNormalSigma(distribution.median, distribution.p99), mean, series);
    case "pareto": {
      const { min, shape, max } = distribution;
      // Truncate by renormalizing the part of the distribution below the maximum.
      const massBelowMax = max === undefined ? 1 : 1 - power(min / max, shape);
      return createQuantileSampler((p) => min * power(1 - p * massBelowMax, -1 / shape));
    }
    case "weibull":
      return createQuantileSampler((p) => distribution.scale * power(exponentialQuantile(p), 1 / distribution.shape));
    case "empirical": {
      const { values } = distribution;
      return createQuantileSampler((p) => values[Math.min(values.length - 1, Math.floor(p * values.length))]!);
    }
  }
}

function sampleErlang(mean: number, stages: number, draw: (index: number) => number): number {
  let sum = 0;
  for (let stage = 0; stage < stages; stage += 1) sum += exponentialQuantile(draw(stage));
  return (mean / stages) * sum;
}

function sampleHyperexponential(
  means: readonly number[],
  probabilities: readonly number[],
  draw: (index: number) => number,
): number {
  let remaining = draw(0);
  let branch = 0;
  while (branch < means.length - 1 && remaining >= probabilities[branch]!) {
    remaining -= probabilities[branch]!;
    branch += 1;
  }
  return means[branch]! * exponentialQuantile(draw(1));
}
