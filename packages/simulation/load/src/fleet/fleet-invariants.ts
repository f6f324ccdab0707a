import type { Microseconds } from "@fieldbook/kernel";
import { microsecondsPerSecond } from "@fieldbook/kernel";
import type { Connections } from "./connections.ts";
import { deviceState, deviceStateCount, deviceStateNames } from "./device-state.ts";
import type { Devices } from "./devices.ts";
import type { FleetInvariant } from "./fleet-run.ts";
import type { Telemetry } from "./telemetry.ts";

/** Checks the invariants that must hold at the end of every run. */
export function checkInvariants(
  now: Microseconds,
  connectionsPerSecond: number,
  { devices, connections, telemetry }: { devices: Devices; connections: Connections; telemetry: Telemetry | undefined },
): FleetInvariant[] {
  const invariants = [
    checkDeviceConservation(devices),
    checkAttemptConservation(devices, connections),
    checkFrontDoorConservation(connections),
    checkWorkConservation(now, connectionsPerSecond, connections),
  ];
  if (telemetry !== undefined) invariants.push(checkMessageConservation(telemetry));
  return invariants;
}

/** Compares the running counts with a fresh count of the devices. */
function checkDeviceConservation(devices: Devices): FleetInvariant {
  const stateCounts = new Int32Array(deviceStateCount);
  const readyInCell = new Int32Array(devices.cells);
  for (let device = 0; device < devices.count; device += 1) {
    const state = devices.getState(device);
    stateCounts[state]! += 1;
    if (state === deviceState.ready) readyInCell[devices.getCell(device)]! += 1;
  }
  const sum = devices.inState.reduce((total, count) => total + count, 0);
  return {
    description: "The six state counts add up to the fleet size, and each cell's ready count is correct.",
    holds:
      sum === devices.count &&
      stateCounts.every((count, state) => count === devices.inState[state]) &&
      readyInCell.every((count, cell) => count === devices.readyInCell[cell]),
    figures: deviceStateNames.map((name, state) => `${name} ${devices.inState[state]}`).join(", "),
  };
}

function checkAttemptConservation(devices: Devices, { totals }: Connections): FleetInvariant {
  const inProgress = devices.inState[deviceState.connecting]!;
  const { attempts, connected, refused, timedOut, cutOff } = totals;
  return {
    description: "Attempts = connected + rejected + timed out + interrupted + in progress.",
    holds: attempts === connected + refused + timedOut + cutOff + inProgress,
    figures: [attempts, connected, refused, timedOut, cutOff, inProgress].join(", "),
  };
}

function checkFrontDoorConservation({ totals, frontDoors }: Connections): FleetInvariant {
  let accepted = 0;
  let served = 0;
  let dropped = 0;
  let swept = 0;
  let queued = 0;
  for (const frontDoor of frontDoors) {
    accepted += frontDoor.accepted;
    served += frontDoor.served;
    dropped += frontDoor.dropped;
    swept += frontDoor.swept;
    queued += frontDoor.waiting + (frontDoor.busy ? 1 : 0);
  }
  return {
    description:
      "Attempts = rejected + lost + accepted; accepted = served + dropped + flushed by an outage + queued; " +
      "served = connected + wasted.",
    holds:
      totals.attempts === totals.refused + totals.vanished + accepted &&
      accepted === served + dropped + swept + queued &&
      served === totals.connected + totals.wasted,
    figures: [totals.attempts, totals.refused, totals.vanished, accepted, served, dropped, swept, queued].join(", "),
  };
}

/** Only the last connection of a busy period can be unfinished, and rounding adds less than 1 µs per period. */
function checkWorkConservation(now: Microseconds, rate: number, { frontDoors }: Connections): FleetInvariant {
  let holds = true;
  let work = 0;
  let served = 0;
  for (const frontDoor of frontDoors) {
    const capacity = (frontDoor.busyUntil(now) * rate) / microsecondsPerSecond;
    const periods = frontDoor.busyPeriods + 1;
    if (Math.abs(capacity - frontDoor.served) > periods * (1 + rate / microsecondsPerSecond)) holds = false;
    if (!frontDoor.busy && frontDoor.waiting > 0) holds = false;
    work += capacity;
    served += frontDoor.served;
  }
  return {
    description: "A front door serves at its full rate whenever its queue isn't empty.",
    holds,
    figures: `${work.toFixed(1)} connections' worth of busy time, ${served} served`,
  };
}

function checkMessageConservation(telemetry: Telemetry): FleetInvariant {
  const { sent, taken, lost } = telemetry.totals;
  const { backlog } = telemetry;
  return {
    description: "Messages sent = ingested + lost + buffered.",
    holds: Math.abs(sent - taken - lost - backlog) <= 1e-6 * Math.max(1, sent),
    figures: [sent, taken, lost, backlog].map((count) => count.toFixed(1)).join(", "),
  };
}
