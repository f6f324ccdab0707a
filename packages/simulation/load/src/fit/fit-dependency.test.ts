import { expect, it } from "vitest";
import { fitDependency } from "./fit-dependency.ts";
import { computeLatencyTail } from "./queue-latency.ts";
import type { Level } from "./traffic.ts";

/** A service whose dependency has four servers and is called once per attempt. */
const makeLevels = (attempts: number): readonly Level[] =>
  [16, 23, 55, 64, 68, 70].map((callRate) => {
    const tail = computeLatencyTail({ median: 36_000, sigma: 0.8, shape: "log-normal" }, 4, callRate);
    const points = [25_000, 50_000, 100_000, 250_000, 500_000]
      .map((time) => ({ time, share: 1 - tail(time) }))
      .filter(({ share }) => share > 0.2 && share < 0.999);
    const rate = callRate / attempts;
    const dependency = { rate: callRate, points };
    return { rate, attempts, seconds: 600, requests: 600 * rate, failures: 0, points, dependency };
  });

it.each([1, 1.5])("finds a dependency's concurrency when clients make %d attempts per request", (attempts) => {
  expect(fitDependency(makeLevels(attempts))?.fitted.servers).toBe(4);
});
