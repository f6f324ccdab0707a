import type { Message } from "@fieldbook/engine";
import type { KeyValueRequest } from "../shared/key-value-clients.ts";

export type ReadRequest = Message<Extract<KeyValueRequest, { type: "read" }>>;
/** A client's request that changes the state machine, as the client sent it. */
export type WriteRequest = Message<Extract<KeyValueRequest, { type: "write" | "cas" }>>;

/** A log entry's payload: a no-op, a membership, or a state machine command. */
export type Command =
  | { readonly type: "no-op" }
  | { readonly type: "members"; readonly members: readonly string[] }
  | { readonly type: "request"; readonly request: WriteRequest };

export interface Entry {
  /** The term of the leader that created the entry. */
  readonly term: number;
  readonly command: Command;
}

/** The outcome of a client's last write (dissertation, section 6.3). */
export interface Session {
  readonly request: number;
  /** False if a compare-and-set found a different value. */
  readonly done: boolean;
}

/** The state machine: the store, plus the sessions that deduplicate requests. */
export interface StateMachine {
  store: Map<number, number>;
  sessions: Map<string, Session>;
}

/** The state after applying all entries up to `index` (section 7, figure 12). */
export interface Snapshot extends Readonly<StateMachine> {
  readonly index: number;
  readonly term: number;
  readonly members: readonly string[];
}

/** A log whose prefix has been compacted into a snapshot. Indexes start at 1 and span both. */
export interface Log {
  snapshot: Snapshot;
  entries: Entry[];
}

export const lastIndex = ({ snapshot, entries }: Log): number => snapshot.index + entries.length;

export const lastTerm = ({ snapshot, entries }: Log): number =>
  entries.length === 0 ? snapshot.term : entries[entries.length - 1]!.term;

/** Returns the term of the entry at `index`, or −1 if there's no such entry or it has been compacted. */
export function termAt({ snapshot, entries }: Log, index: number): number {
  if (index === snapshot.index) return snapshot.term;
  return entries[index - snapshot.index - 1]?.term ?? -1;
}

export const getEntryAt = ({ snapshot, entries }: Log, index: number): Entry | undefined =>
  entries[index - snapshot.index - 1];

/** Truncates the log, starting at `index`. */
export function truncate({ snapshot, entries }: Log, index: number): void {
  entries.length = Math.max(0, index - snapshot.index - 1);
}

/** Returns the index of the latest membership entry up to `upTo`, or the snapshot's index if there's none. */
export function findMembersIndex({ snapshot, entries }: Log, upTo: number): number {
  let position = upTo - snapshot.index - 1;
  while (position >= 0 && entries[position]?.command.type !== "members") position -= 1;
  return position < 0 ? Math.min(upTo, snapshot.index) : snapshot.index + 1 + position;
}

/** Returns the membership in the entry or snapshot at `index`. */
export function getMembersAt(log: Log, index: number): readonly string[] {
  const command = getEntryAt(log, index)?.command;
  return command?.type === "members" ? command.members : log.snapshot.members;
}
