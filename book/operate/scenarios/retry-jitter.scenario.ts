import { seconds } from "@fieldbook/kernel";
import type { FleetModel, FleetRun, ReconnectPolicy } from "@fieldbook/load";
import { reconnectPercentile, simulateFleet } from "@fieldbook/load";
import { choice, defineExperiment, integer } from "@fieldbook/lab";
import type { ParameterSpecs, ValuesOf } from "@fieldbook/lab";
import { buildFleetFigure } from "./fleet-figure.ts";

/**
 * Every device disconnects at this time, retries immediately, and times out ten seconds later, just as the cloud
 * recovers.
 */
const disconnectAt = 5;
const timeoutSeconds = 10;
const backoffStart = disconnectAt + timeoutSeconds;

const parameters = {
  jitter: choice(
    "retry delay",
    { none: "no jitter", half: "half jitter", full: "full jitter" },
    "full",
    "No jitter: every device waits the maximum delay. Half: between half the maximum and the maximum. Full: between zero and the maximum.",
  ),
  spanSeconds: integer(
    "maximum delay",
    { unit: "s", min: 1, max: 3_600, step: 10, default: 100 },
    "The longest a device can wait.",
  ),
  devices: integer(
    "devices",
    { min: 10, max: 1_000_000, step: 1_000, default: 10_000 },
    "All of them fail at the same moment.",
  ),
} as const satisfies ParameterSpecs;

type Values = ValuesOf<typeof parameters>;

/** Every device fails at once; this measures when the retries arrive. */
export const retryJitter = defineExperiment({
  id: "retry-jitter",
  title: "Jitter",
  summary:
    "Every device's attempt fails at the same moment. Each one waits according to its policy and retries once. The figure shows when those retries arrive.",
  leavesOut: "There's only one round of retries, and the front door is fast enough to serve them all at once.",
  parameters,
  properties: {
    spread: { description: "No second has more than twice as many retries as an even spread would, plus ten." },
  },
  metrics: {
    peak: { label: "peak retries per second", unit: "", digits: 0 },
    rate: { label: "mean retries per second", unit: "1/s", digits: 1 },
    firstSecond: { label: "time to the first retry", unit: "s", digits: 3 },
    middleSecond: { label: "time until half the retries have arrived", unit: "s", digits: 2 },
    lastSecond: { label: "time to the last retry", unit: "s", digits: 2 },
  },
  run(values, seed) {
    const run = simulateFleet(buildJitterModel(values), seed);
    const outcome = summarizeRun(values, run);
    const uniformRate = values.devices / values.spanSeconds;
    return {
      verdicts: {
        spread: {
          verdict: outcome.peak <= 2 * uniformRate + 10 ? "holds" : "violated",
          message: describe(values, outcome),
        },
      },
      metrics: { ...outcome },
      traceHash: run.traceHash,
      events: run.events,
    };
  },
  picture(values, seed, comparison) {
    const uniformRate = { label: "devices / maximum delay", at: values.devices / values.spanSeconds };
    return buildFleetFigure(values, comparison, {
      simulate: (runValues) => simulateFleet(buildJitterModel(runValues), seed),
      describe: (runValues, run) => describe(runValues, summarizeRun(runValues, run)),
      panels: [{ title: "Retries", unit: "retries/s", column: "attempts", reference: uniformRate }],
      from: backoffStart,
    });
  },
});

function buildJitterModel(values: Values): FleetModel {
  const from = seconds(disconnectAt);
  return {
    devices: values.devices,
    duration: seconds(backoffStart + values.spanSeconds + 5),
    sites: { devicesPerSite: 1 },
    cloud: {
      regions: 1,
      cellsPerRegion: 1,
      frontDoor: {
        connectionsPerSecond: 1_000_000,
        queueBound: values.devices,
        order: "fifo",
        dropsAbandoned: false,
      },
    },
    device: {
      noticesWithin: 0,
      clientTimeout: seconds(timeoutSeconds),
      syncTime: 0,
      bootTime: [0, 0],
      retry: buildRetryPolicy(values),
    },
    faults: [{ kind: "outage", from, to: seconds(backoffStart) }],
  };
}

function buildRetryPolicy({ jitter, spanSeconds }: Values): ReconnectPolicy {
  const span = seconds(spanSeconds);
  if (jitter === "full") return { kind: "full-jitter", base: span, cap: span };
  return { kind: "range", min: jitter === "half" ? span / 2 : span, max: span };
}

interface JitterOutcome extends Readonly<Record<string, number>> {
  readonly peak: number;
  readonly rate: number;
  readonly firstSecond: number;
  readonly middleSecond: number;
  readonly lastSecond: number;
}

function summarizeRun(values: Values, run: FleetRun): JitterOutcome {
  const retries = run.series.attempts.subarray(backoffStart);
  // Connections take 1 µs here, so a device is ready as soon as its retry arrives, apart from queueing in a burst.
  const firstSecond = run.timesToReconnect[0]! / 1_000;
  const lastSecond = reconnectPercentile(run, 100)!;
  const spanSeconds = lastSecond - firstSecond;
  return {
    peak: retries.reduce((max, count) => Math.max(max, count), 0),
    rate: values.devices / Math.max(1, spanSeconds),
    firstSecond,
    middleSecond: reconnectPercentile(run, 50)!,
    lastSecond,
  };
}

function describe(values: Values, { peak, firstSecond, lastSecond }: JitterOutcome): string {
  const uniformRate = (values.devices / values.spanSeconds).toFixed(0);
  return (
    `at most ${peak} of ${values.devices} retries arrive in one second, from ${firstSecond.toFixed(2)} to ` +
    `${lastSecond.toFixed(2)} s after the failure; an even spread has ${uniformRate} per second.`
  );
}
