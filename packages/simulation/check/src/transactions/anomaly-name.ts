/** Transaction anomalies, most severe first. The names come from Adya, Elle, Bailis et al., and Cerone et al. */
export const anomalyNames = [
  "duplicate-elements",
  "garbage-read",
  "G0",
  "incompatible-order",
  "G1a",
  "dirty-update",
  "G1b",
  "future-read",
  "G1c",
  "internal",
  "lost-update",
  "G-single",
  "G-nonadjacent",
  "G2-item",
  "OTV",
  "G-cursor",
  "G-monotonic",
  "G-MSR",
  "fractured-read",
  "causality-violation",
  "long-fork",
  "G-update",
] as const;

export type AnomalyName = (typeof anomalyNames)[number];

/** The edges that a cycle needs: only data dependencies, process order too, or real-time order too. */
export type AnomalyOrder = "data" | "process" | "real-time";
