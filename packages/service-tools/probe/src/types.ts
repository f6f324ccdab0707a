export type Variables = Readonly<Record<string, string>>;

/** One request from the user's file. Its strings may refer to earlier responses. */
export interface Step {
  readonly method: string;
  readonly path: string;
  /** The port in its URL, which picks the server if the service has several. */
  readonly port: number | undefined;
  readonly headers: readonly (readonly [name: string, value: string])[];
  readonly body: string;
  /** Default headers to leave out. */
  readonly omittedHeaders?: readonly string[];
  /** Whether it neither sends nor stores cookies from responses. */
  readonly skipsCookieJar?: boolean;
  /** Values from the user's environment, each with the placeholder that a report prints instead. */
  readonly secrets?: readonly (readonly [placeholder: string, value: string])[];
  readonly name: string | undefined;
  /** `setup` requests aren't probed, and `read` requests don't have to change anything. */
  readonly role: "setup" | "read" | "write";
  /** Whether the user declared that sending it again must change nothing. */
  readonly isIdempotent?: boolean;
  /** Whether the user declared that only one of two copies may succeed. */
  readonly isOnce?: boolean;
  /** Whether its findings for review fail. */
  readonly isStrict?: boolean;
  /** Paths in the response body, such as `$.number`, whose values two requests must never share. */
  readonly unique?: readonly string[];
  /** The hosts and tables whose writes a fault may lose. */
  readonly bestEffort?: readonly string[];
  /** The file and line where it starts. */
  readonly location?: string;
  /** A warning for each nearby comment that resembles a declaration, but isn't one. */
  readonly unread?: readonly string[];
  /** Whether it's an extra setup request that the probe derived. Later requests can use its response, but not its cookies. */
  readonly isDerived?: boolean;
  /** The method and path, without IDs or the query. */
  readonly route: string;
  /** Its names in a finding's key, with the preferred one first. A changed copy keeps them. */
  readonly labels?: readonly string[];
}

export interface Response {
  readonly status: number | "closed" | "hung";
  readonly headers?: Readonly<Record<string, string | string[] | undefined>>;
  readonly body?: unknown;
  /** The request as it was sent, if it failed. */
  readonly request?: string;
}

/** Everything that the probing process needs. */
export interface Plan {
  readonly cwd: string;
  /** The service's working directory, which `entry` is relative to. */
  readonly serviceDir: string;
  /** Modules to load before the entry file. */
  readonly preloads: readonly string[];
  readonly entry: string;
  readonly args: readonly string[];
  /** Entry files of background workers. */
  readonly workers: readonly string[];
  readonly env: Variables;
  /** The variables in the project's own `.env` files. */
  readonly localEnv: Variables;
  readonly steps: readonly Step[];
  readonly postgres: boolean;
  readonly redis: boolean;
  readonly schema: string | undefined;
  readonly migrate: string | undefined;
  /** Advice for a service that finds no tables. */
  readonly schemaHint: string;
  /** Each fake's file, by host name. */
  readonly fakes: Variables;
  readonly ignore: readonly string[];
  /** The time for each request: CPU time in the simulator, and elapsed time for real processes. */
  readonly budgetMs: number;
  /** The ID of the only case to run. */
  readonly only: string | undefined;
  /** Whether to run only the likeliest cases. */
  readonly isQuick?: boolean;
}

/** The part of a plan that doesn't depend on how the service runs. */
export type SearchPlan = Pick<Plan, "steps" | "ignore" | "only" | "isQuick" | "budgetMs" | "workers" | "schemaHint">;

export type Check = "crash" | "race" | "hang" | "stuck" | "lost" | "duplicate" | "partial";

/** The row changes of one run. */
export interface State {
  readonly label: string;
  readonly changes: readonly string[];
  /** The response bodies that are errors or otherwise unusual. */
  readonly bodies?: readonly string[];
}

/** The evidence from one overlap, and the way to repeat it. */
export interface Replay {
  /** The reads that missed `write`, in full, with the likeliest first. */
  readonly reads: readonly string[];
  readonly write?: string;
  /** The place where the first request was held. It's missing if both started at once. */
  readonly delay?: {
    readonly position: "before" | "after" | "commit";
    readonly call: string;
    readonly seconds: number;
  };
  /** The lines of a Bash script that starts both requests at once. */
  readonly commands: readonly string[];
  /** The same, with a head start for the request that's delayed. */
  readonly staggered: readonly string[];
}

export interface Cause {
  readonly case: string;
  readonly when: string;
  readonly error?: string;
  /** A hash of the route and the calls at fault, for grouping findings. */
  readonly site?: string;
  readonly replay?: Replay;
  /** The runs that this case compared. A report only keeps them if no earlier cause left the same rows. */
  readonly states?: readonly State[];
}

export interface Finding {
  /** The check, request, and columns. It's the finding's line in the accepted-findings file. */
  readonly key: string;
  /** The same key with hashes in place of its requests' names. */
  readonly aliases?: readonly string[];
  readonly check: Check;
  readonly route: string;
  readonly summary: string;
  /** Whether the evidence can't tell a bug from bookkeeping. */
  readonly needsReview: boolean;
  /** Keys in former formats that also accept it. The first has the more recent format. */
  readonly formerKeys: readonly string[];
  /** Advice that fits better than its check's usual fix. */
  readonly fix?: string;
  /** The declarations that settle it, and the file and line of the request that they go above. */
  readonly toFail?: string;
  readonly toPass?: string;
  readonly location?: string;
  /** Whether it fails even if it's for review. */
  readonly isStrict?: boolean;
  /** From the first cause, as is the diagram. */
  readonly states: readonly State[];
  readonly diagram: string;
  readonly causes: readonly Cause[];
}

export interface Coverage {
  readonly route: string;
  tables: readonly string[];
  /** The other requests that overlapped with it. */
  readonly rivals: string[];
  tried: number;
  total: number;
  /** The groups of cases that were left out before they were listed, and so aren't in the total. */
  readonly unlisted?: readonly string[];
  /** The reasons that this request has no verdict. */
  readonly unknown: string[];
}

export interface Result {
  readonly findings: readonly Finding[];
  readonly coverage: readonly Coverage[];
  /** The reasons for no verdict that aren't about one request. */
  readonly unknown: readonly string[];
  /** Stubs, and data that wasn't compared. */
  readonly notes: readonly string[];
  /** It's set if only the likeliest cases ran. */
  readonly quick?: true;
}

/** @param partial The result to report if the user stops the run now. */
export type ProgressListener = (text: string, partial?: Result) => void;

export type WorkerMessage<Value> = { readonly progress: string } | { readonly result: Value };
