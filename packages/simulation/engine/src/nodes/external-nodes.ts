import type { Microseconds } from "@fieldbook/kernel";

/**
 * External processes that act as nodes and can send messages at any time. The run is only reproducible if they're
 * deterministic.
 */
export interface ExternalNodes {
  /**
   * Called before each event. Returns the next node with output before `until` and the time of that output, or
   * undefined. May block if the run follows the wall clock.
   */
  next(now: Microseconds, until: Microseconds): { readonly node: number; readonly at: Microseconds } | undefined;
}
