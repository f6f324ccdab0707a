import type { Incident } from "@fieldbook/load";

/** An experiment's timeline in seconds: 10 fault-free, 30 with the fault, and 120 to recover. */
export const timeline = { faultStart: 10, faultEnd: 40, end: 160 } as const;

export type FaultKind =
  | "traffic"
  /** One of a source's declared bursts. */
  | "burst"
  | "slow"
  | "unresponsive"
  | "instance-down"
  | "instance-errors"
  | "zone-down"
  | "cache-flush"
  | "job"
  /** One of the file's own incidents. */
  | "incident"
  /** A normal day, which the search examines if requests fail without a fault. */
  | "none";

export interface Fault {
  /** Stable across edits, so it can go in a link: "traffic" or "slow:database". */
  readonly id: string;
  readonly kind: FaultKind;
  /** The service, zone, or source that it affects. Empty for a fault with no single target. */
  readonly target: string;
  /** For example, "database is 10× slower". */
  readonly label: string;
  readonly incidents: readonly Incident[];
}
