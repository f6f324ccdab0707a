import type { DecodedCall } from "@fieldbook/processes/traffic";

/** Sends bytes to the server, and returns its whole reply. */
export type RoundTrip = (bytes: Buffer) => Promise<Buffer>;

/** A client's message that runs something. */
export interface Command {
  readonly decoded: DecodedCall;
  /** Whether the server waits for data before it replies. */
  readonly isBlocking?: boolean;
  /** It's set for a write that commits on its own. It waits for `hold` before the commit, and returns the client's reply. */
  readonly sendUncommitted?: (roundTrip: RoundTrip, hold: () => Promise<void>) => Promise<Buffer>;
}

export interface ProtocolEvents {
  onError(sqlState: string): void;
  /** The server enforced a timeout that the service set. */
  onTimeout(): void;
  /** The client asked the server to cancel another session's query. */
  onCancel(session: number): void;
}

/** Follows one connection to a store. The relay sends it one message at a time. */
export interface Protocol {
  readonly session: number;
  /** Whether it's the server's turn. */
  readonly isWaiting: boolean;
  readonly inTransaction: boolean;
  /** Returns the whole messages that a client's bytes complete. */
  split(chunk: Buffer): Buffer[];
  /** Called once for each of those messages, when its turn comes. */
  decode(message: Buffer): Command | undefined;
  onSend(message: Buffer): void;
  /** Returns the bytes to pass on to the client. */
  onReceive(chunk: Buffer): Buffer;
}
