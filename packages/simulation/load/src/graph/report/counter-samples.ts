import type { CounterSamples } from "@fieldbook/slo";
import type { GraphRun, RequestsRecord } from "../graph-run.ts";

/** Returns the counters of a simulated source or service as if they had been scraped once a minute. */
export function samplesOfRun(run: GraphRun, record: RequestsRecord): CounterSamples {
  const minutes = Math.floor(run.duration / 60_000_000);
  const total: number[] = [0];
  const bad: number[] = [0];
  let slice = 0;
  let totals = { total: 0, bad: 0 };
  for (let minute = 1; minute <= minutes; minute += 1) {
    for (; slice < run.slices && (slice + 1) * run.slice <= minute * 60_000_000; slice += 1) {
      const failed = record.series.failures[slice]!;
      totals = {
        total: totals.total + record.series.successes[slice]! + failed,
        bad: totals.bad + failed,
      };
    }
    total.push(totals.total);
    bad.push(totals.bad);
  }
  return { total, bad };
}
