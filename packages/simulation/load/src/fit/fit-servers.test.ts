import { expect, it } from "vitest";
import type { LoadedLevel } from "./fit-servers.ts";
import { fitServers } from "./fit-servers.ts";
import type { Work } from "./queue-latency.ts";
import { computeLatencyTail } from "./queue-latency.ts";

/** Latency histograms for a service with four servers, at up to 92% utilization. */
const makeLevels = (work: Work): readonly LoadedLevel[] =>
  [16, 23, 55, 64, 68, 70, 72, 73.5].map((rate) => {
    const tail = computeLatencyTail(work, 4, rate);
    const points = [25, 50, 100, 250, 500]
      .map((time) => ({ time: time * 1_000, share: 1 - tail(time * 1_000) }))
      .filter(({ share }) => share > 0.3 && share < 0.999);
    return {
      rate,
      attempts: 1,
      seconds: 600,
      requests: 600 * rate,
      failures: 0,
      points,
      dependency: undefined,
      slowness: 1,
    };
  });

it.each([
  { median: 50_000, sigma: 1, shape: "weibull" },
  { median: 36_000, sigma: 0.8, shape: "log-normal" },
] as const)("finds the concurrency of a busy service with $shape service times", (work) => {
  const fitted = fitServers(makeLevels(work), 1)!;
  expect(fitted).toMatchObject({ servers: 4, least: 4, most: 4, work: { shape: work.shape } });
  expect(fitted.work.median / work.median).toBeCloseTo(1, 1);
});
