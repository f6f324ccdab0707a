import { microsecondsPerSecond, seconds } from "@fieldbook/kernel";
import type { FleetModel, FleetRun, RolloutOutcome } from "@fieldbook/load";
import { simulateFleet } from "@fieldbook/load";
import { defineExperiment } from "@fieldbook/lab";
import { buildFleetFigure } from "./fleet-figure.ts";
import { rolloutWavesParameters } from "./rollout-waves-parameters.ts";
import type { RolloutWavesValues } from "./rollout-waves-parameters.ts";

const warmUpSeconds = 60;
const applySeconds = 30;

/** New firmware that fails on some devices rolls out in waves. */
export const rolloutWaves = defineExperiment({
  id: "rollout-waves",
  title: "Rollout in waves",
  summary:
    "New firmware reaches a fleet in waves, each larger than the last. It fails on some devices. The cloud detects a faulty device after a delay, and enough faulty devices halt the rollout.",
  leavesOut:
    "Devices fail independently and immediately; a bug that takes days to appear passes every gate. Every report is accurate. A halted rollout restores the old firmware on devices that are still reachable.",
  parameters: rolloutWavesParameters,
  properties: {
    caught: { description: "The first wave has at least one faulty device." },
    contained: { description: "No device beyond the first wave gets the new firmware." },
  },
  metrics: {
    caughtInFirst: { label: "runs with a faulty device in the first wave", unit: "%", digits: 1 },
    exposed: { label: "updated devices", unit: "", digits: 0 },
    ill: { label: "faulty devices", unit: "", digits: 0 },
    illHours: { label: "total device downtime", unit: "h", digits: 1 },
    haltedAfter: { label: "time until halted, or the run length", unit: "min", digits: 1 },
  },
  validate({ firstWave, devices, pace }) {
    return pace === "waves" && firstWave > devices
      ? `A first wave of ${firstWave} is larger than the fleet of ${devices} devices.`
      : undefined;
  },
  run(values, seed) {
    const run = simulateFleet(buildRolloutModel(values), seed);
    const outcome = summarizeRun(run);
    const firstWave = computeWaveSizes(values)[0]!;
    const toVerdict = (holds: boolean) => ({
      verdict: holds ? ("holds" as const) : ("violated" as const),
      message: describe(values, outcome),
    });
    return {
      verdicts: {
        caught: toVerdict(outcome.caughtInFirst === 100),
        contained: toVerdict(outcome.exposed <= Math.min(firstWave, values.firstWave)),
      },
      metrics: { ...outcome },
      traceHash: run.traceHash,
      events: run.events,
    };
  },
  picture(values, seed, comparison) {
    return buildFleetFigure(values, comparison, {
      simulate: (runValues) => simulateFleet(buildRolloutModel(runValues), seed),
      describe: (runValues, run) => describe(runValues, summarizeRun(run)),
      panels: [
        { title: "Faulty", unit: "devices", column: "ill" },
        { title: "Updates", unit: "devices/10 s", column: "updates" },
        { title: "Ready", unit: "devices", column: "ready", reference: { label: "fleet", at: values.devices } },
      ],
    });
  },
});

/** The wave sizes: either a single wave, or waves that grow by `growth` until they cover the fleet. */
function computeWaveSizes({ pace, firstWave, growth, devices }: RolloutWavesValues): number[] {
  if (pace === "at-once") return [devices];
  const waves: number[] = [];
  let remaining = devices;
  for (let size = firstWave; remaining > 0; size *= growth) {
    const wave = Math.min(size, remaining);
    waves.push(wave);
    remaining -= wave;
  }
  return waves;
}

function buildRolloutModel(values: RolloutWavesValues): FleetModel {
  const waves = computeWaveSizes(values);
  const waveSeconds = 60 * (values.waveMinutes + values.detectionMinutes + values.soakMinutes) + applySeconds;
  return {
    devices: values.devices,
    duration: seconds(warmUpSeconds + waves.length * waveSeconds + 60 * values.watchedMinutes),
    resolution: seconds(10),
    sites: { devicesPerSite: 1 },
    cloud: {
      regions: 1,
      cellsPerRegion: 1,
      frontDoor: { connectionsPerSecond: 1_000, queueBound: 5_000, order: "fifo", dropsAbandoned: false },
    },
    device: {
      noticesWithin: 0,
      clientTimeout: seconds(10),
      syncTime: 0,
      bootTime: [seconds(applySeconds), seconds(applySeconds)],
      retry: { kind: "full-jitter", base: seconds(2), cap: seconds(300) },
    },
    rollout: {
      kind: "firmware",
      at: seconds(warmUpSeconds),
      waves,
      waveWithin: seconds(60 * values.waveMinutes),
      applyTime: [seconds(applySeconds), seconds(applySeconds)],
      defect: values.defectPercent / 100,
      healthAfter: seconds(60 * values.detectionMinutes),
      soak: seconds(60 * values.soakMinutes),
      ...(values.haltAt === 0 ? {} : { haltAt: values.haltAt }),
      onHalt: "roll-back",
      ...(values.fallBackMinutes === 0 ? {} : { fallBackAfter: seconds(60 * values.fallBackMinutes) }),
    },
  };
}

interface RolloutMetrics extends Readonly<Record<string, number>> {
  readonly caughtInFirst: number;
  readonly exposed: number;
  readonly ill: number;
  readonly illHours: number;
  readonly haltedAfter: number;
}

function summarizeRun(run: FleetRun): RolloutMetrics {
  const {
    exposed,
    fellIll: faultyCount,
    illTime: downtime,
    haltedAt,
    firstIllWave: firstFaultyWave,
  }: RolloutOutcome = run.rollout!;
  const startedAt = warmUpSeconds * microsecondsPerSecond;
  return {
    caughtInFirst: firstFaultyWave === 0 ? 100 : 0,
    exposed,
    ill: faultyCount,
    illHours: downtime / microsecondsPerSecond / 3_600,
    haltedAfter: ((haltedAt ?? run.duration) - startedAt) / microsecondsPerSecond / 60,
  };
}

function describe(
  values: RolloutWavesValues,
  { exposed, ill: faulty, illHours: downtimeHours, haltedAfter }: RolloutMetrics,
): string {
  const halted =
    values.haltAt === 0 ? "nothing halts the rollout" : `halted after ${haltedAfter.toFixed(0)} min at the latest`;
  return (
    `${exposed} of ${values.devices} devices got the new firmware; ${faulty} of them fail, for ` +
    `${downtimeHours.toFixed(0)} h in total; ${halted}.`
  );
}
