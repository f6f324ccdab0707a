import type { AnyExperiment, RunResult, Visualization } from "@fieldbook/lab";
import { defineExperiment, flag, integer } from "@fieldbook/lab";
import { keyedRandom, naturalExponential, naturalLogarithm, RunningHash } from "@fieldbook/kernel";
import type { Recorder } from "@fieldbook/lab/internal";
import { recordPayment } from "./record-payment.ts";

const streams = { response: 1, order: 2, pause: 3, retry: 4 } as const;

/** The network round trip, in ms. With the default processing time, a payment's p99 is 300 ms. */
const minLatency = 24;

const toPercent = (count: number, total: number): number => (count / total) * 100;

/** A one-point chart that shows this run's result. */
const buildPointChart = (
  title: string,
  x: { label: string; unit: string; value: number },
  y: number,
): Visualization => ({
  kind: "curve",
  title,
  x: { label: x.label, unit: x.unit },
  y: { label: "charged more than once", unit: "", scale: "linear" },
  series: [{ label: "this run", role: "run", points: [{ x: x.value, y }] }],
  here: x.value,
  description: `${title}: ${Math.round(y * 10) / 10} at ${x.value} ${x.unit}.`,
});

interface TimeoutValues {
  readonly timeout: number;
  readonly keys: boolean;
  readonly work: number;
}

const customers = 10_000;

/** The number of customers charged twice when no message is lost and every attempt is processed. */
function countDoubleCharges({ timeout, keys, work }: TimeoutValues, seed: number, record?: Recorder): number {
  const random = keyedRandom(seed);
  const timeoutProbability = timeout <= minLatency ? 1 : naturalExponential((minLatency - timeout) / work);
  let doubleCharges = 0;
  for (let customer = 0; customer < customers; customer += 1) {
    const attempts = random.unit(streams.response, customer) < timeoutProbability ? 2 : 1;
    // The server processes every payment it hasn't seen. Without a key, each attempt looks new.
    const charges = new Set<number>();
    for (let attempt = 0; attempt < attempts; attempt += 1) charges.add(keys ? 0 : attempt);
    if (charges.size > 1) doubleCharges += 1;
    if (attempts > 1) record?.({ kind: "state", at: timeout, of: `customer-${customer}`, value: charges.size });
  }
  if (record) {
    // The scene follows the first customer. The draw that decides on a timeout also gives the latency.
    const getLatency = (stream: number): number => minLatency - work * naturalLogarithm(random.unit(stream, 0));
    const [latency, retryLatency] = [getLatency(streams.response), getLatency(streams.retry)];
    recordPayment(record, { timeout, keys, latency, retryLatency, wire: minLatency / 2 });
  }
  return doubleCharges;
}

function runPayments(values: TimeoutValues, seed: number, record?: Recorder): RunResult {
  const doubleCharges = countDoubleCharges(values, seed, record);
  const hash = new RunningHash();
  hash.add(doubleCharges);
  return {
    verdicts: {},
    metrics: { twice: doubleCharges, share: toPercent(doubleCharges, customers) },
    traceHash: hash.digest(),
    events: customers,
  };
}

/** Payments that are slow rather than lost. */
export const slowPayments: AnyExperiment = defineExperiment({
  id: "late-payments",
  title: "Slow, not lost",
  summary: "10,000 customers pay. Every payment is processed, and a client that times out retries it.",
  leavesOut:
    "Responses are slow independently. In a real slowdown, many are slow at once, and retries add load. A retry's latency is drawn only for the scene.",
  parameters: {
    timeout: integer(
      "timeout",
      { unit: "ms", min: 50, max: 1_000, step: 50, default: 300 },
      "How long a client waits before retrying the payment.",
    ),
    keys: flag("idempotency keys", false, "Every attempt carries the same key, so the server can detect duplicates."),
    work: integer(
      "average processing time",
      { unit: "ms", min: 10, max: 500, step: 10, default: 60 },
      `Exponentially distributed. The network adds ${minLatency} ms.`,
    ),
  },
  metrics: {
    twice: { label: "customers charged twice", unit: "", digits: 0 },
    share: { label: "percentage of customers charged twice", unit: "%", digits: 1 },
  },
  run: (values, seed) => runPayments(values, seed),
  record: runPayments,
  picture: (values, seed) =>
    buildPointChart(
      "Customers charged twice, out of 10,000",
      { label: "timeout", unit: "ms", value: values.timeout },
      countDoubleCharges(values, seed),
    ),
});

interface KeyExpiryValues {
  readonly outage: number;
  readonly kept: number;
}

const orders = 2_000;

/** The percentage of customers charged more than once. Times are in minutes. */
function measureDuplicateChargeRate({ outage, kept: keyTtl }: KeyExpiryValues, seed: number): number {
  const random = keyedRandom(seed);
  let duplicates = 0;
  for (let order = 0; order < orders; order += 1) {
    const first = random.unit(streams.order, order) * outage;
    let last = first;
    // Retry every 20 to 40 seconds until a response gets through.
    for (let attempt = 0; last < outage; attempt += 1) last += (1 + random.unit(streams.pause, order, attempt)) / 3;
    if (last - first >= keyTtl) duplicates += 1;
  }
  return toPercent(duplicates, orders);
}

/** An outage that drops responses but not requests, and a server whose keys expire. */
export const expiredKeys: AnyExperiment = defineExperiment({
  id: "forgotten-keys",
  title: "Expired idempotency keys",
  summary:
    "For several minutes, payments arrive but their responses are lost. Apps retry about twice a minute with the same key until the payment is acknowledged.",
  leavesOut: "Every app retries until it succeeds. Users who give up and reorder get a new key and are charged again.",
  parameters: {
    outage: integer("outage", { unit: "min", min: 1, max: 60, default: 10 }, "How long responses are lost."),
    kept: integer(
      "key TTL",
      { unit: "min", min: 1, max: 1_440, default: 5 },
      "Measured from the first request with the key. After that, the server treats a retry as a new payment.",
    ),
  },
  metrics: { again: { label: "customers charged more than once", unit: "%", digits: 0 } },
  run(values, seed) {
    const duplicates = measureDuplicateChargeRate(values, seed);
    const hash = new RunningHash();
    hash.add(Math.round(duplicates * orders));
    return { verdicts: {}, metrics: { again: duplicates }, traceHash: hash.digest(), events: orders };
  },
  picture: (values, seed) =>
    buildPointChart(
      "Customers charged more than once (%)",
      { label: "key TTL", unit: "min", value: values.kept },
      measureDuplicateChargeRate(values, seed),
    ),
});
