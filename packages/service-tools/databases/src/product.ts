import type { Fault } from "./faults/fault.ts";
import type { Driver, SqlDatabase } from "./isolation/sql.ts";
import type { Sandbox } from "./sandbox.ts";

/** A database that `fieldbook database` can test. Every export of a file in `products/` must be one. */
export interface Product {
  /** The name on the command line and in URLs. */
  readonly id: string;
  readonly title: string;
  /** Absent for an embedded database. */
  readonly server?: {
    /** The server, followed by any other programs that the tests run. */
    readonly programs: readonly [string, ...string[]];
    /** Matches the server's `--version` output and captures the version. It must not match a fork's output. */
    readonly version: RegExp;
    /** Completes the sentence "Install …". */
    readonly install: string;
    /** Runs the programs as `nobody` if we're root. */
    readonly unprivileged?: boolean;
    /** The signal that crashes the server. Default: SIGKILL. */
    readonly killSignal?: NodeJS.Signals;
  };
  /** The client library: an npm package, or a module built into Node. */
  readonly client?: string;
  /** The driver for `--url`. */
  readonly driver?: Driver;
  /** Starts a throwaway database for the isolation tests. */
  readonly isolation?: (sandbox: Sandbox) => Promise<SqlDatabase>;
  readonly faults?: readonly Fault[];
}
