import { microsecondsPerSecond, seconds } from "@fieldbook/kernel";
import type { FleetModel, FleetRun } from "@fieldbook/load";
import { simulateFleet } from "@fieldbook/load";
import { defineExperiment, integer } from "@fieldbook/lab";
import type { ParameterSpecs, ValuesOf } from "@fieldbook/lab";
import { buildFleetFigure } from "./fleet-figure.ts";
import { computeValidFraction } from "./valid-fraction.ts";

const parameters = {
  lifetimeMinutes: integer(
    "credential lifetime",
    { unit: "min", min: 5, max: 1_440, step: 5, default: 60 },
    "How long a credential is accepted. A revoked one stays valid for just as long.",
  ),
  renewAt: integer(
    "renew after",
    { unit: "% of the lifetime", min: 5, max: 95, step: 5, default: 50 },
    "The average percentage of the lifetime after which a device requests a new credential.",
  ),
  jitter: integer(
    "renewal jitter",
    { unit: "% of the lifetime", min: 0, max: 45, step: 5, default: 0 },
    "Each renewal happens up to this much earlier or later, uniformly distributed.",
  ),
  partitionMinutes: integer(
    "partition duration",
    { unit: "min", min: 1, max: 2_880, step: 5, default: 45 },
    "How long the devices can't reach the issuer.",
  ),
  devices: integer(
    "devices",
    { min: 100, max: 100_000, step: 500, default: 2_000 },
    "All of them are partitioned from the issuer.",
  ),
} as const satisfies ParameterSpecs;

type Values = ValuesOf<typeof parameters>;

/** The fraction of a lifetime for which renewals run normally before the partition. */
const warmUpFraction = 0.5;

/** Devices that can't renew their credentials for a while. */
export const credentialPartition = defineExperiment({
  id: "credential-partition",
  title: "Credentials during a partition",
  summary:
    "Devices have short-lived credentials and renew them well before they expire. A partition cuts them off from the issuer but not from the rest of the cloud. A device without a valid credential loses its session.",
  leavesOut:
    "The issuer can serve all renewals at once, clocks agree, and nothing is revoked. A device without a session keeps forwarding traffic; it just can't be managed.",
  parameters,
  properties: {
    noImpact: { description: "No device loses its session." },
  },
  metrics: {
    firstLossMinutes: {
      label: "time until the first session is lost, or the rest of the run",
      unit: "min",
      digits: 1,
    },
    allLostMinutes: {
      label: "time until all sessions are lost, or the rest of the run",
      unit: "min",
      digits: 1,
    },
    lowestReady: { label: "devices with a session at the low point", unit: "%", digits: 1 },
    formulaGap: {
      label: "largest deviation from the formula during the partition",
      unit: "% of devices",
      digits: 2,
    },
  },
  validate({ renewAt, jitter }) {
    return renewAt - jitter < 1 || renewAt + jitter > 100
      ? `Renewals would run from ${renewAt - jitter}% to ${renewAt + jitter}% of the lifetime, but they must fall between 1% and 100%.`
      : undefined;
  },
  run(values, seed) {
    const run = simulateFleet(buildPartitionModel(values), seed);
    const outcome = summarizeRun(values, run);
    return {
      verdicts: {
        noImpact: { verdict: outcome.lowestReady === 100 ? "holds" : "violated", message: describe(outcome) },
      },
      metrics: { ...outcome },
      traceHash: run.traceHash,
      events: run.events,
    };
  },
  picture(values, seed, comparison) {
    const start = computePartitionStart(values);
    const predictValidDevices = (second: number): number | null => {
      const since = second - start;
      if (since > 60 * values.partitionMinutes) return null;
      return values.devices * predictValidFraction(values, Math.max(0, since));
    };
    return buildFleetFigure(values, comparison, {
      simulate: (runValues) => simulateFleet(buildPartitionModel(runValues), seed),
      describe: (runValues, run) => describe(summarizeRun(runValues, run)),
      panels: [
        { title: "Ready", unit: "devices", column: "ready", reference: { label: "formula", at: predictValidDevices } },
        { title: "Renewals", unit: "renewals", column: "renewals" },
        { title: "Failed renewals", unit: "renewals", column: "failedRenewals" },
      ],
    });
  },
});

/** In seconds. */
const computePartitionStart = (values: Values): number => Math.round(60 * values.lifetimeMinutes * warmUpFraction);

function buildPartitionModel(values: Values): FleetModel {
  const from = seconds(computePartitionStart(values));
  const to = from + seconds(60 * values.partitionMinutes);
  const renewAt = [(values.renewAt - values.jitter) / 100, (values.renewAt + values.jitter) / 100] as const;
  return {
    devices: values.devices,
    duration: to + seconds(30 * values.lifetimeMinutes),
    // 360 samples per lifetime, but at least three seconds apart.
    resolution: seconds(Math.max(3, Math.round((60 * values.lifetimeMinutes) / 360))),
    sites: { devicesPerSite: 1 },
    cloud: {
      regions: 1,
      cellsPerRegion: 1,
      frontDoor: { connectionsPerSecond: 100_000, queueBound: values.devices, order: "fifo", dropsAbandoned: false },
    },
    device: {
      noticesWithin: 0,
      clientTimeout: seconds(10),
      syncTime: 0,
      bootTime: [0, 0],
      retry: { kind: "range", min: seconds(5), max: seconds(10) },
    },
    faults: [{ kind: "issuer", from, to }],
    credentials: {
      lifetime: seconds(60 * values.lifetimeMinutes),
      renewAt,
      issued: { kind: "steady" },
      retry: { kind: "range", min: seconds(60), max: seconds(120) },
    },
  };
}

const predictValidFraction = (values: Values, sinceSeconds: number): number =>
  computeValidFraction(sinceSeconds / (60 * values.lifetimeMinutes), [
    (values.renewAt - values.jitter) / 100,
    (values.renewAt + values.jitter) / 100,
  ]);

interface PartitionOutcome extends Readonly<Record<string, number>> {
  readonly firstLossMinutes: number;
  readonly allLostMinutes: number;
  readonly lowestReady: number;
  readonly formulaGap: number;
}

function summarizeRun(values: Values, run: FleetRun): PartitionOutcome {
  const sampleSeconds = run.resolution / microsecondsPerSecond;
  const start = computePartitionStart(values);
  const end = start + 60 * values.partitionMinutes;
  const { ready } = run.series;
  const computeMinutesUntil = (below: number): number => {
    const index = ready.findIndex((count) => count < below);
    return ((index === -1 ? ready.length : index + 1) * sampleSeconds - start) / 60;
  };
  let gap = 0;
  for (const [index, count] of ready.entries()) {
    const second = (index + 1) * sampleSeconds;
    if (second < start || second > end) continue;
    gap = Math.max(gap, Math.abs(count / values.devices - predictValidFraction(values, second - start)));
  }
  return {
    firstLossMinutes: computeMinutesUntil(values.devices),
    allLostMinutes: computeMinutesUntil(1),
    lowestReady: (100 * ready.reduce((min, count) => Math.min(min, count), values.devices)) / values.devices,
    formulaGap: 100 * gap,
  };
}

function describe({ lowestReady, firstLossMinutes, allLostMinutes }: PartitionOutcome): string {
  if (lowestReady === 100) return "no device loses its session.";
  const first = `the first session is lost ${firstLossMinutes.toFixed(1)} min after the partition began`;
  return lowestReady === 0
    ? `${first}, the last after ${allLostMinutes.toFixed(1)} min.`
    : `${first}; at the low point, ${lowestReady.toFixed(1)}% of devices have one.`;
}
