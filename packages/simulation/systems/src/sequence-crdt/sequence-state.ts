/** Request, message, and state types for the sequence CRDT. */
import type { Body } from "@fieldbook/engine";
import type { Element, Identifier } from "./replicated-list.ts";

export interface SequenceConfig {
  /** The retransmission interval for unacknowledged operations, in µs. */
  readonly gossip: number;
}

/** Positions count visible elements, and are clamped to the end of the text. */
export type SequenceRequest =
  | (Body & { readonly type: "insert"; readonly position: number; readonly value: number })
  | (Body & { readonly type: "delete"; readonly position: number })
  | (Body & { readonly type: "read" });
export type SequenceReply =
  /** The value it now follows, or null at the start of the text. */
  | (Body & { readonly type: "insert_ok"; readonly follows: number | null })
  /** The deleted value, or null if there was none. */
  | (Body & { readonly type: "delete_ok"; readonly value: number | null })
  | (Body & { readonly type: "read_ok"; readonly values: readonly number[] });

/** `request` is the client and its request number. */
export type SequenceOperation =
  | ({ readonly kind: "insert"; readonly request: string } & Element)
  /** `id` is null if there was nothing to delete. It's logged anyway, so a duplicate request can't delete something later. */
  | { readonly kind: "delete"; readonly request: string; readonly id: Identifier | null };
export type Requests =
  | SequenceRequest
  | (Body & { readonly type: "tell"; readonly operations: readonly SequenceOperation[] });
/** The operations that the sender now has, by request. */
export type Replies = SequenceReply | (Body & { readonly type: "told"; readonly requests: readonly string[] });

export interface SequenceState {
  readonly config: SequenceConfig;
  /** All known operations, in arrival order. This is the only durable field. */
  readonly log: SequenceOperation[];
  /** The text, tombstones included. */
  readonly list: Element[];
  /** The IDs of deleted elements, including ones that haven't arrived yet. */
  readonly deleted: Set<string>;
  clock: number;
  /** The operations each peer is known to have, by request. It's lost in a crash, so they're resent. */
  readonly known: Map<string, Set<string>>;
}
