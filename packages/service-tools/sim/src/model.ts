// The types that connect the simulated world to the patches in `internals/`. All times are virtual.
import type { DatabaseMode } from "./api.ts";
import type { NoVerdictError } from "./errors.ts";

export type Protocol = "postgres" | "redis";
export type Delivery = Buffer | "fin" | "rst";
export type Segment = Delivery | "syn" | "accepted" | "refused";

/** Ends a delay with an event instead of a duration. It calls `release` once the event has happened. */
export type Gate = (release: () => void) => void;

export interface SlowCommit {
  readonly gate?: Gate;
  /** The commit's position in its message, from 0. A pipeline has several. */
  readonly index: number;
  readonly durationMs: number;
}

/** The owner of one end of a connection. */
export interface Receiver {
  /** `slowCommit` is set if that's the message's fault. */
  receive(delivery: Delivery, slowCommit?: SlowCommit): void;
  /** Counts the writes in these bytes that a database would commit without waiting for another message. */
  countCommits?(bytes: Buffer): number;
  readonly hasUnreadData?: boolean;
}

/** One end of a connection. */
export interface Endpoint {
  readonly host: Host;
  readonly port: number;
  readonly peer: Endpoint;
  readonly wasReset: boolean;
  write(bytes: Buffer): void;
  /** Closes the sending side. */
  shutdown(): void;
  /** Sends a reset if `reset` is set or there's unread data, as a kernel does. */
  close(reset?: boolean): void;
}

export interface Listener {
  readonly protocol?: Protocol;
  accept(endpoint: Endpoint): Receiver;
}

export interface Host {
  readonly name: string;
  readonly address: string;
  readonly listeners: Map<number, Listener>;
  readonly endpoints: Set<Endpoint>;
  /** Every port that it has listened on. */
  readonly usedPorts: Set<number>;
  /** Whether the search may pause or crash it. */
  canFail: boolean;
  nextPort: number;
  pausedUntilMicros: number;
  /** The time of its last message. */
  activeAtMicros: number;
  /** Whether it has exchanged data with another host. A ping at startup or a request from the test doesn't count. */
  hasTalked: boolean;
  log: string;
}

/** One life of a host, from start to crash. */
export interface SimProcess {
  readonly host: Host;
  readonly world: World;
  /** Listeners that the host added to `process`. */
  readonly events: NodeJS.EventEmitter;
  /** Whether it was started from an entry file, and so has its own modules and globals. */
  readonly isIsolated: boolean;
  alive: boolean;
  env: NodeJS.ProcessEnv;
  argv: string[];
  cwd: string;
  /** Loads the host's own copy of a module. Only hosts with an entry file have it. */
  require?: (request: string, parent: NodeJS.Module) => unknown;
  random(): number;
  exit(code: number): void;
  /** Handles an error that the host's code didn't catch. */
  raise(error: unknown, event?: "uncaughtException" | "unhandledRejection"): void;
}

/** Returns a database to its saved state. It resolves to `false` if that's no longer possible. */
export type Rollback = () => Promise<boolean>;

export type Outcome =
  | { readonly kind: "pass" }
  | { readonly kind: "fail"; readonly message: string; readonly error?: unknown }
  | { readonly kind: "no-verdict"; readonly error: NoVerdictError };

export interface Scheduler {
  readonly nowMicros: number;
  readonly isFinished: boolean;
  /** Checks that report whether real callbacks are still due. A check is dropped once it returns false. */
  readonly immediates: Set<() => boolean>;
  /** Idle turns of the real event loop to allow between events. */
  extraTurns: number;
  /** Schedules an event. Events without an owner belong to the simulator. */
  after(delayMicros: number, owner: SimProcess | undefined, action: () => void, isTimer?: boolean): void;
  /** Stops virtual time until the returned function is called. */
  hold(reason: string): () => void;
  /** Does real work with time stopped, and delivers the result as an event. */
  external<Value>(owner: SimProcess, reason: string, work: () => Value): Promise<Awaited<Value>>;
  /** Returns `nowMicros`, and detects busy-waiting. */
  readClockMicros(): number;
  end(outcome: Outcome): void;
}

