import type { Microseconds } from "@fieldbook/kernel";
import type { Autoscaling, Incident, Rollout } from "./declaration.ts";

/**
 * An operator's action during a run. Traffic and speed are fixed in advance, so use `turn-away` to shed load. Incidents
 * and rollouts are referenced by zero-based index.
 */
export type Action =
  | Exclude<Incident, { readonly kind: "traffic" | "speed" }>
  /** Rolls out a new version or config. */
  | ({ readonly kind: "rollout" } & Rollout)
  /** Ends one of the graph's incidents early. */
  | { readonly kind: "end-incident"; readonly at: Microseconds; readonly incident: number }
  /** Rolls all instances back to the version or config they had before a rollout. */
  | { readonly kind: "roll-back"; readonly at: Microseconds; readonly rollout: number }
  | Control;

/** A change to one service that can't be declared as an incident. */
export type Control = { readonly at: Microseconds; readonly service: string } & (
  | /** Removes an instance once its requests have finished. Default: the last one in rotation, unless it's the only one. */
    { readonly kind: "drain"; readonly instance?: number }
  /** Rejects this fraction of arriving attempts, including retries. It replaces any earlier `shed`. */
  | { readonly kind: "shed"; readonly share: number; readonly until: Microseconds }
  /** Limits callers to `attempts` per call, or their retries to `budget` of their calls. It replaces any earlier limit. */
  | { readonly kind: "limit-retries"; readonly attempts?: number; readonly budget?: number }
  /** Changes the metric that the service's autoscaler tracks. */
  | { readonly kind: "scale-on"; readonly metric: NonNullable<Autoscaling["metric"]> }
);
