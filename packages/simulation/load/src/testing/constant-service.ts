import { decay } from "../theory/ranges.ts";

/** Probabilities below this don't affect the result. */
const negligible = 1e-17;
const maxServiceTimes = 20_000;

/**
 * P(wait ≤ t) in M/D/1, first come first served. Erlang's 1909 formula is an alternating sum that loses all
 * precision for long waits. This uses the form in Franx, "A Simple Solution for the M/D/c Waiting Time Distribution",
 * Operations Research Letters 29 (2001), whose terms are all positive. O(n²) for a wait of n service times.
 *
 * @param time From 0 to 20,000 service times.
 */
function constantServiceWaitCdf(arrivalRate: number, serviceTime: number, time: number): number {
  const utilization = arrivalRate * serviceTime;
  const services = Math.floor(time / serviceTime) + 1;
  if (services > maxServiceTimes) {
    throw new RangeError(`The wait must be at most ${maxServiceTimes} service times; got ${time / serviceTime}.`);
  }
  const queueCdf = queueLengthCdf(utilization, services);
  // Arrivals between the end of the wait and the end of the service in progress at that time.
  const expected = arrivalRate * Math.max(0, services * serviceTime - time);
  let probability = decay(-expected);
  let sum = 0;
  for (let arrivals = 0; arrivals < services; arrivals += 1) {
    sum += probability * queueCdf[services - 1 - arrivals]!;
    probability *= expected / (arrivals + 1);
  }
  return Math.min(1, sum);
}

/**
 * Returns a quantile of the M/D/1 wait by bisection, or 0 if that fraction doesn't wait.
 *
 * @param quantile In [0, 1).
 */
export function constantServiceWaitQuantile(arrivalRate: number, serviceTime: number, quantile: number): number {
  if (constantServiceWaitCdf(arrivalRate, serviceTime, 0) >= quantile) return 0;
  let low = 0;
  let high = serviceTime;
  while (constantServiceWaitCdf(arrivalRate, serviceTime, high) < quantile) {
    low = high;
    high *= 2;
  }
  while (high - low > 1e-12 * high) {
    const middle = (low + high) / 2;
    if (constantServiceWaitCdf(arrivalRate, serviceTime, middle) < quantile) low = middle;
    else high = middle;
  }
  return high;
}

/**
 * Returns P(queue length ≤ n) for n from 0 to `count` − 1. In an M/D/1 queue, up-crossings and down-crossings balance,
 * so π(n + 1) P(A = 0) = π(0) P(A > n) + Σ π(i) P(A > n + 1 − i), where A is the number of arrivals during one service
 * time. All terms are positive.
 */
function queueLengthCdf(utilization: number, count: number): Readonly<Float64Array> {
  const arrivalTails = poissonTails(utilization, count + 1);
  const pNoArrival = decay(-utilization);
  const stateProbabilities = new Float64Array(count + 1);
  stateProbabilities[0] = 1 - utilization;
  for (let next = 1; next <= count; next += 1) {
    let sum = stateProbabilities[0] * arrivalTails[next - 1]!;
    for (let index = next - 1; index >= 1; index -= 1) {
      const tail = arrivalTails[next - index]!;
      if (tail < negligible) break;
      sum += stateProbabilities[index]! * tail;
    }
    stateProbabilities[next] = sum / pNoArrival;
  }
  const cdf = new Float64Array(count);
  let cumulative = stateProbabilities[0];
  for (let waiting = 0; waiting < count; waiting += 1) {
    cumulative += stateProbabilities[waiting + 1]!;
    cdf[waiting] = cumulative;
  }
  return cdf;
}

/**
 * Returns P(X > k) for k from 0 to `count` − 1, where X is Poisson with mean < 1. Sums the smallest terms first.
 */
function poissonTails(mean: number, count: number): Readonly<Float64Array> {
  const terms = new Float64Array(count + 30);
  terms[0] = decay(-mean);
  for (let k = 1; k < terms.length; k += 1) terms[k] = (terms[k - 1]! * mean) / k;
  const tails = new Float64Array(count);
  let tailSum = 0;
  for (let k = terms.length - 1; k >= 1; k -= 1) {
    tailSum += terms[k]!;
    if (k <= count) tails[k - 1] = tailSum;
  }
  return tails;
}
