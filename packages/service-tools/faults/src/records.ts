/** Recorded observations. They're plain data, and all times are in milliseconds on one clock. */

/**
 * How a request ended: its status code, or `timeout` if the caller gave up, `closed` if the connection was refused or
 * closed before the response, and `truncated` if it was closed during the body.
 */
export type RequestOutcome = number | "timeout" | "closed" | "truncated";

/** A finished request to the service. */
export interface RequestRecord {
  readonly start: number;
  readonly end: number;
  readonly outcome: RequestOutcome;
  /** Whether the response had the expected status and body. */
  readonly ok: boolean;
  /** Why a response with the expected status failed, such as "with an error event". */
  readonly bodyProblem?: string;
}

/** An HTTP request from the service to a dependency, or one write on a TCP connection. */
export interface CallRecord {
  /** The method and path without IDs, such as `GET /prices/*`. Empty for TCP. */
  readonly name: string;
  readonly connection: number;
  /** The service's end of the connection, which identifies the process that made the call. */
  readonly clientPort?: number | undefined;
  /** Whether the call is one of the streams on an HTTP/2 connection. */
  readonly isHttp2?: boolean;
  readonly start: number;
  /** Undefined while the call is open. */
  end?: number;
  /** `served` is the dependency's own response, `injected` is a fault's, and `abandoned` means there was none. */
  outcome: "open" | "served" | "injected" | "abandoned";
  /** For a hung TCP write, the times when the service sent the same bytes again on its connection. */
  resentAt?: number[];
  /** For a hung TCP write, when the service closed its side of the connection. It may still be reading. */
  closedAt?: number;
  /** A hash of the idempotency key. */
  key?: string;
  /** Whether the key is a field such as `request_id` or `client_token`, which may be a trace ID or a credential. */
  isKeyGuessed?: boolean;
  /** The `User-Agent` header, or `h2` for a TCP write that opens an HTTP/2 connection. */
  readonly agent?: string;
}

/** One request and the calls that it caused. */
export interface Exchange {
  readonly request: RequestRecord;
  readonly calls: readonly CallRecord[];
}

export const getLatency = ({ start, end }: RequestRecord): number => end - start;

/** Returns whether a response could mean that the user is logged out: a 401, a 403, or a redirect. */
export const isDenied = ({ ok, outcome }: RequestRecord): boolean =>
  !ok && typeof outcome === "number" && (outcome === 401 || outcome === 403 || (outcome >= 300 && outcome < 400));

export const countOk = (requests: readonly RequestRecord[]): number => requests.filter(({ ok }) => ok).length;

export const countFailed = (requests: readonly RequestRecord[]): number => requests.length - countOk(requests);

/** Returns the time from the end of each attempt to the start of the next. */
export const computeBackoffs = (calls: readonly CallRecord[]): number[] =>
  calls.slice(1).map((call, index) => Math.max(0, call.start - (calls[index]!.end ?? call.start)));
