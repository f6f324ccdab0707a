import type { AnomalyName } from "@fieldbook/check";
import { scripts } from "./report/scripts.ts";

/** The results that an anomaly's name refers to. */
export interface Scope {
  /** Names of scripts or fault tests. */
  readonly tests: readonly string[];
  /** The checker's names for the anomaly in the random workload. */
  readonly anomalies: readonly string[];
}

export const faultNames: readonly string[] = ["lost write after failover", "stale read", "lost write under a lock"];

/** A record, so that the compiler notices when the checker gains a name. */
const checkerNames: Readonly<Record<AnomalyName, true>> = {
  "duplicate-elements": true,
  "garbage-read": true,
  G0: true,
  "incompatible-order": true,
  G1a: true,
  "dirty-update": true,
  G1b: true,
  "future-read": true,
  G1c: true,
  internal: true,
  "lost-update": true,
  "G-single": true,
  "G-nonadjacent": true,
  "G2-item": true,
  OTV: true,
  "G-cursor": true,
  "G-monotonic": true,
  "G-MSR": true,
  "fractured-read": true,
  "causality-violation": true,
  "long-fork": true,
  "G-update": true,
};

function buildScope(...formalNames: readonly string[]): Scope {
  const covered = scripts.filter(({ formalName = "" }) => formalNames.includes(formalName));
  return {
    tests: covered.map(({ name }) => name),
    anomalies: [
      ...formalNames.filter((name) => name in checkerNames),
      ...covered.flatMap(({ anomaly }) => anomaly ?? []),
    ],
  };
}

/** Every name for an anomaly, other than a script's own. */
export const scopes: ReadonlyMap<string, Scope> = new Map([
  ...[...Object.keys(checkerNames), ...scripts.flatMap(({ formalName }) => formalName ?? [])].map(
    (name) => [name, buildScope(name)] as const,
  ),
  ...faultNames.map((name): [string, Scope] => [name, { tests: [name], anomalies: [] }]),
  ["G2", buildScope("G2", "G2-item")],
  ["dirty read", buildScope("G1a", "G1b")],
  ["cyclic information flow", buildScope("G1c")],
]);
