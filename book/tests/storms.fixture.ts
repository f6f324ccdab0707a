/** Reads the retry storms that `bench/src/record-storm.ts` recorded on real servers. */
import { constant, seconds } from "@fieldbook/kernel";
import { simulateService } from "@fieldbook/load";
import type { ServiceSeries } from "@fieldbook/load";
import { readFileSync } from "node:fs";
import type untouched from "../robust/recordings/storm-untouched.json";

export type Storm = (typeof untouched)[number];

export const readStorms = (scenario: string): readonly Storm[] =>
  JSON.parse(readFileSync(new URL(`../robust/recordings/storm-${scenario}.json`, import.meta.url), "utf8")) as Storm[];

/** Simulates a recording's settings, with nothing fitted to its results. The servers share one queue. */
export function simulateStorm({ settings }: Storm): ServiceSeries {
  const { servers, stallAt } = settings;
  const meanBackoff = seconds(0.75 * settings.backoffSeconds);
  const model = {
    interarrival: constant(Math.round(seconds(1) / settings.rate)),
    station: {
      servers: servers * settings.workers,
      service: constant(seconds(settings.paymentSeconds)),
      queueBound: servers * settings.queue,
      order: "fifo",
      capacity: [
        { from: seconds(stallAt), share: 0 },
        { from: seconds(stallAt + settings.stallSeconds), share: 1 },
      ],
      dropsExpired: false,
    },
    clients: {
      timeout: seconds(settings.timeoutSeconds),
      retry: { retries: settings.maxAttempts - 1, delay: { kind: "fixed", after: meanBackoff } },
    },
    duration: seconds(settings.endAt),
  } as const;
  return simulateService(model, 1).series;
}
