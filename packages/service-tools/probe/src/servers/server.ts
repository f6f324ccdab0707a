import type { Store } from "../process/sandbox.ts";

/** A private server, with the parts that only the launcher uses. */
export interface Server extends Store {
  /** It's empty if the server needs none. */
  readonly password: string;
  /** The databases that the service created, as of the last snapshot. They're neither compared nor restored. */
  readonly otherDatabases: readonly string[];
}

export interface SqlServer extends Server {
  /** Runs a file's statements on a new connection. */
  runScript(sql: string): Promise<void>;
}

/** The name of both the database and its user. */
export const databaseName = "fieldbook";

/** How long a snapshot or a restore waits for the service to release a lock. */
export const lockTimeoutSeconds = 20;
