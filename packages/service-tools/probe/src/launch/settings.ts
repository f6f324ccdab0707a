import type { Plan, Variables } from "../types.ts";

export const databaseChoices = ["postgres", "mysql", "mariadb", "none"] as const;

export const schemaHint = "If its tables are missing, add --migrate COMMAND or --schema FILE.";

/** How to run a service. The commands are for a shell. */
export interface LaunchSettings {
  readonly cwd: string;
  readonly command: string;
  readonly workers: readonly string[];
  readonly instances: number;
  readonly database: (typeof databaseChoices)[number];
  /** Starts Redis even if no command or variable refers to it. */
  readonly redis: boolean;
  /** The variables from `--env`, before expansion. */
  readonly env: Variables;
  /** The path of a SQL file, or a directory of them. */
  readonly schema?: string | undefined;
  readonly migrate?: string | undefined;
  readonly ignore: readonly string[];
}

/** Everything that the probing process needs for `--run`. */
export interface RunPlan extends LaunchSettings, Pick<Plan, "steps" | "fakes" | "budgetMs" | "only" | "isQuick"> {
  readonly settleMs: number;
  readonly isIsolated: boolean;
  /** The number of cases to run at once. The default depends on the machine. */
  readonly jobs?: number;
}
