// Runs one reconnect storm in a separate process and prints its cost as JSON. Arguments: policy, devices, seed.
import { readFileSync } from "node:fs";
import { seconds } from "@fieldbook/kernel";
import type { FleetModel, ReconnectPolicy } from "../../packages/simulation/load/src/fleet/index.ts";
import { simulateFleet, tr369Defaults } from "../../packages/simulation/load/src/fleet/index.ts";

const outage = seconds(30 * 60);
const outageStart = seconds(10);

const policies: Readonly<Record<string, ReconnectPolicy>> = {
  "tr-369": tr369Defaults,
  "full-jitter": { kind: "full-jitter", base: seconds(2), cap: seconds(300) },
};

/** A fleet with a 30-minute cloud outage. The gateway then needs at least 200 s to readmit all devices. */
function buildStormModel(devices: number, retry: ReconnectPolicy): FleetModel {
  const connectionsPerSecond = devices / 200;
  const outageEnd = outageStart + outage;
  return {
    devices,
    duration: outageEnd + seconds(60 * 60),
    sites: { devicesPerSite: 1 },
    cloud: {
      regions: 1,
      cellsPerRegion: 1,
      frontDoor: { connectionsPerSecond, queueBound: 10 * connectionsPerSecond, order: "fifo", dropsAbandoned: false },
    },
    device: { noticesWithin: seconds(1), clientTimeout: seconds(10), syncTime: 0, bootTime: [0, 0], retry },
    faults: [{ kind: "outage", from: outageStart, to: outageEnd }],
  };
}

/** The cost of simulating one reconnect storm. */
export interface Storm {
  readonly seconds: number;
  /** The peak RSS in MB (10^6 bytes), if the OS reports it. */
  readonly resident?: number | undefined;
}

function readPeakRss(): number | undefined {
  try {
    const status = readFileSync("/proc/self/status", "utf8");
    return (Number(/VmHWM:\s+(\d+) kB/.exec(status)?.[1]) * 1_024) / 1_000_000;
  } catch {
    return undefined;
  }
}

const [policy = "", devices = "", seed = ""] = process.argv.slice(2);
const startedAt = performance.now();
const { invariants } = simulateFleet(buildStormModel(Number(devices), policies[policy]!), Number(seed));
const elapsed = (performance.now() - startedAt) / 1_000;
const violated = invariants.find(({ holds }) => !holds);
if (violated !== undefined) throw new Error(`A fleet invariant was violated: ${violated.description}`);
process.stdout.write(JSON.stringify({ seconds: elapsed, resident: readPeakRss() } satisfies Storm));
