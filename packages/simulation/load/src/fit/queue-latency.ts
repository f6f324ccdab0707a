import { naturalExponential, naturalLogarithm } from "@fieldbook/kernel";
import { erlangC } from "../theory/erlang.ts";
import { decay } from "../theory/ranges.ts";
import type { Point } from "./points.ts";
import { clampedNormalQuantile } from "./points.ts";

/** Service time distributions. Weibull has a lighter tail, and includes the exponential distribution. */
export const shapes = ["log-normal", "weibull"] as const;

export type Shape = (typeof shapes)[number];

/**
 * A service time distribution, where ln(time) = ln(`median`) + `sigma` × Z and times are in µs. Z is standard normal
 * for a log-normal distribution. For Weibull, it's the log of an exponential variable, so `median` is the scale.
 */
export interface Work {
  readonly median: number;
  readonly sigma: number;
  readonly shape: Shape;
}

/** Returns a quantile of Z. */
export const zQuantile = (shape: Shape, quantile: number): number =>
  shape === "log-normal"
    ? clampedNormalQuantile(quantile)
    : naturalLogarithm(-naturalLogarithm(1 - Math.min(1 - 1e-6, Math.max(1e-6, quantile))));

interface WeightedValue {
  readonly z: number;
  readonly weight: number;
}

/** Discretizes Z into 91 weighted values that reach far enough into the tail for one in a million. */
function discretize(from: number, to: number, density: (z: number) => number): readonly WeightedValue[] {
  const values = Array.from({ length: 91 }, (_, index) => from + ((to - from) * index) / 90);
  const total = values.reduce((sum, z) => sum + density(z), 0);
  return values.map((z) => ({ z, weight: density(z) / total }));
}

const zValues: Readonly<Record<Shape, readonly WeightedValue[]>> = {
  "log-normal": discretize(-5, 5, (z) => naturalExponential((-z * z) / 2)),
  weibull: discretize(-9, 2.7, (z) => naturalExponential(z - naturalExponential(z))),
};

/** Returns a raw moment of the service time. */
const workMoment = ({ median, sigma, shape }: Work, power: number): number =>
  shape === "log-normal"
    ? (median * naturalExponential((power * sigma * sigma) / 2)) ** power
    : zValues.weibull.reduce((sum, { z, weight }) => sum + weight * naturalExponential(power * sigma * z), 0) *
      median ** power;

export const meanWork = (work: Work): number => workMoment(work, 1);

/** Returns the squared coefficient of variation, which is 1 for an exponential distribution. */
export const workSquaredCv = (work: Work): number => workMoment(work, 2) / workMoment(work, 1) ** 2 - 1;

export const workQuantile = ({ median, sigma, shape }: Work, quantile: number): number =>
  median * naturalExponential(sigma * zQuantile(shape, quantile));

/** How requests are balanced across instances. */
export interface Balancing {
  readonly instances: number;
  readonly balance: "least-requests" | "round-robin" | "random";
}

const singleQueue: Balancing = { instances: 1, balance: "least-requests" };

/**
 * Approximates the fraction of requests that exceed a given latency in an M/G/c queue, as a starting point for
 * simulation.
 *
 * The probability of queueing is Erlang C. The wait is assumed exponential, with its mean scaled by (1 + cv²) / 2,
 * which is exact for one server: Lee and Longton, "Queueing Processes Associated with Airline Passenger Check-in"
 * (1959). Round robin sends each instance every nth request, which makes arrivals more regular.
 *
 * @param totalServers The total concurrency. Infinity means no queueing.
 * @param rate Requests per second.
 * @returns A function of the latency in µs. It always returns 1 if there's no steady state.
 */
export function computeLatencyTail(
  work: Work,
  totalServers: number,
  rate: number,
  { instances, balance }: Balancing = singleQueue,
): (time: number) => number {
  const queues = balance === "least-requests" ? 1 : instances;
  const servers = Math.max(1, Math.round(totalServers / queues));
  const mean = meanWork(work);
  const load = (rate * mean) / queues / 1_000_000;
  if (load >= 0.999 * servers) return () => 1;
  const waitProbability = servers === Infinity ? 0 : erlangC(servers, load);
  const variability = workSquaredCv(work) + (balance === "round-robin" ? 1 / queues : 1);
  const decayRate = servers === Infinity ? 0 : (2 * (servers - load)) / (mean * variability);
  const values = zValues[work.shape];
  const width = values[1]!.z - values[0]!.z;
  const bins = values.map(({ z, weight }) => ({
    z,
    share: weight,
    time: work.median * naturalExponential(work.sigma * z),
  }));
  return (limit) => {
    const limitAt = naturalLogarithm(Math.max(1, limit) / work.median) / work.sigma;
    return bins.reduce((tail, { z, share, time }) => {
      // Each value represents a bin one step wide, part of which may be over the limit.
      const slow = share * Math.max(0, Math.min(1, 0.5 + (z - limitAt) / width));
      if (waitProbability < 1e-9 || slow === share) return tail + slow;
      return tail + slow + (share - slow) * waitProbability * decay(-decayRate * Math.max(0, limit - time));
    }, 0);
  };
}

/** Fits a service time distribution by least squares on the log scale. Returns undefined for fewer than two points. */
export function fitServiceTime(
  points: readonly (Point & { readonly z?: number })[],
  shape: Shape = "log-normal",
): Work | undefined {
  if (points.length < 2) return undefined;
  const pairs = points.map(({ time, share: quantile, z }) => ({
    x: z ?? zQuantile(shape, quantile),
    y: naturalLogarithm(time),
  }));
  const mean = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0) / values.length;
  const x = mean(pairs.map((pair) => pair.x));
  const y = mean(pairs.map((pair) => pair.y));
  const width = mean(pairs.map((pair) => (pair.x - x) ** 2));
  if (width < 1e-6) return undefined;
  const sigma = Math.max(0.01, mean(pairs.map((pair) => (pair.x - x) * (pair.y - y))) / width);
  return { median: naturalExponential(y - sigma * x), sigma, shape };
}
