/**
 * The device states, each with its code in the typed arrays. A device is in exactly one.
 *
 * - offline: unpowered or restarting, and not forwarding
 * - back-off: waiting to retry, and forwarding with its last config
 * - connecting: waiting for an attempt, and forwarding with its last config
 * - syncing: connected, and fetching or applying its desired config
 * - ready: connected and managed, with its config reported
 * - degraded: forwarding with its last config but not trying to connect, because it hasn't noticed the outage, has no
 * valid credential, or is cut off by a bad config
 */
export const deviceState = { offline: 0, backOff: 1, connecting: 2, syncing: 3, ready: 4, degraded: 5 } as const;

export type DeviceStateName = keyof typeof deviceState;

/** The state names, indexed by code. */
export const deviceStateNames: readonly DeviceStateName[] = [
  "offline",
  "backOff",
  "connecting",
  "syncing",
  "ready",
  "degraded",
];

export const deviceStateCount = 6;
