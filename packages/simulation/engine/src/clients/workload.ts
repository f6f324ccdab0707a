import type { Value } from "@fieldbook/check";
import type { KeyedRandom, Microseconds } from "@fieldbook/kernel";
import type { Body, ErrorBody } from "../network/message.ts";
import { streams } from "../determinism/random-streams.ts";

/** An operation that a client is about to invoke. */
export interface Invocation<Requests extends Body = Body> {
  /** The operation's name in the checker's model. */
  readonly f: string;
  readonly key?: Value;
  /** The operation's argument, or null for a read. */
  readonly input: Value;
  /** The request to send. */
  readonly body: Requests;
  /** The index of the target node. */
  readonly node: number;
  /** Think time before the call, in µs. */
  readonly think: Microseconds;
  /** The earliest time to call, regardless of think time. */
  readonly notBefore?: Microseconds;
}

export interface Completion {
  /** Use `fail` only if the operation definitely had no effect. */
  readonly outcome: "ok" | "fail" | "open";
  /** The result, or undefined if it's unknown. */
  readonly output?: Value | undefined;
}

/** Random values for one client operation. Parts 0, 1, 2, and so on are independent. */
export interface OperationDraws {
  below(bound: number, part: number): number;
  unit(part: number): number;
}

/** A client's retry policy for timeouts and transient errors. */
export interface Retry {
  /** The maximum number of attempts, including the first. */
  readonly attempts: number;
  /** The delay before a retry, in µs. */
  readonly wait: Microseconds;
}

/** Returns the random values for a client's k-th operation. */
export const createOperationDraws = (random: KeyedRandom, client: number, k: number): OperationDraws => ({
  below: (bound, part) => random.below(bound, streams.workload, client, k, part),
  unit: (part) => random.unit(streams.workload, client, k, part),
});

/** A system's clients and their operations. Each client has one operation in flight at a time. */
export interface Workload<Requests extends Body = Body, Replies extends Body = Body> {
  readonly clients: number;
  /** The request timeout, in µs. An operation that times out is indeterminate. */
  readonly timeout: Microseconds;
  /**
   * Default: no retries. A retry resends the same request with the same `msg_id`, so a node may execute it twice.
   * `timeout` applies to each attempt.
   */
  readonly retry?: Retry;
  /** Indexes of the nodes that can serve any operation. Retries rotate through them. Default: retry the same node. */
  readonly servers?: readonly number[];
  /** Returns the client's k-th operation, counting from 0, or undefined when the client is done. */
  next(client: number, k: number, draws: OperationDraws): Invocation<Requests> | undefined;
  /** Interprets a successful reply. Errors are interpreted by their code. */
  complete(invocation: Invocation<Requests>, reply: Replies): Completion;
  /**
   * Interprets an error that reveals state, such as "the key has another value," as a result to check. By default, or
   * if this returns undefined, a definite error is a failure and any other error is indeterminate.
   */
  refused?(invocation: Invocation<Requests>, error: ErrorBody): Completion | undefined;
  /**
   * Whether a reply shows that the system has recovered. Clients keep calling until they get one that does. For
   * example, an abort doesn't count if nothing prevents a commit. Default: every reply counts.
   */
  serves?(invocation: Invocation<Requests>, reply: Replies): boolean;
}

/** The size of the run that a workload is created for. */
export interface WorkloadSize {
  readonly nodes: number;
  readonly clients: number;
  /** The number of operations per client. */
  readonly operations: number;
}
