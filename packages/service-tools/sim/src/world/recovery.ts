import { setTimeout as sleep } from "node:timers/promises";
import { NoVerdictError } from "../errors.ts";
import type { SimWorld } from "./sim-world.ts";

/** Services often finish their work after they respond, so `settle` leaves that work exposed to every fault. */
const settleGraceMs = 1000;
/** A minute to come back, and 30 s to stay up. */
const maxRecoveryMs = 90_000;
const quietMs = 60_000;

/** Waits until `ms` after the last fault has ended. A single fault may still hit a message during the first wait. */
export async function settle(world: SimWorld, ms: number): Promise<void> {
  if (world.stage === "open") await sleep(settleGraceMs);
  if (world.stage === "open") world.stage = "settling";
  for (let seenMicros = -1; seenMicros !== world.faultsEndMicros;) {
    seenMicros = world.faultsEndMicros;
    await sleep(Math.max(0, seenMicros - world.scheduler.nowMicros) / 1000 + ms);
  }
  world.stage = "settled";
}

/** Fails the run if a host that crashed can't come back, even with a minute free of faults after the test. */
export async function assertHostsRecover(world: SimWorld, maxFaultMs: number): Promise<void> {
  const { scheduler } = world;
  const services = [...world.services.values()];
  const isRecovering = (): boolean => services.some((service) => service.isRecovering);
  if (!isRecovering()) return;
  world.stage = "settled";
  const faultsLeftMs = Math.min(maxFaultMs, Math.max(0, world.faultsEndMicros - scheduler.nowMicros) / 1000);
  scheduler.extraTimeMs = Infinity;
  for (let leftMs = faultsLeftMs + maxRecoveryMs; leftMs > 0 && isRecovering(); leftMs -= 1000) await sleep(1000);
  for (const { host, restartProblem } of services) {
    if (restartProblem === undefined) continue;
    const message = `${host.name} crashed and couldn't restart: ${restartProblem}`;
    return scheduler.end({ kind: "fail", message });
  }
  // A metrics port can come back without the API. But a former leader may also keep a port closed on purpose.
  const partial = services.find(({ missingPorts, isOptional }) => missingPorts.length > 0 && !isOptional);
  if (partial === undefined) return;
  throw new NoVerdictError(
    `${partial.host.name} restarted after a crash, but never reopened port ${partial.missingPorts[0]}. ` +
      'Call sim.crash() to debug its restart. If the port may stay closed, start the host with "optional: true".',
  );
}

/** Lets leftover work finish and idle connections close, and returns the connections between hosts that stay open. */
export async function waitUntilQuiet(world: SimWorld): Promise<string[]> {
  world.starting++;
  world.scheduler.extraTimeMs = Infinity;
  await sleep(Math.max(0, world.faultsEndMicros - world.scheduler.nowMicros) / 1000 + quietMs);
  world.starting--;
  return world.network.renumber(world.hosts.values()).filter((name) => !name.startsWith("test>"));
}
