import type { Run } from "../report/report.ts";
import type { Sandbox } from "../sandbox.ts";

/** Whether a setting is meant to withstand a fault. The weak settings are the strong ones' control. */
export type Strength = "weak" | "strong";

export type FaultSettings = Readonly<Record<string, Strength>>;

/** Starts servers with one of a fault's settings. */
export type Start<Servers> = (sandbox: Sandbox, setting: string) => Promise<Servers>;

export interface Fault {
  /** The anomaly that the fault tries to produce. */
  readonly name: string;
  /** Weakest first. */
  readonly settings: FaultSettings;
  /** @throws Error if the test can't finish, or the fault didn't take effect. */
  run(sandbox: Sandbox, setting: string): Promise<Run>;
}

/** A set of numbers on a primary and a replica. Never retry a request, or send it to another server. */
export interface ReplicatedSet {
  /** Adds a number on the primary and returns once it's acknowledged under the current setting. */
  add(value: number): Promise<unknown>;
  /** Reads from the replica under the current setting. */
  read(): Promise<readonly number[]>;
  /** Reads the replica's local state, if `read` may contact other servers. */
  readLocal?(): Promise<readonly number[]>;
  /** Stops new writes from reaching the replica, without closing a connection. */
  interrupt(): unknown;
  /** Asks the primary whether a write is waiting for the replica. */
  isWaiting?(): Promise<boolean>;
}
