import type { DurationDistribution } from "../graph/durations/duration-distribution.ts";
import { listOf } from "./collections.ts";
import { optional, required } from "./fields.ts";
import { checkSumsToOne, checkAtLeast } from "./cross-field-checks.ts";
import { kinds } from "./kinds.ts";
import { count, duration, number, fraction } from "./quantities.ts";

/** Reads a duration distribution. A bare value such as "5 ms" is constant. */
export const distribution = kinds<DurationDistribution>({
  name: "a distribution",
  bare: "constant <value>",
  check(value, path, context) {
    if (value.kind === "uniform") checkAtLeast(context, `${path}.max`, value.max, "min", value.min);
    if (value.kind === "log-normal") checkAtLeast(context, `${path}.p99`, value.p99, "median", value.median);
    if (value.kind === "pareto") checkAtLeast(context, `${path}.max`, value.max ?? Infinity, "min", value.min);
    if (value.kind !== "hyperexponential") return;
    checkSumsToOne(context, `${path}.shares`, value.shares);
    if (value.means.length === value.shares.length) return;
    context.rejectAt(`${path}.shares`, "There must be as many shares as means.", "Provide one share per mean.");
  },
  variants: {
    exponential: {
      description: "Many short times and a few long ones; the usual assumption in queueing theory.",
      fields: { mean: required(duration(1), "The mean.") },
      main: "mean",
      shortForms: ["exponential mean <mean>", "exponential <mean>"],
      example: "exponential 20 ms",
    },
    constant: {
      description: "Always the same.",
      fields: { value: required(duration(), "The time.") },
      main: "value",
      shortForms: ["constant <value>"],
      example: "constant 5 ms",
    },
    uniform: {
      description: "All times between two bounds are equally likely.",
      fields: {
        min: required(duration(), "The shortest time."),
        max: required(duration(), "The longest time; at least min."),
      },
      shortForms: ["uniform <min> to <max>"],
      example: "uniform 5 ms to 10 ms",
    },
    "log-normal": {
      description: "Defined by its median and p99, the way latency is usually reported.",
      fields: {
        median: required(duration(1), "The median."),
        p99: required(duration(1), "The 99th percentile; at least the median."),
      },
      shortForms: ["log-normal median <median> p99 <p99>"],
      example: "log-normal median 12 ms p99 90 ms",
    },
    pareto: {
      description: "A heavy tail: the probability of exceeding x is (min / x)^shape.",
      fields: {
        min: required(duration(1), "The shortest time."),
        shape: required(
          number(0.01, 1_000),
          "Lower values give a heavier tail. Without max, the mean is infinite for shapes up to 1.",
        ),
        max: optional(duration(1), "The maximum time.", "unbounded"),
      },
      shortForms: ["pareto min <min> shape <shape> max <max>", "pareto min <min> shape <shape>"],
      example: "pareto min 5 ms shape 1.5",
    },
    weibull: {
      description: "Models time to failure. A shape below 1 means parts fail early, and above 1 means they wear out.",
      fields: {
        scale: required(duration(1), "63% of all times are below this."),
        shape: required(number(0.1, 100), "1 is the exponential distribution."),
      },
      shortForms: ["weibull scale <scale> shape <shape>"],
      example: "weibull scale 30 d shape 0.7",
    },
    erlang: {
      description: "The sum of equal exponential stages: less variable than the exponential.",
      fields: {
        mean: required(duration(1), "The mean of the sum."),
        stages: required(count(1, 1_000), "1 is the exponential distribution; more stages mean less variation."),
      },
      shortForms: ["erlang mean <mean> stages <stages>", "erlang <mean> stages <stages>"],
      example: "erlang 20 ms stages 4",
    },
    hyperexponential: {
      description: "A mix of exponentials, such as fast hits and slow misses.",
      fields: {
        shares: required(listOf(fraction(), 2), "Each component's probability. They must add up to 100%."),
        means: required(listOf(duration(1), 2), "Each component's mean, in the same order."),
      },
      shortForms: ["hyperexponential <shares> of <means>"],
      example: "hyperexponential 90%, 10% of 5 ms, 100 ms",
    },
    empirical: {
      description: "Measured times, all equally likely.",
      fields: { values: required(listOf(duration()), "The times.") },
      main: "values",
      shortForms: ["empirical <values>"],
      example: "empirical 4 ms, 5 ms, 5 ms, 30 ms",
    },
  },
});
