import { keyedRandom, naturalLogarithm } from "@fieldbook/kernel";
import type { KeyedRandom } from "@fieldbook/kernel";
import { percentileOfUnsorted } from "@fieldbook/kernel/internal";
import type { AnyExperiment } from "@fieldbook/lab";
import { flag, integer } from "@fieldbook/lab";
import { withBound } from "../../modeling/with-bound.ts";
import { smallModel } from "../../modeling/small-model.ts";

const streams = { arrival: 1, work: 2, attempt: 3 } as const;

const exponential = (random: KeyedRandom, mean: number, stream: number, index: number): number =>
  -naturalLogarithm(1 - random.unit(stream, index)) * mean;

const minutes = 30;

/**
 * Latencies in seconds, grouped by minute. Ten workers take 0.1 s per request; one that would queue for 3 s is
 * rejected.
 */
function simulateLatencies(spikeMinutes: number, seed: number): readonly (readonly number[])[] {
  const random = keyedRandom(seed);
  const freeAt = Array.from({ length: 10 }, () => 0);
  const latencies: number[][] = Array.from({ length: minutes }, () => []);
  let now = 0;
  for (let request = 0; ; request += 1) {
    const isSpike = now < spikeMinutes * 60;
    now += exponential(random, 1 / (isSpike ? 105 : 20), streams.arrival, request);
    if (now >= minutes * 60) return latencies;
    const worker = freeAt.reduce((first, until, index) => (until < freeAt[first]! ? index : first), 0);
    const start = Math.max(now, freeAt[worker]!);
    if (start - now >= 3) continue;
    const end = start + exponential(random, 0.1, streams.work, request);
    freeAt[worker] = end;
    latencies[Math.floor(now / 60)]!.push(end - now);
  }
}

/** The p99. */
const p99 = (latencies: readonly number[]): number => percentileOfUnsorted(latencies, 99) ?? 0;

const dashboard = smallModel({
  id: "mean-of-percentiles",
  title: "Averaging per-minute p99s",
  summary:
    "A service with a capacity of 100 requests per second normally gets 20. For a few minutes out of 30, it gets 105. A dashboard stores each minute's p99 and shows their average.",
  leavesOut: "The histograms are exact. Real ones are only as precise as their buckets.",
  parameters: {
    rush: integer("minutes with 105 requests/s", { unit: "min", min: 0, max: 30, default: 5 }, "Out of 30."),
    together: flag(
      "percentile of all responses",
      false,
      "Show the p99 for the whole half hour instead of the average.",
    ),
  },
  metrics: {
    shown: { label: "displayed p99", unit: "s", digits: 1 },
    slower: { label: "responses slower than displayed", unit: "%", digits: 0 },
  },
  chart: { metric: "slower", parameter: "rush", at: [0, 1, 2, 5, 10, 20, 30] },
  measure({ rush: spikeMinutes, together: isPooled }, seed) {
    const latencies = simulateLatencies(spikeMinutes, seed);
    const all = latencies.flat();
    const reported = isPooled ? p99(all) : latencies.reduce((sum, minute) => sum + p99(minute), 0) / minutes;
    return { shown: reported, slower: (100 * all.filter((latency) => latency > reported).length) / all.length };
  },
});

/** A dashboard that averages percentiles. */
export const meanOfPercentiles: AnyExperiment = withBound(dashboard, "honest", {
  description: "At most 2% of responses are slower than the dashboard's p99.",
  metric: "slower",
  atMost: 2,
});

/** The number of firmware versions, models, and regions. */
const sizes: readonly number[] = [20, 10, 8];
const attempts = 30;

/** A bug in one combination, grouped by one field or several. */
export const oneCombination: AnyExperiment = smallModel({
  id: "one-combination-fails",
  title: "A bug in one combination",
  summary:
    "A fleet of access points has ten models, twenty firmware versions, and eight regions. One combination of the three fails half the time. All others fail 1 time in 200.",
  leavesOut: "All combinations are equally common. In a real fleet, the failing one is often rare.",
  parameters: {
    fields: integer(
      "number of fields to group by",
      { min: 0, max: 3, default: 1 },
      "1: firmware. 2: firmware and model. 3: firmware, model, and region.",
    ),
  },
  metrics: { failing: { label: "error rate of the affected group", unit: "%", digits: 1 } },
  chart: { metric: "failing", parameter: "fields", at: [0, 1, 2, 3] },
  measure({ fields }, seed) {
    const random = keyedRandom(seed);
    const groups = sizes.map((count, field) => (field < fields ? 1 : count));
    const others = groups.reduce((product, count) => product * count, 1) - 1;
    let failed = 0;
    for (let attempt = 0; attempt < attempts; attempt += 1)
      for (let combination = 0; combination <= others; combination += 1)
        if (random.chance(combination === 0 ? 500_000 : 5_000, streams.attempt, combination, attempt)) failed += 1;
    return { failing: (100 * failed) / (attempts * (others + 1)) };
  },
});
