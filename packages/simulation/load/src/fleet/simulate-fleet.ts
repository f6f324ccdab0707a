import type { KeyedRandom } from "@fieldbook/kernel";
import { keyedRandom, microsecondsPerSecond, RunningHash } from "@fieldbook/kernel";
import { EventQueue, fleetEvent } from "./event-queue.ts";
import { checkFleetModel } from "./check-fleet-model.ts";
import type { ConnectionObserver } from "./connections.ts";
import { Connections } from "./connections.ts";
import { Credentials } from "./credentials.ts";
import { deviceState, deviceStateNames } from "./device-state.ts";
import type { DeviceStateName } from "./device-state.ts";
import { Devices } from "./devices.ts";
import { Faults, findLastFaultEnd } from "./faults.ts";
import { checkInvariants } from "./fleet-invariants.ts";
import { FleetLog } from "./fleet-log.ts";
import type { FleetModel } from "./fleet-model.ts";
import type { FleetRun } from "./fleet-run.ts";
import { FleetRecorder } from "./fleet-series.ts";
import type { FleetLevel } from "./fleet-series.ts";
import { Rollout } from "./rollout.ts";
import { Telemetry } from "./telemetry.ts";

/**
 * Runs a fleet as a discrete-event simulation over typed arrays. The same model and seed give the same run on every
 * machine.
 *
 * @param seed An integer from 0 to 2^53 − 1.
 * @throws FleetModelError listing every problem, with its location and fix.
 */
export function simulateFleet(model: FleetModel, seed: number, observe?: ConnectionObserver): FleetRun {
  checkFleetModel(model);
  return new FleetSimulation(model, keyedRandom(seed), observe).run();
}

const noFlow = { telemetrySent: 0, telemetryTaken: 0, telemetryLost: 0 };

class FleetSimulation {
  readonly #model: FleetModel;
  readonly #devices: Devices;
  readonly #queue: EventQueue;
  readonly #recorder: FleetRecorder;
  readonly #connections: Connections;
  readonly #faults: Faults;
  readonly #log: FleetLog;
  readonly #credentials: Credentials | undefined;
  readonly #rollout: Rollout | undefined;
  readonly #telemetry: Telemetry | undefined;
  readonly #hash = new RunningHash();

  constructor(model: FleetModel, random: KeyedRandom, observe?: ConnectionObserver) {
    const { credentials, rollout, telemetry } = model;
    const devices = new Devices(model);
    const queue = new EventQueue(model.device.clientTimeout, model.device.syncTime, devices);
    const recorder = new FleetRecorder(model.duration, model.resolution ?? microsecondsPerSecond);
    const connections = new Connections(model, devices, queue, recorder, random);
    connections.observe = observe;
    const log = new FleetLog(() => queue.now);
    const parts = { devices, queue, connections, recorder };
    this.#model = model;
    this.#devices = devices;
    this.#queue = queue;
    this.#recorder = recorder;
    this.#connections = connections;
    this.#log = log;
    this.#credentials = credentials === undefined ? undefined : new Credentials(credentials, parts, log, random);
    this.#rollout = rollout === undefined ? undefined : new Rollout(rollout, parts, log, random);
    this.#telemetry =
      telemetry === undefined
        ? undefined
        : new Telemetry(telemetry, devices, queue, { random, resolution: recorder.resolution });
    this.#faults = new Faults(model, { ...parts, credentials: this.#credentials }, log, random);
    this.#wireUp();
  }

