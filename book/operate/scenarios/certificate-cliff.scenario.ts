import { microsecondsPerSecond, seconds } from "@fieldbook/kernel";
import type { FleetModel, FleetRun } from "@fieldbook/load";
import { simulateFleet } from "@fieldbook/load";
import { decimal, defineExperiment, integer } from "@fieldbook/lab";
import type { ParameterSpecs, ValuesOf } from "@fieldbook/lab";
import { buildFleetFigure } from "./fleet-figure.ts";

const secondsPerDay = 86_400;
const secondsPerHour = 3_600;

const parameters = {
  issuedWithinDays: decimal(
    "certificates issued within",
    { unit: "days", min: 0, max: 300, step: 5, default: 0 },
    "0 means all at once, as if by a script. Otherwise, each is issued at a random time in this period.",
  ),
  leadDays: decimal(
    "renewal lead time",
    { unit: "days", min: 0, max: 90, step: 5, default: 0 },
    "How long before expiration a device requests its next certificate.",
  ),
  failuresToNotice: integer(
    "failed renewals until someone notices",
    { unit: "devices", min: 1, max: 1_000, step: 10, default: 20 },
    "Renewal is broken from the start. Someone notices once this many devices have failed to renew.",
  ),
  repairDays: decimal(
    "time to repair",
    { unit: "days", min: 0, max: 60, default: 2 },
    "Time from noticing the failure until renewals work again.",
  ),
  lifetimeDays: integer(
    "certificate lifetime",
    { unit: "days", min: 30, max: 825, step: 10, default: 365 },
    "Devices without a valid certificate can't connect to the cloud.",
  ),
  devices: integer("devices", { min: 1_000, max: 100_000, step: 1_000, default: 2_000 }, "Each has one certificate."),
} as const satisfies ParameterSpecs;

type Values = ValuesOf<typeof parameters>;

/** Renewal is broken, and no one knows until certificates come due. */
export const certificateCliff = defineExperiment({
  id: "certificate-cliff",
  title: "Certificate cliff",
  summary:
    "Devices have long-lived certificates. Renewal is broken, but no one notices until the first renewals come due and fail. Then it's fixed, and devices retry every hour or two.",
  leavesOut:
    "Engineers only notice through failed renewals, and the fix applies to all devices at once. New certificates don't require a restart, and the issuer has enough capacity for every device.",
  parameters,
  properties: {
    noOutage: { description: "No certificate expires." },
    noCliff: { description: "Fewer than 10% of devices lack a valid certificate at any time." },
  },
  metrics: {
    peakExpired: { label: "peak devices without a valid certificate", unit: "%", digits: 1 },
    formula: { label: "peak predicted by the quantile formula", unit: "%", digits: 1 },
    noticedDay: { label: "time until noticed", unit: "days", digits: 1 },
    steepestHour: { label: "peak sessions lost per hour", unit: "%", digits: 1 },
  },
  validate({ lifetimeDays, leadDays, issuedWithinDays, failuresToNotice, devices }) {
    if (leadDays + issuedWithinDays >= lifetimeDays) {
      return `Renewal must fall within the lifetime: ${leadDays} plus ${issuedWithinDays} days doesn't fit in ${lifetimeDays} days.`;
    }
    return failuresToNotice > devices
      ? `A fleet of ${devices} devices can never reach ${failuresToNotice} failures.`
      : undefined;
  },
  run(values, seed) {
    const run = simulateFleet(buildCliffModel(values), seed);
    const outcome = summarizeRun(values, run);
    const toVerdict = (holds: boolean) => ({
      verdict: holds ? ("holds" as const) : ("violated" as const),
      message: describe(outcome),
    });
    return {
      verdicts: { noOutage: toVerdict(outcome.peakExpired === 0), noCliff: toVerdict(outcome.peakExpired < 10) },
      metrics: { ...outcome },
      traceHash: run.traceHash,
      events: run.events,
    };
  },
  picture(values, seed, comparison) {
    const from = secondsPerDay * Math.max(0, values.lifetimeDays - values.leadDays - values.issuedWithinDays - 5);
    return buildFleetFigure(values, comparison, {
      simulate: (runValues) => simulateFleet(buildCliffModel(runValues), seed),
      describe: (runValues, run) => describe(summarizeRun(runValues, run)),
      panels: [
        { title: "Ready", unit: "devices", column: "ready", reference: { label: "fleet", at: values.devices } },
        { title: "Failed renewals", unit: "renewals/h", column: "failedRenewals" },
        { title: "Renewals", unit: "renewals/h", column: "renewals" },
      ],
      from,
    });
  },
});

