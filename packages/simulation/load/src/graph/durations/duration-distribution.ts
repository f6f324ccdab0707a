import type { Microseconds } from "@fieldbook/kernel";

/** A distribution of durations. Means and bounds are integer microseconds. */
export type DurationDistribution =
  | { readonly kind: "constant"; readonly value: Microseconds }
  | { readonly kind: "uniform"; readonly min: Microseconds; readonly max: Microseconds }
  | { readonly kind: "exponential"; readonly mean: Microseconds }
  /** The sum of `stages` exponentials; the squared coefficient of variation is 1 / stages. */
  | { readonly kind: "erlang"; readonly mean: Microseconds; readonly stages: number }
  /** An exponential with mean `means[i]`, chosen with probability `shares[i]`. */
  | { readonly kind: "hyperexponential"; readonly means: readonly Microseconds[]; readonly shares: readonly number[] }
  /** Defined by its p50 and p99. */
  | { readonly kind: "log-normal"; readonly median: Microseconds; readonly p99: Microseconds }
  /** A heavy tail, P(X > x) = (min / x)^shape, truncated at `max` if it's set. */
  | { readonly kind: "pareto"; readonly min: Microseconds; readonly shape: number; readonly max?: Microseconds }
  | { readonly kind: "weibull"; readonly scale: Microseconds; readonly shape: number }
  /** Measured values, all equally likely. */
  | { readonly kind: "empirical"; readonly values: readonly Microseconds[] };
