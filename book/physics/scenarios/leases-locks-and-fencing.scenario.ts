import type { AnyExperiment, ValuesOf } from "@fieldbook/lab";
import { defineExperiment, flag, integer, leaseWithFencingSystem, scenario } from "@fieldbook/lab";
import {
  drawExponential,
  exponential,
  keyedRandom,
  milliseconds,
  naturalExponential,
  RunningHash,
  seconds,
  uniform,
} from "@fieldbook/kernel";
import { recordLocks } from "./record-locks.ts";

const duration = seconds(1.5);

/** Workers increment a counter under a lock, and messages to the storage are occasionally delayed. */
export const lateWrites: AnyExperiment = scenario({
  id: "late-writes",
  title: "Late writes under a lock",
  summary:
    "For a second and a half, three workers increment a counter in shared storage, each while holding a lease. " +
    "One in twenty messages to the storage is delayed by 100 to 300 ms.",
  system: leaseWithFencingSystem,
  properties: ["linearizable"],
  parameters: {
    term: integer(
      "lease duration",
      { unit: "ms", default: 60, min: 40, max: 2_000 },
      "The lock is released when the lease expires.",
    ),
    patience: integer(
      "retry after",
      { unit: "ms", default: 400, min: 10, max: 1_000 },
      "A worker that gets no response within this time retries once.",
    ),
  },
  narrate: (events, { term, mistake }, record) => recordLocks(events, term, mistake === "none", record),
  setup: ({ term, patience: retryAfter }) => ({
    nodes: 5,
    clients: 3,
    calls: { pause: milliseconds(120), timeout: seconds(1) },
    duration,
    latency: exponential(milliseconds(5), milliseconds(1)),
    config: { term: milliseconds(term), retry: milliseconds(retryAfter) },
    faults: [
      {
        kind: "reordering",
        at: 0,
        until: duration,
        to: ["n2"],
        rate: 50_000,
        by: uniform(milliseconds(100), milliseconds(300)),
      },
    ],
  }),
});

const planParameters = {
  late: integer(
    "worker pause",
    { unit: "s", default: 15, min: 0, max: 30 },
    "How long the worker hangs between its check and its write.",
  ),
  kept: integer("lists retained", { default: 5, min: 1, max: 40 }, "Older lists are deleted after each change."),
  fence: flag("reject older lists", false, "The storage compares the two lists’ version numbers at write time."),
} as const;
type PlanValues = ValuesOf<typeof planParameters>;

const minute = 60;

/**
 * One worker applies each new plan immediately. The other picks one up, checks it, and writes it `pauseSeconds` seconds
 * later.
 */
function applyPlans({ late: pauseSeconds, kept: retained, fence }: PlanValues, seed: number) {
  const random = keyedRandom(seed);
  const hangsAt = 10 + random.below(3, 1, 0);
  const writesAt = hangsAt + pauseSeconds + 0.1 + random.unit(1, 1) * 0.8;
  let activePlan = 0;
  let oldest = 0;
  let downtime = 0;
  const visiblePlans: number[] = [];
  for (let plan = 1; plan <= minute; plan += 1) {
    // If the active plan is gone, a worker has nothing to compare its own against and gives up.
    if (activePlan >= oldest) [activePlan, oldest] = [plan, Math.max(oldest, plan - retained)];
    const writesNow = writesAt >= plan && writesAt < plan + 1;
    if (writesNow && !(fence && hangsAt < activePlan)) activePlan = hangsAt;
    const isDeleted = activePlan < oldest;
    if (isDeleted) downtime += writesNow ? plan + 1 - writesAt : 1;
    visiblePlans.push(isDeleted ? 0 : activePlan);
  }
  return { hangsAt, writesAt, downtime, visiblePlans };
}

