import type { Microseconds } from "@fieldbook/kernel";
import type { PendingEvent } from "./event.ts";
import { EventKind } from "./event.ts";
import { SimulationError } from "./simulation-error.ts";

/** More events in one microsecond than this indicates a livelock. Progress is checked at this interval. */
export const mostAtOnce = 10_000;

/** Thrown when virtual time stops advancing. */
export class StandstillError extends SimulationError {}

/**
 * Builds the error for a livelock. The last event isn't necessarily part of a cycle, because a node receives all of its
 * queued messages at once when a pause ends.
 */
export function createLivelockError(
  now: Microseconds,
  last: PendingEvent,
  endpoints: readonly string[],
): StandstillError {
  const seconds = (now / 1_000_000).toFixed(6);
  const reason = `at least ${mostAtOnce} events have the same timestamp${describeLastEvent(last, endpoints)}`;
  return new StandstillError(`Livelock at ${seconds} s: ${reason}.`);
}

function describeLastEvent({ kind, a, b, body }: PendingEvent, endpoints: readonly string[]): string {
  const from = endpoints[a];
  const to = endpoints[b];
  if (kind === EventKind.timer) {
    return `, most recently a timer on ${from}. A repeating timer needs a delay, and must only restart itself once`;
  }
  if (kind !== EventKind.deliver) return "";
  const message = `, most recently "${body!.type}" from ${from}`;
  return from === to
    ? `${message} to itself. A node's messages to itself arrive instantly, so the loop needs an exit`
    : `${message} to ${to}. Send fewer messages`;
}
