import type { Value } from "@fieldbook/check";
import type { Body, Completion, ErrorBody, OperationDraws, Property, TimedOperation } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";

/** A message body: a `type` and any other fields. */
export type AnyBody = Body & { readonly [field: string]: unknown };

/** The test options that a workload can depend on. */
export interface TestSettings {
  /** The number of nodes. Workloads call them "n1", "n2", and so on. */
  readonly nodes: number;
  /** Client `i` always sends its requests to node `i % nodes`. */
  readonly clients: number;
  /** The number of requests per client, not counting final calls. */
  readonly operations: number;
  /** The mean latency between nodes. */
  readonly latency: Microseconds;
  /** Each node's neighbors, as sent in the `topology` message. */
  readonly topology: Readonly<Record<string, readonly string[]>>;
  /** Maelstrom's options for keys and transactions. */
  readonly keyCount: number | undefined;
  readonly maxTxnLength: number;
  readonly maxWritesPerKey: number;
  /** The isolation levels that transactions must satisfy, such as "strict-serializable". */
  readonly consistency: readonly string[];
}

/** Identifies a client's `k`th request. Both numbers start at 0. */
export interface Turn {
  readonly client: number;
  readonly k: number;
}

/** A client request. */
export interface Call {
  /** The operation's name in the history, such as "read". */
  readonly f: string;
  readonly key?: Value;
  /** The operation's argument, or `null` for a read. */
  readonly input: Value;
  /** The message body, without its IDs. */
  readonly body: AnyBody;
}

/** Defines the requests that clients send and the properties that must hold. It's independent of processes and clocks. */
export interface Workload {
  /** The value for `--workload`, such as "broadcast". */
  readonly name: string;
  /** A one-line description for the help text. */
  readonly description: string;
  /** How long a client waits for a response. Default: 5 s. */
  timeout?(settings: TestSettings): Microseconds;
  /** A message that every node must respond to before clients start. */
  setup?(settings: TestSettings): AnyBody;
  /** Validates the response to `setup`. By default, anything but an error is accepted. */
  completeSetup?(reply: AnyBody): Completion;
  /** Generates a request. It must depend only on its arguments, unless the workload defines `forOneRun`. */
  call(settings: TestSettings, turn: Turn, draws: OperationDraws): Call;
  /** The request that each client sends 10 seconds after the last fault, retrying until it gets a response. */
  lastCall?(settings: TestSettings, client: number): Call;
  /** Whether this response completes a client's final calls. By default, the first response does. */
  isLastAnswer?(reply: AnyBody): boolean;
  /** Creates a copy of the workload with fresh state, for workloads whose requests depend on earlier responses. */
  forOneRun?(): Workload;
  /** Parses a response that isn't an error. If it's malformed, the operation stays open and its output says why. */
  complete(call: Call, reply: AnyBody, client: number): Completion;
  /** Interprets an error that's a normal result, such as a failed compare-and-set. By default, its code decides. */
  refused?(call: Call, error: ErrorBody): Completion | undefined;
  /** For workloads that replicate elements to every node: how long each one took, in ascending order. */
  spread?(history: readonly TimedOperation[]): readonly Microseconds[];
  /** The properties to check. Their messages should call nodes "n1" and put a program's own text in “curly quotes”. */
  properties(settings: TestSettings): readonly Property<unknown>[];
  /** Warnings to print with a pass, about anything the properties can't detect. */
  caveats?(settings: TestSettings): readonly string[];
}

/** The name of the node that a client sends its requests to. */
export const nodeOf = ({ nodes }: TestSettings, client: number): string => `n${(client % nodes) + 1}`;

/** Whether an operation is one of the final calls, made after all faults ended. */
export const isLastCall = ({ operations }: TestSettings, { k }: Pick<TimedOperation, "k">): boolean => k >= operations;
