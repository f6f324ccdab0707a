// What the search needs from whatever runs the service. Cases name events, and the back end decides how to cause them.
import type { Call } from "./calls.ts";
import type { CleanRun } from "./checks/runs.ts";
import type { Effect } from "./data/effects.ts";
import type { DataHints } from "./data/normalizer.ts";
import type { Response, Result, Step } from "./types.ts";

/** The reason that a request or a case has no verdict. */
export class NoVerdict extends Error {}

export type Action =
  /** Closes the connection before the call arrives. */
  | "drop"
  /** Closes the connection before the reply arrives. */
  | "lose-reply"
  /** Resets the connection after the reply arrives. */
  | "reset"
  /** Delays the reply by 35 s. It needs virtual time. */
  | "delay-reply"
  /** Delays the call by 40 s. It needs virtual time. */
  | "stall"
  /** Responds to an HTTP call with a 503. */
  | "reject"
  /** These hold the call, its reply, or its commit while another request runs. */
  | "hold"
  | "hold-reply"
  | "hold-commit"
  /** Kills the service before the call leaves, and starts it again. */
  | "kill"
  /** Resets the client's connection, and holds the call until the service has noticed. */
  | "disconnect";

export type Trap =
  /** `commit` is the position of the commit to hold, if the call has several. */
  | { readonly action: Action; readonly call: Call; readonly commit?: number }
  /** Drops everything that's sent to a host for 5 s. It needs virtual time. */
  | { readonly action: "outage"; readonly host: string };

export interface Watch {
  /** It grows with each call, until the next watch starts. */
  readonly calls: readonly Call[];
  /** Resolves when the trap catches its call. */
  readonly sprung: Promise<void>;
}

/** A request, with its run on its own. */
export interface Contender {
  readonly target: Target;
  readonly alone: CleanRun;
  /** Whether it's sent again if it's rejected during the hold. It needs virtual time. */
  readonly retries?: boolean;
  /** Whether to hold the first request for as long as this one would take, without sending it. */
  readonly isAbsent?: boolean;
}

export interface Overlapped {
  readonly responses: readonly Response[];
  /** It grows with each call, until the next watch starts. */
  readonly calls: readonly Call[];
  /** Whether the first request failed while it was held. */
  readonly hasTimedOut: boolean;
  /** It's set if there's no evidence that the rival got as far as it could: it was never read, or it just slept. */
  readonly obstacle?: "unread" | "silent";
}

/** Work that may follow a response. */
export type LateWork =
  /** The service sends a failed call again. */
  | "retry"
  /** A queue hands out a failed job again. */
  | "redelivery"
  /** A dead process's lease on a job expires. */
  | "takeover";

/** A request, and the instance of the service that gets it. The default is 0. */
export type Target = Step & { readonly instance?: number };

/** The operations that a script can use. */
export interface Tools {
  /** The number of processes that serve requests. */
  readonly instances: number;
  send(target: Target): Promise<Response>;
  /** Sends half of the body, or a whole WebSocket message, and then resets the connection. */
  abandon(step: Step): Promise<void>;
  /** Lists the responses to the file's requests that were sent to reach this state, and perhaps later ones. */
  listResponses(steps?: readonly Step[]): Response[];
  hasCredentials(step: Step): boolean;
  /** Repeats the requests that gave this one its credentials. Their writes don't count toward the effect. */
  signIn(step: Step): Promise<void>;
  /** Releases any held call, and starts a new list of calls. */
  watch(trap?: Trap): Watch;
  /**
   * Holds the first request at the trap until the rival has finished or is blocked. Without a trap, they start together.
   */
  overlap(first: Target, rival: Contender, trap?: Trap): Promise<Overlapped>;
  /** Waits until the last request is out of the next one's way. */
  pause(before: "next-request" | "next-fault"): Promise<void>;
  /** Yields each time that a rejected client should try again, until the service has had time to recover. */
  backOff(retryAfterMs: number): AsyncIterable<void>;
  /** Waits until the service is quiet, and returns everything that changed since the script started. */
  settle(awaited?: LateWork): Promise<Effect>;
  /** Returns the service's calls and changes with no request. */
  watchIdle(): Promise<{ readonly calls: readonly Call[]; readonly effect: Effect }>;
  /** Counts open transactions and advisory locks. */
  countHeld(): Promise<number>;
  /** Kills the service and starts it again. Its trap is removed, and a held call is lost. */
  restart(): Promise<void>;
  /** Makes the time, the random numbers, and the next serial IDs differ from those of an earlier run. */
  vary(from: Effect): Promise<void>;
  endDiagram(): void;
}

export type Script<Value> = (tools: Tools) => Promise<Value>;

/** One run of a script. */
export interface Attempt<Value> {
  /** It's missing if the run ended early. */
  readonly value: Value | undefined;
  /** The error that killed the service. */
  readonly crash: string | undefined;
  /** Any other reason that the run ended early. */
  readonly problem: string | undefined;
  readonly wasSprung: boolean;
  /** Whether earlier scripts ran on this service. Its data is rolled back in between, but its memory isn't. */
  readonly isWarm: boolean;
  /** The service's output. */
  readonly log: string;
  drawDiagram(): string;
}

/** A service in the state that some earlier requests left. Every script starts from that state. */
export interface Session {
  /** The changes that the next request made the very first time, if the back end sent it ahead of the search. */
  readonly firstEffect?: Effect;
  /** Reuses the running service if it can, unless `isFresh` is set. In real time, it throws `OutOfBudget` after `maxMs`. */
  attempt<Value>(script: Script<Value>, isFresh?: boolean, maxMs?: number): Promise<Attempt<Value>>;
  /** Stops the service. The next attempt starts it again. */
  close(): Promise<void>;
}

/** Notes and reasons for no verdict that aren't about one request. */
export interface Summary extends Pick<Result, "notes" | "unknown"> {
  /** The ends of the service's log files, for a request that couldn't be probed. */
  readonly logs?: readonly string[];
}

export interface Backend {
  readonly hints: DataHints;
  /** With virtual time, long waits are free, and a run repeats exactly. */
  readonly hasVirtualTime: boolean;
  open(earlier: readonly Step[]): Session;
  /** Lists the stubs that it used, and its own reasons for no verdict. */
  summarize(): Summary;
}