  run(): FleetRun {
    const { duration } = this.#model;
    this.#credentials?.start();
    this.#rollout?.start();
    this.#telemetry?.start();
    this.#faults.start();
    const queue = this.#queue;
    while (queue.next(duration)) {
      while (this.#recorder.entryEnd <= queue.now) this.#closeEntry();
      this.#hash.add(queue.now | 0);
      this.#hash.add(queue.kind | (queue.epoch << 8));
      this.#hash.add(queue.data);
      this.#handle(queue.kind, queue.data, queue.epoch);
    }
    queue.now = duration;
    while (this.#recorder.entry < this.#recorder.entries) this.#closeEntry();
    return this.#result();
  }

  /** Wires the components together, so that their dependencies on each other are in one place. */
  #wireUp(): void {
    const credentials = this.#credentials;
    const rollout = this.#rollout;
    const devices = this.#devices;
    this.#connections.hooks = {
      canConnect: (device) => !devices.isBroken(device) && (credentials?.isValid(device) ?? true),
      staysBroken: (device) => rollout?.staysBroken(device) ?? false,
      reconcile: (device) => rollout?.reconcile(device) ?? false,
    };
    if (credentials !== undefined) {
      credentials.faultIndex = (fault) => (this.#model.faults ?? []).indexOf(fault);
    }
  }

  #handle(kind: number, data: number, epoch: number): void {
    if (kind <= fleetEvent.fallBack) {
      if (this.#devices.isCurrent(data, epoch)) this.#handleDevice(kind, data);
    } else if (kind === fleetEvent.served) {
      if (this.#connections.frontDoors[data]!.incarnation === epoch) this.#connections.onServed(data);
    } else {
      this.#handleOther(kind, data);
    }
  }

  #handleDevice(kind: number, device: number): void {
    switch (kind) {
      case fleetEvent.attempt:
      case fleetEvent.lossNoticed:
        return this.#connections.attempt(device);
      case fleetEvent.timeout:
        return this.#connections.onTimeout(device);
      case fleetEvent.synced:
        return this.#connections.onSynced(device);
      case fleetEvent.restarted:
      case fleetEvent.applied:
        return this.#rollout?.onApplied(device);
      default:
        return this.#rollout?.fallBack(device);
    }
  }

  #handleOther(kind: number, data: number): void {
    switch (kind) {
      case fleetEvent.renew:
        return this.#credentials?.renew(data);
      case fleetEvent.renewed:
        return this.#credentials?.onRenewed(data);
      case fleetEvent.expire:
        return this.#credentials?.expire(data);
      case fleetEvent.update:
        return this.#rollout?.update(data);
      case fleetEvent.health:
        return this.#rollout?.onHealthReport(data);
      case fleetEvent.waveBegins:
        return this.#rollout?.onWaveStart(data);
      case fleetEvent.waveEnds:
        return this.#rollout?.onWaveEnd(data);
      case fleetEvent.rollBack:
        return this.#rollout?.rollBack(data);
      case fleetEvent.message:
        return this.#telemetry?.message(data);
      case fleetEvent.faultBegins:
        return this.#faults.begin(data);
      case fleetEvent.faultEnds:
        return this.#faults.end(data);
      case fleetEvent.powerFails:
      case fleetEvent.powerReturns:
        return this.#faults.handleSiteTransition(data, "power", kind === fleetEvent.powerFails);
      default:
        return this.#faults.handleSiteTransition(data, "uplink", kind === fleetEvent.uplinkFails);
    }
  }

  #closeEntry(): void {
    const { inState, brokenCount } = this.#devices;
    const rates = this.#telemetry?.flow(this.#recorder.entry) ?? noFlow;
    let queued = 0;
    for (const frontDoor of this.#connections.frontDoors) queued += frontDoor.waiting;
    const levels: Record<FleetLevel, number> = {
      offline: inState[deviceState.offline]!,
      backOff: inState[deviceState.backOff]!,
      connecting: inState[deviceState.connecting]!,
      syncing: inState[deviceState.syncing]!,
      ready: inState[deviceState.ready]!,
      degraded: inState[deviceState.degraded]!,
      ill: brokenCount,
      queue: queued,
      telemetryBacklog: this.#telemetry?.backlog ?? 0,
    };
    this.#recorder.closeEntry(levels, rates);
  }

  #result(): FleetRun {
    const { duration, faults = [] } = this.#model;
    const since = findLastFaultEnd(faults, duration) ?? 0;
    const { frontDoors, totals } = this.#connections;
    const inState: Partial<Record<DeviceStateName, number>> = {};
    for (const [state, name] of deviceStateNames.entries()) inState[name] = this.#devices.inState[state]!;
    return {
      series: this.#recorder.series,
      resolution: this.#recorder.resolution,
      duration,
      totals: {
        ...totals,
        served: frontDoors.reduce((sum, frontDoor) => sum + frontDoor.served, 0),
        swept: frontDoors.reduce((sum, frontDoor) => sum + frontDoor.swept, 0),
      },
      inState: inState as Record<DeviceStateName, number>,
      notes: this.#log.notes,
      reconnectSince: since,
      timesToReconnect: this.#devices.timesToReconnect(since),
      peakExpired: this.#credentials?.peakExpired ?? 0,
      rollout: this.#rollout?.outcome(),
      telemetry: this.#telemetry?.totals,
      messages: this.#telemetry?.messages ?? [],
      invariants: checkInvariants(duration, this.#model.cloud.frontDoor.connectionsPerSecond, {
        devices: this.#devices,
        connections: this.#connections,
        telemetry: this.#telemetry,
      }),
      traceHash: this.#hash.digest(),
      events: this.#queue.events,
    };
  }
}
