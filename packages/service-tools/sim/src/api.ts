export type FaultKind = "reset" | "delay" | "partition" | "pause" | "crash";

/** All durations are in milliseconds. */
export interface SimulateOptions {
  /** Defaults to every kind except `crash`. */
  readonly faults?: readonly FaultKind[];
  /** The number of runs with random timing and faults, after the single faults. Defaults to 100. */
  readonly seeds?: number;
  /** The most faults in one random run. Defaults to 3. */
  readonly maxFaults?: number;
  /** The longest delay, partition, pause, or downtime. Defaults to 60,000. */
  readonly maxFaultDuration?: number;
  /** Real time for the search. Defaults to 60,000, or 60% of Vitest's test timeout if that's less. */
  readonly budget?: number;
  /** Passes even if some single faults didn't run. Without it, that gives no verdict. */
  readonly partial?: boolean;
  /** Set it to `false` to inject faults into every repeat of a poll or loop. */
  readonly skipRepeats?: boolean;
  /** Allows a fault-free run in which every request fails, for a test of rejections. */
  readonly expectErrors?: boolean;
  /** Virtual time after which a run fails as hung, not counting injected faults. Defaults to 900,000. */
  readonly timeLimit?: number;
  /** Real time that code may run without yielding before it counts as an endless loop. Defaults to 20,000. */
  readonly stallLimit?: number;
  /** The number of processes that search, including this one. Defaults to the number of cores. */
  readonly workers?: number;
  /** The replay string from a failure. Replaces the search with that one run. */
  readonly replay?: string;
  /** Hides progress and the summary. */
  readonly quiet?: boolean;
}

export interface HostOptions {
  /** The host's `process.env`. Only `PATH`, `HOME`, `TMPDIR`, and `TZ` are inherited. */
  readonly env?: Readonly<Record<string, string | number | undefined>>;
  /** Command-line arguments. */
  readonly args?: readonly string[];
  /** The working directory. Defaults to the test's. */
  readonly cwd?: string | URL;
  /** A port to wait for, or a check that's retried until it returns a truthy value. */
  readonly ready?: number | (() => unknown);
  /** Exempts the host from injected pauses and crashes. */
  readonly stable?: boolean;
  /** Restarts the host after an uncaught error, as a process manager would, instead of failing the test. */
  readonly restart?: boolean;
  /** Allows a search in which no other host ever talks to this one, or it reopens only some ports after a crash. */
  readonly optional?: boolean;
}

/** `native` sets a server's real clock, and needs Linux on x64. `portable` emulates the clock, with some gaps. */
export type DatabaseMode = "native" | "portable";

/** A real database server. It stops by itself when the process exits. */
export interface Database {
  stop(): Promise<void>;
}

export interface PostgresDatabase extends Database {
  /** Runs SQL from the test, in virtual time and without faults. Call it after `sim.attach`. */
  query<Row = Record<string, unknown>>(sql: string, values?: readonly unknown[]): Promise<Row[]>;
}

export interface PostgresOptions {
  /** SQL files, directories of SQL files, or SQL text, applied in order. */
  readonly schema?: string | URL | readonly (string | URL)[];
  /** A shell command, which gets `DATABASE_URL` and the `PG*` variables, or a function. It runs once, after `schema`. */
  readonly migrate?: string | ((url: string) => unknown);
  /** Set it to `false` to run a `migrate` command with your real files and network. Only Linux can isolate one. */
  readonly isolation?: boolean;
  /** The directory for `migrate` and for relative `schema` paths. */
  readonly cwd?: string | URL;
}

/** One run of a test. All durations are in virtual milliseconds. */
export interface Sim {
  readonly seed: number;
  /** Starts a host from an entry file or a function, and waits until it's ready. Startup gets no faults. */
  host(name: string, start: URL | string | (() => unknown), options?: HostOptions): Promise<void>;
  /** Restores a database and puts it on the network, at its standard port. */
  attach(name: string, database: Database): Promise<void>;
  /** Runs preparation that has to succeed, such as signing in, without faults. */
  setup<Value>(action: () => Value): Promise<Awaited<Value>>;
  sleep(ms: number): Promise<void>;
  /** Waits one second, then waits until `ms` after the last fault has ended. It defaults to 30,000. */
  settle(ms?: number): Promise<void>;
  /** Kills a host and restarts it after `ms`, which defaults to 1,000. */
  crash(name: string, ms?: number): void;
  pause(name: string, ms: number): void;
  /** Adds a line to the sequence diagram. */
  note(text: string): void;
  /** Returns the last 64,000 characters that a host printed. */
  logs(name: string): string;
  /** Creates an empty directory that's removed after the run. */
  tempDir(): string;
}

/**
 * A test. If it returns a function, that function is the rest of the test, and the hosts and data before it are reused
 * for many runs.
 */
export type SimTest = (sim: Sim) => unknown;

export interface Coverage {
  readonly tried: number;
  readonly total: number;
}

/** The runs behind a pass. */
export interface Summary {
  /** The number of messages that could get a fault in the fault-free run. */
  readonly messages: number;
  /** The number of those messages that got no single faults, because they repeat earlier ones. */
  readonly repeats: number;
  /** The number of messages between hosts that `sim.settle()` shielded from single faults. */
  readonly shielded: number;
  readonly singleFaults: Coverage;
  readonly seeds: Coverage;
  /** The number of processes that ran part of the search. */
  readonly processes: number;
  /** The number of runs that reused running hosts. */
  readonly warmRuns: number;
  /** How the databases kept virtual time, if the test has any. */
  readonly databaseMode?: DatabaseMode;
  /** A hash of every byte and timestamp in the fault-free or replayed run. */
  readonly traceHash: string;
  readonly warnings: readonly string[];
  /** The printed summary. */
  readonly text: string;
}
