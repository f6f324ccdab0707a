import type { Target } from "../target.ts";

export type Row = Readonly<Record<string, unknown>>;

export interface Connection {
  /**
   * Runs one statement, and never retries it.
   *
   * @throws Rejected if the database aborts the transaction because it conflicts with another.
   */
  query(sql: string): Promise<readonly Row[]>;
  /** Disconnects, even if a statement is running. */
  close(): Promise<void> | void;
}

export interface Session extends Connection {
  /** Asks the database whether this session's statement is waiting for a lock. */
  isBlocked(): Promise<boolean>;
}

/** An isolation level, or another setting that affects isolation. */
export interface Setting {
  readonly name: string;
  readonly isDefault?: boolean;
  /** Statements to run once per session. */
  readonly setup?: readonly string[];
  /** Statements that begin a transaction. The control has none. */
  readonly begin: readonly string[];
}

/** An empty database that's ready for the isolation tests. */
export interface SqlDatabase {
  /** The product, if the server reports which one it is. */
  readonly title?: string;
  readonly version: string;
  /** Weakest first. */
  readonly settings: readonly Setting[];
  /** Statements that keep the control's sessions from being aborted if the server has a strict default level. */
  readonly controlSetup?: readonly string[];
  connect(setting: Setting): Promise<Session>;
}

/** Server details that a driver queries. */
export interface ServerInfo extends Omit<SqlDatabase, "connect"> {
  /** Statements that set each session's statement and lock timeouts. */
  readonly setup: readonly string[];
  isBlocked(sessionId: number): Promise<boolean>;
}

/** A wire protocol and its SQL dialect. */
export interface Driver {
  /** URL schemes, without the colon. */
  readonly schemes: readonly string[];
  connect(target: Target): Promise<Connection>;
  /** Checks whether a connection failed because the server, database, or user has too many. */
  isConnectionLimit?(error: unknown): boolean;
  /** A query that returns the server's ID for this session, as `id`. */
  readonly sessionIdQuery: string;
  /** A query that returns a `name` for each table or view in the database. */
  readonly tablesQuery: string;
  /** @param monitor A connection that stays open and never joins a test's transactions. */
  inspect(monitor: Connection): Promise<ServerInfo>;
}

/** Builds the four standard levels. The default uses a plain `BEGIN`, as an application would. */
export const buildStandardLevels = (defaultLevel: string, begin: (level: string) => readonly string[]): Setting[] =>
  ["read uncommitted", "read committed", "repeatable read", "serializable"].map((name) =>
    name === defaultLevel ? { name, isDefault: true, begin: ["begin"] } : { name, begin: begin(name) },
  );