/**
 * Renewals come due uniformly over the issuance span W, and engineers notice at their q-th quantile. If the fix takes
 * F, certificates due to expire before then lapse: a fraction q + (F − lead) / W. With W = 0, it's all or nothing.
 */
function computeExpiredFraction(values: Values): number {
  const { issuedWithinDays: span, leadDays, repairDays, failuresToNotice, devices } = values;
  const quantile = failuresToNotice / devices;
  if (span === 0) return repairDays >= leadDays ? 1 : 0;
  return Math.min(1, Math.max(0, quantile + (repairDays - leadDays) / span));
}

function buildCliffModel(values: Values): FleetModel {
  const lifetime = seconds(secondsPerDay * values.lifetimeDays);
  const renewAt = 1 - values.leadDays / values.lifetimeDays;
  return {
    devices: values.devices,
    duration: lifetime + seconds(secondsPerDay * (values.repairDays + 3)),
    resolution: seconds(secondsPerHour),
    sites: { devicesPerSite: 1 },
    cloud: {
      regions: 1,
      cellsPerRegion: 1,
      frontDoor: { connectionsPerSecond: 10_000, queueBound: values.devices, order: "fifo", dropsAbandoned: false },
    },
    device: {
      noticesWithin: 0,
      clientTimeout: seconds(60),
      syncTime: 0,
      bootTime: [0, 0],
      retry: { kind: "range", min: seconds(5), max: seconds(10) },
    },
    faults: [
      {
        kind: "issuer",
        from: 0,
        to: { failedRenewals: values.failuresToNotice, repair: seconds(secondsPerDay * values.repairDays) },
      },
    ],
    credentials: {
      lifetime,
      renewAt: [renewAt, renewAt],
      issued: { kind: "within", span: seconds(secondsPerDay * values.issuedWithinDays) },
      retry: { kind: "range", min: seconds(secondsPerHour), max: seconds(2 * secondsPerHour) },
    },
  };
}

interface CliffOutcome extends Readonly<Record<string, number>> {
  readonly peakExpired: number;
  readonly formula: number;
  readonly noticedDay: number;
  readonly steepestHour: number;
}

function summarizeRun(values: Values, run: FleetRun): CliffOutcome {
  const noticed = run.notes.find(({ kind }) => kind === "noticed")?.at ?? run.duration;
  let steepest = 0;
  for (let hour = 1; hour < run.series.ready.length; hour += 1) {
    steepest = Math.max(steepest, run.series.ready[hour - 1]! - run.series.ready[hour]!);
  }
  return {
    peakExpired: (100 * run.peakExpired) / values.devices,
    formula: 100 * computeExpiredFraction(values),
    noticedDay: noticed / microsecondsPerSecond / secondsPerDay,
    steepestHour: (100 * steepest) / values.devices,
  };
}

function describe({ peakExpired, noticedDay, steepestHour }: CliffOutcome): string {
  const noticed = `the failure is noticed on day ${noticedDay.toFixed(1)}`;
  return peakExpired === 0
    ? `${noticed}, and no certificate expires.`
    : `${noticed}; at the peak, ${peakExpired.toFixed(1)}% of devices have no valid certificate, ` +
        `with ${steepestHour.toFixed(1)}% lost in a single hour.`;
}
