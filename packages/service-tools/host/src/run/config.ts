import type { Fault, FaultKind } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";

/** The parameters of a test. Saved runs store this as is, so don't rename its fields. */
export interface TestConfig {
  readonly workload: string;
  /** The program's absolute path. */
  readonly bin: string;
  readonly args: readonly string[];
  readonly names: readonly string[];
  readonly clients: number;
  /** Requests per second across all clients. */
  readonly rate: number;
  /** How long clients send requests. */
  readonly duration: Microseconds;
  readonly latency: Microseconds;
  readonly latencyKind: "constant" | "uniform" | "exponential";
  readonly topology: string;
  /** The fault kinds to inject at random, or a list of scripted faults. */
  readonly faults: readonly FaultKind[] | { readonly given: readonly Fault[] };
  readonly faultInterval: Microseconds;
  readonly keyCount?: number;
  readonly maxTxnLength: number;
  readonly maxWritesPerKey: number;
  readonly consistency: readonly string[];
  /** Set when a script decides when clients send requests: the number of requests per client before the final ones. */
  readonly planned?: number;
  /** Whether messages that reach a node within a millisecond are delivered together, so their handlers can overlap. */
  readonly batched?: boolean;
}

export type Clock = "virtual" | "real";
