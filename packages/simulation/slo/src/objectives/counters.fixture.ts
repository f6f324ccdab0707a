import type { CounterSamples } from "./records.ts";

/** Builds counters from a request rate and each minute's error rate, with errors spread evenly. */
export function createCounters(
  minutes: number,
  perMinute: number,
  errorRate: (minute: number) => number,
): CounterSamples {
  const total = [0];
  const bad = [0];
  let remainder = 0;
  for (let minute = 1; minute <= minutes; minute += 1) {
    remainder += perMinute * errorRate(minute);
    const failed = Math.floor(remainder + 1e-9);
    remainder -= failed;
    total.push(total.at(-1)! + perMinute);
    bad.push(bad.at(-1)! + failed);
  }
  return { total, bad };
}
