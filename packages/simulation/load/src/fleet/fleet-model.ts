import type { Microseconds } from "@fieldbook/kernel";
import type { FrontDoorModel } from "./front-door.ts";
import type { ReconnectPolicy } from "./reconnect-policy.ts";

/** A fleet of cloud-managed access points and its faults. Times are in µs from the start of the run. */
export interface FleetModel {
  readonly devices: number;
  readonly duration: Microseconds;
  /** The time series resolution. Default: one second. */
  readonly resolution?: Microseconds;
  readonly sites: SiteModel;
  readonly cloud: CloudModel;
  readonly device: DeviceModel;
  readonly faults?: readonly FleetFault[];
  /** If omitted, devices don't need credentials. */
  readonly credentials?: CredentialModel;
  readonly rollout?: RolloutModel;
  readonly telemetry?: TelemetryModel;
}

/** A site's devices share its power and uplink, and are served by one cell. */
export interface SiteModel {
  /** The last site may have fewer. */
  readonly devicesPerSite: number;
  /** Independent random failures at each site, with exponential up and down times. If omitted, only `faults` happen. */
  readonly power?: FailureTimes;
  readonly uplink?: FailureTimes;
}

export interface FailureTimes {
  readonly meanTimeBetween: Microseconds;
  readonly meanTimeToRepair: Microseconds;
}

/** Cells grouped into regions. Sites are assigned to cells round robin. */
export interface CloudModel {
  readonly regions: number;
  readonly cellsPerRegion: number;
  /** The settings for each cell's front door. */
  readonly frontDoor: FrontDoorModel;
}

export interface DeviceModel {
  /** The maximum time to detect a disconnect. The actual time is uniformly distributed. */
  readonly noticesWithin: Microseconds;
  /** The timeout for one attempt. */
  readonly clientTimeout: Microseconds;
  /** The time from connected to ready, during which the device compares and fetches its config. */
  readonly syncTime: Microseconds;
  /** The time from power-on to the first attempt, uniformly distributed. */
  readonly bootTime: readonly [Microseconds, Microseconds];
  readonly retry: ReconnectPolicy;
}

/** A fault from `from` to `to`. */
export type FleetFault =
  /** The front doors of all cells, or of one region, stop responding and drop their connections. */
  | { readonly kind: "outage"; readonly from: Microseconds; readonly to: Microseconds; readonly region?: number }
  /** A random fraction of sites loses power or its uplink. */
  | {
      readonly kind: "power" | "uplink";
      readonly from: Microseconds;
      readonly to: Microseconds;
      readonly share: number;
    }
  /**
   * Renewals fail for all devices, or for one region that's partitioned from the issuer. If `to` is an object,
   * operators detect the fault after a number of failed renewals and fix it in a set time.
   */
  | {
      readonly kind: "issuer";
      readonly from: Microseconds;
      readonly to: Microseconds | { readonly failedRenewals: number; readonly repair: Microseconds };
      readonly region?: number;
    };

export interface CredentialModel {
  readonly lifetime: Microseconds;
  /** Renewal is due at a fraction of the lifetime, chosen uniformly from this range. */
  readonly renewAt: readonly [number, number];
  /** When the initial credentials were issued: in steady state, or all within a period just before the start. */
  readonly issued: { readonly kind: "steady" } | { readonly kind: "within"; readonly span: Microseconds };
  readonly retry: ReconnectPolicy;
  /** Renewals per second that the issuer can serve, in FIFO order. Default: unlimited. */
  readonly renewalsPerSecond?: number;
}

/** A new generation of firmware or config, rolled out to the fleet in waves. */
export interface RolloutModel {
  /** Firmware restarts the device, which then reconnects through the front door. */
  readonly kind: "firmware" | "configuration";
  readonly at: Microseconds;
  /** The number of devices in each wave. Any devices left over keep the old generation. */
  readonly waves: readonly number[];
  /** A wave's devices start at uniformly random times within this period. */
  readonly waveWithin: Microseconds;
  /** The time to download and restart, or to apply a config, uniformly distributed. */
  readonly applyTime: readonly [Microseconds, Microseconds];
  /** The probability that the new generation is broken on a device. */
  readonly defect: number;
  /** The time from applying the generation until the device's health is known. */
  readonly healthAfter: Microseconds;
  /** The time from a wave's last health report to the next wave. */
  readonly soak: Microseconds;
  /** Halts the rollout once this many devices have reported unhealthy. If omitted, nothing halts it. */
  readonly haltAt?: number;
  /** The effect of a halt on devices that have the new generation. */
  readonly onHalt: "stop" | "roll-back";
  /** A broken device reverts to its previous generation on its own after this time. */
  readonly fallBackAfter?: Microseconds;
}

export interface TelemetryModel {
  /** The time between a ready device's messages. */
  readonly interval: Microseconds;
  /** Whether messages are spread over the interval or all sent at once, as with synchronized clocks. */
  readonly phase: "spread" | "aligned";
  /** Messages per second that a cell can ingest. */
  readonly ingestPerSecond: number;
  /** The number of messages that a cell can buffer. Any more are lost. */
  readonly buffer: number;
  /** The number of devices whose messages are recorded individually. */
  readonly sampledDevices: number;
}
