import { seconds } from "@fieldbook/kernel";
import type { FleetModel, FleetRun, ReconnectPolicy } from "@fieldbook/load";
import { reconnectedWithin, reconnectPercentile, simulateFleet, tr369Defaults } from "@fieldbook/load";
import { defineExperiment } from "@fieldbook/lab";
import type { RunResult } from "@fieldbook/lab";
import type { Recorder } from "@fieldbook/lab/internal";
import { observeFrontDoor } from "./reconnect-storm-events.ts";
import { buildFleetFigure } from "./fleet-figure.ts";
import { reconnectStormParameters } from "./reconnect-storm-parameters.ts";
import type { ReconnectStormValues } from "./reconnect-storm-parameters.ts";

const warmUpSeconds = 10;

function runStorm(values: ReconnectStormValues, seed: number, record?: Recorder): RunResult {
  const observe = record && observeFrontDoor(values, warmUpSeconds + 60 * values.outageMinutes, record);
  const run = simulateFleet(buildStormModel(values), seed, observe);
  const outcome = summarizeRun(values, run);
  const message = describeOutcome(values, outcome);
  const toVerdict = (holds: boolean) => ({ verdict: holds ? ("holds" as const) : ("violated" as const), message });
  return {
    verdicts: {
      allBack: toVerdict(outcome.back === values.devices),
      noWaste: toVerdict(outcome.wasted === 0),
      nearIdeal: toVerdict(
        outcome.back === values.devices &&
          outcome.secondsToAll <= 1.1 * computeIdealSeconds(values) + values.timeoutSeconds,
      ),
    },
    metrics: { ...outcome },
    traceHash: run.traceHash,
    events: run.events,
  };
}

/** The cloud recovers from an outage, and every device reconnects. */
export const reconnectStorm = defineExperiment({
  id: "reconnect-storm",
  title: "Reconnect storm",
  summary:
    "Every device in a fleet loses its connection and keeps retrying. When the cloud recovers, its front door establishes connections one at a time from a bounded queue. A device abandons an attempt after a timeout.",
  leavesOut:
    "Every connection takes the same time, and rejections are free. Sessions aren't resumed, cells don't help each other, and device config doesn't change during the outage.",
  parameters: reconnectStormParameters,
  properties: {
    allBack: { description: "Every device has reconnected by the end of the run." },
    noWaste: { description: "The front door never establishes a connection for a device that has timed out." },
    nearIdeal: { description: "The last device reconnects within devices / capacity, plus 10% and one timeout." },
  },
  metrics: {
    secondsToHalf: { label: "time until half the devices reconnect, or the time observed", unit: "s", digits: 0 },
    secondsTo99: { label: "time until 99% of devices reconnect, or the time observed", unit: "s", digits: 0 },
    secondsToAll: { label: "time until all devices reconnect, or the time observed", unit: "s", digits: 0 },
    back: { label: "devices reconnected by the end of the run", unit: "", digits: 0 },
    peakAttempts: { label: "peak attempts per second after the outage", unit: "", digits: 0 },
    wasted: { label: "connections wasted on devices that had timed out", unit: "", digits: 0 },
  },
  validate: validateValues,
  run: (values, seed) => runStorm(values, seed),
  record: runStorm,
  picture(values, seed, comparison) {
    const capacity = { label: "capacity", at: values.connectionsPerSecond };
    return buildFleetFigure(values, comparison, {
      simulate: (runValues) => simulateFleet(buildStormModel(runValues), seed),
      describe: (runValues, run) => describeOutcome(runValues, summarizeRun(runValues, run)),
      panels: [
        { title: "Ready", unit: "devices", column: "ready", reference: { label: "fleet", at: values.devices } },
        { title: "Attempts", unit: "attempts/s", column: "attempts", reference: capacity },
        {
          title: "Queue",
          unit: "attempts",
          column: "queue",
          reference: {
            label: "served within the timeout",
            at: values.connectionsPerSecond * values.timeoutSeconds,
          },
        },
        { title: "Wasted", unit: "connections/s", column: "wasted" },
      ],
    });
  },
});

/** The lower bound set by capacity alone. */
const computeIdealSeconds = (values: ReconnectStormValues): number => values.devices / values.connectionsPerSecond;

function validateValues({ baseSeconds, capSeconds, devices, cells }: ReconnectStormValues): string | undefined {
  if (capSeconds < baseSeconds) {
    return `The maximum delay, ${capSeconds} s, is below the initial delay, ${baseSeconds} s.`;
  }
  return cells > devices ? `${cells} cells need at least as many devices; there are ${devices}.` : undefined;
}

function buildRetryPolicy({ policy, baseSeconds, capSeconds }: ReconnectStormValues): ReconnectPolicy {
  if (policy === "range") return { kind: "range", min: seconds(5), max: seconds(10) };
  if (policy === "tr-369") return tr369Defaults;
  return { kind: policy, base: seconds(baseSeconds), cap: seconds(capSeconds) };
}

function buildStormModel(values: ReconnectStormValues): FleetModel {
  const from = seconds(warmUpSeconds);
  const to = from + seconds(60 * values.outageMinutes);
  const capacity = values.connectionsPerSecond / values.cells;
  return {
    devices: values.devices,
    duration: to + seconds(60 * values.horizonMinutes),
    sites: { devicesPerSite: 1 },
    cloud: {
      regions: 1,
      cellsPerRegion: values.cells,
      frontDoor: {
        connectionsPerSecond: capacity,
        queueBound: Math.round(capacity * values.queueSeconds),
        order: values.order,
        dropsAbandoned: values.dropsAbandoned,
      },
    },
    device: {
      noticesWithin: seconds(1),
      clientTimeout: seconds(values.timeoutSeconds),
      syncTime: 0,
      bootTime: [0, 0],
      retry: buildRetryPolicy(values),
    },
    faults: [{ kind: "outage", from, to }],
  };
}

interface StormOutcome extends Readonly<Record<string, number>> {
  readonly secondsToHalf: number;
  readonly secondsTo99: number;
  readonly secondsToAll: number;
  readonly back: number;
  readonly peakAttempts: number;
  readonly wasted: number;
}

function summarizeRun(values: ReconnectStormValues, run: FleetRun): StormOutcome {
  const horizon = 60 * values.horizonMinutes;
  const getSecondsToPercentile = (percent: number): number => Math.min(horizon, reconnectPercentile(run, percent)!);
  const recoveredAt = Math.ceil(warmUpSeconds + 60 * values.outageMinutes);
  return {
    secondsToHalf: getSecondsToPercentile(50),
    secondsTo99: getSecondsToPercentile(99),
    secondsToAll: getSecondsToPercentile(100),
    back: reconnectedWithin(run, horizon),
    peakAttempts: run.series.attempts.subarray(recoveredAt).reduce((max, attempts) => Math.max(max, attempts), 0),
    wasted: run.totals.wasted,
  };
}

function describeOutcome(values: ReconnectStormValues, outcome: StormOutcome): string {
  const ideal = `devices / capacity is ${computeIdealSeconds(values).toFixed(0)} s`;
  const wasted = `${outcome.wasted} connections were wasted on devices that had timed out`;
  return outcome.back === values.devices
    ? `all ${values.devices} devices are back after ${outcome.secondsToAll.toFixed(0)} s; ${ideal}; ${wasted}.`
    : `${outcome.back} of ${values.devices} devices are back after ${values.horizonMinutes} min; ` +
        `${ideal}; ${wasted}.`;
}
