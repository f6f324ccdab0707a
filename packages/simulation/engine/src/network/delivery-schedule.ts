import type { Microseconds } from "@fieldbook/kernel";
import type { Body } from "./message.ts";

/** The latency of each copy of a message. Empty if the message is lost. */
export type CopyLatencies = readonly Microseconds[];

/**
 * A run's delivery schedule, keyed by sender, receiver, and sequence number on that link. Each decision is explicit so
 * that the shrinker can undo it alone. Keys stay valid when the number of nodes changes.
 */
export type DeliverySchedule = ReadonlyMap<number, CopyLatencies>;

/** A message that's about to cross the network. */
export interface RoutedMessage {
  /** Its key in the delivery schedule. */
  readonly key: number;
  readonly from: string;
  readonly to: string;
  readonly body: Body;
  readonly sentAt: Microseconds;
}

/** Decides a message's latencies, or returns undefined to leave them to the network model. */
export type Router = (message: RoutedMessage) => CopyLatencies | undefined;

const firstClientCode = 1 << 10;
const maxEndpoints = 1 << 11;

/** Encodes an endpoint independently of cluster size: nodes count from 0, and clients from 1,024. */
export const endpointCode = (index: number, nodes: number): number =>
  index < nodes ? index : firstClientCode + index - nodes;

/** Encodes an endpoint name such as "n1" or "c2". */
export const encodeEndpoint = (name: string): number =>
  Number(name.slice(1)) - 1 + (name.startsWith("n") ? 0 : firstClientCode);

/** Returns the key of the k-th message between two encoded endpoints, for k up to 2^31. */
export const toDeliveryKey = (from: number, to: number, k: number): number =>
  (from * maxEndpoints + to) * 0x8000_0000 + k;

/** Decodes a key into endpoint names and a zero-based sequence number. */
export function readDeliveryKey(key: number): { readonly from: string; readonly to: string; readonly k: number } {
  const link = Math.floor(key / 0x8000_0000);
  const formatEndpoint = (code: number): string =>
    code < firstClientCode ? `n${code + 1}` : `c${code - firstClientCode + 1}`;
  return {
    from: formatEndpoint(Math.floor(link / maxEndpoints)),
    to: formatEndpoint(link % maxEndpoints),
    k: key % 0x8000_0000,
  };
}
