import type { Body, Context, Message } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import type { KeyValueReply, KeyValueRequest } from "../shared/key-value-clients.ts";

export interface MultiPaxosConfig {
  /** The leader's heartbeat interval, in µs. */
  readonly heartbeat: Microseconds;
  /** The election timeout. A node waits between one and two times this long before trying to lead. */
  readonly election: Microseconds;
}

/** A client request, identified by its client and number, or null for a no-op. */
export type Command = Message<KeyValueRequest> | null;

export interface SlotCommand {
  readonly slot: number;
  readonly command: Command;
}

/** The value an acceptor has accepted for a slot: the paper's pvalue. */
export interface Proposal {
  readonly ballot: number;
  readonly command: Command;
}

export type Accepted = Proposal & SlotCommand;

export type Requests =
  | KeyValueRequest
  | (Body & { readonly type: "forward"; readonly request: Message<KeyValueRequest> })
  | (Body & { readonly type: "prepare"; readonly ballot: number; readonly from: number })
  | (Body & { readonly type: "promise"; readonly ballot: number; readonly accepted: readonly Accepted[] })
  | (Body & { readonly type: "accept"; readonly ballot: number; readonly entries: readonly SlotCommand[] })
  | (Body & { readonly type: "accepted"; readonly ballot: number; readonly slots: readonly number[] })
  | (Body & { readonly type: "decision"; readonly entries: readonly SlotCommand[] })
  | (Body & { readonly type: "heartbeat"; readonly ballot: number; readonly performed: number })
  | (Body & { readonly type: "catch-up"; readonly from: number });

export type Replies = KeyValueReply;
export type Ctx = Context<Requests, Replies>;

/** The state of a leader or a node trying to become one. */
export interface Leadership {
  readonly ballot: number;
  /** Whether phase 1 has ended. */
  active: boolean;
  readonly promisedBy: Set<string>;
  /** The proposals reported in promises, by slot. */
  readonly found: Map<number, Accepted>;
  /** Proposed but not yet decided. */
  readonly proposals: Map<number, { readonly command: Command; readonly acceptedBy: Set<string> }>;
  /** The highest slot in use. */
  lastSlot: number;
}

/** A value and the number of writes to its key. */
export interface Item {
  readonly value: number;
  readonly version: number;
}

export interface State {
  readonly config: MultiPaxosConfig;
  /** Acceptor state: the highest promised ballot, and the last accepted proposal for each slot. */
  promised: number;
  readonly accepted: Map<number, Proposal>;
  /** Replica state: decisions by slot, and the last executed slot. */
  readonly decided: Map<number, Command>;
  performed: number;
  readonly store: Map<number, Item>;
  /** Each client's last executed command number. */
  readonly sessions: Map<string, number>;
  /** Leader state, or null on other nodes. */
  leading: Leadership | null;
  /** The timer that runs while this node waits for a leader. */
  election: number;
}