/** Based on Amazon's October 2025 postmortem: a worker checks once that its plan is newer and writes it much later. */
export const checkedOnce: AnyExperiment = defineExperiment({
  id: "checked-once",
  title: "A stale check",
  summary:
    "Every second, there’s a new list of addresses for a DNS name. One worker publishes it immediately and " +
    "deletes old lists. Another checks that its list is newer than the published one, hangs, and then publishes " +
    "it.",
  leavesOut: "Engineers who fix the record within the minute.",
  parameters: planParameters,
  properties: { resolves: { description: "The name always has an address." } },
  metrics: { dark: { label: "time without an address", unit: "s", digits: 0 } },
  run(values, seed) {
    const { downtime, visiblePlans } = applyPlans(values, seed);
    const hash = new RunningHash();
    for (const plan of visiblePlans) hash.add(plan);
    const message = `The name has no address for ${downtime.toFixed(1)} of ${minute} seconds.`;
    return {
      verdicts: { resolves: { verdict: downtime === 0 ? "holds" : "violated", message } },
      metrics: { dark: downtime },
      traceHash: hash.digest(),
      events: minute,
    };
  },
  picture(values, seed, comparison) {
    const { hangsAt, writesAt, downtime, visiblePlans } = applyPlans(values, seed);
    const control = comparison && { label: comparison.name, values: applyPlans(comparison.values, seed).visiblePlans };
    return {
      kind: "time-series",
      x: visiblePlans.map((_, index) => index + 1),
      panels: [
        {
          title: "List that clients see (0 = none)",
          unit: "",
          series: [
            ...(control === undefined ? [] : [{ ...control, role: "control" as const }]),
            { label: "newest", role: "reference", values: visiblePlans.map((_, index) => index + 1) },
            { label: "seen", role: "run", values: visiblePlans },
          ],
        },
      ],
      spans: [{ from: hangsAt, to: Math.min(writesAt, minute), label: "a worker hangs" }],
      description: `Clients can't resolve the name for ${downtime.toFixed(1)} of ${minute} seconds.`,
    };
  },
});

const termParameters = {
  term: integer(
    "lease duration",
    { unit: "s", default: 6, min: 3, max: 60 },
    "The lease is renewed a third of the way through.",
  ),
  pauses: integer(
    "pauses per day",
    { default: 20, min: 0, max: 200 },
    "Caused by garbage collection, a busy host, or a live migration.",
  ),
  pause: integer(
    "mean pause duration",
    { unit: "s", default: 2, min: 1, max: 10 },
    "Most are shorter, and a few are much longer.",
  ),
} as const;
type TermValues = ValuesOf<typeof termParameters>;

const days = 30;

/**
 * A pause that starts s after a renewal loses the lease if it lasts longer than the term minus s. s is uniform over
 * the first third of the term.
 */
const computeExpectedLosses = ({ term, pauses, pause }: TermValues): number =>
  ((days * pauses * 3 * pause) / term) *
  (naturalExponential((-2 * term) / (3 * pause)) - naturalExponential(-term / pause));

/** A healthy holder pauses occasionally, sometimes for too long. */
export const leaseTerm: AnyExperiment = defineExperiment({
  id: "lease-term",
  title: "How long should a lease be?",
  summary:
    "For a month, a healthy holder renews its lease a third of the way through each term and pauses occasionally.",
  leavesOut: "Lost renewals, and back-to-back pauses.",
  parameters: termParameters,
  metrics: {
    needless: { label: "leases lost by a healthy holder per month", unit: "", digits: 0 },
    standstill: { label: "time to a new holder after a crash", unit: "s", digits: 0 },
  },
  run({ term, pauses, pause }, seed) {
    const random = keyedRandom(seed);
    const lengths = random.series(1, 0);
    const hash = new RunningHash();
    let falseExpirations = 0;
    for (let k = 0; k < days * pauses; k += 1) {
      const sinceRenewal = (random.unit(2, k) * term) / 3;
      if (sinceRenewal + drawExponential(lengths, k) * pause > term) falseExpirations += 1;
      hash.add(falseExpirations);
    }
    // A crash can also come at any point between two renewals.
    const failoverDelay = term * (1 - 1 / 6);
    return {
      verdicts: {},
      metrics: { needless: falseExpirations, standstill: failoverDelay },
      traceHash: hash.digest(),
      events: days * pauses,
    };
  },
  picture(values) {
    const terms = Array.from({ length: 58 }, (_, index) => index + 3);
    return {
      kind: "curve",
      title: "Leases lost by a healthy holder per month",
      x: { label: "lease duration", unit: "s" },
      y: { label: "lost", unit: "", scale: "linear" },
      series: [
        {
          label: "expected",
          role: "reference",
          points: terms.map((term) => ({ x: term, y: computeExpectedLosses({ ...values, term }) })),
        },
      ],
      here: values.term,
      description: `A healthy holder loses its lease ${computeExpectedLosses(values).toFixed(0)} times a month.`,
    };
  },
});
