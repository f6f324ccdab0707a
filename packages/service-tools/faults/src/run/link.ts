import type { CallRecord } from "../records.ts";

/** What to do with a call. A TCP link only supports `pass`, `hang`, and `after`. */
export type Action =
  | "pass"
  | "hang"
  /** Responds with an endless, slow body. */
  | "trickle"
  /** Lets the dependency handle the call, then closes the connection. */
  | "lose-reply"
  /** Passes the call on once the promise resolves. */
  | { readonly after: Promise<unknown> }
  | InjectedError;

export interface InjectedError {
  readonly status: number;
  readonly retryAfterSeconds?: number;
  /** Whether `Retry-After` is sent as an HTTP date. */
  readonly asDate?: boolean;
}

/** The proxy between one instance of the service and one dependency. */
export interface Link {
  readonly port: number;
  readonly calls: CallRecord[];
  /** Problems with the dependency itself, which may explain why a sample request fails. */
  readonly problems: ReadonlySet<string>;
  /** How long the real part of the last slow body took, if it had one. */
  readonly bodyTime?: number | undefined;
  /** Whether the service offered an upgrade to HTTP/2 that the real dependency might have accepted. */
  readonly declinedHttp2?: boolean;
  /** For TCP, the times of the database's replies to COMMIT. */
  readonly commits?: readonly number[];
  /** The index in `commits` of a reply that's replaced with a connection reset. */
  lostCommit?: number | undefined;
  fault: (call: CallRecord) => Action;
  /** Makes the open connections stop responding and returns the count. New connections still work. */
  silence(): number;
  /** For TCP, delivers everything that hung, like a server that unfreezes. */
  release?(): void;
  /** Closes the open connections and refuses new ones. */
  close(): Promise<void>;
  listen(): Promise<void>;
}

export const passThrough = (): Action => "pass";

export function endCall(call: CallRecord, outcome: CallRecord["outcome"]): void {
  if (call.outcome !== "open") return;
  call.outcome = outcome;
  call.end = performance.now();
}