export interface World {
  readonly scheduler: Scheduler;
  readonly phase: Phase;
  readonly http2Exchanges: Exchange[];
  readonly warnings: Set<string>;
  /** Returns whether a command or Unix socket should fail with ENOENT, instead of ending the run without a verdict. */
  isAbsent?: (name: string) => boolean;
  /** Finds a host by name or address. If the test never adds it, the run has no verdict. */
  resolve(from: Host, name: string): Host;
  connect(from: Host, to: Host, port: number, receiver: Receiver, done: (accepted: boolean) => void): Endpoint;
  /** Announces whose code runs next, so that it sees its own globals. */
  switchTo(proc: SimProcess | undefined): void;
  /** Registers cleanup for the end of the run. */
  defer(cleanup: () => unknown): void;
}

interface Trigger {
  /** The ID of the message that triggers the fault. */
  readonly at: string;
  /** The message's first word, which shows whether a replay still refers to the same message. */
  readonly word: string;
}

export type FaultEffect =
  /** Breaks the connection, after part of the message has arrived. */
  | { readonly kind: "reset"; readonly deliveredPercent: number; readonly closeWith: "fin" | "rst" }
  /** Holds up the connection, after part of the message has arrived. */
  | { readonly kind: "delay"; readonly deliveredPercent: number; readonly durationMs: number; readonly gate?: Gate }
  /** Runs an autocommit write at once, but commits it late. The `delay` option enables it. */
  | ({ readonly kind: "slow-commit" } & SlowCommit)
  /** Holds all traffic between the message's two hosts. */
  | { readonly kind: "partition"; readonly durationMs: number }
  | { readonly kind: "pause"; readonly host: string; readonly durationMs: number }
  /** If the sender crashes, `isSent` says whether the message still leaves. */
  | { readonly kind: "crash"; readonly host: string; readonly durationMs: number; readonly isSent: boolean };

export type Fault = Trigger & FaultEffect;

/** A message that can get a fault. */
export interface FaultSite extends Trigger {
  readonly message: Message;
  /** The hosts at its ends that may be paused or crashed, with the receiver first. */
  readonly targets: readonly string[];
}

/** The inputs of a run. Without `faults`, the seed picks them. */
export interface TestCase {
  readonly seed: number;
  readonly faults?: readonly Fault[];
}

/** `startup` includes `sim.setup()`. `settling` is the wait in the first `sim.settle()`, and `settled` is the rest. */
export type Phase = "startup" | "open" | "settling" | "settled";

export interface Message {
  /** Its connection, direction, and position, as in "shop>db#1/request2". */
  readonly id: string;
  readonly timeMicros: number;
  readonly from: string;
  readonly to: string;
  readonly segment: Segment;
  readonly isRequest: boolean;
  readonly phase: Phase;
  /** The number of commits in it that a slow commit can delay. */
  readonly commits: number;
  readonly protocol: Protocol | undefined;
  fault?: Fault;
  arrivedAtMicros?: number;
}

export type TraceEntry = Message | { readonly timeMicros: number; readonly from: string; readonly note: string };

export interface ExchangeResponse {
  /** It's missing if the protocol isn't HTTP. */
  readonly status?: number;
  /** Headers and trailers, by lowercase name. */
  readonly headers: Readonly<Record<string, string>>;
  readonly chunks: readonly Buffer[];
}

/** A request and its response. */
export interface Exchange {
  readonly client: string;
  readonly server: string;
  readonly phase: Phase;
  readonly timeMicros: number;
  /** It's missing if the connection was refused, or the protocol isn't HTTP. The body is empty for HTTP/2. */
  readonly request?: { readonly method: string; readonly path: string; readonly body: string };
  response?: ExchangeResponse;
}

export interface RunResult {
  readonly seed: number;
  readonly outcome: Outcome;
  readonly faults: readonly Fault[];
  readonly sites: readonly FaultSite[];
  readonly trace: readonly TraceEntry[];
  readonly http2Exchanges: readonly Exchange[];
  /** Each host's output, by name. */
  readonly logs: ReadonlyMap<string, string>;
  readonly warnings: readonly string[];
  /** The required servers that the run didn't exercise. */
  readonly idleHosts: readonly string[];
  readonly databaseMode: DatabaseMode | undefined;
  /** Whether it reused the hosts of an earlier run. */
  readonly isWarm: boolean;
  readonly traceHash: string;
  /** Like `traceHash`, but without the messages' contents. */
  readonly timingHash: string;
}
