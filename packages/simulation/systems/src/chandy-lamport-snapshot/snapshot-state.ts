/** Message and state types for the snapshot protocol. */
import type { Body, Message } from "@fieldbook/engine";
import type { LinkMessage, Links } from "../lamport-mutual-exclusion/reliable-links.ts";

export interface SnapshotConfig {
  /** Each account's opening balance. */
  readonly opening: number;
  /** The retransmission interval, in µs. */
  readonly resend: number;
}

export type Payload =
  | { readonly kind: "money"; readonly amount: number }
  | { readonly kind: "marker"; readonly snapshot: string }
  /** One process's part of a snapshot: its recorded state and the contents of its incoming channels. */
  | { readonly kind: "part"; readonly snapshot: string; readonly balance: number; readonly inTransit: number };

export type BankRequest =
  | (Body & { readonly type: "transfer"; readonly to: string; readonly amount: number })
  | (Body & { readonly type: "snapshot" });
export type BankReply =
  | (Body & { readonly type: "transfer_ok" })
  | (Body & { readonly type: "snapshot_ok"; readonly balances: number; readonly inTransit: number });
export type Requests = BankRequest | LinkMessage<Payload>;

/** One process's local record of a snapshot. */
export interface Recording {
  balance: number;
  inTransit: number;
  /** Channels still waiting for a marker, by sender. */
  open: string[];
}

/** The records that a snapshot's initiator has collected. */
export interface SnapshotCollection {
  readonly request: Message;
  parts: number;
  balances: number;
  inTransit: number;
}

/** The process's entire state, stored as one disk record. */
export interface Process {
  balance: number;
  /** The number of transfers it has applied. */
  transfers: number;
  /** Recordings that are still waiting for markers, by snapshot. */
  readonly recordings: Map<string, Recording>;
  readonly gatherings: Map<string, SnapshotCollection>;
  /** The number of snapshots it has initiated. */
  begun: number;
  readonly links: Links<Payload>;
  /** Each client's last request number. */
  readonly lastRequests: Map<string, number>;
}

export interface SnapshotState {
  readonly config: SnapshotConfig;
  readonly process: Process;
  /** Whether the retransmission timer is set. */
  resending: boolean;
}
