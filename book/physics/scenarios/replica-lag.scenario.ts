import type { AnyExperiment, ValuesOf } from "@fieldbook/lab";
import { controlSeries, defineExperiment, integer } from "@fieldbook/lab";
import { drawExponential, keyedRandom, RunningHash } from "@fieldbook/kernel";

const jobStart = 60;
const duration = 840;

const parameters = {
  minutes: integer(
    "job duration",
    { unit: "min", default: 1, min: 1, max: 12 },
    "It writes 6,000 rows at a constant rate.",
  ),
  rows: integer(
    "rows written by the job",
    { default: 6_000, min: 0, max: 20_000, step: 1_000 },
    "In addition to user writes.",
  ),
  usual: integer("user writes", { unit: "/s", default: 80, min: 10, max: 95 }, "The rate is constant all day."),
  applies: integer(
    "replica speed",
    { unit: "/s", default: 100, min: 50, max: 300 },
    "Writes are applied one at a time.",
  ),
} as const;
type Values = ValuesOf<typeof parameters>;

/** Writes are applied in arrival order. The lag is the age of the replica's data. */
function simulateLag({ minutes, rows, usual: userRate, applies: applyRate }: Values, seed: number) {
  const random = keyedRandom(seed);
  const gaps = random.series(1, 0);
  const serviceTimes = random.series(2, 0);
  const jobEnds = jobStart + minutes * 60;
  const lags = Array.from({ length: duration }, () => 0);
  const hash = new RunningHash();
  let time = 0;
  let appliedAt = 0;
  let behindUntil = jobEnds;
  let writes = 0;
  for (; ; writes += 1) {
    const rate = userRate + (time >= jobStart && time < jobEnds ? rows / (jobEnds - jobStart) : 0);
    time += drawExponential(gaps, writes) / rate;
    if (time >= duration) break;
    appliedAt = Math.max(appliedAt, time) + drawExponential(serviceTimes, writes) / applyRate;
    const lag = appliedAt - time;
    const second = Math.floor(time);
    lags[second] = Math.max(lags[second]!, lag);
    if (lag > 1 && time > jobEnds) behindUntil = time;
  }
  for (const lag of lags) hash.add(Math.round(lag * 1_000));
  const maxLag = Math.max(...lags);
  return { lags, maxLag, behind: behindUntil - jobEnds, jobEnds, hash: hash.digest(), writes };
}

/** A replica that can keep up with normal traffic but not with a batch job. */
export const replicaLag: AnyExperiment = defineExperiment({
  id: "replica-lag",
  title: "A batch job and a replica",
  summary: "Users write all day, and a job adds 6,000 rows. A replica applies every write, one at a time.",
  leavesOut: "Every write takes the same amount of work. Some databases apply writes in parallel.",
  parameters,
  metrics: {
    behind: { label: "time until the replica catches up", unit: "s", digits: 0 },
    most: { label: "maximum lag", unit: "s", digits: 0 },
  },
  validate: ({ usual: userRate, applies: applyRate }) =>
    userRate < applyRate
      ? undefined
      : `The replica applies ${applyRate} writes/s and never catches up with ${userRate}.`,
  run(values, seed) {
    const { behind, maxLag, hash, writes } = simulateLag(values, seed);
    return { verdicts: {}, metrics: { behind, most: maxLag }, traceHash: hash, events: writes };
  },
  picture(values, seed, comparison) {
    const { lags, maxLag, behind, jobEnds } = simulateLag(values, seed);
    return {
      kind: "time-series",
      x: lags.map((_, second) => second),
      panels: [
        {
          title: "Replication lag",
          unit: "s",
          series: [
            ...controlSeries(comparison, (control) => ({ values: simulateLag(control.values, seed).lags })),
            { label: "lag", role: "run", values: lags },
          ],
        },
      ],
      spans: [{ from: jobStart, to: jobEnds, label: "the job" }],
      description: `The replica falls up to ${maxLag.toFixed(0)} s behind and catches up ${behind.toFixed(0)} s after the job.`,
    };
  },
});
